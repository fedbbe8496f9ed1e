import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { SearchAnswer, SearchHit } from '../../../src-shared/ipc/contract.ts'
import {
  isFound,
  readQuery,
  type Searchable,
  wantedWords,
} from '../../../src-shared/notes/query.ts'
import { isInsidePair } from '../../../src-shared/notes/replicated/splice.ts'
import { isInScope, type Scope } from '../../../src-shared/notes/scope.ts'
import { mayHold, runsOf, type Signature } from '../../../src-shared/notes/signature.ts'
import { plainWords, preview, startBehindTitle } from '../../../src-shared/notes/title.ts'

export interface SearchCandidate extends Searchable {
  readonly id: NoteId
  readonly trashed: boolean
  /** Covers all searchable fields; null: the note must be searched in full. */
  readonly signature: Signature | null
}

/** A search yields after each slice, and returns partial results when the budget is spent; in ms. */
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

/**
 * Finds the notes that meet all conditions of the query: title matches first, otherwise in the order given. Works in time
 * slices, so that it does not block typing.
 */
export async function search(
  notes: Iterable<SearchCandidate>,
  ask: { readonly query: string; readonly limit: number; readonly within?: Scope },
  clock: Clock,
): Promise<SearchAnswer> {
  const conditions = readQuery(ask.query)
  if (conditions.length === 0) return foundNothing
  const words = wantedWords(conditions)
  const { limit, within = { kind: 'all' } } = ask
  const runs = runsOf(
    conditions.flatMap((each) => ('words' in each && each.isWanted ? each.words : [])),
  )
  const [named, others]: [SearchCandidate[], SearchCandidate[]] = [[], []]
  let [elsewhere, isComplete] = [0, true]
  const started = clock.now()
  let sliceStarted = started
  const pause = async (): Promise<void> => {
    await new Promise<void>((resume) => clock.after(0, resume))
    sliceStarted = clock.now()
  }
  let read = 0
  for (const note of notes) {
    if (note.trashed && within.kind !== 'trash') continue
    if (note.signature !== null && !mayHold(note.signature, runs)) continue
    if (isFound(note, conditions)) {
      if (!isInScope(note, within)) elsewhere++
      else if (named.length < limit && words.every((word) => word.test(note.title)))
        named.push(note)
      else others.push(note)
    }
    if (note.signature !== null && ++read % notesPerLook !== 0) continue
    const now = clock.now()
    isComplete = now - started < searchBudgetMs
    if (!isComplete) break
    if (now - sliceStarted >= searchSliceMs) await pause()
  }
  const hits: SearchHit[] = []
  for (const note of named.concat(others).slice(0, limit)) {
    hits.push(hit(note, words))
    if (clock.now() - sliceStarted >= searchSliceMs) await pause()
  }
  return { hits, total: named.length + others.length, elsewhere, isComplete }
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
  const start = wordStart(text, Math.max(0, at - nearby), at)
  const near = text.slice(start, whole(text, at + nearby))
  for (const line of [plainWords(near), near.trim().replace(/\s+/gu, ' ')]) {
    const match = firstMatch(line, words)
    if (match === null) continue
    const from = wordStart(line, Math.max(0, match - excerptBefore), match)
    return `${start + from > 0 ? '…' : ''}${line.slice(from, whole(line, from + excerptMax))}`
  }
  return ''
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
