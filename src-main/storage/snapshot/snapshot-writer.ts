import type { SnapshotMetadata } from '../../consensus/raft/entry.ts'
import { encodeSnapshotMetadata } from '../../consensus/raft/wire/snapshot.ts'
import type { FrozenState } from '../../consensus/replica/ports.ts'
import type { Disk } from '../disk/disk.ts'
import { removeIfThere, syncOrFail, writeAll } from '../disk/durable.ts'
import { snapshotWriteBytes } from '../framing/limits.ts'
import { preambleBytes, putPreamble } from '../framing/preamble.ts'
import { type Chain, partRecords, type SnapshotFile } from './chain.ts'
import { encodeFoot, encodeFrame, type FrameType, frameTypes } from './snapshot-format.ts'
import { type Pointer, snapshotName } from './snapshot-set.ts'

/** A chain never grows longer than this: each file in it costs a start one more open. */
export const chainFilesMax = 16
/** An older file up to this many times as large as what is being written is folded into it. */
const foldFactor = 2

type FrozenRecords = ReturnType<FrozenState['records']>

interface SnapshotContent {
  readonly metadata: SnapshotMetadata
  readonly records: FrozenRecords
  readonly chain: Chain
  /** All older files are merged into the new one, whatever their size. */
  readonly isFlat?: boolean
}

const nothing = new Uint8Array(0)

/** Writes one part to a new file in small chunks, so that the event loop is not blocked. */
class PartWriter {
  readonly #disk: Disk
  readonly #file: string
  #chunks: Buffer[] = []
  #waiting = 0
  #written = 0
  #ordinal = 0
  #previous: number

  constructor(disk: Disk, file: string) {
    this.#disk = disk
    this.#file = file
    const preamble = Buffer.alloc(preambleBytes)
    putPreamble(preamble, 0, 'QUIRESNP')
    this.#previous = preamble.readUInt32LE(preambleBytes - 4)
    this.#add(preamble)
  }

  get size(): number {
    return this.#written + this.#waiting
  }

  /** The closing checksum of the last frame. */
  get checksum(): number {
    return this.#previous
  }

  get frames(): number {
    return this.#ordinal
  }

  get isDue(): boolean {
    return this.#waiting >= snapshotWriteBytes
  }

  put(type: FrameType, key: string, bytes: Uint8Array): void {
    const order = { ordinal: this.#ordinal, previous: this.#previous }
    const frame = encodeFrame(type, order, { key, bytes })
    this.#ordinal += 1
    this.#previous = frame.readUInt32LE(frame.length - 4)
    this.#add(frame)
  }

  async flush(): Promise<void> {
    const bytes = Buffer.concat(this.#chunks)
    const at = this.#written
    this.#chunks = []
    this.#waiting = 0
    this.#written += bytes.length
    await writeAll(this.#disk, this.#file, at, bytes)
  }

  #add(chunk: Buffer): void {
    this.#chunks.push(chunk)
    this.#waiting += chunk.length
  }
}

/**
 * Writes an incremental snapshot: the changes since the newest file of `chain`, merged with the older files that are not much
 * larger (size-tiered compaction). So each byte is rewritten a logarithmic number of times, and the chain has logarithmic
 * length. The file is durable under its temporary name when this resolves.
 */
export async function writeSnapshot(
  disk: Disk,
  temporary: string,
  content: SnapshotContent,
): Promise<SnapshotFile> {
  await removeIfThere(disk, temporary)
  const writer = new PartWriter(disk, temporary)
  writer.put(frameTypes.head, '', encodeSnapshotMetadata(content.metadata))
  const seen = new Set<string>()
  for await (const { key, bytes } of content.records) {
    if (content.chain.length > 0) seen.add(key)
    writer.put(bytes === null ? frameTypes.deleted : frameTypes.record, key, bytes ?? nothing)
    if (writer.isDue) await writer.flush()
  }
  const parent = await fold(disk, writer, { ...content, seen })
  writer.put(frameTypes.foot, '', encodeFoot(writer.frames, parent))
  await writer.flush()
  await syncOrFail(disk, temporary)
  const { metadata } = content
  const name = snapshotName(metadata)
  const pointer = { index: metadata.index, term: metadata.term, checksum: writer.checksum }
  const part = { file: name, from: 0, to: writer.size, metadata, pointer, parent }
  return { name, size: writer.size, parts: [part], pointer, metadata, parent }
}

/** The copy is durable when this resolves. It is not verified. */
export async function copySnapshot(disk: Disk, file: SnapshotFile, to: string): Promise<void> {
  await removeIfThere(disk, to)
  for (let at = 0; at < file.size; at += snapshotWriteBytes) {
    const bytes = await disk.read(file.name, at, Math.min(file.size, at + snapshotWriteBytes))
    await writeAll(disk, to, at, bytes)
  }
  await syncOrFail(disk, to)
}

/** Merges older files into the new one. Returns the newest unmerged file, which becomes the parent. */
async function fold(
  disk: Disk,
  writer: PartWriter,
  older: SnapshotContent & { seen: Set<string> },
): Promise<Pointer | null> {
  const rest = [...older.chain]
  for (let next = rest[0]; next !== undefined; next = rest[0]) {
    if (!older.isFlat && next.size > foldFactor * writer.size && rest.length < chainFilesMax) break
    rest.shift()
    for (const part of next.parts) {
      // The oldest part has no parent, so its tombstones can be dropped.
      const isLast = rest.length === 0 && part === next.parts.at(-1)
      for await (const { key, bytes } of partRecords(disk, part)) {
        if (older.seen.has(key)) continue
        if (!isLast) older.seen.add(key)
        if (bytes !== null) writer.put(frameTypes.record, key, bytes)
        else if (!isLast) writer.put(frameTypes.deleted, key, nothing)
        if (writer.isDue) await writer.flush()
      }
    }
  }
  return rest[0]?.pointer ?? null
}
