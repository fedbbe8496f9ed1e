import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { sleep, timeSlices } from '../../../src-shared/base/time-slices.ts'
import {
  type SearchHit,
  type SearchResult,
  searchLimitMax,
} from '../../../src-shared/ipc/contract.ts'
import {
  type Condition,
  isFound,
  readQuery,
  type Searchable,
  wantedTerms,
} from '../../../src-shared/notes/query.ts'
import { isInScope, type Scope } from '../../../src-shared/notes/scope.ts'
import { runsOf, type Signature, SignatureList } from '../../../src-shared/notes/signature.ts'
import type { SearchTerm } from '../../../src-shared/notes/text-memo.ts'
import { excerptOf } from './search-excerpts.ts'

export interface SearchCandidate extends Searchable {
  readonly id: NoteId
  readonly trashed: boolean
  /** Covers all searchable fields, and the plain text; null: the note must be searched in full. */
  readonly signature: Signature | null
  /** Covers the title alone. */
  readonly titleSignature: Signature | null
}

/** The notes to search, in list order, with the signatures that they had when this was made. */
export class Candidates {
  readonly notes: readonly SearchCandidate[]
  readonly texts: SignatureList
  readonly titles: SignatureList

  constructor(notes: readonly SearchCandidate[]) {
    this.notes = notes
    this.texts = new SignatureList(notes.map(({ signature }) => signature))
    this.titles = new SignatureList(notes.map(({ titleSignature }) => titleSignature))
  }
}

/** A search yields after each slice, and returns partial results when the budget is spent, unless all hits are wanted; in ms. */
export const searchSliceMs = 8
export const searchBudgetMs = 2_000
/** Notes with a signature are short: reading the clock costs as much as searching one. */
const notesPerClockCheck = 16

export const foundNothing: SearchResult = { hits: [], total: 0, elsewhere: 0, isComplete: true }

export interface SearchRequest {
  readonly query: string
  readonly limit: number
  /** Default: all notes outside the trash. */
  readonly within?: Scope
  /** Go on after `limit` hits, to count the rest. For a common word that takes several times as long. */
  readonly isCounted?: boolean | undefined
}

/**
 * Finds the notes that meet all conditions of the query: title matches first, otherwise in the order given. Works in time
 * slices, so that it does not block typing.
 */
export async function search(
  candidates: Candidates,
  { query, limit, within = { kind: 'all' }, isCounted = false }: SearchRequest,
  clock: Clock,
): Promise<SearchResult> {
  const conditions = readQuery(query)
  if (conditions.length === 0) return foundNothing
  // A note that its signature lets through nearly always has the wanted words, so the others decide sooner.
  const inOrder = conditions.toSorted((a, b) => Number(a.isPositive) - Number(b.isPositive))
  const found: SearchCandidate[] = []
  let [elsewhere, isComplete] = [0, true]
  const started = clock.now()
  const slice = timeSlices(clock, searchSliceMs, () => sleep(clock))
  let read = 0
  for (const note of worthReading(candidates, conditions, within)) {
    isComplete = isCounted || found.length < limit
    if (!isComplete) break
    if (isFound(note, inOrder)) {
      if (isInScope(note, within)) found.push(note)
      else elsewhere++
    }
    if (note.signature !== null && ++read % notesPerClockCheck !== 0) continue
    const now = clock.now()
    isComplete = limit >= searchLimitMax || now - started < searchBudgetMs
    if (!isComplete) break
    const waiting = slice(now)
    if (waiting !== null) await waiting
  }
  const hits: SearchHit[] = []
  const terms = rarestFirst(candidates, wantedTerms(conditions))
  for (const note of found.slice(0, limit)) {
    hits.push({ id: note.id, excerpt: excerptOf(note, terms) })
    const waiting = slice()
    if (waiting !== null) await waiting
  }
  return { hits, total: found.length, elsewhere, isComplete }
}

/** By the number of notes that may have them. Where the signatures cannot tell, a longer word counts as rarer. */
function rarestFirst({ texts }: Candidates, terms: readonly SearchTerm[]): readonly RegExp[] {
  const notesWith = (text: string): number =>
    terms.length === 1 ? 0 : texts.mayHold(runsOf([text])).length
  return terms
    .map(({ text, pattern }) => ({ pattern, length: text.length, notes: notesWith(text) }))
    .sort((a, b) => a.notes - b.notes || b.length - a.length)
    .map(({ pattern }) => pattern)
}

/** The notes that their signatures do not rule out, those with all words in the title first. Reads no text. */
function* worthReading(
  { notes, texts, titles }: Candidates,
  conditions: readonly Condition[],
  within: Scope,
): Iterable<SearchCandidate> {
  const isSearched = ({ trashed }: SearchCandidate) => !trashed || within.kind === 'trash'
  const named = new Set<number>()
  for (const at of passing(titles, conditions)) {
    const note = notes[at] as SearchCandidate
    if (!isNamed(note.title, conditions)) continue
    named.add(at)
    if (isSearched(note)) yield note
  }
  for (const at of passing(texts, conditions)) {
    const note = notes[at] as SearchCandidate
    if (!named.has(at) && isSearched(note)) yield note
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

/** The positions of the notes that the signatures do not rule out, ascending. */
export function passing(signatures: SignatureList, conditions: readonly Condition[]): Int32Array {
  const positive = conditions.filter(({ isPositive }) => isPositive)
  const terms = positive.flatMap((each) => {
    if (each.kind === 'words' || each.kind === 'title') return each.term.text
    return 'key' in each ? each.key : []
  })
  let positions = signatures.mayHold(runsOf(terms))
  for (const each of positive) {
    if (each.kind !== 'any') continue
    const isPassing = new Uint8Array((positions.at(-1) ?? 0) + 1)
    for (const option of each.options)
      for (const at of passing(signatures, option)) isPassing[at] = 1
    positions = positions.filter((at) => isPassing[at] === 1)
  }
  return positions
}
