/** What the plan for one note may depend on. "Ours" is the note in the old membership, and "theirs" the one in the new group. */
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Note, Purged } from '../../../../src-shared/notes/replicated/note.ts'
import type { NoteSide } from '../../../core/notes/diverged/note-side.ts'
import type { SourceNote } from '../../../core/notes/replaying/local-versions.ts'
import type { ShownNote } from '../../../logic/edits/shown-note.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'
import type { Split } from './split.ts'

/** A note as the old membership shows it, with its pending edits. */
export type OldNote = ShownNote & { readonly id: NoteId }

export interface Ours extends SourceNote {
  readonly shown: OldNote
}

export interface Theirs {
  /** This device's id in the new group. */
  readonly selfId: DeviceId
  readonly id: NoteId
  readonly note: Note | null
  readonly tombstone: Purged | null
  /** The id for creating the note: `id`, or a new one if that has a tombstone. Null: it is taken. */
  readonly freeId: NoteId | null
  /** An attempt before a crash has brought our text already. */
  readonly wasBrought: boolean
}

export interface NoteFacts {
  readonly ours: Ours
  readonly theirs: Theirs
}

/** How the two groups of a join are related. */
export interface Relation {
  readonly isSameGroup: boolean
  readonly split: Split
  /** What the old log has after this index was done since its recovery or conversion; infinite without one. */
  readonly parentIndex: number
  /** When the old group was last restored from a backup. Absent: never. */
  readonly restoredAt?: string | undefined
}

export interface JoinFacts extends NoteFacts, Relation {
  /** The group has had every committed change of our note. */
  readonly isContained: boolean
  /** Their note with its history. Null: there is none, or the plan does not need it. */
  readonly theirSide: NoteSide | null
  /** The group has deleted the note permanently, and an earlier joiner has brought back all that we have of it. */
  readonly wasRevived: boolean
  /** The renames of notebooks and tags that our log has after the split. */
  readonly renames: NotesState['renames']
}
