/** The checks of `edited-in-trash.ts`, for a note with pending commands. */
import {
  endsWithEdit,
  isTrashRecord,
  trashedAsField,
  trashRecordOf,
} from '../../../src-shared/notes/edited-in-trash.ts'
import type { Document } from './document.ts'
import type { NoteDraft } from './draft.ts'
import type { PendingNote } from './pending.ts'
import { hasText, pendingCount, unsealedOf } from './queue.ts'

/** `draft` is that of the document. */
export function isDraftEditedInTrash(document: Document, draft: NoteDraft): boolean {
  if (!draft.trashed || authorsOf(document).size < 2) return false
  const { note, pending, text } = document
  const recorded = draft.fields[trashedAsField]
  if (recorded !== undefined) return recorded !== trashRecordOf({ title: draft.title, text }).value
  return note?.trashed === true && (hasText(pending) || endsWithEdit(note))
}

function authorsOf({ note, pending }: Document): ReadonlySet<string> {
  const sealed = pending.carried?.parcels.map(({ command }) => command) ?? []
  const waiting = [...sealed, ...unsealedOf(pending)].map(({ client }) => client)
  return new Set([...Object.keys(note?.seqs ?? {}), ...waiting])
}

/** The count that users and scripts get. A move to Trash or a restore is one edit, with its record. */
export function pendingEditCount(pending: PendingNote): number {
  const records = pending.commands.filter(isTrashRecord).length
  return records === 0 ? pendingCount(pending) : Math.max(1, pendingCount(pending) - records)
}
