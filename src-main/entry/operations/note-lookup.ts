/** Finds notes by the name that a person typed. */

export interface NamedNote {
  readonly id: string
  readonly title: string
  readonly notebook?: string | null | undefined
  readonly trashed: boolean
  readonly dataKind?: string | undefined
}

/** A shorter start of an id is too likely to be a word or a number. */
const idPrefixLengthMin = 6
const similarNotesMax = 5

/** The notes that match best: by id, then by title or `Notebook/Title`, exactly and then ignoring case. The Trash comes last. */
export function matchNotes<T extends NamedNote>(notes: readonly T[], name: string): readonly T[] {
  const exact = name.normalize()
  const folded = fold(name)
  const isIdPrefix = folded.length >= idPrefixLengthMin
  const pathOf = ({ notebook, title }: T): string => (notebook ? `${notebook}/${title}` : title)
  const rules: readonly ((note: T) => boolean)[] = [
    (note) => note.title.normalize() === exact,
    (note) => pathOf(note).normalize() === exact,
    (note) => fold(note.title) === folded || fold(pathOf(note)) === folded,
    (note) =>
      note.dataKind !== undefined &&
      [note.title, pathOf(note)].some((stem) => fold(`${stem}.${note.dataKind}`) === folded),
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

/** Notes outside the Trash whose title contains the name. */
export function similarNotes<T extends NamedNote>(notes: readonly T[], name: string): readonly T[] {
  const folded = fold(name)
  return notes
    .filter(({ trashed, title }) => !trashed && fold(title).includes(folded))
    .slice(0, similarNotesMax)
}

function fold(text: string): string {
  return text.normalize().toLowerCase().trim()
}
