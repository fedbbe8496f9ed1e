/** How well a note answers a query. Only the note itself and the rarity of the words count, and no link to it. */
import type { Span } from '../../../src-shared/markdown/span.ts'
import type { Searchable } from '../../../src-shared/notes/query.ts'
import { searchedBodyOf } from '../../../src-shared/notes/search-passage.ts'
import { TextMemo } from '../../../src-shared/notes/text-memo.ts'
import { headingLinesOf } from '../../logic/text/prominent-words.ts'
import type { RankedWord } from './ranked-words.ts'

/** The most that each part adds to a score. `npm run bench -- ranking` shows what a change does. */
const weights = {
  /** The words are in the title or in an alias. */
  name: 3.5,
  /** That name has few other words. */
  shortName: 4,
  /** It is just what was typed. The parts below cannot make up for that. */
  exactName: 10,
  heading: 1,
  tag: 1.5,
  notebook: 0.7,
  text: 4,
  /** The words are at the start of the text, where a note says what it is about. */
  opening: 0.8,
  nearness: 1.2,
} as const

/** An alias counts a little less than a title. */
const aliasShare = 0.95
/** Further aliases of a note are not looked at. */
export const scoredAliasesMax = 50
/** In UTF-16 units. Shorter texts count as equally long, so that the date decides between them. */
const openingLength = 300
/** BM25's k1, b and average length. With this many matches, a text of the usual length gets half of `weights.text`. */
const saturation = 3
const lengthEffect = 0.3
const usualLength = 2_000
/** Two words that are this far apart are half as near as two side by side. */
const halfNearLength = 20

export interface ScoredNote extends Searchable {
  readonly aliases: readonly string[]
}

export function scoreOf(note: ScoredNote, words: readonly RankedWord[]): number {
  const { title, aliases, tags, notebook, text, memo = new TextMemo() } = note
  const names = aliases.slice(0, scoredAliasesMax).map((alias) => scoreOfName(alias, words))
  const headings = headingLinesOf(text).filter((heading) => heading.trim() !== title)
  const body = searchedBodyOf(text, title, () => memo.plainText(text))
  return (
    Math.max(scoreOfName(title, words), aliasShare * Math.max(0, ...names)) +
    weights.heading * shareIn(headings.join('\n'), words) +
    weights.tag * shareIn(tags.join('\n'), words) +
    weights.notebook * shareIn(notebook ?? '', words) +
    scoreOfText(body, words)
  )
}

export function scoreOfName(name: string, words: readonly RankedWord[]): number {
  const found = words.filter((word) => word.fitIn(name) > 0)
  if (found.length === 0) return 0
  const coverage = lettersIn(found.map(({ text }) => text).join('')) / lettersIn(name)
  return nameScore(shareIn(name, found), Math.min(1, coverage || 0))
}

/** `share`: how much of the query the name has. `coverage`: how much of the name that is. Both from 0 to 1. */
export function nameScore(share: number, coverage: number): number {
  // The weights of the words add up to 1 only roughly.
  const isExact = coverage === 1 && share > 0.9999
  return share * (weights.name + weights.shortName * coverage) + (isExact ? weights.exactName : 0)
}

function shareIn(text: string, words: readonly RankedWord[]): number {
  return words.reduce((share, word) => share + word.weight * word.fitIn(text), 0)
}

function lettersIn(text: string): number {
  return text.replace(/[^\p{L}\p{N}]+/gu, '').length
}

function scoreOfText(text: string, words: readonly RankedWord[]): number {
  const occurrences = words.map((word) => word.occurrencesIn(text))
  const length = Math.max(openingLength, text.length) / usualLength
  const halfCount = saturation * (1 - lengthEffect + lengthEffect * length)
  let score = weights.nearness * nearnessOf(occurrences)
  for (const [index, { weight }] of words.entries()) {
    let count = 0
    let opening = 0
    let forms = 0
    for (const { from, fit, isForm } of occurrences[index] ?? []) {
      if (isForm) forms += fit
      else count += fit
      if (from < openingLength) opening = Math.max(opening, fit)
    }
    // However often other forms occur, they count less than the typed word does once.
    count += forms / (forms + 1)
    score += weight * ((weights.text * count) / (count + halfCount) + weights.opening * opening)
  }
  return score
}

/** From 0 to 1, which is for all words side by side somewhere. `occurrences`: by word. */
function nearnessOf(occurrences: readonly (readonly Span[])[]): number {
  if (occurrences.length < 2) return 0
  const all = occurrences
    .flatMap((spans, word) => spans.map(({ from, to }) => ({ from, to, word })))
    .sort((a, b) => a.from - b.from)
  /** The latest occurrence of each word, in the order of the text. */
  const latest = new Map<number, Span>()
  let best = 0
  for (const each of all) {
    latest.delete(each.word)
    latest.set(each.word, each)
    let sum = 0
    let end = Number.NEGATIVE_INFINITY
    for (const { from, to } of latest.values()) {
      sum += halfNearLength / (halfNearLength + Math.max(0, from - end - 1))
      end = to
    }
    best = Math.max(best, sum)
  }
  return best / (occurrences.length - 1)
}
