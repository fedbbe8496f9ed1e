/** A small toolbar that appears over a selection once it has stopped changing. */

import { syntaxTree } from '@codemirror/language'
import { type EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view'
import { flushSync } from 'react-dom'
import { createRoot, type Root } from 'react-dom/client'
import { t } from '../../../src-shared/i18n/translate.ts'
import { mediaSourceAt } from '../preview/inline-builder.ts'
import { element } from '../preview/widgets.ts'
import { hidesToolbar } from '../view-settings.ts'
import { isWithin } from './context.ts'
import { ToolbarButtons } from './toolbar-buttons.tsx'
import './selection-toolbar.css'

const restMs = 280
/** From the text and from the editor's edges, in CSS pixels. */
const gap = 8
const unformatted = /^(?:FencedCode|CodeBlock|LongCode|MathBlock|FrontMatter|HTMLBlock)$/

class SelectionToolbar {
  readonly #view: EditorView
  #bar: { readonly dom: HTMLElement; readonly root: Root } | null = null
  #timer: ReturnType<typeof setTimeout> | undefined
  /** The user made the selection, and not a search or a move between cells. */
  #isChosen = false
  #isPressed = false

  constructor(view: EditorView) {
    this.#view = view
  }

  update(update: ViewUpdate): void {
    const { transactions, selectionSet, focusChanged, geometryChanged, startState, state } = update
    const isMoved = transactions.some((each) => each.isUserEvent('select'))
    if (isMoved) this.#isChosen = !transactions.some((each) => each.isUserEvent('select.search'))
    if (state.selection.main.empty) this.#isChosen = false
    if (!this.#isChosen || state.readOnly) return this.#hide()
    // The buttons read the syntax tree, which a busy machine completes only after the edit.
    const isReparsed = this.#bar !== null && syntaxTree(state) !== syntaxTree(startState)
    if (!selectionSet && !focusChanged && !geometryChanged && !isReparsed) return
    if (isMoved || !this.#view.hasFocus) this.#hide()
    this.#showAfter(this.#bar === null ? restMs : 0)
  }

  press(): void {
    this.#isPressed = true
    const release = (): void => {
      this.#isPressed = false
      listening.abort()
      this.#showAfter(restMs)
    }
    const listening = new AbortController()
    for (const name of ['mouseup', 'dragend']) window.addEventListener(name, release, listening)
  }

  dismiss(): void {
    this.#isChosen = false
    this.#hide()
  }

  destroy(): void {
    this.dismiss()
  }

  #showAfter(ms: number): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => this.#show(), ms)
  }

  #hide(): void {
    clearTimeout(this.#timer)
    const bar = this.#bar
    if (bar === null) return
    this.#bar = null
    bar.dom.remove()
    queueMicrotask(() => bar.root.unmount())
  }

  #show(): void {
    const view = this.#view
    const { from, to } = view.state.selection.main
    const shouldShow = this.#isChosen && !this.#isPressed && view.hasFocus && !hidesToolbar.get()
    const isVisualMode = view.scrollDOM.classList.contains('cm-vimMode')
    if (!shouldShow || isVisualMode || isWithin(view.state, from, unformatted)) return this.#hide()
    // A picture has nothing to format.
    if (mediaSourceAt(view, from)?.to === to) return this.#hide()
    const start = view.coordsAtPos(from, 1)
    const end = view.coordsAtPos(to, -1)
    if (start === null || end === null) return this.#hide()
    const isNew = this.#bar === null
    this.#bar ??= createBar(view)
    const { dom, root } = this.#bar
    flushSync(() => root.render(<ToolbarButtons view={view} />))
    const frame = view.scrollDOM.getBoundingClientRect()
    const above = start.top - dom.offsetHeight - gap
    const top = above >= frame.top ? above : end.bottom + gap
    dom.style.top = `${top - frame.top + view.scrollDOM.scrollTop}px`
    // The buttons stay under the pointer while they change the text.
    if (!isNew) return
    const middle =
      end.top < start.bottom ? (start.left + end.right) / 2 : frame.left + frame.width / 2
    const leftMax = view.scrollDOM.clientWidth - dom.offsetWidth - gap
    dom.style.left = `${Math.max(gap, Math.min(middle - frame.left - dom.offsetWidth / 2, leftMax))}px`
  }
}

function createBar(view: EditorView): { dom: HTMLElement; root: Root } {
  const dom = view.scrollDOM.appendChild(element('div', 'selection-toolbar'))
  dom.setAttribute('role', 'toolbar')
  dom.setAttribute('aria-label', t('Formatting'))
  dom.addEventListener('mousedown', (event) => event.preventDefault())
  return { dom, root: createRoot(dom) }
}

export const selectionToolbar = ViewPlugin.fromClass(SelectionToolbar, {
  eventObservers: {
    mousedown({ button }) {
      if (button === 0) this.press()
    },
    keydown({ key }) {
      if (key === 'Escape' || key === 'Tab') this.dismiss()
    },
  },
})
