/** Measures how alike two words are, or two lists of words or values. */

import { countsOf } from '../basics/collections.ts'

/** Whether one word is a prefix or suffix of the other, or their common prefix and suffix cover half of the longer word. */
export function isCorrection(one: string, other: string): boolean {
  const [short, long] = one.length < other.length ? [one, other] : [other, one]
  if (long.startsWith(short) || long.endsWith(short)) return true
  // Compare code points: most emoji share their high surrogate.
  const letters = [...one]
  const others = [...other]
  const shorter = Math.min(letters.length, others.length)
  let start = 0
  while (start < shorter && letters[start] === others[start]) start++
  let end = 0
  while (end < shorter - start && letters.at(-1 - end) === others.at(-1 - end)) end++
  return 2 * (start + end) >= Math.max(letters.length, others.length)
}

/** The number of things that both lists have. */
export function sharedCount(one: readonly string[], other: readonly string[]): number {
  if (one.length === 1) return Number(other.includes(one[0] as string))
  const counts = countsOf(one)
  let shared = 0
  for (const each of other) {
    const count = counts.get(each) ?? 0
    if (count === 0) continue
    counts.set(each, count - 1)
    shared++
  }
  return shared
}

/** The share of both lists that is common to them, from 0 to 1 (the Dice coefficient). */
export function shareOfBoth(one: readonly string[], other: readonly string[]): number {
  return (2 * sharedCount(one, other)) / (one.length + other.length || 1)
}

/** The share of the shorter list that the other has, from 0 to 1. */
export function shareOfShorter(one: readonly string[], other: readonly string[]): number {
  return sharedCount(one, other) / (Math.min(one.length, other.length) || 1)
}

/** Longer texts are alike only by whole words. */
const correctedWordsMax = 12

/** Like `shareOfBoth`, but corrected words count too, and it is 0 unless more than half of the shorter list is common. */
export function likeness(words: readonly string[], others: readonly string[]): number {
  const [fewer, more] = words.length <= others.length ? [words, others] : [others, words]
  const isCorrected = (word: string, at: number) => {
    const other = more[at] as string
    if (more.includes(word) || fewer.includes(other)) return false
    const isNumber = /^\p{N}/u.test(word) && /^\p{N}/u.test(other)
    return isNumber
      ? fewer.length > 1
      : word.length > 2 && other.length > 2 && isCorrection(word, other)
  }
  const corrected = more.length <= correctedWordsMax ? fewer.filter(isCorrected).length : 0
  const shared = sharedCount(fewer, more) + 0.75 * corrected
  return 2 * shared > fewer.length ? (2 * shared) / (words.length + others.length) : 0
}
