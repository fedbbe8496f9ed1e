/** What `Writes` needs so that an assistant's changes can be taken back. */

import type { AssistantConnection } from '../../../../src-shared/ipc/assistants.ts'
import type { Document } from '../../../logic/edits/document.ts'
import type { Result } from '../../requests/errors.ts'
import type { Documents } from '../documents/documents.ts'
import type { Written } from './write-requests.ts'

export interface NoteChange {
  /** Null: the note is created. */
  readonly before: Document | null
  readonly after: Document
}

/** Reports the change as it was made, since the note may have changed during the recording; null: it was not made. Never rejects. */
export type Confirm = (made: NoteChange | null) => Promise<void>

export interface Recorder {
  /** Resolves when the record is durable. After an error, the change must not be made. */
  record(connection: AssistantConnection, planned: NoteChange): Result<Confirm>
  /** A note, or its older versions, may have been deleted permanently. */
  sweep(): void
}

/** `Recorder.record` for one connection. */
export type RecordChange = (planned: NoteChange) => Result<Confirm>

/**
 * Records a note's creation, and then creates it. If somebody else takes the id first, as by opening today's note, `repeat` gives
 * the response, and the note does not count as the assistant's.
 */
export async function createRecorded(
  documents: Documents,
  record: RecordChange,
  planned: Document,
  { create, repeat }: Record<'create' | 'repeat', () => Result<Written>>,
): Result<Written> {
  const { noteId } = planned
  const change = { before: null, after: planned }
  await documents.writeOrder.enter(noteId)
  try {
    if (documents.isIdTaken(noteId)) return repeat()
    const confirm = await record(change)
    if (!confirm.ok) return confirm
    const isTaken = documents.isIdTaken(noteId)
    const written = isTaken ? repeat() : create()
    await confirm.value(!isTaken && documents.isIdTaken(noteId) ? change : null)
    return written
  } finally {
    documents.writeOrder.leave(noteId)
  }
}
