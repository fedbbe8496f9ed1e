/** The data of a backup: records of one kind byte, a length (4 bytes, big-endian) and that many bytes. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { FileChange } from '../../core/attachments/changes/change.ts'
import type { PendingFile } from '../../core/attachments/pending/replacements.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { checksumError } from './errors.ts'
import { inSlices } from './slices.ts'
import { fromStoredPending, toStoredPending } from './stored-pending.ts'

const headerBytes = 5
const idBytes = 32

/** In this order in the file. `state` is a record of a snapshot; `history` a note's history file. */
export type DataRecord =
  | { readonly kind: 'pending'; readonly pending: PendingNote }
  | { readonly kind: 'pending-file'; readonly file: PendingFile }
  | { readonly kind: 'file-change'; readonly change: FileChange }
  | { readonly kind: 'state'; readonly bytes: Uint8Array }
  | {
      readonly kind: 'history'
      readonly id: NoteId
      readonly isComplete: boolean
      readonly bytes: Uint8Array
    }

/** The kind byte is the position here, from 1. */
export const recordKinds = ['pending', 'pending-file', 'state', 'history', 'file-change'] as const

/** A record with the position of its payload in the data. */
export type RecordWithOffset = readonly [DataRecord, from: number]

/** The bytes of the data in [from, to), fewer at its end. */
export type ReadData = (from: number, to: number) => Promise<Buffer>

export function encodeRecord(record: DataRecord): readonly [header: Buffer, payload: Uint8Array] {
  const payload = payloadOf(record)
  const header = Buffer.alloc(headerBytes, recordKinds.indexOf(record.kind) + 1)
  header.writeUInt32BE(payload.length, 1)
  return [header, payload]
}

/** The caller has checked the hash of the data. */
export async function* readRecords(read: ReadData): AsyncGenerator<RecordWithOffset> {
  for (let at = 0; ;) {
    const header = await read(at, at + headerBytes)
    if (header.length === 0) return
    const from = at + headerBytes
    at = from + header.readUInt32BE(1)
    yield [decodeRecord(recordKinds[header.readUInt8(0) - 1], await read(from, at)), from]
  }
}

/** Reads the history files one at a time. The first call finds where they are. Null: the note has none. */
export function historyReader(
  records: () => AsyncIterable<RecordWithOffset>,
  read: ReadData,
): (id: NoteId) => Promise<Buffer | null> {
  const findSpans = async (): Promise<ReadonlyMap<NoteId, readonly [number, number]>> => {
    const found = new Map<NoteId, readonly [number, number]>()
    for await (const [record, from] of inSlices(records())) {
      const start = from + idBytes + 1
      if (record.kind === 'history') found.set(record.id, [start, start + record.bytes.length])
    }
    return found
  }
  let spans: ReturnType<typeof findSpans> | undefined
  return async (id) => {
    spans ??= findSpans()
    const span = (await spans).get(id)
    return span === undefined ? null : read(...span)
  }
}

function payloadOf(record: DataRecord): Uint8Array {
  switch (record.kind) {
    case 'pending':
      return Buffer.from(JSON.stringify(toStoredPending(record.pending)))
    case 'pending-file':
      return Buffer.from(JSON.stringify(record.file))
    case 'file-change':
      return Buffer.from(JSON.stringify(record.change))
    case 'state':
      return record.bytes
    case 'history': {
      const { id, isComplete, bytes } = record
      return Buffer.concat([Buffer.from(id), Buffer.of(Number(isComplete)), bytes])
    }
  }
}

export function decodeRecord(kind: DataRecord['kind'] | undefined, bytes: Buffer): DataRecord {
  switch (kind) {
    case 'pending':
      return { kind, pending: fromStoredPending(JSON.parse(bytes.toString())) }
    case 'pending-file':
      return { kind, file: JSON.parse(bytes.toString()) as PendingFile }
    case 'file-change':
      return { kind, change: JSON.parse(bytes.toString()) as FileChange }
    case 'state':
      return { kind, bytes }
    case 'history': {
      const id = bytes.toString('latin1', 0, idBytes)
      if (!/^[0-9a-f]{32}$/.test(id)) throw checksumError('a history')
      return { kind, id, isComplete: bytes[idBytes] === 1, bytes: bytes.subarray(idBytes + 1) }
    }
    default:
      throw checksumError('data')
  }
}
