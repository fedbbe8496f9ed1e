/** Looks a query's words up in the PDFs. The index decides a single word; a page is read only for a phrase or an excerpt [P15]. */

import { readingsOf, withPlainLetters } from '../../../src-shared/files/page-text.ts'
import { SearchTerm } from '../../../src-shared/notes/text-memo.ts'
import type { FileQuery, FoundPage, SearchedFile } from '../../core/search/file-matches.ts'
import {
  countOf,
  hasBit,
  intersection,
  isEmpty,
  type NoteBitset,
  union,
} from '../../core/search/note-bitset.ts'
import { isDecidedBySignature, SoughtWord, wordsOfTerm } from '../../logic/text/signature.ts'
import type { StoredText } from './stored-text.ts'
import type { PageIndex, Span } from './text-codec.ts'

interface Term {
  /** As in the query. */
  readonly asked: SearchTerm
  /** In the letters that pages are stored in. */
  readonly plain: SearchTerm
  readonly words: readonly SoughtWord[]
  readonly isDecided: boolean
  readonly isWanted: boolean
}

/** The pages that may have a term. */
interface Pages {
  readonly set: NoteBitset
  /** Each of them has it. */
  readonly isCertain: boolean
}

/** Returns a function that gives null for a PDF that has none of the wanted terms, unless it `isNamed`: its other terms may still rule it out. */
export function matcherFor(
  query: FileQuery,
): (text: StoredText, isNamed: boolean) => Promise<SearchedFile | null> {
  const terms = [...query.terms].map((asked): Term => {
    const text = withPlainLetters(asked.text)
    return {
      asked,
      plain: new SearchTerm(text, asked.forms),
      words: soughtWordsOf(text),
      isDecided: isDecidedBySignature(text),
      isWanted: query.wanted.has(asked),
    }
  })
  return async (text, isNamed) => {
    if (!isNamed && query.wanted.size === 0) return null
    const index = await text.index()
    if (index === null) return null
    const found = new Map<Term, Pages>()
    for (const term of terms) {
      const pages = await pagesWith(index, term)
      if (!isEmpty(pages.set)) found.set(term, pages)
    }
    const mayMatch = [...found.keys()].some(({ isWanted }) => isWanted)
    return mayMatch || isNamed ? new TextMatch(text, index, found, query) : null
  }
}

/** A long word is rare, and saves looking for the others where it is missing. */
function soughtWordsOf(term: string): readonly SoughtWord[] {
  return wordsOfTerm(term)
    .toSorted((a, b) => b.length - a.length)
    .map((word) => new SoughtWord(word))
}

/** Other forms are sought only if no page is known to have the typed one. */
async function pagesWith(index: PageIndex, { plain, words, isDecided }: Term): Promise<Pages> {
  const typed = { set: pagesWithAll(index, words), isCertain: isDecided }
  if (plain.forms === null || (isDecided && !isEmpty(typed.set))) return typed
  const { findForms } = await import('../../core/search/form-lookup.ts')
  const { certain, possible } = await findForms(
    {
      none: () => noPages(index),
      term: async (term) => pagesWithAll(index, soughtWordsOf(term)),
      wholeWords: async (anyOf) => pagesWithWhole(index, anyOf),
      latinWordsWith: async (pattern) => index.words.latinWordsWith(pattern),
    },
    plain.forms,
    plain.pattern,
  )
  if (!isEmpty(certain)) return { set: certain, isCertain: true }
  return { set: union(typed.set, possible), isCertain: false }
}

function noPages({ pages }: PageIndex): NoteBitset {
  return new Int32Array(Math.ceil(pages.length / 32))
}

function pagesWithAll(index: PageIndex, words: readonly SoughtWord[]): NoteBitset {
  let set = noPages(index).fill(-1)
  for (const word of words) {
    const found = noPages(index)
    index.words.mark(word, found, 0)
    set = intersection(set, found)
    if (isEmpty(set)) break
  }
  return set
}

function pagesWithWhole(index: PageIndex, anyOf: readonly string[]): NoteBitset {
  const set = noPages(index)
  for (const word of anyOf) index.words.markWhole(word, set, 0)
  return set
}

