/**
 * Moving a note to the trash also queues a trash record: a field with a hash of the title and text that the user saw
 * (src-shared/notes/edited-in-trash.ts). This file takes those records into account for a note with pending commands.
 */
import {
  endsWithEdit,
  isTrashRecord,
  trashedAsField,
  trashRecordOf,
} from '../../../src-shared/notes/edited-in-trash.ts'
import type { Document } from './document.ts'
import { outlineOfQueue } from './long-queues.ts'
import type { PendingNote } from './pending.ts'
import { hasTextEdits, pendingCount, unsealedOf } from './queue.ts'
import type { ShownNote } from './shown-note.ts'

/** Whether a trashed note has edits that the device which trashed it had not seen. `shown` must be the document's shown note. */
export function isShownAsEditedInTrash(document: Document, shown: ShownNote): boolean {
  if (!shown.trashed || authorsOf(document).size < 2) return false
  const { note, pending, text } = document
  const recorded = shown.fields[trashedAsField]
  if (recorded !== undefined) return recorded !== trashRecordOf({ title: shown.title, text }).value
  return note?.trashed === true && (hasTextEdits(pending) || endsWithEdit(note))
}

function authorsOf({ note, pending }: Document): ReadonlySet<string> {
  const sealed = pending.carried?.parcels.map(({ command }) => command) ?? []
  const waiting = [...sealed, ...unsealedOf(pending)].map(({ client }) => client)
  return new Set([...Object.keys(note?.seqs ?? {}), ...waiting])
}

/** The number of pending edits that is shown to users and scripts. A trash record does not count as an edit of its own. */
export function pendingEditCount(pending: PendingNote): number {
  const records = outlineOfQueue(pending.commands).filter(isTrashRecord).length
  return records === 0 ? pendingCount(pending) : Math.max(1, pendingCount(pending) - records)
}
