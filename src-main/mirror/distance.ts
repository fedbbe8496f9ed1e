/** How far apart two texts are, by their words. */

const wordPattern = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]|[\p{L}\p{N}]+|\S/gu
const letter = /[\p{L}\p{N}]/u
/** The share of all words by which two versions of one note may differ. */
export const versionDistanceMax = 0.4

/** How often each word and each mark occurs. */
export type WordCounts = ReadonlyMap<string, number>

export function countWords(text: string): WordCounts {
  const counts = new Map<string, number>()
  for (const [word] of text.matchAll(wordPattern)) counts.set(word, (counts.get(word) ?? 0) + 1)
  return counts
}

/** The number of words and marks that one text has and the other lacks. */
export function distance(one: WordCounts, other: WordCounts): number {
  let sum = 0
  for (const [word, count] of one) sum += Math.abs(count - (other.get(word) ?? 0))
  for (const [word, count] of other) if (!one.has(word)) sum += count
  return sum
}

/** Whether two texts are probably versions of one note. Marks do not count: all checklists share them. */
export function isClose(one: WordCounts, other: WordCounts): boolean {
  const wordsOf = (counts: WordCounts) => new Map([...counts].filter(([word]) => letter.test(word)))
  const [a, b, none] = [wordsOf(one), wordsOf(other), new Map<string, number>()]
  const total = distance(a, none) + distance(b, none)
  return total > 0 && distance(a, b) <= versionDistanceMax * total
}
