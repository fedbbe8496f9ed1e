import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import {
  type SearchAnswer,
  type SearchHit,
  searchLimitMax,
} from '../../../src-shared/ipc/contract.ts'
import {
  type Condition,
  isFound,
  readQuery,
  type Searchable,
  wantedWords,
} from '../../../src-shared/notes/query.ts'
import { isInsidePair } from '../../../src-shared/notes/replicated/splice.ts'
import { isInScope, type Scope } from '../../../src-shared/notes/scope.ts'
import { runsOf, type Signature, SignatureList } from '../../../src-shared/notes/signature.ts'
import {
  onOneLine,
  plainWords,
  preview,
  startBehindTitle,
} from '../../../src-shared/notes/title.ts'

export interface SearchCandidate extends Searchable {
  readonly id: NoteId
  readonly trashed: boolean
  /** Covers all searchable fields; null: the note must be searched in full. */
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
const notesPerLook = 16
/** In UTF-16 units. Short, so that the match is visible in a narrow list. */
const excerptBefore = 20
const excerptMax = 160
/** Source text taken on each side of a match: enough for an excerpt after markup and URLs are removed. */
const nearby = 600

export const foundNothing: SearchAnswer = { hits: [], total: 0, elsewhere: 0, isComplete: true }

export interface SearchAsk {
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
  { query, limit, within = { kind: 'all' }, isCounted = false }: SearchAsk,
  clock: Clock,
): Promise<SearchAnswer> {
  const conditions = readQuery(query)
  if (conditions.length === 0) return foundNothing
  const words = wantedWords(conditions)
  // A note that its signature lets through nearly always has the wanted words, so the others decide sooner.
  const inOrder = conditions.toSorted((a, b) => Number(a.isWanted) - Number(b.isWanted))
  const found: SearchCandidate[] = []
  let [elsewhere, isComplete] = [0, true]
  const started = clock.now()
  let sliceStarted = started
  const pause = async (): Promise<void> => {
    await new Promise<void>((resume) => clock.after(0, resume))
    sliceStarted = clock.now()
  }
  let read = 0
  for (const note of worthReading(candidates, conditions, within)) {
    isComplete = isCounted || found.length < limit
    if (!isComplete) break
    if (isFound(note, inOrder)) {
      if (isInScope(note, within)) found.push(note)
      else elsewhere++
    }
    if (note.signature !== null && ++read % notesPerLook !== 0) continue
    const now = clock.now()
    isComplete = limit >= searchLimitMax || now - started < searchBudgetMs
    if (!isComplete) break
    if (now - sliceStarted >= searchSliceMs) await pause()
  }
  const hits: SearchHit[] = []
  for (const note of found.slice(0, limit)) {
    hits.push(hit(note, words))
    if (clock.now() - sliceStarted >= searchSliceMs) await pause()
  }
  return { hits, total: found.length, elsewhere, isComplete }
}

/** The notes that their signatures do not rule out, those with all words in the title first. Reads no text. */
function* worthReading(
  { notes, texts, titles }: Candidates,
  conditions: readonly Condition[],
  within: Scope,
): Iterable<SearchCandidate> {
  const words = wantedWords(conditions)
  const runs = runsOf(
    conditions.flatMap((each) => ('words' in each && each.isWanted ? each.words : [])),
  )
  const isSearched = ({ trashed }: SearchCandidate) => !trashed || within.kind === 'trash'
  const named = new Set<number>()
  for (const at of titles.mayHold(runs)) {
    const note = notes[at] as SearchCandidate
    if (!words.every((word) => word.test(note.title))) continue
    named.add(at)
    if (isSearched(note)) yield note
  }
  for (const at of texts.mayHold(runs)) {
    const note = notes[at] as SearchCandidate
    if (!named.has(at) && isSearched(note)) yield note
  }
}

/** Shows the matches that the title does not: the text around the first one, tags, the notebook. */
function hit(note: SearchCandidate, words: readonly RegExp[]): SearchHit {
  const { id, title, tags, notebook } = note
  const excerpt = excerptOf(note, words)
  const unseen = words.filter((word) => !word.test(title) && !word.test(excerpt))
  const places = [...tags.map((tag) => `#${tag}`), notebook ?? ''].filter((place) =>
    unseen.some((word) => word.test(place)),
  )
  if (places.length === 0) return { id, excerpt }
  const shown = [...places, excerpt || preview(note.text, title)]
  return { id, excerpt: shown.filter((part) => part !== '').join(' · ') }
}

function excerptOf({ title, text }: SearchCandidate, words: readonly RegExp[]): string {
  const start = startBehindTitle(text, title)
  const body = text.slice(start)
  const at = firstMatch(body, words)
  if (at !== null) return excerptAround(body, at, words)
  const isNamed = words.some((word) => word.test(title))
  const before = isNamed ? null : firstMatch(text.slice(0, start), words)
  return before === null ? '' : excerptAround(text, before, words)
}

function firstMatch(text: string, words: readonly RegExp[]): number | null {
  const found = words.map((word) => text.search(word)).filter((at) => at >= 0)
  return found.length === 0 ? null : Math.min(...found)
}

/** Shows plain text, unless the match is in markup or in a link's URL. */
function excerptAround(text: string, at: number, words: readonly RegExp[]): string {
  const [start, end] = linesAround(text, at)
  const near = text.slice(start, end)
  for (const shown of [plainWords, onOneLine]) {
    const line = shown(near.replace(/^---$/gm, ''))
    const match = firstMatch(line, words)
    if (match === null) continue
    const from = wordStart(line, Math.max(0, match - excerptBefore), match)
    return `${start + from > 4 ? '…' : ''}${line.slice(from, whole(line, from + excerptMax))}`
  }
  return ''
}

/** The whole lines that an excerpt may show, as far as they are `nearby`. Markup is recognised by the line. */
function linesAround(text: string, at: number): readonly [number, number] {
  const [from, to] = [wordStart(text, Math.max(0, at - nearby), at), whole(text, at + nearby)]
  const before = text.slice(from, Math.max(from, at - excerptBefore)).lastIndexOf('\n')
  const after = text.slice(at + excerptMax, to).indexOf('\n')
  return [from + before + 1, after < 0 ? to : at + excerptMax + after]
}

/** Start of the first word at or after `from`. Falls back to `from` if none starts before `at`, as in text without spaces. */
function wordStart(text: string, from: number, at: number): number {
  if (from === 0) return 0
  const gap = text.slice(from - 1, at).search(/\s/u)
  return gap < 0 ? whole(text, from) : from + gap
}

/** Never between the halves of a surrogate pair. */
function whole(text: string, at: number): number {
  return isInsidePair(text, at) ? at - 1 : at
}
