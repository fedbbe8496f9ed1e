import type { EditorView } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import type { BlockDraw } from './construct.ts'
import { fillInTime } from './deferred-fill.ts'
import { element, enterOnClick, PropsWidget } from './widgets.ts'

/** Renders one kind of source, such as a formula or a diagram. */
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

interface RenderedProps {
  readonly renderer: Renderer
  readonly source: string
  /** A click puts the cursor this many units into the replaced text. Null makes the widget a preview. */
  readonly cursorOffset: number | null
}

/** A formula, a diagram or a piece of HTML: instead of its source, or as a preview below it. */
export class RenderedWidget extends PropsWidget<RenderedProps> {
  override get estimatedHeight(): number {
    return heights.get(this.#key) ?? this.props.renderer.usualHeight
  }

  get #key(): string {
    return this.props.renderer.className + this.props.source
  }

  override toDOM(view: EditorView): HTMLElement {
    const box = element('span', `md-rendered ${this.props.renderer.className}`)
    const offset = this.props.cursorOffset
    if (offset === null) box.classList.add('md-preview')
    else enterOnClick(view, box, () => offset)
    if (this.props.renderer.usualHeight > 0) box.style.minHeight = `${this.estimatedHeight}px`
    if (offset === null || this.props.renderer.usualHeight < 0) this.#fill(box, view)
    else fillInTime(view, box, () => this.#fill(box, view))
    return box
  }

  /** A preview keeps its old picture until the new one is ready, so that it does not flicker at every key. */
  override updateDOM(box: HTMLElement, view: EditorView, old: RenderedWidget): boolean {
    const isPreview = this.props.cursorOffset === null && old.props.cursorOffset === null
    if (!isPreview || this.props.renderer !== old.props.renderer) return false
    this.#fill(box, view)
    return true
  }

  #fill(box: HTMLElement, view: EditorView): void {
    void this.props.renderer.render(box, this.props.source, view).then(() => {
      if (box.firstChild !== null) box.style.minHeight = ''
      if (this.props.renderer.usualHeight < 0) return view.requestMeasure()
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

/** Draws the widget instead of a block's source, or as a preview below it while that is edited. */
export function drawRendered(node: SyntaxNode, draw: BlockDraw, props: RenderedProps): void {
  if (!draw.isRevealed(node.from, node.to)) draw.replace(node, new RenderedWidget(props))
  else draw.below(node, new RenderedWidget({ ...props, cursorOffset: null }))
}
