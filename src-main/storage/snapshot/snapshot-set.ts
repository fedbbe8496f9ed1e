import { getU64, putU64 } from '../framing/u64.ts'

/** The log's reference to one snapshot file. */
export interface Pointer {
  readonly index: number
  readonly term: number
  /** The closing checksum of the snapshot's newest part. */
  readonly checksum: number
}

/** The snapshot set: at most two current snapshots, newest first. The second is a spare in case the first is corrupted. */
export type SnapshotPointers = readonly Pointer[]

export const snapshotSetMax = 2
const pointerBytes = 20

/** u64 index, u64 term, u32 checksum */
function encodePointer({ index, term, checksum }: Pointer): Buffer {
  const into = Buffer.alloc(pointerBytes)
  putU64(into, 0, index)
  putU64(into, 8, term)
  into.writeUInt32LE(checksum, 16)
  return into
}

function pointerAt(bytes: Buffer, at: number): Pointer {
  const checksum = bytes.readUInt32LE(at + 16)
  return { index: getU64(bytes, at), term: getU64(bytes, at + 8), checksum }
}

/** u8 count, then the pointers */
export function encodeSnapshotSet(snapshotSet: SnapshotPointers): Buffer {
  return Buffer.concat([Uint8Array.of(snapshotSet.length), ...snapshotSet.map(encodePointer)])
}

/** Null when the bytes are no snapshot set. */
export function decodeSnapshotSet(bytes: Buffer): SnapshotPointers | null {
  const count = bytes[0] ?? snapshotSetMax + 1
  if (count > snapshotSetMax || bytes.length !== 1 + pointerBytes * count) return null
  return Array.from({ length: count }, (_, n) => pointerAt(bytes, 1 + pointerBytes * n))
}

export function snapshotName({ index, term }: { index: number; term: number }): string {
  return `snap/${String(index).padStart(16, '0')}-${String(term).padStart(16, '0')}`
}

const otherNameSuffix = '.twin'

/** The other of the two names that a snapshot's file can have. Either file serves, if it is whole and the log names its checksum. */
export function otherNameOf(file: string): string {
  return file.endsWith(otherNameSuffix)
    ? file.slice(0, -otherNameSuffix.length)
    : file + otherNameSuffix
}

const namePattern = /^([0-9]{16})-([0-9]{16})(?:\.twin)?$/

/** Null when a file in snap/ is no snapshot. */
export function parseSnapshotName(name: string): { index: number; term: number } | null {
  const match = namePattern.exec(name)
  return match === null ? null : { index: Number(match[1]), term: Number(match[2]) }
}
