/** The words of a query that rank its hits, and how well a word of a note answers one. */

import type { Span } from '../../../src-shared/markdown/span.ts'
import { patternOf } from '../../../src-shared/notes/letter-patterns.ts'
import { type Condition, positiveConditions } from '../../../src-shared/notes/query.ts'
import { isWordEdge } from '../../../src-shared/notes/search-passage.ts'
import type { SearchTerm } from '../../../src-shared/notes/text-memo.ts'
import type { Candidates } from './candidates.ts'
import { countOf } from './note-bitset.ts'
import type { Lookup } from './signature-lookup.ts'

/** Of a longer query, only the rarest words count. */
export const rankedWordsMax = 8
/** Further matches of a word in one text are not counted. */
export const countedMatchesMax = 256

/** What a match is worth: the word itself, one of its forms, "planning" for `plan`, "planet" for `plans`, and "airplane" for `plan`. */
export const fits = { whole: 1, form: 0.8, start: 0.7, stem: 0.6, inside: 0.2 } as const

/** A word's ending is taken to be its last letters. That is rough, but needs no list for each language. */
const endingLength = 3
const stemLengthMin = 4

interface Occurrence extends Span {
  /** One of `fits`. */
  readonly fit: number
  /** It is one of the term's other forms. */
  readonly isForm: boolean
}

/** A wanted word or phrase. */
export class RankedWord {
  readonly term: SearchTerm
  readonly text: string
  /** The weights of a query's words add up to 1. */
  readonly weight: number
  readonly #pattern: RegExp

  constructor(term: SearchTerm, weight: number) {
    const text = term.text.normalize('NFC')
    this.term = term
    this.text = text
    this.weight = weight
    const stem = stemOf(text)
    const forms = term.forms === null ? '' : `|(?<form>${term.forms.source})`
    const stems = stem === text ? '' : `|(?<stem>${patternOf(stem)})`
    this.#pattern = new RegExp(patternOf(text) + forms + stems, 'giu')
  }

  occurrencesIn(text: string): Occurrence[] {
    const pattern = this.#pattern
    const occurrences: Occurrence[] = []
    pattern.lastIndex = 0
    for (let count = 0; count < countedMatchesMax; count++) {
      const match = pattern.exec(text)
      if (match === null) break
      const fit = fitOf(text, match)
      const isForm = match.groups?.form !== undefined
      if (fit > 0) occurrences.push({ from: match.index, to: pattern.lastIndex, fit, isForm })
    }
    return occurrences
  }

  /** Of its best occurrence; 0 without one. */
  fitIn(text: string): number {
    return Math.max(0, ...this.occurrencesIn(text).map(({ fit }) => fit))
  }
}

function fitOf(text: string, { index, 0: found, groups }: RegExpExecArray): number {
  if (groups?.stem !== undefined) return isWordEdge(text, index) ? fits.stem : 0
  const share = groups?.form === undefined ? 1 : fits.form
  if (!isWordEdge(text, index)) return share * fits.inside
  return share * (isWordEdge(text, index + found.length) ? fits.whole : fits.start)
}

/** Words with this start raise a hit, but make none. */
export function stemOf(word: string): string {
  if (!/^\p{L}+$/u.test(word)) return word
  const letters = [...word]
  return letters.slice(0, Math.max(stemLengthMin, letters.length - endingLength)).join('')
}

/** As in BM25 (Robertson and Zaragoza 2009). */
export function rarityOf(notesWith: number, notes: number): number {
  const count = Math.min(notes, notesWith)
  return Math.log(1 + (notes - count + 0.5) / (count + 0.5))
}

/** Those that are wanted anywhere or with `title:`. A rare word weighs more. */
export async function rankedWordsOf(
  conditions: readonly Condition[],
  { order }: Candidates,
  lookup: Lookup,
): Promise<readonly RankedWord[]> {
  const terms = positiveConditions(conditions).flatMap((each) =>
    each.kind === 'words' || each.kind === 'title' ? each.term : [],
  )
  const notes = order.ids.length
  const rarities = new Map<string, readonly [SearchTerm, number]>()
  for (const term of terms) {
    const { possible } = await lookup.withForms('text', term)
    rarities.set(term.text.normalize('NFC'), [term, rarityOf(countOf(possible), notes)])
  }
  const rarest = [...rarities.values()].sort((a, b) => b[1] - a[1]).slice(0, rankedWordsMax)
  const sum = rarest.reduce((total, [, rarity]) => total + rarity, 0)
  return rarest.map(([term, rarity]) => new RankedWord(term, rarity / sum))
}
