import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'

/** What either side of a move needs of its membership. */
export interface MovingParts {
  readonly selfId: DeviceId
  readonly clock: Clock
  readonly links: IndexedNotes
  readonly attachments: Pick<Attachments, 'names' | 'records' | 'at' | 'forExport' | 'dataFiles'>
  readonly documents: Pick<Documents, 'isIdTaken'>
  readonly view: Pick<NotesView, 'summary'>
  writes(): Writes
}
