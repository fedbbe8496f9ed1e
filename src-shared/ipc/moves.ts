/** Moving and copying notes to another collection, as a window sees it. */
import type { NoteId } from '../basics/ids.ts'

export interface MoveRequest {
  readonly ids: readonly NoteId[]
  /** True: the originals stay. */
  readonly isCopy: boolean
}

/** A link between a note that goes and one that stays, by their titles. */
export interface CutLink {
  readonly from: string
  readonly to: string
}

export interface MovePreview {
  readonly attachments: number
  readonly cutLinks: readonly CutLink[]
}

export interface Moved {
  /** The originals that were edited during a move. They stay, and their copies lack those edits. */
  readonly changed: readonly NoteId[]
}
