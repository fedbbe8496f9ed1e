/** Migrates the title, tags and fields of a note that has no common version with the group's. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { notebookOfPath } from '../../../../src-shared/notes/file-names.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { keysOf, tagKey } from '../../../core/notes/diverged/details.ts'
import { shownNoteOf } from '../../../logic/edits/document.ts'
import { applyMetadataEdit, type MetadataEdit } from '../../../logic/edits/metadata-edits.ts'
import { loadedNote } from '../../../logic/replicated/state.ts'
import { authorField, broughtField } from '../../../storage/history-files/authors.ts'
import type { MigratedNote } from './migration.ts'
import type { NewGroup } from './new-group.ts'

/** True if an attempt before a crash already migrated the note. Other members may have edited it since. */
export function wasMigrated(to: NewGroup, id: NoteId): boolean {
  const isPending = (to.documents.get(id)?.pending.commands.length ?? 0) > 0
  return isPending || loadedNote(to.machine.state, id)?.seqs[to.selfId] !== undefined
}

/** Gives the note in the new group the title, tags and fields that it lacks. Replaces nothing, and adds nothing that one of `theirs` has removed. */
export async function addMissingMetadata(
  to: NewGroup,
  { id, title, tags, fields, origin }: MigratedNote,
  theirs: readonly NoteCommand[] = [],
): Promise<void> {
  const changed = new Set(theirs.flatMap(keysOf))
  await to.texts.load(id)
  const open = to.documents.find(id)
  const known = open === null ? null : shownNoteOf(open.document)
  if (open === null || known === null) return
  // Two imports of one file may differ by the top folder of a zip. A notebook that only reflects that path is not the user's choice.
  const isUnmoved =
    origin !== null && known.origin !== null && fields.notebook === notebookOfPath(origin.path)
  const isSkipped = (field: string) =>
    changed.has(field) ||
    field === authorField ||
    field === broughtField ||
    (field === 'notebook' && isUnmoved)
  const missing = Object.entries(fields).filter(
    ([field]) => !isSkipped(field) && !Object.hasOwn(known.fields, field),
  )
  const add = tags.filter((tag) => !known.tags.includes(tag) && !changed.has(tagKey(tag)))
  const edits: MetadataEdit[] = [
    { kind: 'title', title: known.title ?? title },
    { kind: 'tags', add, remove: [] },
    ...missing.map(([field, value]) => ({ kind: 'set', field, value }) as const),
  ]
  const at = open.document.pending.commands.at(-1)?.at ?? open.document.note?.updatedAt ?? ''
  let { document } = open
  for (const edit of edits) {
    const result = applyMetadataEdit(document, edit, at)
    if (result.ok) document = result.value
  }
  if (document === open.document) to.documents.release(open)
  else await to.documents.edit(open, document)
}
