/**
 * The element in which a view appears within a note. The window's React tree fills it through a portal for as long as it is in the
 * page, so its creator need not unmount it.
 */
import type { EditorView } from '@codemirror/view'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { ViewLanguage } from '../../../../src-shared/ipc/views.ts'
import { createStore, type Store } from '../../../ui/store.ts'
import { heightOf, rememberHeight } from './view-heights.ts'
import './view-element.css'

/** Where a view's YAML is. */
export type Origin =
  /** In the note that `editor` shows. `fence` is its id there. */
  | {
      readonly kind: 'fence'
      readonly source: string
      readonly language: ViewLanguage
      readonly fence: number
      readonly isLocked: boolean
    }
  /** In an inline query, or in the fence of an embedded note, which is not edited from here. */
  | { readonly kind: 'quoted'; readonly source: string; readonly language: ViewLanguage }
  /** `hasLink`: the link is in the editor's own text. */
  | {
      readonly kind: 'file'
      readonly path: string
      /** Undefined: the view spec is an attachment. */
      readonly dataNote: NoteId | undefined
      readonly isHere: boolean
      readonly view: string
      readonly hasLink: boolean
    }

export interface ViewContext {
  readonly origin: Origin
  /** What `this` means. Null in a tentative note. */
  readonly note: NoteId | null
}

export function heightKeyOf({ origin, note }: ViewContext): string {
  return `${note} ${origin.kind === 'file' ? `${origin.path}#${origin.view}` : origin.source}`
}

export interface Mount {
  readonly id: number
  readonly element: HTMLElement
  readonly editor: EditorView | null
  readonly placement: Store<ViewContext>
  /** Call when the rows are there. Until then the element keeps the room that it had last time. */
  settle(): void
}

/** The view elements that are currently in the page. */
export const mounts = createStore<readonly Mount[]>([])

const byElement = new WeakMap<Element, Mount>()
let lastId = 0

const sizes = new ResizeObserver((entries) => {
  for (const { target, borderBoxSize } of entries) {
    const mount = byElement.get(target)
    const height = borderBoxSize[0]?.blockSize ?? 0
    if (mount === undefined || height === 0) continue
    if (mount.element.style.minHeight === '')
      rememberHeight(heightKeyOf(mount.placement.get()), height)
    mount.editor?.requestMeasure()
  }
})

/** Runs after the editor's update, which may take the element out and put it back. */
function follow(element: HTMLElement): void {
  const mount = byElement.get(element)
  const all = mounts.get()
  if (mount === undefined || all.includes(mount) === element.isConnected) return
  if (element.isConnected) sizes.observe(element)
  else sizes.unobserve(element)
  mounts.set(element.isConnected ? [...all, mount] : all.filter((each) => each !== mount))
}

for (const name of ['quire-view', 'quire-value'])
  customElements.define(
    name,
    class extends HTMLElement {
      connectedCallback(): void {
        queueMicrotask(() => follow(this))
      }

      disconnectedCallback(): void {
        queueMicrotask(() => follow(this))
      }
    },
  )

export function viewElement(placement: ViewContext, editor: EditorView | null): HTMLElement {
  const isInline = placement.origin.kind === 'quoted' && placement.origin.language === 'inline'
  const element = document.createElement(isInline ? 'quire-value' : 'quire-view')
  if (!isInline) element.style.minHeight = `${heightOf(heightKeyOf(placement))}px`
  const settle = (): void => void element.style.removeProperty('min-height')
  byElement.set(element, {
    id: ++lastId,
    element,
    editor,
    placement: createStore(placement),
    settle,
  })
  return element
}

export function mountOf(element: Element): Mount | undefined {
  return byElement.get(element)
}
