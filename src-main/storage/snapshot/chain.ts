import type { SnapshotMetadata } from '../../consensus/raft/entry.ts'
import { decodeSnapshotMetadata } from '../../consensus/raft/wire/snapshot.ts'
import type { StateRecord } from '../../consensus/replica/ports.ts'
import type { Disk } from '../disk/disk.ts'
import { FrameReader, SnapshotDamaged, type SnapshotFileFrame } from './frame-reader.ts'
import { decodeFootParent, frameTypes } from './snapshot-format.ts'
import { otherNameOf, type Pointer, snapshotName } from './snapshot-set.ts'

/** One verified part of a snapshot file. */
export interface SnapshotPart {
  readonly file: string
  readonly from: number
  readonly to: number
  readonly metadata: SnapshotMetadata
  readonly pointer: Pointer
  readonly parent: Pointer | null
}

/** One verified snapshot file: at least one part, newest first. */
export interface SnapshotFile {
  readonly name: string
  readonly size: number
  readonly parts: readonly SnapshotPart[]
  /** The pointer of the first part. */
  readonly pointer: Pointer
  readonly metadata: SnapshotMetadata
  /** The parent of the last part. */
  readonly parent: Pointer | null
}

/** All the files that one snapshot needs, newest first; the last has no parent. */
export type Chain = readonly SnapshotFile[]

/** The file is whole, but the log names another checksum. */
export class OtherSnapshot extends SnapshotDamaged {
  constructor(file: string) {
    super({ file, offset: 0 }, 'it is not the one that the log names')
  }
}

/** Older parts also hold the records that newer ones replace or delete. */
export function isFlat(chain: Chain): boolean {
  return chain.flatMap(({ parts }) => parts).length <= 1
}

/**
 * Receives each record as soon as its checksum is verified. The records are valid only if the whole read succeeds. Copy the
 * bytes to keep them: they are a view that keeps the whole read buffer alive.
 */
export type RecordSink = (record: StateRecord) => void

/** Reads every byte of a file and checks it. Throws SnapshotDamaged, or what the disk throws. */
export async function readSnapshotFile(
  disk: Disk,
  { name, size }: { name: string; size: number },
  onRecord?: RecordSink,
): Promise<SnapshotFile> {
  const reader = new FrameReader(disk, { name, from: 0, size }, onRecord === undefined)
  const first = await readPart(reader, name, onRecord)
  const parts = [first]
  let last = first
  while (!reader.isAtEnd) {
    const part = await readPart(reader, name, onRecord)
    if (!isSame(last.parent, part.pointer)) {
      throw new SnapshotDamaged({ file: name, offset: part.from }, 'a part out of order')
    }
    parts.push(part)
    last = part
  }
  const { pointer, metadata } = first
  return { name, size, parts, pointer, metadata, parent: last.parent }
}

/** Reads `file`, or a copy of it under this name, from the disk again. Throws SnapshotDamaged, or what the disk throws. */
export async function verifyFile(disk: Disk, file: SnapshotFile, name = file.name): Promise<void> {
  const { pointer } = await readSnapshotFile(disk, { name, size: file.size })
  if (!isSame(pointer, file.pointer)) throw new OtherSnapshot(name)
}

async function readPart(
  reader: FrameReader,
  file: string,
  onRecord: RecordSink | undefined,
): Promise<SnapshotPart> {
  const from = reader.position
  await reader.begin()
  const head = await reader.next()
  const decoded = head.type === frameTypes.head ? decodeSnapshotMetadata(head.bytes) : null
  if (!decoded?.ok) throw new SnapshotDamaged({ file, offset: from }, 'a part without a header')
  const metadata = decoded.value
  let frame = await reader.next()
  for (; frame.type !== frameTypes.foot; frame = await reader.next()) onRecord?.(recordOf(frame))
  const parent = decodeFootParent(frame.bytes)
  if (parent === undefined || (parent !== null && parent.index >= metadata.index)) {
    throw new SnapshotDamaged({ file, offset: from }, 'a part with an unreadable footer')
  }
  const { index, term } = metadata
  const pointer = { index, term, checksum: frame.checksum }
  return { file, from, to: frame.end, metadata, pointer, parent }
}

/**
 * Reads a snapshot and all its ancestors. `sizes` lists the files in snap/ that may be used. Files in `files` are read again only if `onRecord` is
 * given, which receives every live record once.
 */
export async function readChain(
  disk: Disk,
  pointer: Pointer,
  known: { sizes: ReadonlyMap<string, number>; files: Map<string, SnapshotFile> },
  onRecord: RecordSink | null = null,
): Promise<Chain> {
  const chain: SnapshotFile[] = []
  const onLiveRecord = onRecord === null ? undefined : onlyLive(onRecord)
  for (let next: Pointer | null = pointer; next !== null;) {
    const first = snapshotName(next)
    const name: string =
      !known.sizes.has(first) && known.sizes.has(otherNameOf(first)) ? otherNameOf(first) : first
    const size = known.sizes.get(name)
    if (size === undefined) throw new SnapshotDamaged({ file: name, offset: 0 }, 'it is missing')
    const before = onRecord === null ? known.files.get(name) : undefined
    const file: SnapshotFile =
      before ?? (await readSnapshotFile(disk, { name, size }, onLiveRecord))
    if (!isSame(file.pointer, next)) throw new OtherSnapshot(name)
    known.files.set(name, file)
    chain.push(file)
    next = file.parent
  }
  return chain
}

/** A key in a newer part overrides the same key in older parts. */
function onlyLive(onRecord: RecordSink): RecordSink {
  const seen = new Set<string>()
  return (record) => {
    if (seen.has(record.key)) return
    seen.add(record.key)
    if (record.bytes !== null) onRecord(record)
  }
}

function isSame(a: Pointer | null, b: Pointer | null): boolean {
  if (a === null || b === null) return a === b
  return a.index === b.index && a.term === b.term && a.checksum === b.checksum
}

/** Yields every live record once. A key in a newer part overrides the same key in older parts. */
export async function* chainRecords(disk: Disk, chain: Chain): AsyncGenerator<StateRecord> {
  const parts = chain.flatMap((file) => file.parts)
  const seen = new Set<string>()
  for (const part of parts) {
    const isLast = part === parts.at(-1)
    for await (const record of partRecords(disk, part)) {
      if (seen.has(record.key)) continue
      if (!isLast) seen.add(record.key)
      // Copy, so that a small record does not keep the whole read-ahead buffer alive.
      if (record.bytes !== null) yield { key: record.key, bytes: record.bytes.slice() }
    }
  }
}

/** The records of one part, in order; `bytes` null: the key was deleted. */
export async function* partRecords(disk: Disk, part: SnapshotPart): AsyncGenerator<StateRecord> {
  const reader = new FrameReader(disk, { name: part.file, from: part.from, size: part.to })
  await reader.begin()
  await reader.next() // the head, known already
  for (;;) {
    const frame = await reader.next()
    if (frame.type === frameTypes.foot) return
    yield recordOf(frame)
  }
}

function recordOf({ type, key, bytes }: SnapshotFileFrame): StateRecord {
  return { key, bytes: type === frameTypes.deleted ? null : bytes }
}
