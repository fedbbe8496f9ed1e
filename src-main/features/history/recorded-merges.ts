/** Reads the texts of a note's conflict records from its history, and has them merged again. */

import { type DataKind, dataKindOf } from '../../../src-shared/base/data-kind.ts'
import type { TextConflictRecord } from '../../../src-shared/notes/replicated/note.ts'
import { misfit, splice } from '../../../src-shared/notes/replicated/splice.ts'
import {
  isRemoval,
  type RemovedPassage,
  removedPassages,
  returnedPassages,
} from '../../logic/edits/removal.ts'
import { rewritesIn } from '../../logic/edits/rewrites/records.ts'
import { type Offload, offloadFor } from '../../logic/scheduling/offload.ts'
import { type NoteHistory, textAt } from '../../storage/history-files/note-history.ts'
import { type DataConflicts, type RecordKind, remergedData } from './data-notes/remerge-data.ts'
import { type Remerged, remerged } from './remerge.ts'

export interface ReviewedHistory extends NoteHistory {
  /** By the index of the conflict record. Missing: the history needed is not on this device, or the changes were too long for the conflict record. */
  readonly merges: ReadonlyMap<number, Remerged | DataConflicts>
}

export async function withMerges(history: NoteHistory, offload: Offload): Promise<ReviewedHistory> {
  const merges = new Map<number, Remerged | DataConflicts>()
  for (const record of history.note.conflicts) {
    const merged = record.kind === 'text' ? await mergeOf(record, history, offload) : null
    if (merged !== null) merges.set(record.index, merged)
  }
  return { ...history, merges }
}

/** A window requests it again after each keystroke, and a long text takes seconds to merge. Edits keep a note's conflict records the same objects. */
const known = new WeakMap<TextConflictRecord, Promise<Remerged | DataConflicts>>()

function mergeOf(
  record: TextConflictRecord,
  history: NoteHistory,
  offload: Offload,
): Promise<Remerged | DataConflicts> | null {
  const before = known.get(record)
  if (before !== undefined) return before
  const { base, over, rev, changes } = record
  const text = textAt(history, base)
  const theirs = textAt(history, over[1])
  const result = textAt(history, rev)
  if (theirs === null || result === null) return null
  const kind = dataKindOf(history.note.fields)
  const rewrites = rewritesIn(history.note.fields)
  const mergeData = (dataKind: DataKind, as: RecordKind, mine: string): Promise<DataConflicts> => {
    const thread = offloadFor(offload, Math.max(theirs.length, result.length))
    const found = thread.run(
      remergedData,
      dataKind,
      as,
      [text ?? '', theirs, mine],
      result,
      rewrites,
    )
    known.set(record, found)
    return found
  }
  if (isRemoval(record)) {
    if (base > 0 && text === null) return null
    if (kind !== null) return mergeData(kind, base === 0 ? 'removal' : 'return', result)
    const passages =
      base === 0
        ? Promise.resolve(removedPassages(theirs, result))
        : offloadFor(offload, result.length).run(returnedPassages, text ?? '', theirs, result)
    const removal = passages.then((found) => removalOf(found, result))
    known.set(record, removal)
    return removal
  }
  if (text === null || changes === null) return null
  // Apply does not check a conflict record's changes, because it lacks the base text.
  if (misfit(changes, text) !== null) return null
  if (kind !== null) return mergeData(kind, 'merge', splice(text, changes))
  const thread = offloadFor(offload, Math.max(text.length, theirs.length))
  const merging = thread.run(remerged, text, theirs, changes, result, rewrites)
  known.set(record, merging)
  return merging
}

function removalOf(passages: readonly RemovedPassage[], after: string): Remerged {
  const conflicts = passages.map((passage) => {
    const { from, to, theirs } = passage
    const rejected = { from, to, text: after.slice(from, to) }
    return { ...passage, swaps: { mine: [], theirs: [{ rejected, chosen: theirs }] } }
  })
  return { conflicts }
}
