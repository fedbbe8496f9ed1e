import type { Clock } from '../../../src-shared/base/clock.ts'
import { compareCodeUnits } from '../../../src-shared/base/compare.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { Slice } from '../../../src-shared/base/time-slices.ts'
import {
  type SearchHit,
  type SearchResult,
  type SearchSort,
  searchLimitMax,
} from '../../../src-shared/ipc/contract.ts'
import { type Condition, readQuery, wantedTerms } from '../../../src-shared/notes/query.ts'
import { isInScope, type Scope } from '../../../src-shared/notes/scope.ts'
import type { SearchRegex } from '../../../src-shared/notes/search-matches.ts'
import type { SearchTerm } from '../../../src-shared/notes/text-memo.ts'
import type { CandidateOption, Candidates, Row } from './candidates.ts'
import { FileMatches, type SearchedFiles } from './file-matches.ts'
import { Matcher, type MatchRequest } from './matching.ts'
import { excerptOf, excerptOfRegex, excerptOfTask } from './search-excerpts.ts'
import { countOf, type Lookup, type NoteBitset } from './signature-lookup.ts'

/** A search returns partial results after this long, in ms, unless all hits are wanted. Waiting for the disk does not count. */
export const searchBudgetMs = 2_000

/** For counting the hits of a regular expression, which reads every text. */
const regexCountBudgetMs = 15_000

const foundNothing: SearchResult = { hits: [], total: 0, elsewhere: 0, isComplete: true }

export interface SearchRequest extends HitOrder, CandidateOption {
  readonly query: string
  /** The query as a regular expression, for titles and texts. Files are not searched then. */
  readonly regex?: SearchRegex | null
  readonly limit: number
  /** Default: all notes outside the trash. */
  readonly within?: Scope
  /** Go on after `limit` hits, to count the rest. For a common word that takes several times as long. */
  readonly isCounted?: boolean | undefined
  /** Take as long as it must. For a script, which would not ask again. */
  readonly isPatient?: boolean
  /** Also find the notes that meet the query together with one of these. They come last. */
  readonly files?: SearchedFiles | null
}

/**
 * Finds the notes that meet all conditions of the query; by relevance, title matches first and otherwise in the order given. Works
 * in time slices, so that it does not block typing.
 */
export async function search(
  candidates: Candidates,
  request: SearchRequest,
  clock: Clock,
): Promise<SearchResult> {
  const { query, limit, within = { kind: 'all' }, isCounted = false, isPatient = false } = request
  const { regex = null, sort = 'relevance' } = request
  const conditions = regex === null ? readQuery(query) : []
  if (regex === null && conditions.length === 0) return foundNothing
  const matcher = new Matcher(candidates, conditions, clock, regex)
  const { lookup, slice } = matcher
  await lookup.prepare(conditions)
  const passing = await lookup.passing(conditions)
  const named = regex === null ? await lookup.findByTitle(conditions) : passing
  const sets = { passing, named: sort === 'relevance' ? named : null }
  const isInTitle = regex?.test ?? ((title: string) => isNamed(title, conditions))
  const budgetMs = regex !== null && isCounted ? regexCountBudgetMs : searchBudgetMs
  const found: NoteId[] = []
  const elsewhere: NoteId[] = []
  const matching: MatchRequest = {
    wanted: () => (isCounted ? Number.POSITIVE_INFINITY : limit - found.length),
    found: (row) => (isInScope(row, within) ? found : elsewhere).push(row.id),
    budgetMs: isPatient || limit >= searchLimitMax ? Number.POSITIVE_INFINITY : budgetMs,
  }
  const ordered = inOrder(worthReading(candidates, sets, isInTitle, within), request)
  const isComplete = await matcher.run(ordered, matching)
  const terms = rarestFirst(lookup, wantedTerms(conditions))
  const page = found.slice(0, limit)
  const excerpts = new Map<NoteId, string>()
  // Without words there is nothing to show of a text.
  for await (const row of candidates.read(terms.length === 0 && regex === null ? [] : page)) {
    const excerpt =
      regex === null
        ? (excerptOfTask(row, conditions, terms) ?? excerptOf(row, terms))
        : await excerptOfRegex(row, regex, slice)
    excerpts.set(row.id, excerpt)
    const waiting = slice()
    if (waiting !== null) await waiting
  }
  const hits = page
    .filter((id) => candidates.notes.metadata(id) !== null)
    .map((id) => ({ id, excerpt: excerpts.get(id) ?? '' }))
  const total = found.length - (page.length - hits.length)
  const result = { hits, total, elsewhere: elsewhere.length, isComplete }
  if (!request.files || regex !== null) return result
  const deadline = clock.now() + matching.budgetMs
  let isLate = false
  const matches = new FileMatches(matcher, conditions, () => {
    isLate ||= clock.now() >= deadline
    return !isLate
  })
  await matches.prepare(request.files, candidates)
  const known = new Set([...found, ...elsewhere])
  const rows = matches.rows().filter((row) => !known.has(row.id) && isSearched(row, within))
  const merged = await withFiles(
    result,
    matches,
    inOrder(rows, request),
    { limit, within, isCounted },
    slice,
  )
  return {
    ...merged,
    isComplete: merged.isComplete && !isLate,
    unreadFiles: request.files.unread(),
    unsearchableFiles: request.files.unsearchable(),
  }
}

