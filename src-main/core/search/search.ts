import type { Clock } from '../../../src-shared/basics/clock.ts'
import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import {
  type SearchHit,
  type SearchResult,
  type SearchSort,
  searchLimitMax,
} from '../../../src-shared/ipc/contract.ts'
import {
  type Condition,
  highlightPatterns,
  readQuery,
  wantedTerms,
} from '../../../src-shared/notes/query.ts'
import { isInScope, type Scope } from '../../../src-shared/notes/scope.ts'
import type { SearchRegex } from '../../../src-shared/notes/search-matches.ts'
import type { SearchTerm } from '../../../src-shared/notes/text-memo.ts'
import type { CandidateOption, Candidates, Row } from './candidates.ts'
import { FileMatches, type SearchedFiles } from './file-matches.ts'
import { Matcher, type MatchRequest } from './matching.ts'
import { countOf } from './note-bitset.ts'
import { excerptOf, excerptOfRegex, excerptOfTask } from './search-excerpts.ts'
import type { Lookup } from './signature-lookup.ts'

/** A search returns partial results after this long, in ms, unless all hits are wanted. Waiting for the disk does not count. */
export const searchBudgetMs = 2_000

/** For counting the hits of a regular expression, which reads every text. */
const regexCountBudgetMs = 15_000

const foundNothing: SearchResult = { hits: [], total: 0, elsewhere: 0, isComplete: true }

export interface SearchRequest extends HitOrder, CandidateOption {
  readonly query: string
  /** The query as a regular expression, for titles and texts. Files are not searched then. */
  readonly regex?: SearchRegex | null
  /** Plain words also find their other forms. */
  readonly forms?: boolean | undefined
  /** If nothing is found, look for `partialHits`. */
  readonly partial?: boolean | undefined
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

/** Finds the notes that meet all conditions of the query. Works in time slices, so that it does not block typing. */
export async function search(
  candidates: Candidates,
  request: SearchRequest,
  clock: Clock,
): Promise<SearchResult> {
  const typed = request.regex ? [] : readQuery(request.query)
  if (!request.regex && typed.length === 0) return foundNothing
  const conditions = request.forms ? (await import('./word-forms.ts')).widen(typed) : typed
  let result = await findHits(candidates, conditions, request, clock)
  if (request.regex) return result
  if (request.forms)
    result = { ...result, patterns: highlightPatterns(conditions).map(({ source }) => source) }
  const { total, elsewhere, isComplete, unlinkedFiles = [] } = result
  if (!request.partial || !isComplete || total + elsewhere + unlinkedFiles.length > 0) return result
  const { partialHitsOf } = await import('./partial-hits.ts')
  const { within = { kind: 'all' } } = request
  const partly = { conditions, within, budgetMs: searchBudgetMs }
  return { ...result, partialHits: await partialHitsOf(candidates, partly, clock) }
}

async function findHits(
  candidates: Candidates,
  conditions: readonly Condition[],
  request: SearchRequest,
  clock: Clock,
): Promise<SearchResult> {
  const { limit, within = { kind: 'all' }, isCounted = false, isPatient = false } = request
  const { regex = null, isReversed = false } = request
  const matcher = new Matcher(candidates, conditions, clock, regex)
  const { lookup, slice } = matcher
  await lookup.prepare(conditions)
  const ranker = request.sort === 'best' ? await import('./ranking.ts') : null
  const ranking = await ranker?.rankingOf(conditions, candidates, matcher)
  const needed = Math.max(limit, ranking?.hitsMin ?? 0)
  const needsAll = isCounted || (Boolean(ranking) && isReversed)
  const budgetMs = regex !== null && isCounted ? regexCountBudgetMs : searchBudgetMs
  const found: Row[] = []
  const elsewhere: NoteId[] = []
  const matching: MatchRequest = {
    wanted: () => (needsAll ? Number.POSITIVE_INFINITY : needed - found.length),
    found: (row) => (isInScope(row, within) ? found.push(row) : elsewhere.push(row.id)),
    budgetMs: isPatient || limit >= searchLimitMax ? Number.POSITIVE_INFINITY : budgetMs,
  }
  const searching = { candidates, matcher, conditions, regex }
  const ordered = ranking?.rows ?? (await inListOrder(searching, request))
  const searched = Iterator.from(ordered).filter((row) => isSearched(row, within))
  const isComplete = await matcher.run(searched, matching)
  const read = (rows: readonly Row[]) => (needsTexts(searching) ? candidates.withTexts(rows) : rows)
  const all = ranking ? inOrder(await ranking.sort(found, read), request) : found
  const page = Array.from(all).slice(0, limit)
  const hits = await hitsOf(page, searching)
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
  const known = new Set([...found.map(({ id }) => id), ...elsewhere])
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

interface Searching {
  readonly candidates: Candidates
  readonly matcher: Matcher
  readonly conditions: readonly Condition[]
  readonly regex: SearchRegex | null
}

/** Without words, a text neither ranks a hit nor has anything to show. */
function needsTexts({ conditions, regex }: Searching): boolean {
  return regex !== null || wantedTerms(conditions).length > 0
}

/** Those of the rows that still exist, with their excerpts. */
async function hitsOf(page: readonly Row[], searching: Searching): Promise<SearchHit[]> {
  const { candidates, matcher, conditions, regex } = searching
  const terms = rarestFirst(matcher.lookup, wantedTerms(conditions))
  const excerpts = new Map<NoteId, string>()
  for await (const row of candidates.withTexts(needsTexts(searching) ? page : [])) {
    const excerpt =
      regex === null
        ? (excerptOfTask(row, conditions, terms) ?? excerptOf(row, terms))
        : await excerptOfRegex(row, regex, matcher.slice)
    excerpts.set(row.id, excerpt)
    const waiting = matcher.slice()
    if (waiting !== null) await waiting
  }
  return page
    .filter(({ id }) => candidates.notes.metadata(id) !== null)
    .map(({ id }) => ({ id, excerpt: excerpts.get(id) ?? '' }))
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
  const notesWith = (term: SearchTerm): number =>
    terms.length === 1 ? 0 : countOf(lookup.terms.get(term)?.text ?? lookup.none())
  return terms
    .map((term) => ({ pattern: term.pattern, length: term.text.length, notes: notesWith(term) }))
    .sort((a, b) => a.notes - b.notes || b.length - a.length)
    .map(({ pattern }) => pattern)
}

/** The notes that their signatures do not rule out, in an order that needs no score. Reads no text. */
async function inListOrder(searching: Searching, order: HitOrder): Promise<Iterable<Row>> {
  const { candidates, matcher, conditions, regex } = searching
  const { sort = 'relevance' } = order
  const passing = await matcher.lookup.passing(conditions)
  const rows = candidates.rows(passing)
  if (sort !== 'relevance' && sort !== 'best') return inOrder(rows, order)
  const named = regex === null ? await matcher.lookup.findByTitle(conditions) : passing
  const isInTitle = regex?.test ?? ((title: string) => isNamed(title, conditions))
  return inOrder(namedFirst(named === null ? [] : candidates.rows(named), isInTitle, rows), order)
}

function* namedFirst(
  mayBeNamed: Iterable<Row>,
  isInTitle: (title: string) => boolean,
  all: Iterable<Row>,
): Iterable<Row> {
  const named = new Set<NoteId>()
  for (const row of mayBeNamed) {
    if (!isInTitle(row.title)) continue
    named.add(row.id)
    yield row
  }
  for (const row of all) if (!named.has(row.id)) yield row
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
