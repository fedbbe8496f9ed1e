/** Writes that put notes into other notebooks, with the repair of the links that this would break. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { fieldsWithDefaults } from '../../../../src-shared/notes/fields.ts'
import type { NoteReader } from '../../../core/link-index/note-reader.ts'
import type { Result } from '../../../core/requests/errors.ts'
import type { NotebookLimit } from '../../../core/requests/notebook-limit.ts'
import type { NoteRenames } from './note-renames.ts'
import type { TypedTitles } from './typed-titles.ts'

interface Ports {
  readonly notes: NoteReader
  readonly renames: Pick<NoteRenames, 'change'>
  readonly titles: Pick<TypedTitles, 'isUnnamed'>
}

export interface Move {
  readonly id: NoteId
  readonly notebook: string | null
}

/** Those of the edits that change the notebook of a note with a name. */
export function movesAmong(
  { notes, titles }: Ports,
  edits: readonly { readonly id: NoteId; readonly notebook?: string | null | undefined }[],
): readonly Move[] {
  return edits.flatMap(({ id, notebook }) => {
    const note = notebook === undefined ? null : notes.note(id)
    // A new note is put into its notebook at the first keystroke.
    if (note === null || note.title === '' || titles.isUnnamed(id)) return []
    return notebook === undefined || fieldsWithDefaults(note.fields).notebook === notebook
      ? []
      : { id, notebook }
  })
}

/** `write` makes the moves, and must not wait for the group. */
export async function withLinksRepaired(
  { renames }: Ports,
  moves: readonly Move[],
  write: () => Result<unknown>,
  notebooks?: NotebookLimit,
): Result<null> {
  const written = await (moves.length === 0 ? write() : renames.change(moves, { write, notebooks }))
  return written.ok ? ok(null) : written
}
