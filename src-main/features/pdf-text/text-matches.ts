/** Looks a query's words up in the PDFs. The index decides a single word; a page is read only for a phrase or an excerpt [P15]. */

import { SearchTerm } from '../../../src-shared/notes/text-memo.ts'
import type { FileQuery, FoundPage, SearchedFile } from '../../core/search/file-matches.ts'
import { countOf, hasBit, type NoteBitset } from '../../core/search/note-bitset.ts'
import { isDecidedBySignature, SoughtWord, wordsOfTerm } from '../../logic/text/signature.ts'
import { readingsOf, withPlainLetters } from './page-text.ts'
import type { StoredText } from './stored-text.ts'
import type { PageIndex, Span } from './text-codec.ts'

interface Term {
  /** As in the query. */
  readonly text: string
  readonly pattern: RegExp
  readonly words: readonly SoughtWord[]
  readonly isCertain: boolean
  readonly isWanted: boolean
}

/** Returns a function that gives null for a PDF that has none of the wanted terms, unless it `isNamed`: its other terms may still rule it out. */
export function matcherFor(
  query: FileQuery,
): (text: StoredText, isNamed: boolean) => Promise<SearchedFile | null> {
  const terms = [...query.terms].map((text): Term => {
    const plain = withPlainLetters(text)
    return {
      text,
      pattern: new SearchTerm(plain).pattern,
      // A long word is rare, and saves looking for the others where it is missing.
      words: wordsOfTerm(plain)
        .toSorted((a, b) => b.length - a.length)
        .map((word) => new SoughtWord(word)),
      isCertain: isDecidedBySignature(plain),
      isWanted: query.wanted.has(text),
    }
  })
  return async (text, isNamed) => {
    if (!isNamed && query.wanted.size === 0) return null
    const index = await text.index()
    if (index === null) return null
    const sets = new Map(terms.map((term) => [term, pagesWith(index, term)]))
    for (const [term, set] of sets) if (countOf(set) === 0) sets.delete(term)
    const mayMatch = [...sets.keys()].some(({ isWanted }) => isWanted)
    return mayMatch || isNamed ? new TextMatch(text, index, sets, query) : null
  }
}

/** The pages that may have the term. */
function pagesWith({ pages, words }: PageIndex, term: Term): NoteBitset {
  const set = new Int32Array(Math.ceil(pages.length / 32)).fill(-1)
  for (const word of term.words) {
    const found = new Int32Array(set.length)
    words.mark(word, found, 0)
    for (const [at, bits] of found.entries()) set[at] = (set[at] as number) & bits
    if (set.every((bits) => bits === 0)) break
  }
  return set
}

/** One PDF during one search. */
class TextMatch implements SearchedFile {
  readonly #text: StoredText
  readonly #index: PageIndex
  /** After `#verify`, each term is on all of its pages. */
  readonly #sets: Map<Term, NoteBitset>
  readonly #query: FileQuery
  #verified: Promise<ReadonlySet<string>> | undefined
  #page: Promise<FoundPage | null> | undefined

  constructor(text: StoredText, index: PageIndex, sets: Map<Term, NoteBitset>, query: FileQuery) {
    this.#text = text
    this.#index = index
    this.#sets = sets
    this.#query = query
  }

  terms(): Promise<ReadonlySet<string>> {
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
        .map((each) => each.pattern.exec(text)?.[0] ?? each.text)
      // Only a picture has lines.
      const line = stored.includes('\n') ? this.#bestLine(stored, term) : undefined
      return { page: page + 1, text: line ?? text, pattern: term.pattern, terms }
    }
    return null
  }

  /** Of the lines with the term, the first that has the most wanted terms. */
  #bestLine(text: string, term: Term): string | undefined {
    const wanted = this.#wantedTerms()
    const countIn = (line: string) => wanted.filter(([{ pattern }]) => pattern.test(line)).length
    const lines = text.split('\n').filter((line) => term.pattern.test(line))
    return lines.sort((a, b) => countIn(b) - countIn(a))[0]
  }

  /** Of the pages that may have a phrase, it keeps the best one that has it. */
  async #verify(): Promise<ReadonlySet<string>> {
    for (const [term, set] of this.#sets) {
      if (term.isCertain) continue
      const page = await this.#firstWith(term, set)
      if (page === null) this.#sets.delete(term)
      else set.fill(0)[page >> 5] = 1 << page
    }
    return new Set(Array.from(this.#sets.keys(), ({ text }) => text))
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
      .sort(
        ([a, one], [b, other]) => countOf(one) - countOf(other) || b.text.length - a.text.length,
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

function readingWith({ pattern }: Term, text: string): string | null {
  return readingsOf(text).find((reading) => pattern.test(reading)) ?? null
}
