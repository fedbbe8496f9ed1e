/** Writes one backup of a device, a note at a time, while the device goes on. */
import type { NoteId } from '../../src-shared/base/ids.ts'
import type { NamedFile } from '../../src-shared/files/file.ts'
import type { PendingNote } from '../../src-shared/notes/editing/pending.ts'
import type { Disk } from '../disk/disk.ts'
import { makeDurableDir, replaceFile, syncDirOrFail } from '../disk/durable.ts'
import type { HistoryFrame } from '../history/storage/frames.ts'
import { encodeFile } from '../history/storage/history-file.ts'
import type { FrozenState } from '../replica/ports.ts'
import { type DataRecord, dataFile, writeChunksAtomically, writeData } from './data-file.ts'
import { backupVersion, encodeManifest, type Manifest, manifestFile, SetHash } from './manifest.ts'

/** Beside the backups of one device: each attachment once, named by its hash. */
export const poolDir = 'files'

/** A device at one moment. Texts, histories and attachments are read later, one by one. */
export interface BackupSource
  extends Pick<Manifest, 'clusterId' | 'index' | 'term' | 'notes' | 'trashed'> {
  readonly state: FrozenState
  readonly noteIds: readonly NoteId[]
  readonly pending: readonly PendingNote[]
  readonly pendingFiles: readonly NamedFile[]
  /** All attachments, with the pending ones and those in the trash. */
  readonly files: readonly NamedFile[]
  history(id: NoteId): Promise<readonly HistoryFrame[]>
  /** Null if the device lacks the bytes. */
  content(file: NamedFile): Promise<AsyncIterable<Uint8Array> | null>
}

/** `disk` is the folder of this device's backups, and `name` the new one in it. The manifest comes last. */
export async function writeBackup(
  disk: Disk,
  name: string,
  source: BackupSource,
  about: Pick<Manifest, 'createdAt' | 'device' | 'isScheduled'>,
  signal: AbortSignal,
): Promise<void> {
  await makeDurableDir(disk, name)
  const sets = { notes: new SetHash(), history: new SetHash() }
  const data = await writeData(disk, `${name}/${dataFile}`, recordsOf(source, sets, signal))
  const { clusterId, index, term, notes, trashed } = source
  const manifest: Manifest = {
    format: 'quire-backup',
    version: backupVersion,
    ...about,
    ...{ clusterId, index, term, notes, trashed },
    hashes: { data, notes: sets.notes.hex, history: sets.history.hex },
    ...(await fillPool(disk, source, signal)),
  }
  await replaceFile(disk, `${name}/${manifestFile}`, encodeManifest(manifest))
}

async function* recordsOf(
  source: BackupSource,
  sets: { readonly notes: SetHash; readonly history: SetHash },
  signal: AbortSignal,
): AsyncGenerator<DataRecord> {
  for (const pending of source.pending) yield { kind: 'pending', pending }
  for (const file of source.pendingFiles) yield { kind: 'pending-file', file }
  for await (const { key, bytes } of source.state.records(0)) {
    signal.throwIfAborted()
    if (bytes === null) continue
    if (key.startsWith('note/')) sets.notes.add(bytes)
    yield { kind: 'state', bytes }
  }
  for (const id of source.noteIds) {
    signal.throwIfAborted()
    const all = await source.history(id)
    // The note may have been edited since the backup began.
    const later = all.findIndex((frame) => frame.kind !== 'text' && frame.index > source.index)
    const frames = later < 0 ? all : all.slice(0, later)
    if (frames.length === 0) continue
    const bytes = encodeFile(frames)
    sets.history.add(id, bytes)
    yield { kind: 'history', id, bytes, isComplete: frames.every(({ kind }) => kind !== 'gap') }
  }
}

async function fillPool(
  disk: Disk,
  source: BackupSource,
  signal: AbortSignal,
): Promise<Pick<Manifest, 'files' | 'missingFiles'>> {
  await makeDurableDir(disk, poolDir)
  const stored = new Set(await disk.names(poolDir))
  const files: Manifest['files'] = []
  let missingFiles = 0
  for (const file of new Map(source.files.map((each) => [each.hash, each])).values()) {
    signal.throwIfAborted()
    const { hash, size } = file
    const chunks = stored.has(hash) ? null : await source.content(file)
    if (chunks !== null) await writeChunksAtomically(disk, `${poolDir}/${hash}`, chunks)
    if (chunks !== null || stored.has(hash)) files.push({ hash, size })
    else missingFiles++
  }
  await syncDirOrFail(disk, poolDir)
  return { files, missingFiles }
}
