/** The ways to find the base of a merge: the newest of our versions that the group's note has had. */
import { countsOf } from '../../../../src-shared/basics/collections.ts'
import { dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import { segmentsOf, unnumberedText } from '../../../../src-shared/merging/segments.ts'
import { mapThree } from '../../../../src-shared/merging/three.ts'
import { type LocalVersion, textOfVersions } from '../../../core/notes/replaying/local-versions.ts'
import { mergeEdit } from '../../../logic/edits/merge-edit.ts'
import { rewritesIn } from '../../../logic/edits/rewrites/records.ts'
import {
  type HistoryVersion,
  type NoteHistory,
  textAt,
  versionsOf,
} from '../../../storage/history-files/note-history.ts'

/** The newest version that both groups have. */
export interface CommonVersion {
  /** How many of our versions lead to it. */
  readonly count: number
  /** Its number in the new group. */
  readonly rev: number
  readonly text: string
  /** The group has it only merged with changes of its own. `rev` is then an earlier version, with another text. */
  readonly isMerged?: true
}

/** Limits the search, because each comparison rebuilds two texts. Versions with equal times nearly always match at the first try. */
const comparisonsMax = 32

/** Compares times and texts, because the numbers and authors of replayed versions differ between groups. */
export function commonVersion(
  local: readonly LocalVersion[],
  theirs: NoteHistory,
): CommonVersion | null {
  const revsAt = new Map<string, number[]>()
  for (const [rev, { version }] of theirs.known) {
    revsAt.set(version.at, [rev, ...(revsAt.get(version.at) ?? [])])
  }
  let comparisons = 0
  for (let count = local.length; count > 0; count--) {
    for (const rev of revsAt.get((local[count - 1] as LocalVersion).at) ?? []) {
      if (++comparisons > comparisonsMax) return null
      const text = textOfVersions(local.slice(0, count))
      if (textAt(theirs, rev) === text) return { count, rev, text }
    }
  }
  return null
}

/** The first version, if both notes were created independently from the same file. Their times differ, so only the texts are compared. */
export function commonFirstVersion(
  local: readonly LocalVersion[],
  theirs: NoteHistory,
): CommonVersion | null {
  const text = textOfVersions(local.slice(0, 1))
  return textAt(theirs, 1) === text ? { count: 1, rev: 1, text } : null
}

/** Our version with this revision, which the group is known to have had, even if its history no longer shows that. */
export function versionAtRev(local: readonly LocalVersion[], rev: number): CommonVersion | null {
  const count = local.findIndex((version) => version.rev === rev) + 1
  return count === 0 ? null : { count, rev, text: textOfVersions(local.slice(0, count)) }
}

/** For a history of theirs that lacks the version: our newest revision up to the log index, or with the same text there. 0: none. */
export function lastSharedRev(mine: NoteHistory, theirs: NoteHistory, index: number): number {
  const isShared = (version: HistoryVersion): boolean => {
    if (theirs.known.has(version.rev)) return false
    const text = textAt(theirs, version.rev)
    return text === null ? version.index <= index : text === textAt(mine, version.rev)
  }
  // Without its history, a note that was never edited lists no version at all.
  const { rev, body } = mine.note
  if (mine.known.size === 0) return textAt(theirs, rev) === body ? rev : 0
  return versionsOf(mine).find(isShared)?.rev ?? 0
}

/** Limits the search, because each try is a merge. One earlier join nearly always takes one try. */
export const failedProofsMax = 16

/**
 * Moves the base from `common` to our newest version that another device of the old log has merged into their note, with all before it.
 * Such versions have kept their times there, but not their texts. A time only suggests a version; repeating its merge proves it.
 */
export function skipMergedVersions(
  local: readonly LocalVersion[],
  theirs: NoteHistory,
  common: CommonVersion,
): CommonVersion {
  const countAt = new Map(local.map(({ at }, position) => [at, position + 1]))
  const countOf = (rev: number): number => countAt.get(theirs.known.get(rev)?.version.at ?? '') ?? 0
  let base = common
  let failedProofs = 0
  // A join adds consecutive revisions, each of which is one version merged into the text before the first.
  for (let first = common.rev + 1; first <= theirs.note.rev;) {
    let end = first
    while (countOf(end) > base.count) end++
    let next = Math.max(end, first + 1)
    for (let rev = end - 1; rev >= first; rev--) {
      const count = countOf(rev)
      const text = textOfVersions(local.slice(0, count))
      if (isMergeOf(theirs, { before: first - 1, after: rev }, base.text, text)) {
        base = { count, rev: common.rev, text, isMerged: true }
        next = rev + 1
        break
      }
      if (++failedProofs >= failedProofsMax) return base
    }
    first = next
  }
  return base
}

/**
 * Whether our edit of `base` leads from one of their revisions to the other. A merge of later versions may have reordered the lines.
 * Another release may have merged by other rules, which differ in blank lines and in how often they keep what both sides wrote.
 */
function isMergeOf(
  theirs: NoteHistory,
  revs: { readonly before: number; readonly after: number },
  base: string,
  ours: string,
): boolean {
  const before = textAt(theirs, revs.before)
  const after = textAt(theirs, revs.after)
  if (before === null || after === null) return false
  const { fields } = theirs.note
  const rules = { kind: dataKindOf(fields), rewrites: rewritesIn(fields), result: after }
  const { text, texts } = mergeEdit([base, before, ours], rules)
  const [old, committed, own] = mapThree(texts, (each) => countsOf(segmentTextsOf(each)))
  const writtenIn = (counts: typeof old) =>
    new Set(
      [...counts].flatMap(([each, count]) => (count > (old.get(each) ?? 0) ? bare(each) : [])),
    )
  const written = writtenIn(own)
  const shared = new Set([...writtenIn(committed)].filter((each) => written.has(each)))
  const isUntouched = (each: string) =>
    old.has(each) && [committed, own].every((counts) => counts.get(each) === old.get(each))
  const contentOf = (merged: string): string => {
    const all = segmentTextsOf(merged).filter((each) => !isUntouched(each))
    const sharedOnce = new Set(all.map(bare).filter((each) => shared.has(each)))
    return [...all.filter((each) => !shared.has(bare(each))), ...sharedOnce].sort().join('\n')
  }
  return contentOf(text) === contentOf(after)
}

function segmentTextsOf(text: string): readonly string[] {
  return segmentsOf(text).map(unnumberedText)
}

/** Without a tick, and without references to footnotes. */
function bare(segment: string): string {
  return segment.replace(/\[[xX]\]/, '[ ]').replace(/\[\^[^\s[\]]+\](?!:)/g, '')
}
