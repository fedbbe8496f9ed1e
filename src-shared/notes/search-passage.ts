/** Finds the passage of a text that holds most of the words of a search. An excerpt shows it, and a hit opens there. */
import { applyEdits, spansBefore } from '../markdown/edits.ts'
import { frontMatterOf } from '../markdown/front-matter.ts'
import { markupOf } from '../markdown/plain-text.ts'
import type { Span } from '../markdown/span.ts'
import { titleLengthMax } from './replicated/limits.ts'
import { withoutTitle } from './title.ts'

/** From the first of its words to the last, in UTF-16 units: what fits into an excerpt. */
export const passageLengthMax = 140
/** Further words of a search, and further matches of one word, are not looked at. */
export const passageWordsMax = 12
export const passageMatchesMax = 2_000
/** Beside other words, one of this length counts only as a whole word: “how” is in “however” and in “shown”. */
export const shortWordLengthMax = 3
/** Of a longer text, in UTF-16 units, the source is searched instead of the plain text, because a parse would take too long. */
export const excerptParseLengthMax = 65_536

export interface Passage extends Span {
  /** How many of the words it has. */
  readonly words: number
}

interface Match extends Span {
  /** The index of its pattern. */
  readonly word: number
  /** How many of its two ends are those of a word. */
  readonly edges: number
}

interface RatedPassage extends Passage {
  /** Higher for the earlier patterns. */
  readonly priority: number
  readonly edges: number
}

/** Between passages with equally many words, the order of the patterns decides, then whole words, then nearness. */
export function passageOf(text: string, patterns: readonly RegExp[]): Passage | null {
  const all = patterns
    .slice(0, passageWordsMax)
    .flatMap((pattern, word) => matchesOfWord(text, pattern, word, patterns.length === 1))
    .sort((a, b) => a.from - b.from)
  const telling = all.filter(({ from, to, edges }) => edges === 2 || to - from > shortWordLengthMax)
  const matches = telling.length > 0 ? telling : all
  const latest = new Map<number, Match>()
  let best: RatedPassage | null = null
  for (const match of matches) {
    latest.set(match.word, match)
    const passage = endingWith(match, latest.values())
    if (best === null || isBetter(passage, best)) best = passage
  }
  return best
}

/** To make one takes longer than to search a note with it. */
const globalPatterns = new WeakMap<RegExp, RegExp>()

function matchesOfWord(text: string, pattern: RegExp, word: number, isAlone: boolean): Match[] {
  const matches: Match[] = []
  const global = globalPatterns.get(pattern) ?? new RegExp(pattern, 'giu')
  globalPatterns.set(pattern, global)
  global.lastIndex = 0
  for (let found = global.exec(text); found !== null; found = global.exec(text)) {
    const from = found.index
    const to = global.lastIndex
    const edges = Number(isWordEdge(text, from)) + Number(isWordEdge(text, to))
    matches.push({ from, to, word, edges })
    if (matches.length === passageMatchesMax || (isAlone && edges === 2)) break
  }
  return matches
}

function endingWith(last: Match, latest: Iterable<Match>): RatedPassage {
  const passage = { from: last.from, to: last.to, words: 0, priority: 0, edges: 0 }
  for (const match of latest) {
    if (match !== last && last.to - match.from > passageLengthMax) continue
    passage.from = Math.min(passage.from, match.from)
    passage.words++
    passage.priority += 2 ** -match.word
    passage.edges += match.edges
  }
  return passage
}

function isBetter(one: RatedPassage, other: RatedPassage): boolean {
  const lead = one.words - other.words || one.priority - other.priority || one.edges - other.edges
  return lead === 0 ? one.words > 1 && one.to - one.from < other.to - other.from : lead > 0
}

/** In scripts without spaces, a word may begin anywhere. */
const insideWord =
  /(?<=[\p{L}\p{N}\p{M}])(?![\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Thai}\p{sc=Laoo}\p{sc=Khmr}\p{sc=Mymr}ー])[\p{L}\p{N}](?<![\p{sc=Han}\p{sc=Hira}\p{sc=Kana}ー].)/uy

/** False between two letters or digits of one word. */
export function isWordEdge(text: string, at: number): boolean {
  insideWord.lastIndex = at
  return !insideWord.test(text)
}

/** The words behind the properties and the title. It is an end of the plain text, or of a long source. */
export function searchedBodyOf(source: string, title: string, plainText: () => string): string {
  if (source.length > excerptParseLengthMax) return source.slice(frontMatterOf(source)?.end ?? 0)
  const plain = plainText()
  const body = withoutTitle(plain, title)
  // Of a long first line, the title is only the start.
  return plain.slice(0, plain.length - body.length).trim().length > titleLengthMax ? plain : body
}

/** What the list shows of a hit. */
export interface ShownHit {
  readonly title: string
  readonly excerpt: string
}

/** Where the passage that a hit's excerpt shows begins in the source. Null: the text that is read has none of its words. */
export function startOfPassage(
  source: string,
  patterns: readonly RegExp[],
  { title, excerpt }: ShownHit,
): number | null {
  const shown = patterns.filter((pattern) => pattern.test(excerpt))
  if (shown.length === 0) return null
  const markup = source.length <= excerptParseLengthMax ? markupOf(source) : []
  const text = applyEdits(source, markup)
  const body = searchedBodyOf(source, title, () => text)
  const passage = passageOf(body, shown)
  if (passage === null) return null
  const from = text.length - body.length + passage.from
  return spansBefore(markup, [{ from, to: from + 1 }])[0]?.from ?? null
}
