/** Decides whether one text is an edited version of another. The weaker the other evidence, the more similar the texts must be. */
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { readCanvas, textOf } from '../../../src-shared/canvas/canvas.ts'
import { wordsOf } from '../../../src-shared/canvas/cards.ts'
import { typedTextOf } from '../../../src-shared/drawings/element.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import { parseDrawing } from '../../../src-shared/drawings/stored.ts'
import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import { countWords, distance, surplus, totalOf, type WordCounts } from './words.ts'

/** Length of the compared prefix, in UTF-16 units. */
const scanLengthMax = 100_000
/** `resembles`: the fraction of the shorter text's words that must occur in the other text. */
export const sharedMin = 0.4
/** `isVersion`: the share of all words by which the texts may differ. */
export const versionDistanceMax = 0.4
/** `isVersion`: a text of this many words is also recognized in a much longer one that has four fifths of them. */
export const containedWordsMin = 4
/** `isClose`: the share of all words by which the texts may differ. */
export const closeDistanceMax = 0.25

/** Without front matter, which is similar in all files from one program, unless there is nothing else. */
export function comparedWords(text: string): WordCounts {
  const words = countWords(bodyOf(text))
  return words.size > 0 ? words : countWords(text.slice(0, scanLengthMax))
}

/** For the file that a note was imported from. An empty text resembles any text. */
export function resembles(before: string, after: string): boolean {
  const one = longWordsOf(before)
  const other = longWordsOf(after)
  const shared = [...one].filter((word) => other.has(word)).length
  return shared >= sharedMin * Math.min(one.size, other.size)
}

/** Such a text resembles every other, which shows nothing. */
export function isWordless(text: string): boolean {
  return longWordsOf(text).size === 0
}

/** For a file with a name that the note has or had. */
export function isVersion(before: WordCounts, after: WordCounts): boolean {
  const total = totalOf(before)
  const isContained = total >= containedWordsMin && surplus(before, after) <= total / 5
  return isContained || differsBy(before, after) <= versionDistanceMax
}

/** For a file that was moved and is still being written. */
export function isBeginning(before: string, after: string): boolean {
  return before.startsWith(after) && totalOf(countWords(bodyOf(after))) >= containedWordsMin
}

/** For a file with any name. */
export function isClose(before: WordCounts, after: WordCounts): boolean {
  return differsBy(before, after) <= closeDistanceMax
}

/** From 0 for the same words to 1 for none in common, or none at all. */
export function differsBy(one: WordCounts, other: WordCounts): number {
  const total = totalOf(one) + totalOf(other)
  return total === 0 ? 1 : distance(one, other) / total
}

/** A drawing is known by its elements: all drawings share their Markdown, and a compressed scene differs after each save. */
function bodyOf(text: string): string {
  const drawing = isDrawing(text) ? parseDrawing(text) : null
  if (drawing?.ok) {
    const lines = drawing.value.elements.map((each) => `${each.id} ${typedTextOf(each)}`)
    return lines.join('\n').slice(0, scanLengthMax)
  }
  // All canvases share their keys, and the folder on a card changes when both are moved.
  const cards = /^\s*\{/.test(text) ? (readCanvas(text)?.nodes ?? []) : []
  if (cards.length > 0) {
    const lines = cards.map(
      (card) => `${card.id} ${wordsOf({ ...card, file: fileNameOf(textOf(card, 'file')) })}`,
    )
    return lines.join('\n').slice(0, scanLengthMax)
  }
  const from = frontMatterOf(text)?.end ?? 0
  return text.slice(from, from + scanLengthMax)
}

function longWordsOf(text: string): ReadonlySet<string> {
  const pattern = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]|[\p{L}\p{N}]{3,}/gu
  return new Set(bodyOf(text).toLowerCase().match(pattern))
}
