/**
 * Locates the conflicts of a note's conflict records. A record names only the revisions that were merged, so their texts are read from
 * the history and merged again, in a worker thread if they are long.
 */

import { type DataKind, dataKindOf } from '../../../src-shared/basics/data-kind.ts'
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
import { type DataConflicts, type RecordKind, remergeData } from './data-notes/remerge-data.ts'
import { type Remerged, remerge } from './remerge.ts'

export interface ReviewedHistory extends NoteHistory {
  /**
   * The conflicts of each record, by the record's log index. A record is absent if this device lacks its versions, or if its edit was
   * too long to be recorded.
   */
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

/**
 * A window requests the reviews again after each keystroke, and a long text takes seconds to merge. The record can be the key because
 * it stays the same object when its note is edited.
 */
const mergeCache = new WeakMap<TextConflictRecord, Promise<Remerged | DataConflicts>>()

function mergeOf(
  record: TextConflictRecord,
  history: NoteHistory,
  offload: Offload,
): Promise<Remerged | DataConflicts> | null {
  const cached = mergeCache.get(record)
  if (cached !== undefined) return cached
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
      remergeData,
      dataKind,
      as,
      [text ?? '', theirs, mine],
      result,
      rewrites,
    )
    mergeCache.set(record, found)
    return found
  }
  if (isRemoval(record)) {
    // This was no merge: another app saved the note and removed text (`base` is 0), or brought back text deleted since `base`.
    if (base > 0 && text === null) return null
    if (kind !== null) return mergeData(kind, base === 0 ? 'removal' : 'return', result)
    const passages =
      base === 0
        ? Promise.resolve(removedPassages(theirs, result))
        : offloadFor(offload, result.length).run(returnedPassages, text ?? '', theirs, result)
    const removal = passages.then((found) => removalOf(found, result))
    mergeCache.set(record, removal)
    return removal
  }
  if (text === null || changes === null) return null
  // The state machine cannot check that a record's changes fit their base text, because it no longer has that text.
  if (misfit(changes, text) !== null) return null
  if (kind !== null) return mergeData(kind, 'merge', splice(text, changes))
  const thread = offloadFor(offload, Math.max(text.length, theirs.length))
  const merging = thread.run(remerge, text, theirs, changes, result, rewrites)
  mergeCache.set(record, merging)
  return merging
}

/** Presents the passages as conflicts: "mine" leaves what the other app saved, and "theirs" reverses it. */
function removalOf(passages: readonly RemovedPassage[], after: string): Remerged {
  const conflicts = passages.map((passage) => {
    const { from, to, theirs } = passage
    const rejected = { from, to, text: after.slice(from, to) }
    return { ...passage, swaps: { mine: [], theirs: [{ rejected, chosen: theirs }] } }
  })
  return { result: after, conflicts }
}
