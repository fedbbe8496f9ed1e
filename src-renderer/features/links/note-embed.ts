import { type EditorView, WidgetType } from '@codemirror/view'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { element } from '../../editor/preview/widgets.ts'
import { type ContentPorts, type EmbedTarget, keyOf, linkedContent } from './linked-content.ts'

/** Measured heights, so that scrolling past an embed that is drawn again does not jump. */
const heights = new Map<string, number>()
const heightsMax = 1_000
const cleanups = new WeakMap<HTMLElement, () => void>()

/** `![[Note]]` and `![[Note#Heading]]` in the editor. */
export class NoteEmbed extends WidgetType {
  readonly #ports: ContentPorts
  readonly #embedTarget: EmbedTarget & { readonly within: NoteId | null }
  readonly #key: string

  constructor(ports: ContentPorts, embedTarget: EmbedTarget & { readonly within: NoteId | null }) {
    super()
    this.#ports = ports
    this.#embedTarget = embedTarget
    this.#key = keyOf(embedTarget.target.id, embedTarget.anchor)
  }

  override eq(other: NoteEmbed): boolean {
    return (
      other.#key === this.#key &&
      other.#embedTarget.label === this.#embedTarget.label &&
      other.#embedTarget.target.title === this.#embedTarget.target.title
    )
  }

  override get estimatedHeight(): number {
    return heights.get(this.#key) ?? -1
  }

  override toDOM(view: EditorView): HTMLElement {
    const outer = [keyOf(this.#embedTarget.within, { heading: null, block: null })]
    const content = linkedContent(this.#ports, view, this.#embedTarget, outer)
    const box = element('span', 'note-embed', [content.element])
    box.role = 'group'
    box.ariaLabel = t('Embedded note: {title}', { title: this.#embedTarget.target.title })
    // Keeps its room until the text has arrived.
    box.style.minHeight = `${heights.get(this.#key) ?? 0}px`
    const observer = new ResizeObserver(() => {
      if (box.querySelector('.linked-body:empty') !== null || box.offsetHeight === 0) return
      box.style.minHeight = ''
      if (heights.size >= heightsMax) heights.clear()
      heights.set(this.#key, box.offsetHeight)
      view.requestMeasure()
    })
    observer.observe(content.element)
    // A click beside the content shows the embed's source. `posAtDOM` is asked now: the text above may have changed.
    box.addEventListener('click', ({ target }) => {
      if (target !== box && target !== content.element) return
      view.focus()
      view.dispatch({ selection: { anchor: view.posAtDOM(box) } })
    })
    cleanups.set(box, () => {
      observer.disconnect()
      content.destroy()
    })
    return box
  }

  override destroy(box: HTMLElement): void {
    cleanups.get(box)?.()
  }
}
