import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'

/** The fraction of the shorter text's words that must occur in the other text. */
const sharedMin = 0.4
/** Length of the compared prefix, in UTF-16 units. */
const scanLengthMax = 100_000

const wordPattern = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]|[\p{L}\p{N}]{3,}/gu

/**
 * Whether one text is probably an edit of the other, and not a different note with the same name. Ignores front matter, which is
 * similar in all files from one program. An empty text resembles any text.
 */
export function resembles(before: string, after: string): boolean {
  if (before === after) return true
  const [one, other] = [wordsOf(before), wordsOf(after)].sort((a, b) => a.size - b.size)
  if (one === undefined || other === undefined || one.size === 0) return true
  let shared = 0
  for (const word of one) if (other.has(word)) shared++
  return shared / one.size >= sharedMin
}

function wordsOf(text: string): ReadonlySet<string> {
  const from = frontMatterOf(text)?.end ?? 0
  return new Set(
    text
      .slice(from, from + scanLengthMax)
      .toLowerCase()
      .match(wordPattern),
  )
}
