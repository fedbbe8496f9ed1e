/** The file `data` of a backup: records of one kind byte, a length (4 bytes, big-endian) and that many bytes. */
import { createHash } from 'node:crypto'
import type { NoteId } from '../../src-shared/base/ids.ts'
import type { NamedFile } from '../../src-shared/files/file.ts'
import { message } from '../../src-shared/i18n/message.ts'
import type { PendingNote } from '../../src-shared/notes/editing/pending.ts'
import {
  commandFromTuple,
  commandToTuple,
  isNoteCommand,
} from '../../src-shared/notes/replicated/command-tuple.ts'
import type { Disk } from '../disk/disk.ts'
import { syncOrFail, writeAll } from '../disk/durable.ts'
import { damaged } from './errors.ts'

export const dataFile = 'data'
const headerBytes = 5
const chunkBytes = 256 * 1024
const idBytes = 32

/** In this order in the file. `state` is a record of a snapshot; `history` a note's history file. */
export type DataRecord =
  | { readonly kind: 'pending'; readonly pending: PendingNote }
  | { readonly kind: 'pending-file'; readonly file: NamedFile }
  | { readonly kind: 'state'; readonly bytes: Uint8Array }
  | {
      readonly kind: 'history'
      readonly id: NoteId
      readonly isComplete: boolean
      readonly bytes: Uint8Array
    }

/** The kind byte is the position here, from 1. */
const kinds = ['pending', 'pending-file', 'state', 'history'] as const

/** Writes and syncs the file. Returns its SHA-256. */
export async function writeData(
  disk: Disk,
  name: string,
  records: AsyncIterable<DataRecord>,
): Promise<string> {
  const hash = createHash('sha256')
  let [size, waitingBytes] = [0, 0]
  const waiting: Uint8Array[] = []
  const flush = async (): Promise<void> => {
    const bytes = Buffer.concat(waiting.splice(0))
    hash.update(bytes)
    await writeAll(disk, name, size, bytes)
    size += bytes.length
    waitingBytes = 0
  }
  for await (const record of records) {
    const payload = encode(record)
    const header = Buffer.alloc(headerBytes, kinds.indexOf(record.kind) + 1)
    header.writeUInt32BE(payload.length, 1)
    waiting.push(header, payload)
    waitingBytes += payload.length
    if (waitingBytes >= chunkBytes) await flush()
  }
  await flush()
  await syncOrFail(disk, name)
  return hash.digest('hex')
}

/** Each record with the position of its payload. The caller has checked the file's hash. */
export async function* readData(disk: Disk): AsyncGenerator<readonly [DataRecord, from: number]> {
  let [chunk, chunkFrom] = [Buffer.alloc(0) as Buffer, 0]
  const read = async (from: number, length: number): Promise<Buffer> => {
    if (from + length > chunkFrom + chunk.length) {
      const bytes = await disk.read(dataFile, from, from + Math.max(length, chunkBytes))
      chunk = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
      chunkFrom = from
    }
    return chunk.subarray(from - chunkFrom, from - chunkFrom + length)
  }
  for (let at = 0; ; ) {
    const header = await read(at, headerBytes)
    if (header.length === 0) return
    const [from, length] = [at + headerBytes, header.readUInt32BE(1)]
    yield [decode(header.readUInt8(0), await read(from, length)), from]
    at = from + length
  }
}

function encode(record: DataRecord): Uint8Array {
  switch (record.kind) {
    case 'pending': {
      const commands = record.pending.commands.map(commandToTuple)
      return Buffer.from(JSON.stringify({ ...record.pending, commands }))
    }
    case 'pending-file':
      return Buffer.from(JSON.stringify(record.file))
    case 'state':
      return record.bytes
    case 'history': {
      const { id, isComplete, bytes } = record
      return Buffer.concat([Buffer.from(id), Buffer.of(Number(isComplete)), bytes])
    }
  }
}

function decode(code: number, bytes: Buffer): DataRecord {
  const kind = kinds[code - 1]
  switch (kind) {
    case 'pending': {
      const stored = JSON.parse(bytes.toString()) as Omit<PendingNote, 'commands'> & {
        commands: unknown[]
      }
      const commands = stored.commands.map((tuple) => {
        const command = commandFromTuple(tuple)
        if (command === null || !isNoteCommand(command))
          throw damaged(message('backup.part-edit', 'an unsynced edit'))
        return command
      })
      return { kind, pending: { ...stored, commands } }
    }
    case 'pending-file':
      return { kind, file: JSON.parse(bytes.toString()) as NamedFile }
    case 'state':
      return { kind, bytes }
    case 'history': {
      const id = bytes.toString('latin1', 0, idBytes)
      if (!/^[0-9a-f]{32}$/.test(id)) throw damaged('a history')
      return { kind, id, isComplete: bytes[idBytes] === 1, bytes: bytes.subarray(idBytes + 1) }
    }
    default:
      throw damaged(dataFile)
  }
}

/** The bytes of a file, in chunks. */
export async function* chunksOf(disk: Disk, name: string): AsyncGenerator<Uint8Array> {
  for (let at = 0; ; ) {
    const bytes = await disk.read(name, at, at + chunkBytes)
    if (bytes.length === 0) return
    yield bytes
    at += bytes.length
  }
}

/** Writes the chunks under a temporary name, syncs and renames. The caller syncs the directory. */
export async function writeChunksAtomically(
  disk: Disk,
  name: string,
  chunks: AsyncIterable<Uint8Array>,
): Promise<void> {
  const temporary = `${name}.tmp`
  let size = 0
  await writeAll(disk, temporary, 0, new Uint8Array(0))
  for await (const chunk of chunks) {
    await writeAll(disk, temporary, size, chunk)
    size += chunk.length
  }
  await disk.truncate(temporary, size)
  await syncOrFail(disk, temporary)
  await disk.rename(temporary, name)
}
