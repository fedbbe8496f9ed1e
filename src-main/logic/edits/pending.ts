/** What the outbox stores for a note: the edits that are not yet known to be committed. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'
import { type EarlierMerge, isResultOf } from './earlier-merge.ts'
import type { Carried } from './parcels/parcel.ts'

/**
 * This device's unconfirmed commands for one note. The screen shows `baseText` with `commands` applied. The outbox replaces the
 * record in one atomic write, so that base and commands always match.
 */
export interface PendingNote {
  readonly noteId: NoteId
  /** The rev that `baseText` is the text of; 0 (and "") while the note is not created yet. */
  readonly base: number
  readonly baseText: string
  /** In seq order. A change's `base` is the note's rev after all earlier commands are applied. */
  readonly commands: readonly NoteCommand[]
  /** This many leading commands may have been sent. They are only mapped, never composed or renumbered. */
  readonly sentCount: number
  /** The note's parcels: uncommitted commands of any device, exchanged without a majority. Absent if there are none. */
  readonly carried?: Carried
  /** The earlier merges whose results are among the commands [D12]. Absent if there are none. */
  readonly merges?: readonly EarlierMerge[]
}

/** How a pending note's base text came about: the committed `changes`, applied in order to the earlier base text `from`. */
export interface BaseChange {
  readonly from: string
  readonly changes: readonly Changes[]
}

/** Forgets the merges of which no result is pending. The others keep their identity, so that the outbox need not write them again. */
export function withoutSpentMerges({ merges = [], ...pending }: PendingNote): PendingNote {
  const left = merges.filter((merge) => pending.commands.some((each) => isResultOf(merge, each)))
  if (left.length === 0) return pending
  return { ...pending, merges: left.length === merges.length ? merges : left }
}
