import { type EditorView, WidgetType } from '@codemirror/view'
import { element, enterOnClick } from './widgets.ts'

/** How one kind of source becomes a picture of itself. */
export interface Renderer {
  readonly className: string
  /** In CSS pixels, for one that was never measured; -1 for one within a line. */
  readonly usualHeight: number
  /** Fills the box, now or later. */
  render(box: HTMLElement, source: string, view: EditorView): Promise<void>
}

/** In CSS pixels, by class and source. Without them the text would jump when one scrolls up to a widget. */
const heights = new Map<string, number>()
const heightsMax = 2_000

/** A formula, a diagram or a piece of HTML: instead of its source, or as a preview below it. */
export class RenderedWidget extends WidgetType {
  readonly #renderer: Renderer
  readonly #source: string
  readonly #cursorOffset: number | null

  /** A click puts the cursor `cursorOffset` units into the replaced text. Null makes it a preview. */
  constructor(renderer: Renderer, source: string, cursorOffset: number | null) {
    super()
    this.#renderer = renderer
    this.#source = source
    this.#cursorOffset = cursorOffset
  }

  override eq(other: RenderedWidget): boolean {
    return (
      this.#renderer === other.#renderer &&
      this.#source === other.#source &&
      this.#cursorOffset === other.#cursorOffset
    )
  }

  override get estimatedHeight(): number {
    return heights.get(this.#key) ?? this.#renderer.usualHeight
  }

  get #key(): string {
    return this.#renderer.className + this.#source
  }

  override toDOM(view: EditorView): HTMLElement {
    const box = element('span', `md-rendered ${this.#renderer.className}`)
    const offset = this.#cursorOffset
    if (offset === null) box.classList.add('md-preview')
    else enterOnClick(view, box, () => offset)
    if (this.#renderer.usualHeight > 0) box.style.minHeight = `${this.estimatedHeight}px`
    this.#fill(box, view)
    return box
  }

  /** A preview keeps its old picture until the new one is ready, so that it does not flicker at every key. */
  override updateDOM(box: HTMLElement, view: EditorView, old: RenderedWidget): boolean {
    const isPreview = this.#cursorOffset === null && old.#cursorOffset === null
    if (!isPreview || this.#renderer !== old.#renderer) return false
    this.#fill(box, view)
    return true
  }

  #fill(box: HTMLElement, view: EditorView): void {
    void this.#renderer.render(box, this.#source, view).then(() => {
      if (box.firstChild !== null) box.style.minHeight = ''
      if (this.#renderer.usualHeight < 0) return view.requestMeasure()
      view.requestMeasure({
        read: () => {
          if (heights.size >= heightsMax) heights.clear()
          if (box.offsetHeight > 0) heights.set(this.#key, box.offsetHeight)
          return box.scrollWidth > box.clientWidth
        },
        // What scrolls sideways must be reachable by keyboard.
        write: (isScrolling) => isScrolling && box.setAttribute('tabindex', '0'),
      })
    })
  }
}
