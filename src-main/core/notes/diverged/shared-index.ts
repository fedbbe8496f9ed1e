/** Another log has our entries up to some index. If it ends within a bundle there, it lacks commands with indices up to that one. */
import { countsOf } from '../../../../src-shared/basics/collections.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Purged } from '../../../../src-shared/notes/replicated/note.ts'
import type { Storage } from '../../../consensus/raft/log/storage.ts'
import { decodeEntry } from '../../../logic/replicated/command-codec.ts'
import {
  type HistoryVersion,
  type NoteHistory,
  textAt,
  textsBefore,
  versionsOf,
} from '../../../storage/history-files/note-history.ts'
import { placesOf, tookEffect } from '../../../storage/history-files/took-effect.ts'
import { lacking } from './lacking.ts'
import { hasSeq, type NoteSide, writesWords } from './note-side.ts'

/** What the other log has of the note. */
export interface OtherNote {
  readonly theirs: NoteSide | null
  readonly purged: Purged | null
  /** It went on from our entries. Otherwise a join may have brought the note there, under other indices and seqs. */
  readonly hasOurIndices: boolean
  /** Our own entries prove that it has had the note's commands up to this index: see `begunBundles`. */
  readonly proven?: number
}

/**
 * For each note with a bundle that a log ending at `index` has only begun, an index before all its commands. Null: our entries after
 * `index` are compacted, and nothing else marks a bundle.
 */
export function begunBundles(log: Storage, index: number): ReadonlyMap<NoteId, number> | null {
  if (index >= log.lastIndex()) return new Map()
  const later = log.entries(index + 1, log.lastIndex() + 1, Number.POSITIVE_INFINITY)
  if (!later.ok) return null
  const begun = new Map<NoteId, number>()
  for (const entry of later.value) {
    const decoded = entry.data && decodeEntry(entry.data)
    if (!decoded?.ok || decoded.value.kind !== 'bundle-part') continue
    const { noteId, part, of } = decoded.value.part
    const before = entry.index - of
    if (part === of && before < (begun.get(noteId) ?? index)) begun.set(noteId, before)
  }
  return begun
}

/** Limits the search, because each version is compared with all their texts. An older one is merged again. */
export const soughtTextsMax = 32

/** How far the other log has had the commands of `mine`, if it has had our entries up to `index`. In doubt it claims less [E50]. */
export function lastSharedIndex(mine: NoteSide, other: OtherNote, index: number): number {
  const { theirs, purged, hasOurIndices, proven = 0 } = other
  const told = hasOurIndices && theirs !== null ? lastIndexUpTo(theirs, index) : null
  if (told !== null) return told
  if (hasOurIndices && purged !== null) return lastIndexInPurged(purged, mine, index)
  const places = placesOf(mine.note, mine.steps)
  const { from, by } = tookEffect(mine.note, index, places)
  if (by === index || proven === index) return index
  // A bundle arrives whole or not at all. So any command that they have shows that they have those before it.
  const isInDoubt = (each: { readonly index: number }) => each.index >= from && each.index <= index
  const seqs = (theirs?.hasStepsAfter(0) === false ? theirs.note : purged)?.seqs ?? {}
  const bySeq = places.filter((each) => isInDoubt(each) && hasSeq({ seqs }, each))
  const versions = versionsOf(mine.history).filter(isInDoubt)
  const shown = theirs === null ? [] : versionsShown(mine, theirs, versions)
  const sure = Math.max(from - 1, proven)
  return [...bySeq, ...shown].reduce((last, each) => Math.max(last, each.index), sure)
}

/** The index of the last command of `side` up to `index`. Null: its history cannot tell. */
function lastIndexUpTo({ note, steps, hasStepsAfter }: NoteSide, index: number): number | null {
  if (note.index <= index) return note.index
  const last = steps.findLast((step) => step.index <= index)
  return last !== undefined && hasStepsAfter(last.index) ? last.index : null
}

/** How far a deleted note had the words of `side`, if their logs are the same up to `index`. */
export function lastIndexInPurged({ seqs }: Purged, side: NoteSide | null, index: number): number {
  if (seqs === undefined || side === null) return index
  const writes = side.steps.filter(({ command }) => writesWords(command))
  return placesOf(side.note, writes)
    .filter((write) => !hasSeq({ seqs }, write))
    .reduce((last, write) => Math.min(last, write.index - 1), index)
}

/** Those of our `versions` (newest first) that their note shows. A join replays versions with their times, or adds the lines of the last. */
function versionsShown(
  mine: NoteSide,
  theirs: NoteSide,
  versions: readonly HistoryVersion[],
): readonly HistoryVersion[] {
  const { hadRevs } = lacking({ side: mine }, { side: theirs })
  const replayed = versions.filter(({ rev }) => hadRevs.has(rev))
  // Lines that come without their versions have the time of our creation.
  if ([...hadRevs].some((rev) => rev > 1)) return replayed
  const sought = soughtVersions(mine.history, versions.slice(0, soughtTextsMax).toReversed())
  const shown = new Set(replayed)
  for (const texts of [[theirs.note.body], textsBefore(theirs.history)]) {
    for (const text of texts) {
      const held = linesOf(text)
      for (const each of sought) if (holdsVersion(held, each)) shown.add(each.version)
    }
  }
  return [...shown]
}

interface Sought {
  readonly version: HistoryVersion
  readonly lines: readonly string[]
  /** The lines that an earlier version had more often. */
  readonly removed: readonly string[]
}

/** `versions` are oldest first. */
function soughtVersions(history: NoteHistory, versions: readonly HistoryVersion[]): Sought[] {
  const linesAt = (rev: number) => linesOf(textAt(history, rev) ?? '')
  const most = countsOf(linesAt((versions[0]?.rev ?? 1) - 1))
  return versions.map((version) => {
    const lines = linesAt(version.rev)
    const counts = countsOf(lines)
    for (const [line, count] of counts) most.set(line, Math.max(count, most.get(line) ?? 0))
    const removed = [...most].flatMap(([line, count]) => (count === counts.get(line) ? [] : line))
    return { version, lines, removed }
  })
}

/** Whether `held` has the version's lines in their order, and beside them none that were removed. */
function holdsVersion(held: readonly string[], { lines, removed }: Sought): boolean {
  let found = 0
  const others = new Set<string>()
  for (const line of held) {
    if (line === lines[found]) found++
    else others.add(line)
  }
  return found > 0 && found === lines.length && !removed.some((line) => others.has(line))
}

function linesOf(text: string): readonly string[] {
  return text === '' ? [] : text.trimEnd().split('\n')
}
