/** Writes one backup of a device, a few notes at a time, while the device keeps running. */
import { createHash } from 'node:crypto'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { NamedFile } from '../../../src-shared/files/file.ts'
import {
  type EvictedNote,
  type HeldNote,
  headOfHeld,
  isLoaded,
} from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { headOf } from '../../../src-shared/notes/title.ts'
import type { FileChange } from '../../core/attachments/changes/change.ts'
import type { PendingFile } from '../../core/attachments/pending/replacements.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { withPendingCommands } from '../../logic/edits/shown-note.ts'
import {
  noteFingerprint,
  seriesFingerprint,
  subtractFromDigest,
} from '../../logic/replicated/digest.ts'
import { encodeFiles, encodeHead, encodeNote } from '../../logic/replicated/snapshot-codec.ts'
import type { FrozenNotesState } from '../../logic/replicated/state.ts'
import { sha256 } from '../../storage/contents/content-file.ts'
import { type Disk, DiskFailed } from '../../storage/disk/disk.ts'
import { makeDurableDir, replaceFile, syncDirOrFail } from '../../storage/disk/durable.ts'
import { readGroups } from '../../storage/disk/in-parallel.ts'
import type { HistoryFrame } from '../../storage/history-files/frames.ts'
import { encodeFile } from '../../storage/history-files/history-file.ts'
import { framesInEffect } from '../../storage/history-files/took-effect.ts'
import type { Cipher } from './age.ts'
import { encodeChecked } from './checked-json.ts'
import { writeChunksAtomically } from './chunks.ts'
import { pieceBytesFor, writeEncryptedData, writePlainData } from './data-file.ts'
import type { BackupKeys } from './device-keys.ts'
import { writeIdentityFiles } from './identity-file.ts'
import {
  backupVersion,
  encryptedManifestFile,
  type Manifest,
  manifestFile,
  poolDir,
  SetHash,
} from './manifest.ts'
import { contentHashOf, type IndexEntry, indexFileOf } from './record-index.ts'
import { type DataRecord, encodeRecord } from './records.ts'
import { inSlices } from './slices.ts'

/** A device at one moment. Texts, histories and attachments are read later. */
export interface BackupInput
  extends Pick<Manifest, 'clusterId' | 'index' | 'term' | 'notes' | 'trashed' | 'dataNotes'> {
  readonly state: FrozenNotesState
  readonly pending: readonly PendingNote[]
  readonly pendingFiles: readonly PendingFile[]
  /** Pending renames, trashings and restorings of attachments, oldest first. */
  readonly fileChanges: readonly FileChange[]
  /** All attachments, with the pending ones and those in the trash. */
  readonly files: readonly NamedFile[]
  /** Null if no copy of the text on the device is readable. */
  whole(note: EvictedNote): Promise<Note | null>
  histories(ids: readonly NoteId[]): Promise<readonly (readonly HistoryFrame[])[]>
  /** Null if the device lacks the bytes. */
  content(file: NamedFile): Promise<AsyncIterable<Uint8Array> | null>
}

export interface Writing extends Pick<Manifest, 'createdAt' | 'device' | 'isScheduled'> {
  /** Null: the backup is not encrypted. */
  readonly keys: BackupKeys | null
  readonly signal: AbortSignal
}

/** What is gathered while the records pass. */
interface Tally {
  readonly notes: SetHash
  readonly history: SetHash
  readonly unreadable: Set<NoteId>
}

type Labeled = readonly [DataRecord, Pick<IndexEntry, 'id' | 'title' | 'contentHash'>?]

/** About what a note's metadata and the start of its history take. */
const noteOverheadBytes = 1024

/** `disk` is the folder of this device's backups, and `name` the new one in it. The manifest comes last. */
export async function writeBackup(
  disk: Disk,
  name: string,
  input: BackupInput,
  { keys, signal, ...about }: Writing,
): Promise<void> {
  await makeDurableDir(disk, name)
  const cipher = keys?.cipher ?? null
  const tally: Tally = { notes: new SetHash(), history: new SetHash(), unreadable: new Set() }
  const data = createHash('sha256')
  const records = [] as IndexEntry[]
  async function* parts(): AsyncGenerator<Uint8Array> {
    let size = 0
    for await (const [record, label] of inSlices(recordsOf(input, tally))) {
      signal.throwIfAborted()
      const [header, payload] = encodeRecord(record)
      const place = { from: size + header.length, length: payload.length, hash: sha256(payload) }
      const rest = label ?? { copy: Buffer.from(payload).toString('base64') }
      records.push({ kind: record.kind, ...place, ...rest })
      data.update(header).update(payload)
      size = place.from + place.length
      yield* [header, payload]
    }
  }
  const pieceBytes = pieceBytesFor(
    input.state.notes.reduce((sum, { body }) => sum + 2 * body.length + noteOverheadBytes, 0),
  )
  const pieces = cipher && (await writeEncryptedData(disk, name, parts(), { cipher, pieceBytes }))
  if (cipher === null) await writePlainData(disk, name, parts())
  const { clusterId, index, term, notes, trashed, dataNotes } = input
  const front = { format: 'quire-backup', version: backupVersion } as const
  const manifest: Manifest = {
    ...front,
    ...about,
    clusterId,
    index,
    term,
    notes,
    trashed,
    dataNotes,
    hashes: { data: data.digest('hex'), notes: tally.notes.hex, history: tally.history.hex },
    ...(pieces && { pieces }),
    ...(await fillPool(disk, input, cipher, signal)),
    missingNotes: tally.unreadable.size,
  }
  const write = async (file: string, content: object): Promise<void> => {
    const bytes = encodeChecked(content)
    await replaceFile(disk, `${name}/${file}`, (await cipher?.encrypt(bytes)) ?? bytes)
  }
  await write(indexFileOf(cipher !== null), { manifest, records })
  await write(cipher === null ? manifestFile : encryptedManifestFile, manifest)
  if (keys === null) return
  const keyId = keys.cipher.keyIds.at(-1) ?? ''
  const cover = { ...front, createdAt: about.createdAt, clusterId, keyId }
  await writeIdentityFiles(disk, name, cover, keys)
}

