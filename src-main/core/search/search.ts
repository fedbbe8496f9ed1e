import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { type SearchResult, searchLimitMax } from '../../../src-shared/ipc/contract.ts'
import { type Condition, readQuery, wantedTerms } from '../../../src-shared/notes/query.ts'
import { isInScope, type Scope } from '../../../src-shared/notes/scope.ts'
import type { SearchTerm } from '../../../src-shared/notes/text-memo.ts'
import type { Candidates, Row } from './candidates.ts'
import { Matcher } from './matching.ts'
import { countOf, type Lookup, type PlaceSet } from './place-sets.ts'
import { excerptOf, excerptOfTask } from './search-excerpts.ts'

/** A search returns partial results after this long, in ms, unless all hits are wanted. Waiting for the disk does not count. */
export const searchBudgetMs = 2_000

export const foundNothing: SearchResult = { hits: [], total: 0, elsewhere: 0, isComplete: true }

export interface SearchRequest {
  readonly query: string
  readonly limit: number
  /** Default: all notes outside the trash. */
  readonly within?: Scope
  /** Go on after `limit` hits, to count the rest. For a common word that takes several times as long. */
  readonly isCounted?: boolean | undefined
  /** Take as long as it must. For a script, which would not ask again. */
  readonly isPatient?: boolean
}

/**
 * Finds the notes that meet all conditions of the query: title matches first, otherwise in the order given. Works in time
 * slices, so that it does not block typing.
 */
export async function search(
  candidates: Candidates,
  { query, limit, within = { kind: 'all' }, isCounted = false, isPatient = false }: SearchRequest,
  clock: Clock,
): Promise<SearchResult> {
  const conditions = readQuery(query)
  if (conditions.length === 0) return foundNothing
  const matcher = new Matcher(candidates, conditions, clock)
  const { lookup, slice } = matcher
  await lookup.prepare(conditions)
  const sets = { passing: await lookup.passing(conditions), named: await lookup.named(conditions) }
  const found: NoteId[] = []
  let elsewhere = 0
  const isComplete = await matcher.run(worthReading(candidates, sets, conditions, within), {
    wanted: () => (isCounted ? Number.POSITIVE_INFINITY : limit - found.length),
    found: (row) => (isInScope(row, within) ? found.push(row.id) : elsewhere++),
    budgetMs: isPatient || limit >= searchLimitMax ? Number.POSITIVE_INFINITY : searchBudgetMs,
  })
  const terms = rarestFirst(lookup, wantedTerms(conditions))
  const page = found.slice(0, limit)
  const excerpts = new Map<NoteId, string>()
  // Without words there is nothing to show of a text.
  for await (const row of candidates.read(terms.length === 0 ? [] : page)) {
    excerpts.set(row.id, excerptOfTask(row, conditions, terms) ?? excerptOf(row, terms))
    const waiting = slice()
    if (waiting !== null) await waiting
  }
  const hits = page
    .filter((id) => candidates.notes.metadata(id) !== null)
    .map((id) => ({ id, excerpt: excerpts.get(id) ?? '' }))
  return { hits, total: found.length - (page.length - hits.length), elsewhere, isComplete }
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
  sets: { readonly passing: PlaceSet; readonly named: PlaceSet | null },
  conditions: readonly Condition[],
  within: Scope,
): Iterable<Row> {
  const isSearched = ({ trashed }: Row) => !trashed || within.kind === 'trash'
  const named = new Set<NoteId>()
  for (const row of sets.named === null ? [] : candidates.rows(sets.named)) {
    if (!isNamed(row.title, conditions)) continue
    named.add(row.id)
    if (isSearched(row)) yield row
  }
  for (const row of candidates.rows(sets.passing)) {
    if (!named.has(row.id) && isSearched(row)) yield row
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