/** Gives the hits their files, and adds those of `rows` that only a file makes a hit. */
async function withFiles(
  result: SearchResult,
  matches: FileMatches,
  rows: Iterable<Row>,
  { limit, within, isCounted }: { limit: number; within: Scope; isCounted: boolean },
  slice: Slice,
): Promise<SearchResult> {
  let { total, elsewhere, isComplete } = result
  const hits: SearchHit[] = []
  for (const hit of result.hits) {
    const files = await matches.hitsOf(hit.id)
    hits.push(files.length === 0 ? hit : { ...hit, files })
  }
  for (const row of rows) {
    if (hits.length >= limit && !isCounted) {
      isComplete = false
      break
    }
    await slice()
    if (!(await matches.isMatch(row.id))) continue
    if (!isInScope(row, within)) elsewhere++
    else if (total++ < limit) {
      const files = await matches.hitsOf(row.id)
      hits.push({ id: row.id, excerpt: files[0]?.excerpt ?? '', files, isOnlyInFiles: true })
    }
  }
  const unlinkedFiles = within.kind === 'all' ? await matches.findUnlinked(limit) : []
  return { hits, total, elsewhere, isComplete, unlinkedFiles }
}

function isSearched({ trashed }: Row, within: Scope): boolean {
  return !trashed || within.kind === 'trash'
}

/** By the number of notes that may have them. Where the signatures cannot tell, a longer word counts as rarer. */
function rarestFirst(lookup: Lookup, terms: readonly SearchTerm[]): readonly RegExp[] {
  const notesWith = (text: string): number =>
    terms.length === 1 ? 0 : countOf(lookup.terms.get(text)?.text ?? lookup.none())
  return terms
    .map(({ text, pattern }) => ({ pattern, length: text.length, notes: notesWith(text) }))
    .sort((a, b) => a.notes - b.notes || b.length - a.length)
    .map(({ pattern }) => pattern)
}

/** The notes that their signatures do not rule out, those with all words in the title first. Reads no text. */
function* worthReading(
  candidates: Candidates,
  sets: { readonly passing: NoteBitset; readonly named: NoteBitset | null },
  isInTitle: (title: string) => boolean,
  within: Scope,
): Iterable<Row> {
  const named = new Set<NoteId>()
  for (const row of sets.named === null ? [] : candidates.rows(sets.named)) {
    if (!isInTitle(row.title)) continue
    named.add(row.id)
    if (isSearched(row, within)) yield row
  }
  for (const row of candidates.rows(sets.passing)) {
    if (!named.has(row.id) && isSearched(row, within)) yield row
  }
}

/** Whether words are wanted, and the title has them all. */
function isNamed(title: string, conditions: readonly Condition[]): boolean {
  let hasWords = false
  for (const each of conditions) {
    if (!each.isPositive) continue
    if (each.kind === 'words' && !each.term.pattern.test(title)) return false
    hasWords ||= each.kind === 'words'
    hasWords ||= each.kind === 'any' && each.options.some((option) => isNamed(title, option))
  }
  return hasWords
}

interface HitOrder {
  /** Default: `relevance`. */
  readonly sort?: SearchSort | undefined
  readonly isReversed?: boolean | undefined
}

/** As the list sorts titles: "Part 2" comes before "Part 10". */
let titles: Intl.Collator | undefined

function byTitle(a: Row, b: Row): number {
  titles ??= new Intl.Collator('en', { sensitivity: 'base', numeric: true })
  return Number(a.title === '') - Number(b.title === '') || titles.compare(a.title, b.title)
}

/** `rows` are by relevance if that is asked for, and otherwise by the date edited, which also decides a tie. */
function inOrder(rows: Iterable<Row>, { sort, isReversed }: HitOrder): Iterable<Row> {
  if (sort !== 'title' && sort !== 'created') return isReversed ? [...rows].reverse() : rows
  const sorted = [...rows].sort(
    sort === 'title' ? byTitle : (a, b) => compareCodeUnits(b.createdAt, a.createdAt),
  )
  return isReversed ? sorted.reverse() : sorted
}
