/** Finds the words to highlight in the versions of a conflict. */
import { alignTexts } from '../../../src-shared/merging/align.ts'
import { effortMax } from '../../../src-shared/merging/diff.ts'

/** The parts of a text, joined, are that text. */
export interface TextPart {
  readonly text: string
  readonly isDifferent: boolean
}

/** In scripts that separate words by spaces, a run of letters is one word. Every other character is its own. */
const wordPattern = /[\w\u00c0-\u1fff]+|\s+|./gsu
const graphemes = new Intl.Segmenter()

function wordsOf(text: string): readonly string[] {
  const characters = graphemes.segment(text)
  const words: string[] = []
  for (const { 0: word, index } of text.matchAll(wordPattern)) {
    // A highlight must not take an emoji or an accented letter apart.
    const isInside = word > '~' && characters.containing(index)?.index !== index
    words.push(isInside ? (words.pop() ?? '') + word : word)
  }
  return words
}

/** For each of `words`: whether `other` lacks it at that place. */
function missingFrom(words: readonly string[], other: string): readonly boolean[] {
  const missing = words.map(() => false)
  for (const { from, to } of alignTexts(words, wordsOf(other), effortMax)) {
    missing.fill(true, from, to)
  }
  return missing
}

/** Marks the words of `text` that at least one of `others` does not have at that place. */
export function differingWords(text: string, others: readonly string[]): readonly TextPart[] {
  const words = wordsOf(text)
  const missing = others.map((other) => missingFrom(words, other))
  return partsOf(words, (at) => missing.some((each) => each[at]))
}

/** A merged text may hold the original's words twice, once for each side. Marks only what a side or a later edit brought in. */
export function newWordsOfMerge(
  text: string,
  original: string,
  sides: readonly string[],
): readonly TextPart[] {
  const old = new Set(wordsOf(original))
  for (const side of sides.map(wordsOf)) {
    const missing = missingFrom(side, original)
    for (const word of side.filter((_, at) => missing[at])) old.delete(word)
  }
  const words = wordsOf(text)
  const missing = missingFrom(words, original)
  return partsOf(words, (at) => missing[at] === true && !old.has(words[at] ?? ''))
}

/** Joins the words into marked and unmarked runs. A space is marked only between two marked words. */
function partsOf(words: readonly string[], isMarked: (at: number) => boolean): readonly TextPart[] {
  const parts: TextPart[] = []
  words.forEach((word, at) => {
    const isDifferent =
      word.trim() === ''
        ? !word.includes('\n') && isMarked(at - 1) && isMarked(at + 1)
        : isMarked(at)
    const joined = parts.at(-1)?.isDifferent === isDifferent ? parts.pop() : undefined
    parts.push({ text: (joined?.text ?? '') + word, isDifferent })
  })
  return parts
}
