import { countsOf } from '../../../base/collections.ts'
import { type Changes, splice } from '../../replicated/splice.ts'
import { diff } from '../diff.ts'
import { merge } from '../merging/merge.ts'
import type { MergedText } from '../merging/merged-text.ts'
import type { Texts } from '../rewrites/follow.ts'
import { map } from '../text.ts'

/**
 * `merge`, for edits that may end within a sentence. Two people who go on with neighbouring, half-typed sentences change one
 * segment, which a merge keeps in both versions. If both only inserted, and at different places, each insertion stays where it is.
 */
export function mergeParcels(texts: Texts): MergedText {
  const merged = merge(...texts)
  if (merged.conflicts.length === 0) return merged
  const [base, theirs, mine] = texts
  const [first, second] = [diff(base, theirs), diff(base, mine)]
  const [places, others] = [insertionsOf(first), insertionsOf(second)]
  if (places === null || others === null || others.some((at) => places.includes(at))) return merged
  return { text: splice(theirs, map(second, first)), conflicts: [] }
}

/** Where the changes insert; null if they also delete. */
function insertionsOf(changes: Changes): readonly number[] | null {
  const places: number[] = []
  let at = 0
  for (const section of changes) {
    if (typeof section === 'number') at += section
    else if (section[0] > 0) return null
    else places.push(at)
  }
  return places
}

/** A line that one side moved and reworded, and the other edited, is kept twice without a conflict. Its rare words show that. */
export function doublesWord(texts: Texts, merged: string): boolean {
  if (texts[0] === texts[1] || texts[1] === merged) return false
  const countsIn = (text: string) => countsOf(text.match(/[\p{L}\p{N}]{4,}/gu) ?? [])
  const sides = texts.map(countsIn)
  const isOnce = (word: string) => sides.every((counts) => counts.get(word) === 1)
  return [...countsIn(merged)].some(([word, count]) => count > 1 && isOnce(word))
}