/** One PDF during one search. */
class TextMatch implements SearchedFile {
  readonly #text: StoredText
  readonly #index: PageIndex
  /** After `#verify`, each term is on all of its pages. */
  readonly #sets: Map<Term, Pages>
  readonly #query: FileQuery
  #verified: Promise<ReadonlySet<SearchTerm>> | undefined
  #page: Promise<FoundPage | null> | undefined

  constructor(text: StoredText, index: PageIndex, sets: Map<Term, Pages>, query: FileQuery) {
    this.#text = text
    this.#index = index
    this.#sets = sets
    this.#query = query
  }

  terms(): Promise<ReadonlySet<SearchTerm>> {
    this.#verified ??= this.#verify()
    return this.#verified
  }

  bestPage(): Promise<FoundPage | null> {
    this.#page ??= this.terms().then(() => this.#bestPage())
    return this.#page
  }

  async #bestPage(): Promise<FoundPage | null> {
    const [page = 0] = this.#rankPages()
    for (const [term, set] of this.#wantedTerms()) {
      if (!hasBit(set, page)) continue
      const stored = await this.#read(page)
      const text = readingWith(term, stored)
      if (text === null) continue
      const terms = [...this.#sets.keys()]
        .filter(({ isWanted }) => isWanted)
        .map(({ asked, plain }) => plain.pattern.exec(text)?.[0] ?? asked.text)
      // Only a picture has lines.
      const line = stored.includes('\n') ? this.#bestLine(stored, term) : undefined
      return { page: page + 1, text: line ?? text, pattern: term.plain.pattern, terms }
    }
    return null
  }

  /** Of the lines with the term, the first that has the most wanted terms. */
  #bestLine(text: string, term: Term): string | undefined {
    const wanted = this.#wantedTerms()
    const countIn = (line: string) =>
      wanted.filter(([{ plain }]) => plain.pattern.test(line)).length
    const lines = text.split('\n').filter((line) => term.plain.pattern.test(line))
    return lines.sort((a, b) => countIn(b) - countIn(a))[0]
  }

  /** Of the pages that may have a phrase, it keeps the best one that has it. */
  async #verify(): Promise<ReadonlySet<SearchTerm>> {
    for (const [term, { set, isCertain }] of this.#sets) {
      if (isCertain) continue
      const page = await this.#firstWith(term, set)
      if (page === null) this.#sets.delete(term)
      else set.fill(0)[page >> 5] = 1 << page
    }
    return new Set(Array.from(this.#sets.keys(), ({ asked }) => asked))
  }

  async #firstWith(term: Term, set: NoteBitset): Promise<number | null> {
    for (const page of this.#rankPages()) {
      if (!hasBit(set, page)) continue
      if (this.#text.isBroken || !this.#query.isInTime()) break
      if (readingWith(term, await this.#read(page)) !== null) return page
    }
    return null
  }

  /** The rarest first. */
  #wantedTerms(): readonly (readonly [Term, NoteBitset])[] {
    return [...this.#sets]
      .filter(([term]) => term.isWanted)
      .map(([term, { set }]) => [term, set] as const)
      .sort(
        ([a, one], [b, other]) =>
          countOf(one) - countOf(other) || b.asked.text.length - a.asked.text.length,
      )
  }

  /** All pages: first those with the most wanted terms, among them those with the rarest, and then by number. */
  #rankPages(): readonly number[] {
    const sets = this.#wantedTerms().map(([, set]) => set)
    const scores = this.#index.pages.map((_, page) =>
      sets.reduce((sum, set, at) => sum + (hasBit(set, page) ? (at === 0 ? 1.5 : 1) : 0), 0),
    )
    return [...scores.keys()].sort((a, b) => (scores[b] as number) - (scores[a] as number))
  }

  async #read(page: number): Promise<string> {
    const text = await this.#text.page(this.#index.pages[page] as Span)
    await this.#query.slice()
    return text ?? ''
  }
}

function readingWith({ plain }: Term, text: string): string | null {
  return readingsOf(text).find((reading) => plain.pattern.test(reading)) ?? null
}
