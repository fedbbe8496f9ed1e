/** Builds the notes of a backup from its records, without keeping their texts. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import {
  asEvicted,
  rememberFileLinks,
  skipPreview,
} from '../../../src-shared/notes/evicted-text.ts'
import type { FileChange } from '../../core/attachments/changes/change.ts'
import type { PendingFile } from '../../core/attachments/pending/replacements.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import {
  finishReading,
  noteIn,
  readRecord,
  type SnapshotError,
  snapshotReader,
} from '../../logic/replicated/snapshot-codec.ts'
import { exchangeNote, type NotesState } from '../../logic/replicated/state.ts'
import { BackupError, newerBackup } from './errors.ts'
import type { RecordWithOffset } from './records.ts'
import { inSlices } from './slices.ts'

export interface BackedUpState {
  /** Only the notes with pending edits have their texts in memory. The others have no preview, and do not list their links to files. */
  readonly state: NotesState
  readonly pending: readonly PendingNote[]
  readonly pendingFiles: readonly PendingFile[]
  /** Pending renames, trashings and restorings of attachments, oldest first. */
  readonly fileChanges: readonly FileChange[]
  /** Where each note's record is in the data. */
  readonly spans: ReadonlyMap<NoteId, readonly [from: number, to: number]>
}

/** `isWhole`: no record was left out, so they must give the digest of the head. */
export async function readState(
  records: AsyncIterable<RecordWithOffset>,
  isWhole: boolean,
): Promise<BackedUpState> {
  const reading = snapshotReader()
  const { state } = reading
  const pending = new Map<NoteId, PendingNote>()
  const pendingFiles: PendingFile[] = []
  const fileChanges: FileChange[] = []
  const spans = new Map<NoteId, readonly [number, number]>()
  for await (const [record, from] of inSlices(records)) {
    if (record.kind === 'history') break
    if (record.kind === 'pending') pending.set(record.pending.noteId, record.pending)
    else if (record.kind === 'pending-file') pendingFiles.push(record.file)
    else if (record.kind === 'file-change') fileChanges.push(record.change)
    else {
      const notesBefore = state.notes.size
      const read = readRecord(reading, record.bytes)
      if (!read.ok) throw unreadable(read.error)
      const note = state.notes.size > notesBefore ? noteIn(record.bytes) : null
      if (note === null) continue
      spans.set(note.id, [from, from + record.bytes.length])
      if (pending.has(note.id)) continue
      rememberFileLinks(note, []) // finding them would parse the whole text in one turn
      skipPreview(note)
      exchangeNote(state, asEvicted(note))
    }
  }
  const finished = isWhole ? finishReading(reading) : null
  if (finished?.ok === false) throw unreadable(finished.error)
  return { state, pending: [...pending.values()], pendingFiles, fileChanges, spans }
}

function unreadable(error: SnapshotError): BackupError {
  return new BackupError(
    error.kind === 'newer'
      ? newerBackup
      : message('backup.damaged', 'The backup is damaged: {cause}.', { cause: error.reason }),
  )
}
