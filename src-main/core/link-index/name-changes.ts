/** A request to rename or move a note, and the event that reports it. Several features send the one or follow the other. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { NameTable } from '../../../src-shared/links/name-table.ts'
import type { NoteNames, NotePath } from '../../../src-shared/links/note-names.ts'
import { type NameChange, nameAfterRename } from '../../../src-shared/notes/replicated/renaming.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'

/** A note's requested new name or notebook. Absent fields stay unchanged. */
export interface NameRequest {
  readonly id: NoteId
  /** Null: the title is derived. `isRenamed`: an imported note goes by its title. */
  readonly naming?: { readonly title: string | null; readonly isRenamed: boolean }
  /** The explicit title that the author of `naming` saw. If the note has another by now, that one is listed as a conflict. */
  readonly titleBefore?: string | null | undefined
  readonly notebook?: string | null
  /** Since when the note counts as having its new path; default: now. */
  readonly since?: string
  /** The text that the note will have, if its first line is about to change. */
  readonly text?: string
}

/** The notes that a rename concerns, and all names before and after it. */
export interface Renaming {
  readonly notes: readonly NoteNames[]
  readonly before: NameTable
  readonly after: NameTable
  /** The `notes` were merged into this one, which answers for them afterward. */
  readonly mergedInto?: NoteId
}

/** The names that stand for this note after the rename. Undefined: it is in Trash. */
export function namesAfter({ notes, after, mergedInto }: Renaming, id: NoteId) {
  return after.get(
    mergedInto !== undefined && notes.some((note) => note.id === id) ? mergedInto : id,
  )
}

/** The path after the rename of a notebook. Any other change leaves it as it is. */
export function afterChange<Path extends NotePath>(path: Path, change?: NameChange): Path {
  if (change?.what !== 'notebook' || path.folder === '') return path
  return { ...path, folder: nameAfterRename(path.folder, change, isSameName) }
}
