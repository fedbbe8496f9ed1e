/**
 * A word can be matched in a neighbor that begins or ends alike: "Call Ann" then looks split into "Call Bob" and "Call Ann
 * today", and the other side's change of that word would land in the wrong line.
 */

import { countsOf, runsOf } from '../basics/collections.ts'
import type { Segment } from './segments.ts'
import { lettersOf, wordTokensOf } from './tokens.ts'

/** What an old segment and a new one have in common. */
export interface SharedWords {
  readonly segment: number
  readonly other: number
  letters: number
  /** In lower case. */
  readonly words: string[]
}

/**
 * If a segment of `side` is paired with several `parts`, and one of them also contains most of the words matched in the others,
 * keeps only that pair. `pairs` are in order.
 */
export function withoutStrays(
  pairs: readonly SharedWords[],
  side: 'segment' | 'other',
  parts: readonly Segment[],
): readonly SharedWords[] {
  return runsOf(pairs, (last, both) => last[side] === both[side]).flatMap((group) => {
    if (group.length === 1) return group
    const matched = countsOf(group.flatMap(({ words }) => words))
    const all = group.reduce((sum, { letters }) => sum + letters, 0)
    const alone = group.map((both) => {
      const held = matchedWordsIn(
        parts[side === 'segment' ? both.other : both.segment] as Segment,
        matched,
      )
      return { ...both, ...held, isWhole: 2 * (held.letters - both.letters) > all - both.letters }
    })
    const best = alone.reduce((one, next) => (next.letters > one.letters ? next : one))
    return best.isWhole ? [best] : group
  })
}

/** The matched words that the segment has, each at most as often as it was matched. */
function matchedWordsIn(
  segment: Segment,
  matched: ReadonlyMap<string, number>,
): Pick<SharedWords, 'letters' | 'words'> {
  const held = { letters: 0, words: [] as string[] }
  const seen = new Map<string, number>()
  for (const token of wordTokensOf(segment.text)) {
    const word = token.text.toLowerCase()
    const times = seen.get(word) ?? 0
    if (times === (matched.get(word) ?? 0)) continue
    seen.set(word, times + 1)
    held.letters += lettersOf(token)
    held.words.push(word)
  }
  return held
}
