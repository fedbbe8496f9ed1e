/** Makes the document, which is a note's editing state on this device, for an existing note or a new one. */
import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { fitsInBytes } from '../../../src-shared/basics/utf8.ts'
import { validateField } from '../../../src-shared/notes/fields.ts'
import type { CreateNote } from '../../../src-shared/notes/replicated/command.ts'
import { validateCommand } from '../../../src-shared/notes/replicated/command-check.ts'
import {
  mergedBodyBytesMax,
  mergedBodyMaxLabel,
} from '../../../src-shared/notes/replicated/limits.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { advance } from './advance.ts'
import { pendingCreation } from './creation.ts'
import { type Document, type EditError, noneOffline, reject } from './document.ts'
import { withCreationProposal } from './parcels/carrying.ts'
import type { PendingNote } from './pending.ts'
import { textOf } from './queue.ts'
import { withLastOpen } from './versions.ts'

export interface Opening {
  readonly noteId: NoteId
  readonly client: DeviceId
  /** The committed note. Null: its creation is not applied here, and may still be a parcel (an edit passed between devices). */
  readonly note: Note | null
  /** The note's record in the outbox. */
  readonly pending: PendingNote | null
  /** The initial version [D3], e.g. the boot counter times 2^32, plus one for each opening since. */
  readonly version: number
}

/** The result's `pending` may differ from the outbox record. The caller must then write it to the outbox [D1]. */
export function openDocument(opening: Opening): Document {
  const { noteId, client, note, version } = opening
  const fresh = {
    noteId,
    base: note?.rev ?? 0,
    baseText: note?.body ?? '',
    commands: [],
    sentCount: 0,
  }
  const pending = opening.pending ?? fresh
  const document: Document = {
    noteId,
    client,
    note: opening.pending === null ? note : null,
    pending,
    baseChange: null,
    // Kept on the document, because the note may still be behind `pending.base` while the log is replayed.
    offlineUpTo: pending.base > 0 ? (pending.commands.at(-1)?.seq ?? noneOffline) : noneOffline,
    openVersion: null,
    text: textOf(pending),
    version,
    steps: [],
    proposedSeq: 0,
    mayPipeline: false,
  }
  // Commands found in the outbox count as offline edits, which `advance` merges by words instead of mapping them by characters.
  const offlineUpTo = opening.pending === null ? noneOffline : Number.POSITIVE_INFINITY
  return note === null ? withCreationProposal(document) : advance(document, note, [], offlineUpTo)
}

export type Creation = Omit<CreateNote, 'kind' | 'noteId' | 'client' | 'seq'>

/** A document for a new note, with the creation as its first command. The text may be as long as any note. */
export function createDocument(
  opening: Pick<Opening, 'noteId' | 'client' | 'version'>,
  note: Creation,
): Outcome<Document, EditError> {
  const { noteId, client } = opening
  const command: CreateNote = { kind: 'note.create', noteId, client, seq: 1, ...note }
  if (!fitsInBytes(note.body, mergedBodyBytesMax)) {
    return reject(`the text is longer than ${mergedBodyMaxLabel}`)
  }
  const pending = pendingCreation(command)
  const errors = [
    ...pending.commands.map(validateCommand),
    ...Object.entries(note.fields).map(([name, value]) => validateField(name, value)),
  ]
  const error = errors.find((each) => each !== null)
  if (error) return reject(error)
  const document = openDocument({ note: null, pending, ...opening })
  return ok({ ...document, ...withLastOpen(pending, null) })
}
