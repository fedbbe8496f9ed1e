/** The names and values of properties that the notes use, the most frequent first. */
import { countsOf } from '../../../src-shared/basics/collections.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { frontMatterOf, valuesUnder } from '../../../src-shared/markdown/front-matter.ts'
import type { LinkIndex } from '../../core/link-index/link-index.ts'
import type { NoteReader } from '../../core/link-index/note-reader.ts'

/** Values are taken from this many notes, the newest first: reading YAML is slow. */
export const valueNotesMax = 200
/** A longer value is prose. UTF-16 units. */
export const usedValueLengthMax = 100

export async function usedPropertyNames(index: LinkIndex): Promise<readonly string[]> {
  await index.read()
  return byFrequency(
    [...index.all()].flatMap(({ trashed, text }) => (trashed ? [] : (text?.propertyNames ?? []))),
  )
}

/** `except`: the note that is being typed in, whose value is unfinished. */
export async function usedPropertyValues(
  index: LinkIndex,
  notes: Pick<NoteReader, 'facts'>,
  { name, except }: { readonly name: string; readonly except: NoteId | null },
): Promise<readonly string[]> {
  await index.read()
  const key = name.toLowerCase()
  const newest = [...index.all()]
    .filter(({ trashed, names }) => !trashed && names.id !== except)
    .filter(({ text }) => text?.propertyNames.some((each) => each.toLowerCase() === key))
    .sort((a, b) => (a.updatedAt > b.updatedAt ? -1 : 1))
    .slice(0, valueNotesMax)
  const values: string[] = []
  for (const { names } of newest) {
    const matter = frontMatterOf((await notes.facts(names.id))?.frontMatter ?? '')
    if (matter !== null) values.push(...valuesUnder(matter, key))
  }
  return byFrequency(
    values.filter(
      (each) => each !== '' && each.length <= usedValueLengthMax && !each.includes('\n'),
    ),
  )
}

function byFrequency(texts: readonly string[]): readonly string[] {
  return [...countsOf(texts)].sort((a, b) => b[1] - a[1]).map(([text]) => text)
}
