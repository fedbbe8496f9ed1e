/** Opens a backup. Its texts stay on the disk until they are asked for. */
import { createHash } from 'node:crypto'
import { dirname } from 'node:path'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { addressOf } from '../../../src-shared/files/file.ts'
import type { MissingPart } from '../../../src-shared/ipc/backups.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { noteIn } from '../../logic/replicated/snapshot-codec.ts'
import { hashOf } from '../../storage/contents/content-file.ts'
import { type HistoryFrame, headerBytes } from '../../storage/history-files/frames.ts'
import { beginning, walkFrames } from '../../storage/history-files/walk.ts'
import { NodeDisk } from '../../storage/host/node-disk.ts'
import type { Cipher } from './age.ts'
import { chunkBytes, chunksOf } from './chunks.ts'
import { dataFile, dataReader } from './data-file.ts'
import type { BackupKeys } from './device-keys.ts'
import {
  BackupError,
  checksumError,
  DamagedAttachment,
  newerBackup,
  PartlyDamaged,
} from './errors.ts'
import { type Access, unlock } from './identity-file.ts'
import { type Manifest, poolDir, readManifest } from './manifest.ts'
import { readState } from './read-state.ts'
import { readIndex } from './record-index.ts'
import { historyReader, type ReadData, readRecords } from './records.ts'
import { type Salvaged, salvage } from './salvage.ts'

export interface OpenedBackup extends Omit<Salvaged, 'spans'> {
  readonly manifest: Manifest
  /** Null: it is not encrypted. */
  readonly keys: BackupKeys | null
  /** What was wrong with the manifest or the data. Attachments are checked only when they are read. */
  readonly damage: BackupError | null
  /** Null for a note that was only pending. */
  note(id: NoteId): Promise<Note | null>
  /** Empty if it has none, or that is damaged. */
  history(id: NoteId): Promise<readonly HistoryFrame[]>
  /** Throws `DamagedAttachment`, at the latest at the end, if the bytes are not those of the hash. */
  content(hash: string): AsyncIterable<Uint8Array>
}

/** Reads the whole attachment. */
export function isIntact(backup: OpenedBackup, hash: string): Promise<boolean> {
  return hashOf(backup.content(hash)).then(
    () => true,
    (cause: unknown) => {
      if (cause instanceof DamagedAttachment) return false
      throw cause
    },
  )
}

/** The names of the attachments that have this content. */
export function namesOf(
  { state, pendingFiles }: Pick<Salvaged, 'state' | 'pendingFiles'>,
  hash: string,
): readonly string[] {
  const named = [...state.files.values()].filter((file) => file.state !== 'purged')
  return [...named, ...pendingFiles].filter((file) => file.hash === hash).map(addressOf)
}

/** For a caller that does not accept a partial restore. `missing` has the attachments too. */
export function refuseDamage(backup: OpenedBackup, missing: readonly MissingPart[]): void {
  if (backup.damage !== null || missing.length > 0) throw new PartlyDamaged(backup.damage, missing)
}

/** Runs `work` on all that is intact. Rejects with `BackupError` if the backup cannot be opened at all. */
export async function withBackup<T>(
  path: string,
  access: Access,
  work: (backup: OpenedBackup) => Promise<T>,
): Promise<T> {
  const keys = await unlock(path, access)
  const cipher = keys?.cipher ?? null
  const { manifest, damage } = await manifestOrCopy(path, cipher)
  const disk = new NodeDisk(path)
  const set = new NodeDisk(dirname(path))
  try {
    const read = dataReader(disk, manifest, cipher)
    const isWhole = (await hashOf(chunksFrom(read))) === manifest.hashes.data
    const { spans, ...found } = await (isWhole ? readWhole(read) : readPart(path, read, cipher))
    const names = new Map(manifest.files.map(({ hash, name }) => [hash, name]))
    const readHistory = historyReader(found.records, read)
    return await work({
      manifest,
      keys,
      ...found,
      damage: isWhole ? damage : checksumError(dataFile),
      note: async (id) => {
        const span = spans.get(id)
        return span === undefined ? null : noteIn(await read(...span))
      },
      history: async (id) => {
        const bytes = await readHistory(id)
        return bytes === null ? [] : walkFrames(beginning, bytes.subarray(headerBytes)).frames
      },
      content: (hash) => {
        const file = `${poolDir}/${names.get(hash) ?? hash}`
        const stored = chunksOf(set, file)
        const damaged = () => new DamagedAttachment(hash, file, namesOf(found, hash))
        return verifyChunks(hash, cipher?.decryptChunks(stored) ?? stored, damaged)
      },
    })
  } finally {
    await Promise.all([disk.close(), set.close()])
  }
}

async function manifestOrCopy(
  path: string,
  cipher: Cipher | null,
): Promise<Pick<OpenedBackup, 'manifest' | 'damage'>> {
  try {
    return { manifest: await readManifest(path, cipher), damage: null }
  } catch (damage) {
    if (!(damage instanceof BackupError) || damage.messageI18n === newerBackup) throw damage
    const index = await readIndex(path, cipher)
    if (index === null) throw damage
    return { manifest: index.manifest, damage }
  }
}

async function readWhole(read: ReadData): Promise<Salvaged> {
  const records = () => readRecords(read)
  return { ...(await readState(records(), true)), missing: [], records }
}

async function readPart(path: string, read: ReadData, cipher: Cipher | null): Promise<Salvaged> {
  const index = await readIndex(path, cipher)
  const found = index && (await salvage(index.records, read))
  const isAllLost = found?.state.notes.size === 0 && found.pending.length === 0
  if (found === null || (isAllLost && found.missing.length > 0)) throw checksumError(dataFile)
  return found
}

async function* chunksFrom(read: ReadData): AsyncGenerator<Uint8Array> {
  for (let at = 0; ; at += chunkBytes) {
    const bytes = await read(at, at + chunkBytes)
    if (bytes.length === 0) return
    yield bytes
  }
}

/** A missing file, a bad sector and a chunk that does not decrypt count as damage, like a wrong hash. */
async function* verifyChunks(
  hash: string,
  chunks: AsyncIterable<Uint8Array>,
  damaged: () => DamagedAttachment,
): AsyncGenerator<Uint8Array> {
  const running = createHash('sha256')
  try {
    for await (const chunk of chunks) {
      running.update(chunk)
      yield chunk
    }
  } catch {
    throw damaged()
  }
  if (running.digest('hex') !== hash) throw damaged()
}
