/** A conflict record holds what went into a merge, not its conflicts. They are found by merging again. */

import type { Span } from '../../../src-shared/markdown/span.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import type { TextConflictRecord } from '../../../src-shared/notes/replicated/note.ts'
import { type Changes, misfit, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { mapRange } from '../../logic/edits/map-range.ts'
import {
  isRemoval,
  type RemovedPassage,
  removedPassages,
  returnedPassages,
} from '../../logic/edits/removal.ts'
import { followingRewrites } from '../../logic/edits/rewrites/follow.ts'
import { type Rewrite, rewritesIn } from '../../logic/edits/rewrites/records.ts'
import { type Offload, offloadFor } from '../../logic/scheduling/offload.ts'
import { type NoteHistory, textAt } from '../../storage/history-files/note-history.ts'
import { splitText } from './choices/passages.ts'
import { type Swap, swapsFor } from './choices/swaps.ts'

/** A conflict's range, and what each side wrote there. */
export interface Conflict extends Span {
  readonly mine: string
  readonly theirs: string
  /** What stood there before both edits. A removal has only one edit. */
  readonly original?: string
  /** What choosing each side changes. */
  readonly swaps: Readonly<Record<'mine' | 'theirs', readonly Swap[]>>
}

export interface Remerged {
  /** The ranges are in the merge's result. */
  readonly conflicts: readonly Conflict[]
}

export interface ReviewedHistory extends NoteHistory {
  /** By the index of the conflict record. Missing: the history needed is not on this device, or the changes were too long for the conflict record. */
  readonly merges: ReadonlyMap<number, Remerged>
}

export async function withMerges(history: NoteHistory, offload: Offload): Promise<ReviewedHistory> {
  const merges = new Map<number, Remerged>()
  for (const record of history.note.conflicts) {
    const merged = record.kind === 'text' ? await mergeOf(record, history, offload) : null
    if (merged !== null) merges.set(record.index, merged)
  }
  return { ...history, merges }
}

/** A window requests it again after each keystroke, and a long text takes seconds to merge. Edits keep a note's conflict records the same objects. */
const known = new WeakMap<TextConflictRecord, Promise<Remerged>>()

function mergeOf(
  record: TextConflictRecord,
  history: NoteHistory,
  offload: Offload,
): Promise<Remerged> | null {
  const before = known.get(record)
  if (before !== undefined) return before
  const { base, over, rev, changes } = record
  const text = textAt(history, base)
  const theirs = textAt(history, over[1])
  const result = textAt(history, rev)
  if (theirs === null || result === null) return null
  if (isRemoval(record)) {
    if (base > 0 && text === null) return null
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
  const thread = offloadFor(offload, Math.max(text.length, theirs.length))
  const merging = thread.run(
    remerged,
    text,
    theirs,
    changes,
    result,
    rewritesIn(history.note.fields),
  )
  known.set(record, merging)
  return merging
}

/** `result` is what the merge gave at the time. Another version of the app may have merged differently. */
export function remerged(
  base: string,
  first: string,
  changes: Changes,
  result: string,
  rewrites: readonly Rewrite[],
): Remerged {
  const texts = followingRewrites([base, first, splice(base, changes)], rewrites)
  const [original, theirs, mine] = texts
  const { text, conflicts: positions } = merge(...texts)
  const toResult = diff(text, result)
  const before = splitText(original)
  const after = splitText(result)
  const myText = splitText(mine)
  const theirText = splitText(theirs)
  const ranges = positions.map(({ merged }) => mapRange(merged, toResult))
  const conflicts: Conflict[] = []
  for (const [at, { base: old, committed, ours }] of positions.entries()) {
    const range = ranges[at] as Span
    const room = { from: conflicts.at(-1)?.to ?? 0, to: ranges[at + 1]?.from ?? result.length }
    const parts = { base: { whole: before, range: old }, merged: { whole: after, range } }
    const own = { whole: myText, range: ours }
    const other = { whole: theirText, range: committed }
    const swaps = {
      mine: swapsFor({ ...parts, chosen: own, rejected: other }, room),
      theirs: swapsFor({ ...parts, chosen: other, rejected: own }, room),
    }
    const touched = [...swaps.mine, ...swaps.theirs].map(({ rejected }) => rejected)
    conflicts.push({
      from: touched.reduce((least, { from }) => Math.min(least, from), range.from),
      to: touched.reduce((most, { to }) => Math.max(most, to), range.to),
      mine: mine.slice(ours.from, ours.to),
      theirs: theirs.slice(committed.from, committed.to),
      original: original.slice(old.from, old.to),
      swaps,
    })
  }
  return { conflicts }
}

function removalOf(passages: readonly RemovedPassage[], after: string): Remerged {
  const conflicts = passages.map((passage) => {
    const { from, to, theirs } = passage
    const rejected = { from, to, text: after.slice(from, to) }
    return { ...passage, swaps: { mine: [], theirs: [{ rejected, chosen: theirs }] } }
  })
  return { conflicts }
}
