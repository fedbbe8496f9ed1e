import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { ShownNote } from '../../../logic/edits/shown-note.ts'
import type { KnownToGroup } from './known-to-group.ts'
import type { LastState } from './last-state.ts'
import type { NewGroup } from './new-group.ts'
import type { Split } from './split.ts'

export interface Sides {
  readonly from: LastState
  readonly to: NewGroup
}

/** What all steps of a join share. */
export interface Migration extends Sides {
  readonly split: Split
  /** What the old log has after this index was done since its recovery or conversion; infinite without one. */
  readonly parentIndex: number
  readonly known: KnownToGroup
}

export type MigratedNote = ShownNote & { readonly id: NoteId }
