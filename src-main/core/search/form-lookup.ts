/** Finds the notes that may have another form of a word, in the same tables as any word. */
import { patternOf } from '../../../src-shared/notes/letter-patterns.ts'
import type { WordForms } from '../../../src-shared/notes/text-memo.ts'
import { isDecidedBySignature } from '../../logic/text/signature.ts'
import { patternOfLatinWord, withoutAccents } from './inflections.ts'
import { intersection, isEmpty, type NoteBitset, type TableMatches, union } from './note-bitset.ts'

/** One table of words, of the notes or of a PDF's pages. */
interface Table {
  none(): NoteBitset
  term(term: string): Promise<NoteBitset>
  wholeWords(words: readonly string[]): Promise<NoteBitset>
  latinWordsWith(pattern: RegExp): Promise<Iterable<string>>
}

export async function findForms(
  table: Table,
  forms: WordForms,
  pattern: RegExp,
): Promise<TableMatches> {
  const { spellings, words, separable, parts } = forms
  const accented = await accentedWords(table, [...words, separable ?? ''].join(''))
  const spelled = (word: string): readonly string[] => [word, ...(accented.get(word) ?? [])]
  const matching = words.flatMap(spelled).filter((word) => pattern.test(word))
  let certain = await table.wholeWords(matching)
  let possible = table.none()
  for (const spelling of spellings) {
    const set = await table.term(spelling)
    if (isDecidedBySignature(spelling)) certain = union(certain, set)
    else possible = union(possible, set)
  }
  if (parts !== null) possible = union(possible, await table.term(parts.join(' ')))
  if (separable !== null) {
    const notesWith = (pieces: readonly string[]) => table.wholeWords(pieces.flatMap(spelled))
    possible = union(possible, await findInPieces(separable, table.none(), notesWith))
  }
  return { certain, possible: union(certain, possible) }
}

/** The notes with words that make up `word` or its plural. Only the first and the last may be a single letter. */
async function findInPieces(
  word: string,
  none: NoteBitset,
  notesWith: (anyOf: readonly string[]) => Promise<NoteBitset>,
): Promise<NoteBitset> {
  /** By length: the notes that have the pieces of that start of the word. */
  const reached = [none.slice().fill(-1), ...Array.from(word, () => none)]
  for (let from = 0; from < word.length; from++) {
    const before = reached[from] as NoteBitset
    if (isEmpty(before)) continue
    for (let to = from + 1; to <= word.length; to++) {
      const piece = word.slice(from, to)
      const isLast = to === word.length
      if (piece.length === 1 && from > 0 && !isLast) continue
      const notes = await notesWith(isLast ? [piece, `${piece}s`] : [piece])
      if (isEmpty(notes)) continue
      reached[to] = union(reached[to] as NoteBitset, intersection(before, notes))
    }
  }
  return reached[word.length] as NoteBitset
}

/** The table's words that are not ASCII, by each Latin word in them that has only these letters or an s, without its accents. */
async function accentedWords(
  table: Table,
  letters: string,
): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const byPlain = new Map<string, Set<string>>()
  if (letters === '') return byPlain
  const letter = [...new Set(`${letters}sßæœ`)].sort().map(patternOf).join('|')
  const pattern = new RegExp(patternOfLatinWord(`(?:${letter})+`), 'giu')
  for (const word of await table.latinWordsWith(pattern))
    for (const plain of (word.match(pattern) ?? []).map(withoutAccents))
      byPlain.set(plain, (byPlain.get(plain) ?? new Set()).add(word))
  return byPlain
}
