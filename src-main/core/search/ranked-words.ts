/** The words of a query that rank its hits, and how well a word of a note answers one. */

import type { Span } from '../../../src-shared/markdown/span.ts'
import { patternOf } from '../../../src-shared/notes/letter-patterns.ts'
import { type Condition, positiveConditions } from '../../../src-shared/notes/query.ts'
import { isWordEdge } from '../../../src-shared/notes/search-passage.ts'
import type { Candidates } from './candidates.ts'
import { countOf, type Lookup } from './signature-lookup.ts'

/** Of a longer query, only the rarest words count. */
export const rankedWordsMax = 8
/** Further matches of a word in one text are not counted. */
export const countedMatchesMax = 256

/** What a match is worth: the word itself, "planning" for `plan`, "plan" for `plans`, and "airplane" for `plan`. */
export const fits = { whole: 1, start: 0.7, stem: 0.6, inside: 0.2 } as const

/** A word's ending is taken to be its last letters. That is rough, but needs no list for each language. */
const endingLength = 3
const stemLengthMin = 4

interface Occurrence extends Span {
  /** One of `fits`. */
  readonly fit: number
}

/** A wanted word or phrase. */
export class RankedWord {
  readonly text: string
  /** The weights of a query's words add up to 1. */
  readonly weight: number
  readonly #pattern: RegExp

  constructor(text: string, weight: number) {
    this.text = text
    this.weight = weight
    const stem = stemOf(text)
    const otherForms = stem === text ? '' : `|(${patternOf(stem)})`
    this.#pattern = new RegExp(patternOf(text) + otherForms, 'giu')
  }

  occurrencesIn(text: string): Occurrence[] {
    const pattern = this.#pattern
    const occurrences: Occurrence[] = []
    pattern.lastIndex = 0
    for (let count = 0; count < countedMatchesMax; count++) {
      const match = pattern.exec(text)
      if (match === null) break
      const fit = fitOf(text, match)
      if (fit > 0) occurrences.push({ from: match.index, to: pattern.lastIndex, fit })
    }
    return occurrences
  }

  /** Of its best occurrence; 0 without one. */
  fitIn(text: string): number {
    return Math.max(0, ...this.occurrencesIn(text).map(({ fit }) => fit))
  }
}

function fitOf(text: string, { index, 0: found, 1: stem }: RegExpExecArray): number {
  if (!isWordEdge(text, index)) return stem === undefined ? fits.inside : 0
  if (stem !== undefined) return fits.stem
  return isWordEdge(text, index + found.length) ? fits.whole : fits.start
}

/** Other forms of a word raise a hit, but make none. */
export function stemOf(word: string): string {
  if (!/^\p{L}+$/u.test(word)) return word
  const letters = [...word]
  return letters.slice(0, Math.max(stemLengthMin, letters.length - endingLength)).join('')
}

/** Those that are wanted anywhere or with `title:`. A rare word weighs more, as in BM25 (Robertson and Zaragoza 2009). */
export async function rankedWordsOf(
  conditions: readonly Condition[],
  { order }: Candidates,
  lookup: Lookup,
): Promise<readonly RankedWord[]> {
  const texts = positiveConditions(conditions).flatMap((each) =>
    each.kind === 'words' || each.kind === 'title' ? each.term.text.normalize('NFC') : [],
  )
  const notes = order.ids.length
  const rarities = new Map<string, number>()
  for (const text of texts) {
    const notesWith = Math.min(notes, countOf(await lookup.term('text', text)))
    rarities.set(text, Math.log(1 + (notes - notesWith + 0.5) / (notesWith + 0.5)))
  }
  const rarest = [...rarities].sort((a, b) => b[1] - a[1]).slice(0, rankedWordsMax)
  const sum = rarest.reduce((total, [, rarity]) => total + rarity, 0)
  return rarest.map(([text, rarity]) => new RankedWord(text, rarity / sum))
}
