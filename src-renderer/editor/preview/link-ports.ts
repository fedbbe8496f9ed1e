import { type EditorState, Facet } from '@codemirror/state'
import type { EditorView, WidgetType } from '@codemirror/view'
import type { NoteId } from '../../../src-shared/basics/ids.ts'

export interface NoteLink {
  readonly form: 'wiki' | 'markdown'
  /** Empty for the note that holds the link. */
  readonly name: string
  readonly heading: string | null
  /** Without `^`. */
  readonly block: string | null
}

/** What the preview needs from outside the editor to act on links and tags. */
export interface LinkPorts {
  /** The event's keys and button say where the note opens. */
  openNote(link: NoteLink, view: EditorView, event: MouseEvent | KeyboardEvent): void
  /** False while unknown. Call `requestRedraw` when an answer changes. `from`: whose link it is, if not this editor's. */
  isMissing(link: NoteLink, state: EditorState, from?: NoteId | null): boolean
  /** An inline widget with the note's content. Null: the embed is drawn as a link. `label` may size a drawing. */
  embed(link: NoteLink, state: EditorState, label: string): WidgetType | null
  copyBlockLink(id: string, view: EditorView): void
  /** Without `#`. */
  searchTag(tag: string, view: EditorView): void
  /** An address with a scheme. */
  openAddress(address: string): void
}

const inert: LinkPorts = {
  openNote: () => undefined,
  isMissing: () => false,
  embed: () => null,
  copyBlockLink: () => undefined,
  searchTag: () => undefined,
  openAddress: () => undefined,
}

export const linkPorts = Facet.define<Partial<LinkPorts>, LinkPorts>({
  combine: (parts) => Object.assign({}, inert, ...parts.toReversed()),
})
