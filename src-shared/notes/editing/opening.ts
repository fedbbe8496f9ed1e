import type { DeviceId, NoteId } from '../../base/ids.ts'
import { fail, type Outcome, ok } from '../../base/outcome.ts'
import { fitsInBytes } from '../../base/utf8.ts'
import { fieldFault } from '../fields.ts'
import type { CreateNote } from '../replicated/command.ts'
import { commandFault } from '../replicated/command-check.ts'
import { mergedBodyBytesMax, mergedBodyMaxInWords } from '../replicated/limits.ts'
import type { Note } from '../replicated/note.ts'
import { advance, noneApart } from './advance.ts'
import { pendingCreation } from './creation.ts'
import type { Document, EditRefused } from './document.ts'
import type { PendingNote } from './pending.ts'
import { textOf } from './queue.ts'

export interface Opening {
  readonly noteId: NoteId
  readonly client: DeviceId
  readonly note: Note | null
  /** What the outbox holds of it. */
  readonly pending: PendingNote | null
  /** Where the count starts [D3], e.g. the boot counter times 2^32, plus one for each opening since. */
  readonly version: number
}

/** A document of what the state and the outbox know. `pending` may differ from what the outbox holds: put it [D1]. */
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
    apartUpTo: noneApart,
    apart: [],
    text: textOf(pending),
    version,
    updates: [],
    proposedSeq: 0,
    isSettled: false,
  }
  // What was in the outbox before this start was made apart from all that came since.
  const apartUpTo = opening.pending === null ? noneApart : Number.POSITIVE_INFINITY
  return note === null ? document : advance(document, note, [], apartUpTo)
}

export type Creation = Omit<CreateNote, 'kind' | 'noteId' | 'client' | 'seq'>

/** A document of a note that does not exist yet: its creation is the first command of its queue. Of any text that a note may have. */
export function createDocument(
  opening: Pick<Opening, 'noteId' | 'client' | 'version'>,
  note: Creation,
): Outcome<Document, EditRefused> {
  const { noteId, client } = opening
  const command: CreateNote = { kind: 'note.create', noteId, client, seq: 1, ...note }
  if (!fitsInBytes(note.body, mergedBodyBytesMax)) {
    return refuse(`the text is longer than ${mergedBodyMaxInWords}`)
  }
  const pending = pendingCreation(command)
  const faults = [
    ...pending.commands.map(commandFault),
    ...Object.entries(note.fields).map(([name, value]) => fieldFault(name, value)),
  ]
  const fault = faults.find((each) => each !== null)
  if (fault) return refuse(fault)
  return ok(openDocument({ note: null, pending, ...opening }))
}

function refuse(reason: string): { readonly ok: false; readonly error: EditRefused } {
  return fail({ kind: 'refused', reason })
}
