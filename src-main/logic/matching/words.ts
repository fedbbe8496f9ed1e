/** Word counts of texts. Markdown marks are ignored, because all checklists share them. */

import { countsOf } from '../../../src-shared/basics/collections.ts'

/** Chinese and Japanese have no spaces, so each character counts as a word. */
const wordPattern =
  /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]|(?:(?![\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}])[\p{L}\p{M}\p{N}])+|\p{Extended_Pictographic}/gu

/** How often each word occurs. */
export type WordCounts = ReadonlyMap<string, number>

export function wordsOf(text: string): readonly string[] {
  return text.match(wordPattern) ?? []
}

export function countWords(text: string): WordCounts {
  return countsOf(wordsOf(text))
}

export function totalOf(counts: WordCounts): number {
  return counts.values().reduce((sum, count) => sum + count, 0)
}

/** The number of words that `one` has and `other` lacks. */
export function surplus(one: WordCounts, other: WordCounts): number {
  let sum = 0
  for (const [word, count] of one) sum += Math.max(0, count - (other.get(word) ?? 0))
  return sum
}

export function distance(one: WordCounts, other: WordCounts): number {
  return surplus(one, other) + surplus(other, one)
}
