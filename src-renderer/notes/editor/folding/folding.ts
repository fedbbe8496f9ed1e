/** Folding of headings and lists. One arrow follows the pointer, so that the text's lines carry nothing for it. */

import { codeFolding, syntaxTree } from '@codemirror/language'
import type { Extension } from '@codemirror/state'
import { Direction, type EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { foldMemory } from './fold-memory.ts'
import { foldableOn, foldBehind, toggleFoldAt } from './fold-ranges.ts'
import './folding.css'

/** The arrow's width and height, in CSS pixels. */
const size = 24

class FoldArrow {
  readonly #view: EditorView
  readonly #button = document.createElement('button')
  readonly #listening = new AbortController()
  /** The pointer's height in the window; null while it is elsewhere or the user types. */
  #y: number | null = null
  /** The start of the line that the arrow stands at. */
  #at = 0

  constructor(view: EditorView) {
    this.#view = view
    const button = view.scrollDOM.appendChild(this.#button)
    Object.assign(button, { type: 'button', className: 'fold-arrow', tabIndex: -1, hidden: true })
    button.addEventListener('mousedown', (event) => event.preventDefault())
    button.addEventListener('click', () => toggleFoldAt(view, this.#at))
    const { signal } = this.#listening
    view.scrollDOM.addEventListener(
      'mousemove',
      (e) => this.#follow(e.buttons ? null : e.clientY),
      { signal },
    )
    view.scrollDOM.addEventListener('mouseleave', () => this.#follow(null), { signal })
  }

  update({ changes, docChanged, transactions, heightChanged }: ViewUpdate): void {
    if (this.#y === null) return
    this.#at = changes.mapPos(this.#at)
    if (docChanged && transactions.some((each) => each.selection !== undefined)) this.#follow(null)
    else if (heightChanged || transactions.length > 0) this.#follow(this.#y)
  }

  destroy(): void {
    this.#listening.abort()
    this.#button.remove()
  }

  #follow(y: number | null): void {
    this.#y = y
    this.#view.requestMeasure({
      key: this,
      read: () => this.#measure(),
      write: (position) => {
        const button = this.#button
        button.hidden = position === null
        if (position === null) return
        button.style.translate = `${position.left}px ${position.top}px`
        button.title = position.isFolded ? t('Unfold') : t('Fold')
        button.setAttribute('aria-label', button.title)
        button.classList.toggle('is-folded', position.isFolded)
      },
    })
  }

  #measure(): { left: number; top: number; isFolded: boolean } | null {
    const view = this.#view
    const { state, scrollDOM } = view
    if (this.#y === null) return null
    const line = state.doc.lineAt(view.lineBlockAtHeight(this.#y - view.documentTop).from)
    const node = foldableOn(syntaxTree(state), line)
    const start = node?.getChild('ListMark')?.from ?? line.from
    const [mark, words] = [start, line.to].map((at, index) => view.coordsAtPos(at, index ? -1 : 1))
    if (node === null || !mark || !words) return null
    this.#at = line.from
    const frame = scrollDOM.getBoundingClientRect()
    const isRightToLeft = view.textDirectionAt(line.from) === Direction.RTL
    const left = (isRightToLeft ? mark.right + 2 : mark.left - size - 2) - frame.left
    // A hidden mark may have no height, but the words of a one-line heading do.
    const { top, bottom } = words.top < mark.bottom + 4 ? words : mark
    return {
      left: Math.max(0, Math.min(left, scrollDOM.clientWidth - size)),
      top: (top + bottom - size) / 2 - frame.top + scrollDOM.scrollTop,
      isFolded: foldBehind(state, node) !== null,
    }
  }
}

function placeholderDOM(_view: EditorView, unfold: (event: Event) => void): HTMLElement {
  const button = document.createElement('button')
  Object.assign(button, {
    type: 'button',
    className: 'fold-placeholder',
    tabIndex: -1,
    textContent: '…',
  })
  button.setAttribute('aria-label', t('Show folded text'))
  button.addEventListener('click', unfold)
  return button
}

export function folding(): Extension {
  return [codeFolding({ placeholderDOM }), ViewPlugin.fromClass(FoldArrow), foldMemory]
}
