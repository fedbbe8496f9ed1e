/** What `Writes` needs so that an assistant's changes can be taken back. */

import type { AssistantConnection } from '../../../../src-shared/ipc/assistants.ts'
import type { Document } from '../../../logic/edits/document.ts'
import type { Result } from '../../requests/errors.ts'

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
