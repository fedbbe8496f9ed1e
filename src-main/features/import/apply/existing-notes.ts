import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Steps } from '../../../../src-shared/basics/time-slices.ts'
import { addressOf, type NamedFile } from '../../../../src-shared/files/file.ts'
import { causeOf, type Text } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { WindowId } from '../../../../src-shared/ipc/contract.ts'
import { nameFieldsIn } from '../../../../src-shared/links/note-names.ts'
import type { Replica } from '../../../consensus/replica/replica.ts'
import type { Attachments } from '../../../core/attachments/attachments.ts'
import { type DataUpdate, undoReimport } from '../../../core/attachments/reimport.ts'
import type { LocalMember } from '../../../core/cluster/local-member.ts'
import type { MajorityWatch } from '../../../core/cluster/majority-watch.ts'
import { exportPathsInSteps, type NamedNote } from '../../../core/note-files/export-paths.ts'
import type { KnownNote, NoteVersions } from '../../../core/note-files/reading/known-note.ts'
import type { Documents } from '../../../core/notes/documents/documents.ts'
import type { NotesView } from '../../../core/notes/reading/notes-view.ts'
import type { Writes } from '../../../core/notes/writes/writes.ts'
import type { HostPorts } from '../../../core/ports/host-ports.ts'
import type { StateMachine } from '../../../core/state/machine.ts'
import type { TextEviction } from '../../../core/state/text-eviction.ts'
import { type Document, shownNoteOf } from '../../../logic/edits/document.ts'
import type { History } from '../../../storage/history-files/history.ts'
import type { NoteStore } from '../../../storage/store/note-store.ts'

/** What an import needs of the current membership. */
export interface ImportParts extends HostPorts<'clock' | 'offload'> {
  readonly self: Pick<LocalMember, 'writeBlocker'>
  readonly majority: Pick<MajorityWatch, 'isMissing'>
  readonly machine: Pick<StateMachine, 'state'>
  readonly documents: Pick<Documents, 'get' | 'isIdTaken' | 'isUserTyping'>
  readonly texts: Pick<TextEviction, 'note' | 'evictIdle'>
  readonly history: Pick<History, 'flush' | 'frames' | 'postpone'>
  readonly files: { readonly store: Pick<NoteStore, 'flush' | 'postpone'> }
  readonly replica: Pick<Replica, 'snapshotIfDue' | 'isSnapshotUrgent'>
  readonly view: Pick<NotesView, 'all' | 'groupings' | 'idsByAge' | 'summary' | 'metadata'>
  readonly historyView: NoteVersions & {
    document(id: NoteId): Promise<Document | null>
    /** Fetches what is missing of the note's history. */
    whole(id: NoteId): Promise<unknown>
  }
  readonly attachments: Attachments
  writes(by?: WindowId): Writes
}

/** The text as this device shows it. */
export async function textOf(
  { documents, texts }: ImportParts,
  id: NoteId,
): Promise<string | null> {
  return documents.get(id)?.text ?? (await texts.note(id))?.body ?? null
}

/** Those of the files that have become notes, once the conversions that are due have ended. */
export async function findDataNotes<File extends NamedFile>(
  { attachments }: ImportParts,
  files: readonly File[],
): Promise<(File & { readonly id: NoteId })[]> {
  const found = await Promise.all(
    files.map(async (file) => {
      const record = attachments.at(addressOf(file))
      const note = record && (await attachments.conversion.awaitNoteOf(record))
      return note === null ? [] : [{ ...file, id: note.note }]
    }),
  )
  return found.flat()
}

/** Returns why the note was kept, or null. */
export async function revertDataNote(
  { attachments }: ImportParts,
  { base, ...update }: DataUpdate,
): Promise<Text | null> {
  const present = attachments.dataFiles.of(update.id)
  if (present === null || base === null) {
    return message(
      'import.earlier-file-gone',
      'The file of the earlier import is gone. Restore a version from the note’s history instead.',
    )
  }
  const undone = await undoReimport(attachments, present, { ...update, base })
  return undone.ok ? null : causeOf(undone.error)
}

/** The notes outside the trash, each with its import origin and its export path. */
export function* knownNotes({ view, documents, machine }: ImportParts): Steps<KnownNote[]> {
  const notes: (NamedNote & Omit<KnownNote, 'path'>)[] = []
  for (const id of view.idsByAge()) {
    yield
    const summary = view.summary(id)
    if (summary === null || summary.trashed || summary.dataKind !== undefined) continue
    const { title, notebook, createdAt } = summary
    const document = documents.get(id)
    const note = document === undefined ? machine.state.notes.get(id) : shownNoteOf(document)
    const { fields = {}, origin = null } = note ?? {}
    const names = nameFieldsIn(fields)
    notes.push({ id, title, body: '', notebook, createdAt, origin, names, fields })
  }
  const paths = yield* exportPathsInSteps(notes)
  return paths.map(({ path, note }) => ({ ...note, path }))
}