async function* recordsOf(input: BackupInput, tally: Tally): AsyncGenerator<Labeled> {
  for (const pending of input.pending) {
    const shown = withPendingCommands(null, pending)
    const title = shown === null ? '' : headOf({ ...shown, body: shown.text }).title
    yield [
      { kind: 'pending', pending },
      { id: pending.noteId, title },
    ]
  }
  for (const file of input.pendingFiles) yield [{ kind: 'pending-file', file }]
  for (const change of input.fileChanges) yield [{ kind: 'file-change', change }]
  yield* stateRecordsOf(input, tally)
  const readable = input.state.notes.filter(({ id }) => !tally.unreadable.has(id))
  const histories = (notes: readonly HeldNote[]) => input.histories(notes.map(({ id }) => id))
  for await (const [note, all] of readTogether(readable, histories)) {
    const { id } = note
    // The note may have been edited since the backup began.
    const frames = framesInEffect(note, all)
    if (frames.length === 0) continue
    const bytes = encodeFile(frames)
    tally.history.add(id, bytes)
    const isComplete = frames.every(({ kind }) => kind !== 'gap')
    yield [{ kind: 'history', id, bytes, isComplete }, { id }]
  }
}

/** The head follows the notes, because it counts only those that could be read. */
async function* stateRecordsOf(input: BackupInput, tally: Tally): AsyncGenerator<Labeled> {
  const { state } = input
  const digest = state.digest.slice()
  const texts = (notes: readonly HeldNote[]) =>
    Promise.all(notes.map((held) => (isLoaded(held) ? held : input.whole(held))))
  for await (const [held, note] of readTogether(state.notes, texts)) {
    if (note === null) {
      tally.unreadable.add(held.id)
      subtractFromDigest(digest, noteFingerprint(held))
      continue
    }
    const { bytes } = encodeNote(note)
    tally.notes.add(bytes)
    yield [
      { kind: 'state', bytes },
      {
        id: note.id,
        title: headOfHeld(held).title,
        contentHash: contentHashOf({ ...note, text: note.body }),
      },
    ]
  }
  // The other parts of a long command would never arrive; its author still has all of it pending.
  for (const series of state.series) subtractFromDigest(digest, seriesFingerprint(series))
  const notes = state.notes.filter(({ id }) => !tally.unreadable.has(id))
  const head = encodeHead({ ...state, notes, series: [], digest })
  for (const { bytes } of [...head, ...encodeFiles(state.files)]) yield [{ kind: 'state', bytes }]
}

/** [K5] Each note with what `read` gives for it. */
async function* readTogether<T>(
  notes: readonly HeldNote[],
  read: (group: readonly HeldNote[]) => Promise<readonly T[]>,
): AsyncGenerator<readonly [HeldNote, T]> {
  for (const group of readGroups(notes, ({ body }) => body.length)) {
    const found = await read(group)
    yield* group.map((note, at) => [note, found[at] as T] as const)
  }
}

async function fillPool(
  disk: Disk,
  input: BackupInput,
  cipher: Cipher | null,
  signal: AbortSignal,
): Promise<Pick<Manifest, 'files' | 'missingFiles'>> {
  await makeDurableDir(disk, poolDir)
  const stored = new Set(await disk.names(poolDir))
  const files: Manifest['files'] = []
  let missingFiles = 0
  for (const file of new Map(input.files.map((each) => [each.hash, each])).values()) {
    signal.throwIfAborted()
    const { hash, size } = file
    const name = cipher?.nameOf(hash) ?? hash
    const content = stored.has(name) ? null : await input.content(file)
    if (content !== null) {
      const chunks = untilUnreadable(content)
      await writeChunksAtomically(
        disk,
        `${poolDir}/${name}`,
        cipher?.encryptChunks(chunks) ?? chunks,
      )
    }
    if (content !== null || stored.has(name)) files.push({ hash, size, ...(cipher && { name }) })
    else missingFiles++
  }
  await syncDirOrFail(disk, poolDir)
  return { files, missingFiles }
}

/** A bad sector on the device cuts the copy short, so the test restore treats it like any other damaged attachment. */
async function* untilUnreadable(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  try {
    yield* chunks
  } catch (cause) {
    if (!(cause instanceof DiskFailed)) throw cause
  }
}
