import { type EditorView, WidgetType } from '@codemirror/view'
import { flushSync } from 'react-dom'
import { createRoot, type Root } from 'react-dom/client'
import { assert } from '../../../src-shared/basics/assert.ts'
import { provideFieldDrafts } from '../../session/drafts/field-draft.ts'
import { element } from '../preview/widgets.ts'
import { PropertiesPanel } from './properties-panel.tsx'
import type { PropertiesState } from './properties-state.ts'
import { panelDrafts } from './use-property-draft.ts'

/** In CSS pixels, as in properties.css. */
const rowHeight = 32

const mounted = new WeakMap<HTMLElement, { root: Root; resizes: ResizeObserver }>()

/** The panel in the place of the front matter. Its DOM is kept across edits, and with it the focus. */
export class PropertiesWidget extends WidgetType {
  readonly #state: PropertiesState

  constructor(state: PropertiesState) {
    super()
    this.#state = state
  }

  override get estimatedHeight(): number {
    const { isFolded, properties } = this.#state
    return rowHeight * (isFolded ? 2 : (properties?.list.length ?? 0) + 3)
  }

  override toDOM(view: EditorView): HTMLElement {
    const dom = element('div', 'properties-widget')
    // The editor may measure the widget before it is filled.
    dom.style.setProperty('--estimated-height', `${this.estimatedHeight}px`)
    const resizes = new ResizeObserver(() => view.requestMeasure())
    resizes.observe(dom)
    mounted.set(dom, { root: createRoot(dom), resizes })
    this.updateDOM(dom, view)
    return dom
  }

  /** Deferred until the editor's update is over, and still before the next key or frame. */
  override updateDOM(dom: HTMLElement, view: EditorView): boolean {
    const [drafts] = view.state.facet(panelDrafts)
    assert(drafts !== undefined, 'an editor with properties has the drafts')
    const panel = provideFieldDrafts(drafts)(<PropertiesPanel view={view} state={this.#state} />)
    queueMicrotask(() => flushSync(() => mounted.get(dom)?.root.render(panel)))
    return true
  }

  override destroy(dom: HTMLElement): void {
    const parts = mounted.get(dom)
    mounted.delete(dom)
    parts?.resizes.disconnect()
    queueMicrotask(() => parts?.root.unmount())
  }
}
