/** For a search without results: the same search, with each word that is in no note replaced by the nearest one that is. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import { patternOf, plainLetters } from '../../../src-shared/notes/letter-patterns.ts'
import { readQuery } from '../../../src-shared/notes/query.ts'
import { isInScope } from '../../../src-shared/notes/scope.ts'
import { isDecidedBySignature } from '../../logic/text/signature.ts'
import type { Candidates } from './candidates.ts'
import { searchSliceMs } from './matching.ts'
import { union } from './note-bitset.ts'
import { type SearchRequest, search } from './search.ts'
import { Lookup } from './signature-lookup.ts'

/** In letters. Too many words are near a shorter one. */
export const suggestedLengthMin = 4
/** From this length on a word may have two typing errors; below it, one. */
export const twoErrorsLengthMin = 8
export const suggestedLengthMax = 40
/** No suggestion is made for a query with more unknown words than this. */
export const suggestedWordsMax = 3
/** After this long, in ms, the nearest word so far is taken. */
const wordBudgetMs = 300

/** Words, but not the names of `tag:` and the like. */
const typedWords = /(?<![\p{L}\p{M}\p{N}])[\p{L}\p{M}]+(?![\p{L}\p{M}\p{N}:])/gu
const letterRuns = /[\p{L}\p{M}]+/gu
/** Reads back from the end, instead of trying every start. */
const wordStart = /$(?<=([\p{L}\p{M}]*))/u
const wordEnd = /^[\p{L}\p{M}]*/u

export type SuggestionRequest = Pick<
  SearchRequest,
  'query' | 'within' | 'dataNotes' | 'notebooks' | 'forms'
>

/** Null if no near query has results either. */
export async function suggest(
  candidates: Candidates,
  request: SuggestionRequest,
  clock: Clock,
): Promise<string | null> {
  const finds = async (query: string): Promise<boolean> =>
    (await search(candidates, { ...request, query, limit: 1 }, clock)).total > 0
  const wanted = readQuery(request.query).flatMap((each) =>
    each.isPositive && 'term' in each ? (each.term.text.match(typedWords) ?? []) : [],
  )
  const nearest = new Map<string, string>()
  for (const word of new Set(wanted)) {
    if (await finds(request.forms ? word : `"${word}"`)) continue
    const isFull = nearest.size === suggestedWordsMax
    const near = isFull ? null : await nearestWord(candidates, word, request, clock)
    if (near === null) return null
    nearest.set(word, near)
  }
  const query = request.query.replace(typedWords, (word) => nearest.get(word) ?? word)
  return nearest.size > 0 && (await finds(query)) ? query : null
}

/** Of the words with the fewest errors, the most frequent. */
async function nearestWord(
  candidates: Candidates,
  typed: string,
  { within = { kind: 'all' } }: SuggestionRequest,
  clock: Clock,
): Promise<string | null> {
  const letters = lettersOf(typed)
  if (letters.length < suggestedLengthMin || letters.length > suggestedLengthMax) return null
  const errorsMax = letters.length < twoErrorsLengthMin ? 1 : 2
  const parts = intactParts(letters, errorsMax)
  const pattern = new RegExp(parts.map(patternOf).join('|'), 'giu')
  const counts = new Map<string, number>()
  const slice = timeSlices(clock, searchSliceMs, () => sleep(clock))
  const errorsOf = (word: string): number =>
    Math.abs(word.length - letters.length) > errorsMax + 2
      ? Number.POSITIVE_INFINITY
      : typingErrors(letters, lettersOf(word))
  // Where a signature has whole words, only the notes with a near one are read.
  const hasNearWord = (word: string): boolean =>
    (word.match(letterRuns) ?? []).some((run) => errorsOf(run) <= errorsMax)
  const lookup = new Lookup(candidates.order.lanes, slice)
  let set = lookup.none()
  for (const table of ['text', 'names', 'labels'] as const) {
    for (const part of parts)
      set = union(
        set,
        await lookup.term(table, part, isDecidedBySignature(typed) ? hasNearWord : undefined),
      )
  }
  const ids = [...candidates.rows(set)].filter((row) => isInScope(row, within)).map(({ id }) => id)
  let end: number | undefined
  for await (const note of candidates.read(ids)) {
    end ??= clock.now() + wordBudgetMs
    for (const text of [note.title, note.notebook ?? '', ...note.tags, note.text]) {
      for (const match of text.matchAll(pattern)) {
        const word = wordAt(text, match.index).toLowerCase()
        counts.set(word, (counts.get(word) ?? 0) + 1)
        const waiting = slice()
        if (waiting !== null) await waiting
      }
    }
    if (clock.now() > end) break
  }
  const near = [...counts]
    .map(([word, count]) => ({ word, count, errors: errorsOf(word) }))
    .filter(({ errors }) => errors <= errorsMax)
  return near.sort((a, b) => a.errors - b.errors || b.count - a.count)[0]?.word ?? null
}

function lettersOf(word: string): string {
  return word.split('').map(plainLetters).join('')
}

/** One more part than errors, so one is free of them. A letter is left out between two, or one swap could spoil both. */
function intactParts(word: string, errors: number): readonly string[] {
  const step = (word.length + 1) / (errors + 1)
  return Array.from({ length: errors + 1 }, (_, part) =>
    word.slice(Math.round(part * step), Math.round((part + 1) * step) - 1),
  )
}

function wordAt(text: string, at: number): string {
  const before = text.slice(Math.max(0, at - suggestedLengthMax), at)
  const after = text.slice(at, at + 2 * suggestedLengthMax)
  return (wordStart.exec(before)?.[1] ?? '') + (wordEnd.exec(after)?.[0] ?? '')
}

/** The fewest letters added, dropped, replaced or swapped with their neighbor (optimal string alignment). */
function typingErrors(one: string, other: string): number {
  const rows = [Array.from({ length: other.length + 1 }, (_, at) => at)]
  const cell = (i: number, j: number): number => rows[i]?.[j] ?? Number.POSITIVE_INFINITY
  for (let i = 1; i <= one.length; i++) {
    const row = [i]
    rows.push(row)
    for (let j = 1; j <= other.length; j++) {
      const replaced = cell(i - 1, j - 1) + Number(one[i - 1] !== other[j - 1])
      const isSwap = one[i - 1] === other[j - 2] && one[i - 2] === other[j - 1]
      const swapped = isSwap ? cell(i - 2, j - 2) + 1 : replaced
      row.push(Math.min(cell(i - 1, j) + 1, cell(i, j - 1) + 1, replaced, swapped))
    }
  }
  return cell(one.length, other.length)
}
