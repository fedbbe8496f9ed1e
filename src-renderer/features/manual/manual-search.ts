/** Searches the manual section by section, with the query language of notes. */
import { exactRank, nameRanker, searchForm } from '../../../src-shared/links/name-ranking.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import { headingsOf } from '../../../src-shared/markdown/structure.ts'
import {
  highlightPatterns,
  isFound,
  noFields,
  queryLengthMax,
  readQuery,
  type Searchable,
} from '../../../src-shared/notes/query.ts'
import { matchesOf } from '../../../src-shared/notes/search-matches.ts'
import { isWordEdge, passageOf } from '../../../src-shared/notes/search-passage.ts'
import { TextMemo } from '../../../src-shared/notes/text-memo.ts'
import type { ManualPage, Place } from './pages.ts'

export const hitsMax = 40
/** How much of an excerpt may stand before its first match, in UTF-16 units. */
const leadLengthMax = 30
const excerptLengthMax = 200

/** `title` is its heading, `text` its words up to the next one, and `notebook` its page's title. */
export interface Section extends Searchable, Place {}

export interface Hit {
  readonly section: Section
  readonly excerpt: string
  readonly patterns: readonly RegExp[]
  /** Its heading and page name all the words, so the answer begins at its start. */
  readonly isTopic: boolean
}

export function sectionsOf(page: ManualPage): readonly Section[] {
  return headingsOf(page.text).map(({ text, to }, heading, all) => ({
    ...noFields,
    page,
    heading,
    title: text,
    notebook: page.title,
    text: plainTextOf(page.text.slice(to, all[heading + 1]?.from))
      .replace(/\s+/g, ' ')
      .trim(),
    memo: new TextMemo(),
  }))
}

/** People ask a manual questions, and the answer need not have these words. */
const fillers: ReadonlySet<string> = new Set(
  'a an are can do does how i is me my of the to what when where why'.split(' '),
)

/** `--restore`, `tag:` and `[status]` are things to look up here, and no operators. */
const lookedUp = /^--|[:[]/

function queryOf(typed: string): string {
  const words = typed.slice(0, queryLengthMax).match(/-?["“][^"”]*["”]?|[^\s?]+/g) ?? []
  const telling = words.filter((word) => !fillers.has(word.toLowerCase()))
  return (telling.length > 0 ? telling : words)
    .map((word) => (lookedUp.test(word) && !/["“]/.test(word) ? `"${word}"` : word))
    .join(' ')
}

/** The best sections: first those whose heading and page name the most words. Equal ones keep the manual's order. */
export function searchManual(sections: readonly Section[], typed: string): readonly Hit[] {
  const conditions = readQuery(queryOf(typed))
  if (conditions.length === 0) return []
  const patterns = highlightPatterns(conditions)
  const rankOf = nameRanker(typed)
  const countIn = (text: string): number =>
    patterns.filter((pattern) => startsWord(text, pattern)).length
  return sections
    .filter((section) => isFound(section, conditions))
    .map((section) => ({
      section,
      named: countIn(`${section.title} ${section.page.title}`),
      inHeading: countIn(section.title),
      isExact: rankOf(searchForm(section.title)) === exactRank,
      isOfPage: countIn(section.page.title) > 0,
      near: passageOf(section.text, patterns)?.words ?? 0,
    }))
    .sort(
      (a, b) =>
        Number(b.isExact) - Number(a.isExact) ||
        b.named - a.named ||
        b.inHeading - a.inHeading ||
        Number(b.isOfPage) - Number(a.isOfPage) ||
        (a.named === patterns.length ? 0 : b.near - a.near),
    )
    .slice(0, hitsMax)
    .map(({ section, named }) => {
      const isTopic = named === patterns.length
      const excerpt = excerptOf(section.text, isTopic ? [] : patterns)
      return { section, excerpt, patterns, isTopic }
    })
}

function startsWord(text: string, pattern: RegExp): boolean {
  return matchesOf([pattern], text).some(({ from }) => isWordEdge(text, from))
}

function excerptOf(text: string, patterns: readonly RegExp[]): string {
  const from = passageOf(text, patterns)?.from ?? 0
  if (from <= leadLengthMax) return text.slice(0, excerptLengthMax)
  const lead = text.slice(from - leadLengthMax, from).replace(/^\S*\s/, '')
  return `…${lead}${text.slice(from, from + excerptLengthMax)}`
}
