/**
 * Locates the conflicts of a note's conflict records. A record names only the revisions that were merged, so their texts are read from
 * the history and merged again, in a worker thread if they are long.
 */

import { type DataKind, dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import { conflictRecordsMax } from '../../../src-shared/notes/replicated/limits.ts'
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
import { authorsOfSides } from './choices/authors.ts'
import { groupConflicts, groupedAlone } from './choices/grouping.ts'
import type { GroupedMerges, Merge } from './choices/groups.ts'
import { retraceTheirs } from './choices/retracing.ts'
import { type DataConflicts, type RecordKind, remergeData } from './data-notes/remerge-data.ts'
import { type Conflict, type Remerged, remerge } from './remerge.ts'

export interface ReviewedHistory extends NoteHistory {
  /**
   * The conflicts of each record, by the record's log index. A record is absent if this device lacks its versions, or if its edit was
   * too long to be recorded.
   */
  readonly merges: ReadonlyMap<number, Remerged | DataConflicts>
  /** The conflicts of a Markdown text, grouped by passage. Each save by another app has an entry of its own. */
  readonly grouped: readonly GroupedMerges[]
}

export async function withMerges(history: NoteHistory, offload: Offload): Promise<ReviewedHistory> {
  const merges = new Map<number, Remerged | DataConflicts>()
  const grouped: GroupedMerges[] = []
  const open: TextConflictRecord[] = []
  for (const record of history.note.conflicts.filter((each) => each.kind === 'text')) {
    const merged = await mergeOf(record, history, offload)
    if (merged === null) continue
    merges.set(record.index, merged)
    if ('kind' in merged) continue
    if (isRemoval(record)) grouped.push(groupedAlone(merged, record.rev))
    else open.push(record)
  }
  if (open.length > 0) grouped.push(await groupedOf(open, history, offload))
  return { ...history, merges, grouped }
}

/** By the newest record. */
const groupCache = new WeakMap<
  TextConflictRecord,
  { readonly key: string; readonly grouped: Promise<GroupedMerges> }
>()

/** Merges that were reviewed meanwhile take part too: they tell which lines beside a side are versions of the same passage. */
function groupedOf(
  open: readonly TextConflictRecord[],
  history: NoteHistory,
  offload: Offload,
): Promise<GroupedMerges> {
  const since = Math.min(...open.map(({ base }) => base))
  const closed = (history.pastRecords ?? [])
    .map(({ record }) => record)
    .filter((each) => each.rev > since && !isRemoval(each))
    .filter(({ index }) => !open.some((each) => each.index === index))
  const records = [...open, ...closed.slice(-conflictRecordsMax)].sort((a, b) => a.rev - b.rev)
  const key = `${records.map(({ index }) => index)} ${history.isComplete}`
  const newest = open.at(-1) as TextConflictRecord
  const cached = groupCache.get(newest)
  if (cached?.key === key) return cached.grouped
  const grouped = groupRecords(records, history, offload)
  groupCache.set(newest, { key, grouped })
  return grouped
}

async function groupRecords(
  records: readonly TextConflictRecord[],
  history: NoteHistory,
  offload: Offload,
): Promise<GroupedMerges> {
  const merges: Merge[] = []
  for (const record of records) {
    const found = await mergeOf(record, history, offload)
    if (found === null || 'kind' in found) continue
    const { rev, base, over } = record
    const between = merges.filter((each) => each.rev > base && each.rev <= over[1])
    const thread = offloadFor(offload, found.result.length * between.length)
    const merged =
      between.length > 0
        ? await thread.run(retraceTheirs, found, textAt(history, base) ?? '', between)
        : found
    merges.push({ ...merged, rev, base, authors: authorsOfSides(history, record, merged) })
  }
  const length = merges.reduce((sum, { result }) => sum + result.length, 0)
  const groups =
    merges.length > 1
      ? await offloadFor(offload, length).run(groupConflicts, merges)
      : groupConflicts(merges)
  return { groups, texts: new Map(merges.map(({ rev, result }) => [rev, result])) }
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
  const conflicts = passages.map((passage): Conflict => {
    const { from, to, mine, theirs } = passage
    const slot = { from, to, text: mine }
    const placements = { mine: { slot, result: mine }, theirs: { slot, result: theirs } }
    return { ...passage, inBase: slot, inTheirs: slot, placements, form: 'text' }
  })
  return { result: after, theirs: after, conflicts }
}
