/** Moving and copying notes to another collection, as a window sees it. */
import type { NoteId } from '../basics/ids.ts'

export interface MoveRequest {
  readonly ids: readonly NoteId[]
  /** True: the originals stay. */
  readonly isCopy: boolean
  /** Where all notes arrive; null: in no notebook. Absent: each keeps its own. */
  readonly notebook?: string | null | undefined
  /** True: the pictures that could be cleaned keep their metadata, such as their location. */
  readonly keepsMetadata?: boolean | undefined
  /** True: what is `uncleanable` goes along unchanged. Otherwise the move is refused if there is any. */
  readonly sendsUncleanable?: boolean | undefined
  /** The `digest` of the preview that the user saw. Nothing is sent if a preview would now name something else. */
  readonly previewed?: string | undefined
}

/** A link between a note that goes and one that stays, by their titles. */
export interface CutLink {
  readonly from: string
  readonly to: string
}

/** What the reading view leaves out. `labels`: of footnotes, blocks and callouts. `source`: of HTML, diagrams, formulas, views, drawings and canvases. */
export type HiddenPart = 'properties' | 'comments' | 'link-details' | 'labels' | 'source'

/** All that goes along. */
export interface MoveContents {
  readonly titles: readonly string[]
  /** The names of the files that notes were imported from, where they differ from the titles. */
  readonly formerNames: readonly string[]
  /** The names of the attachments. */
  readonly files: readonly string[]
  /** The photos and films whose metadata cannot be removed, and the notes that have such a photo in their text. */
  readonly uncleanable: readonly string[]
  readonly notebooks: readonly string[]
  /** Also those in texts and properties. */
  readonly tags: readonly string[]
  readonly hidden: readonly { readonly title: string; readonly parts: readonly HiddenPart[] }[]
}

export interface MovePreview extends MoveContents {
  readonly attachments: number
  /** How many of them are pictures whose metadata can be removed. */
  readonly cleanable: number
  readonly cutLinks: readonly CutLink[]
  /** The names of the deleted attachments that the notes still show. They stay behind. */
  readonly deletedFiles: readonly string[]
  /** Of the contents, whichever notebook is chosen. */
  readonly digest: string
}

export interface Moved {
  /** The originals that were edited during a move. They stay, and their copies lack those edits. */
  readonly changed: readonly NoteId[]
}
