/**
 * Tells apart twins: notes that an export gives one name or key, so that only their order differs, which says nothing. Twins often come
 * from one template, so what they share counts for nothing either. The time is linear in their texts.
 */
import { countsOf, pushTo } from '../../../src-shared/basics/collections.ts'
import { comparedWords, resembles } from './resemblance.ts'
import { surplus, type WordCounts } from './words.ts'

/** An edit changes a number more often than a word, and two twins share one by chance more often. */
const numberWeight = 0.5
/** Fewer own words may be a phrase that two twins have by chance. They count only if no word was replaced. */
export const sureWordsMin = 4

export interface TwinFile {
  text(): Promise<string>
}

export interface TwinNote {
  /** False: it can get no file, and only shows what the twins share. */
  readonly isFree: boolean
  /** The text of its last import first. */
  readonly versions: readonly string[]
}

/** Each note gets at most one file. A file without a match is new, or too changed to tell. */
export async function matchTwins<F extends TwinFile, N extends TwinNote>(
  files: readonly F[],
  notes: readonly N[],
): Promise<ReadonlyMap<F, N>> {
  const matches = await equalTexts(files, notes)
  const taken = new Set(matches.values())
  const changed = files.filter((file) => !matches.has(file))
  const free = new Set(notes.filter((note) => note.isFree && !taken.has(note)))
  if (changed.length === 0 || free.size === 0) return matches
  // One note and one file do not show what the twins share.
  const pairs = notes.length + changed.length > 2 ? await byOwnWords(changed, notes, free) : []
  for (const [file, note] of pairs) {
    matches.set(file, note)
    free.delete(note)
  }
  // A note may have no word of its own, as a copy has none.
  const [file, otherFile] = changed.filter((each) => !matches.has(each))
  const [note, otherNote] = free
  if (file && note && !otherFile && !otherNote && keepsAllWords(note, await file.text()))
    matches.set(file, note)
  return matches
}

/** As in a link to `Bill (2).docx` or `Bill%20%282%29_files/`. It tells only the twin's position. */
const counterInLink = /(?:%20)?(?:\(|%28)\d{1,6}(?:\)|%29)(?=[._/]\w)/g

function wordsOf(text: string): WordCounts {
  return comparedWords(text.replace(counterInLink, ''))
}

function importedText({ versions }: TwinNote): string {
  return versions[0] ?? ''
}

function keepsAllWords(note: TwinNote, text: string): boolean {
  const words = wordsOf(importedText(note))
  return words.size > 0 && surplus(words, wordsOf(text)) === 0
}

async function equalTexts<F extends TwinFile, N extends TwinNote>(
  files: readonly F[],
  notes: readonly N[],
): Promise<Map<F, N>> {
  const free = new Set(notes.filter(({ isFree }) => isFree).reverse())
  // Notes are taken from the end of a list, so those that were imported with the text come first.
  const byText = new Map<string, N[]>()
  for (const note of free) for (const text of note.versions.slice(1)) pushTo(byText, text, note)
  for (const note of free) pushTo(byText, importedText(note), note)
  const matches = new Map<F, N>()
  for (const file of files) {
    const equal = byText.get(await file.text()) ?? []
    let note = equal.pop()
    while (note !== undefined && !free.delete(note)) note = equal.pop()
    if (note !== undefined) matches.set(file, note)
  }
  return matches
}

/** A note's own words are in no other note, and in at most one file. A file belongs to the one note of whose own words it has most. */
async function byOwnWords<F extends TwinFile, N extends TwinNote>(
  files: readonly F[],
  notes: readonly N[],
  free: ReadonlySet<N>,
): Promise<readonly (readonly [F, N])[]> {
  const inNote = await soleOwners(notes, async (note) => importedText(note))
  const inFile = await soleOwners(files, (file) => file.text())
  const ownWords = new Map<N, string[]>()
  for (const [word, note] of inNote)
    if (note !== null && free.has(note) && inFile.get(word) !== null) pushTo(ownWords, note, word)
  const pairs: (readonly [F, N])[] = []
  for (const [note, words] of ownWords) {
    const half = weightOf(words) / 2
    const kept = new Map<F, string[]>()
    for (const word of words) {
      const file = inFile.get(word)
      if (file) pushTo(kept, file, word)
    }
    for (const [file, some] of kept) {
      const weight = weightOf(some)
      const fits = weight >= sureWordsMin ? resembles : replacesNoWord
      if (weight > half && fits(importedText(note), await file.text())) pairs.push([file, note])
    }
  }
  const claims = countsOf(pairs.map(([file]) => file))
  return pairs.filter(([file]) => claims.get(file) === 1)
}

/** For each word, who has it; null if several do. */
async function soleOwners<T>(
  all: readonly T[],
  textOf: (owner: T) => Promise<string>,
): Promise<ReadonlyMap<string, T | null>> {
  const owners = new Map<string, T | null>()
  for (const owner of all)
    for (const word of wordsOf(await textOf(owner)).keys())
      owners.set(word, owners.has(word) ? null : owner)
  return owners
}

/** Words were only added or only deleted. Numbers may have changed. */
function replacesNoWord(before: string, after: string): boolean {
  const one = wordsOf(before)
  const other = wordsOf(after)
  const isWithin = (part: WordCounts, whole: WordCounts) =>
    [...part.keys()].every((word) => isNumber(word) || whole.has(word))
  return isWithin(one, other) || isWithin(other, one)
}

function isNumber(word: string): boolean {
  return /^\p{N}+$/u.test(word)
}

function weightOf(words: readonly string[]): number {
  return words.reduce((sum, word) => sum + (isNumber(word) ? numberWeight : 1), 0)
}
