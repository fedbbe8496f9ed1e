/**
 * Finds the versions that another device of the old log has already merged into the group's note. They have kept their times there,
 * but not their texts. A time only suggests a version; repeating its merge proves that the group got all of it.
 */
import { dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import { mergeEdit } from '../../../logic/edits/merge-edit.ts'
import { rewritesIn } from '../../../logic/edits/rewrites/records.ts'
import { type NoteHistory, textAt } from '../../../storage/history-files/note-history.ts'
import { type LocalVersion, textOfVersions } from './local-versions.ts'
import type { CommonVersion } from './replay.ts'

/** Limits the search, because each try is a merge. One earlier join nearly always takes one try. */
export const failedProofsMax = 16

/** Moves the base of the merge from `common` to our newest version that the group has merged, with all before it. */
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
  for (let first = common.rev + 1; first <= theirs.note.rev; ) {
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

/** Whether our edit of `base` leads from one of their revisions to the other. A merge of later versions may have reordered the lines. */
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
  const rules = { kind: dataKindOf(fields), rewrites: rewritesIn(fields) }
  return sortLines(mergeEdit([base, before, ours], rules).text) === sortLines(after)
}

function sortLines(text: string): string {
  return text.split('\n').sort().join('\n')
}
