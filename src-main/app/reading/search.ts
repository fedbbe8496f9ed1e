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

/** A note with what is searched in it. */
export interface SearchCandidate extends Searchable {
  readonly id: NoteId
  readonly trashed: boolean
  /** Of all that is searched in it; null: it has none, and is read. */
  readonly signature: Signature | null
}

/** Other work gets a turn this often, in ms, and the whole gives up (answering what it has) after the second. */
export const searchSliceMs = 8
export const searchBudgetMs = 2_000
/** Notes with a signature are short: a look at the clock would cost as much as reading one. */
const notesPerLook = 16
/** In UTF-16 units. So little stands before a match that it is seen in a narrow list. */
const excerptBefore = 20
const excerptMax = 160
/** On either side of a match, marks and addresses included, there are words enough for an excerpt. */
const nearby = 600

export const foundNothing: SearchAnswer = { hits: [], total: 0, elsewhere: 0, isComplete: true }

/**
 * Notes of which all holds that is asked for, those named like it first, otherwise in the order given. Slices its work, so
 * that typing goes on beside it.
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

/** What the title does not show of why the note was found: the words around the first match behind it, tags, the notebook. */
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

/** What was found in a mark or in the address of a link, which are no words, is shown with them. */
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

/** The first word that begins at `from` or behind it; where none does before `at`, as in texts without spaces, `from`. */
function wordStart(text: string, from: number, at: number): number {
  if (from === 0) return 0
  const gap = text.slice(from - 1, at).search(/\s/u)
  return gap < 0 ? whole(text, from) : from + gap
}

/** Never between the halves of a surrogate pair. */
function whole(text: string, at: number): number {
  return isInsidePair(text, at) ? at - 1 : at
}
