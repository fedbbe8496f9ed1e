/** Finds notes by the name that a person typed. */

import { foldTitle } from '../../../src-shared/notes/scope.ts'

export interface NamedNote {
  readonly id: string
  readonly title: string
  readonly notebook?: string | null | undefined
  readonly trashed: boolean
  readonly dataKind?: string | undefined
}

/** A shorter start of an id is too likely to be a word or a number. */
export const idPrefixLengthMin = 6

/** The notes that match best: by id, then by title or `Notebook/Title`, exactly and then ignoring case. The Trash comes last. */
export function matchNotes<T extends NamedNote>(notes: readonly T[], name: string): readonly T[] {
  const exact = name.normalize()
  const folded = foldTitle(name)
  const isIdPrefix = folded.length >= idPrefixLengthMin
  const pathOf = ({ notebook, title }: T): string => (notebook ? `${notebook}/${title}` : title)
  const rules: readonly ((note: T) => boolean)[] = [
    (note) => note.title.normalize() === exact,
    (note) => pathOf(note).normalize() === exact,
    (note) => foldTitle(note.title) === folded || foldTitle(pathOf(note)) === folded,
    (note) =>
      note.dataKind !== undefined &&
      [note.title, pathOf(note)].some((stem) => foldTitle(`${stem}.${note.dataKind}`) === folded),
    (note) => isIdPrefix && note.id.startsWith(folded),
  ]
  const byId = notes.filter(({ id }) => id === name)
  if (byId.length > 0) return byId
  for (const trashed of [false, true]) {
    for (const rule of rules) {
      const found = notes.filter((note) => note.trashed === trashed && rule(note))
      if (found.length > 0) return found
    }
  }
  return []
}
