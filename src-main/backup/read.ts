/** Opens a backup. Its texts stay on the disk until they are asked for. */
import { createHash } from 'node:crypto'
import { dirname } from 'node:path'
import type { NoteId } from '../../src-shared/base/ids.ts'
import type { NamedFile } from '../../src-shared/files/file.ts'
import { message } from '../../src-shared/i18n/message.ts'
import type { PendingNote } from '../../src-shared/notes/editing/pending.ts'
import { asEvicted } from '../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../src-shared/notes/replicated/note.ts'
import {
  finishReading,
  noteIn,
  readRecord,
  type SnapshotError,
  snapshotReader,
} from '../../src-shared/notes/replicated/snapshot-codec.ts'
import { exchangeNote, type NotesState } from '../../src-shared/notes/replicated/state.ts'
import { hashOf } from '../attachments/storage/content-file.ts'
import { DiskFailed } from '../disk/disk.ts'
import { NodeDisk } from '../host/node-disk.ts'
import { chunksOf, type DataRecord, dataFile, readData } from './data-file.ts'
import { BackupError, damaged, newerBackup } from './errors.ts'
import { type Manifest, readManifest } from './manifest.ts'
import { poolDir } from './write.ts'

export interface OpenedBackup {
  readonly manifest: Manifest
  /** Only the notes with pending edits have their texts in memory. */
  readonly state: NotesState
  readonly pending: readonly PendingNote[]
  readonly pendingFiles: readonly NamedFile[]
  /** Null for a note that was only pending. */
  note(id: NoteId): Promise<Note | null>
  records(): AsyncIterable<readonly [DataRecord, number]>
  /** Throws `DamagedAttachment` at the end if the bytes are not those of the hash. */
  content(hash: string): AsyncIterable<Uint8Array>
}

export class DamagedAttachment extends BackupError {
  readonly hash: string

  constructor(hash: string) {
    super(
      message(
        'backup.attachment-damaged',
        'The backup is damaged: the attachment {file} is missing or doesn’t match its checksum.',
        { file: `${poolDir}/${hash}` },
      ),
    )
    this.hash = hash
  }
}

/** Reads the whole attachment. A bad sector counts as damage, like a wrong hash. */
export function isIntact(backup: OpenedBackup, hash: string): Promise<boolean> {
  return hashOf(backup.content(hash)).then(
    () => true,
    (cause: unknown) => {
      if (cause instanceof DamagedAttachment || cause instanceof DiskFailed) return false
      throw cause
    },
  )
}

/** Checks the manifest and the data against their hashes, and runs `work`. Rejects with `BackupError` or `DiskFailed`. */
export async function withBackup<T>(
  path: string,
  work: (backup: OpenedBackup) => Promise<T>,
): Promise<T> {
  const manifest = await readManifest(path)
  const [disk, parent] = [new NodeDisk(path), new NodeDisk(dirname(path))]
  try {
    if ((await hashOf(chunksOf(disk, dataFile))) !== manifest.hashes.data) throw damaged(dataFile)
    const { spans, ...read } = await readState(disk)
    return await work({
      manifest,
      ...read,
      note: async (id) => {
        const span = spans.get(id)
        return span === undefined ? null : noteIn(await disk.read(dataFile, ...span))
      },
      records: () => readData(disk),
      content: (hash) => checked(hash, chunksOf(parent, `${poolDir}/${hash}`)),
    })
  } finally {
    await Promise.all([disk.close(), parent.close()])
  }
}

async function readState(disk: NodeDisk) {
  const reading = snapshotReader()
  const pending = new Map<NoteId, PendingNote>()
  const pendingFiles: NamedFile[] = []
  const spans = new Map<NoteId, readonly [number, number]>()
  for await (const [record, from] of readData(disk)) {
    if (record.kind === 'history') break
    if (record.kind === 'pending') pending.set(record.pending.noteId, record.pending)
    else if (record.kind === 'pending-file') pendingFiles.push(record.file)
    else {
      const notesBefore = reading.state.notes.size
      const read = readRecord(reading, record.bytes)
      if (!read.ok) throw unreadable(read.error)
      const note = reading.state.notes.size > notesBefore ? noteIn(record.bytes) : null
      if (note === null) continue
      spans.set(note.id, [from, from + record.bytes.length])
      if (!pending.has(note.id)) exchangeNote(reading.state, asEvicted(note))
    }
  }
  const state = finishReading(reading)
  if (!state.ok) throw unreadable(state.error)
  return { state: state.value, pending: [...pending.values()], pendingFiles, spans }
}

function unreadable(error: SnapshotError): BackupError {
  return new BackupError(
    error.kind === 'newer'
      ? newerBackup
      : message('backup.damaged', 'The backup is damaged: {cause}.', { cause: error.reason }),
  )
}

async function* checked(
  hash: string,
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  const running = createHash('sha256')
  try {
    for await (const chunk of chunks) {
      running.update(chunk)
      yield chunk
    }
  } catch (cause) {
    throw cause instanceof DiskFailed && cause.failure === 'missing'
      ? new DamagedAttachment(hash)
      : cause
  }
  if (running.digest('hex') !== hash) throw new DamagedAttachment(hash)
}
