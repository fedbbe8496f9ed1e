/** Writes a note's plan to the outbox of the new membership. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { notebookOfPath } from '../../../../src-shared/notes/file-names.ts'
import { tagKey } from '../../../core/notes/diverged/details.ts'
import { shownNoteOf } from '../../../logic/edits/document.ts'
import { applyMetadataEdit, type MetadataEdit } from '../../../logic/edits/metadata-edits.ts'
import type { ShownNote } from '../../../logic/edits/shown-note.ts'
import { authorField, broughtField } from '../../../storage/history-files/authors.ts'
import type { OldNote } from './facts.ts'
import type { NewGroup } from './groups.ts'
import type { Plan, Step } from './plan.ts'

/** Resolves when all steps are durable. */
export async function applyPlan(to: NewGroup, plan: Plan): Promise<void> {
  for (const step of plan) await applyStep(to, step)
}

function applyStep(to: NewGroup, step: Step): Promise<void> {
  switch (step.kind) {
    case 'resend':
    case 'create':
    case 'merge':
      return to.documents.enqueue(step.pending)
    case 'add-text': {
      const { id, title, text: body, tags, fields, origin, createdAt: at, trashed } = step.note
      return to.documents.bring(id, { title, body, tags, fields, origin, at }, trashed)
    }
    case 'add-metadata':
      return addMissingMetadata(to, step.note, step.changed)
    case 'trash':
    case 'purge':
      return editMetadata(to, step.id, () => [{ kind: step.kind }], step.at)
  }
}

/** Compares with the note as earlier steps have left it. Replaces nothing, and leaves out the `changed` keys. */
export async function addMissingMetadata(
  to: NewGroup,
  { id, title, tags, fields, origin }: OldNote,
  changed: readonly string[],
): Promise<void> {
  const skipped = new Set([...changed, authorField, broughtField])
  await to.texts.load(id)
  await editMetadata(to, id, (theirs) => {
    // Two imports of one file may differ by the top folder of a zip. A notebook that only reflects that path is not the user's choice.
    const isUnmoved =
      origin !== null && theirs.origin !== null && fields.notebook === notebookOfPath(origin.path)
    const missing = Object.entries(fields)
      .filter(([field]) => !skipped.has(field) && !Object.hasOwn(theirs.fields, field))
      .filter(([field]) => field !== 'notebook' || !isUnmoved)
    const add = tags.filter((tag) => !theirs.tags.includes(tag) && !skipped.has(tagKey(tag)))
    return [
      { kind: 'title', title: theirs.title ?? title },
      { kind: 'tags', add, remove: [] },
      ...missing.map(([field, value]) => ({ kind: 'set', field, value }) as const),
    ]
  })
}

/** Does nothing if there is no such note. Without `at`, the edits get the time of its last one. */
async function editMetadata(
  { documents }: NewGroup,
  id: NoteId,
  editsFor: (theirs: ShownNote) => readonly MetadataEdit[],
  at?: string,
): Promise<void> {
  const open = documents.find(id)
  const theirs = open && shownNoteOf(open.document)
  if (open === null || theirs === null) return
  let { document } = open
  const time = at ?? document.pending.commands.at(-1)?.at ?? document.note?.updatedAt ?? ''
  for (const edit of editsFor(theirs)) {
    const result = applyMetadataEdit(document, edit, time)
    if (result.ok) document = result.value
  }
  if (document === open.document) documents.release(open)
  else await documents.edit(open, document)
}
