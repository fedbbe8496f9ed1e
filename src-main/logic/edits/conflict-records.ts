/**
 * A conflict record lets the user review a merge. This file builds the records, and decides which command of a merged batch holds
 * one. A command holds it in `receipt`, which is its stored name.
 */

import type {
  ChangeNote,
  MergedFrom,
  NoteCommand,
} from '../../../src-shared/notes/replicated/command.ts'
import { conflictRecordLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { type Changes, isIdle, weightOf } from '../../../src-shared/notes/replicated/splice.ts'
import { type EarlierMerge, type Origin, originAt } from './earlier-merge.ts'
import type { MergedVersion } from './merge-versions.ts'
import type { PendingNote } from './pending.ts'
import { conflictWithoutSides, revAfter } from './queue.ts'

export interface MergedBatch {
  /** They have their merged changes, and still the conflict records from before the merge. */
  readonly commands: readonly NoteCommand[]
  /** One for each text command. */
  readonly versions: readonly MergedVersion[]
  readonly offlineMerge: EarlierMerge
  /** The batch was merged again from the inputs of an earlier merge. */
  readonly wasRedone: boolean
}

/** The first and the last remote revision in a merge. */
type Revisions = MergedFrom['over']

/** The batch's commands, of which at most one holds a conflict record. The first `sentCount` may have been sent; it can be negative. */
export function withConflictRecord(
  batch: MergedBatch,
  sentCount: number,
  over: Revisions,
): readonly NoteCommand[] {
  const edits = batch.commands.filter((each) => each.kind === 'note.change')
  const conflict = conflictOf(edits, batch, over)
  const candidates = conflict === null ? [] : edits.slice(0, conflict.at + 1)
  const sent = new Set(batch.commands.filter((_, at) => at < sentCount))
  // An unsent command that became empty will be dropped, so it cannot hold the record.
  const holder = candidates.findLast((edit) => sent.has(edit) || !isIdle(edit.changes))
  return batch.commands.map((command) => {
    if (command.kind !== 'note.change') return command
    const { receipt: _moved, ...plain } = command
    return command === holder ? { ...plain, receipt: conflict?.record } : plain
  })
}

/** The batch's conflict record, and the position of the edit that it belongs to. Null: it needs none. */
function conflictOf(
  edits: readonly ChangeNote[],
  { versions, offlineMerge, wasRedone }: MergedBatch,
  over: Revisions,
): { readonly record: MergedFrom; readonly at: number } | null {
  const { parts, isRemainder } = offlineMerge
  const conflicts = versions.at(-1)?.conflicts ?? []
  const oldAt = edits.findLastIndex((each) => each.receipt)
  const oldRecord = edits[oldAt]?.receipt
  // Only a merge from the same base can tell that a recorded conflict is gone.
  const isRedone = wasRedone && oldRecord?.base === parts[0]?.origin?.base
  // The first part that has the conflicts in their final form gets the record: this device may be lost before the rest is applied.
  const final = JSON.stringify(conflicts)
  const completeAt = versions.findLastIndex((each) => JSON.stringify(each.conflicts) !== final) + 1
  const at = isRedone && conflicts.length > 0 ? completeAt : Math.max(completeAt, oldAt)
  const record =
    (isRedone ? null : extendConflictRecord(oldRecord, over)) ??
    (conflicts.length > 0 ? conflictRecordOf(originAt(parts, at), over) : null) ??
    // The part that caused the conflict may have been applied already, while a later command holds its record. Keep that record.
    (isRemainder ? oldRecord : undefined)
  return record === undefined ? null : { record, at }
}

/** A merge result that was edited since keeps its conflict record, extended to the new revisions. */
function extendConflictRecord(
  conflict: MergedFrom | undefined,
  over: Revisions,
): MergedFrom | null {
  return conflict === undefined ? null : { ...conflict, over: [conflict.over[0], over[1]] }
}

function conflictRecordOf({ base, from, edit }: Origin, over: Revisions): MergedFrom {
  return trimConflictRecord({ base, changes: edit, over: [from, over[1]] })
}

/** Drops the changes from a conflict record if they are too long; the revisions stay. */
export function trimConflictRecord(merged: MergedFrom): MergedFrom {
  const { changes } = merged
  return changes === null || weightOf(changes) <= conflictRecordLengthMax
    ? merged
    : { ...merged, changes: null }
}

/** The conflict record for an edit that was made at revision `base` (null if unknown) and then merged into the displayed text. */
export function conflictRecordSince(
  pending: PendingNote,
  base: number | null,
  changes: Changes,
): MergedFrom {
  const last = revAfter(pending)
  if (base === null || base >= last) return conflictWithoutSides(last)
  return trimConflictRecord({ base, changes, over: [base + 1, last] })
}
