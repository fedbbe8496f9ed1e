import { crc32 } from 'node:zlib'
import type { Disk } from '../disk/disk.ts'
import { checkPreamble, preambleBytes } from '../framing/preamble.ts'
import { bufferOf } from '../framing/u64.ts'
import {
  type FrameHead,
  type FrameOrder,
  type FrameType,
  frameHeaderBytes,
  frameTrailerBytes,
  readFrameHead,
} from './snapshot-format.ts'

/** Kept small: a start leaves more resident memory behind if it reads larger chunks. */
const readAheadBytes = 128 * 1024

/** A snapshot does not read back as it was written. */
export class SnapshotDamaged extends Error {
  override readonly name = 'SnapshotDamaged'
  readonly file: string
  readonly offset: number
  readonly kind: 'damaged' | 'newer-format'

  constructor(location: { file: string; offset: number }, message: string, isNewer = false) {
    super(message)
    this.file = location.file
    this.offset = location.offset
    this.kind = isNewer ? 'newer-format' : 'damaged'
  }
}

export interface SnapshotFileFrame {
  readonly type: FrameType
  readonly key: string
  readonly bytes: Uint8Array
  readonly checksum: number
  /** Where the next frame begins. */
  readonly end: number
}

/** A disk read of the range [from, to). */
interface Chunk {
  readonly from: number
  readonly to: number
  readonly bytes: Promise<Uint8Array>
}

/** Reads a file of frames sequentially and verifies each frame's checksums and order. */
export class FrameReader {
  readonly #disk: Disk
  readonly #file: string
  readonly #size: number
  #at: number
  #ahead: Buffer = Buffer.alloc(0)
  #aheadFrom = 0
  /** Read-ahead, which runs while the earlier frames are checked. */
  #coming: Chunk | null = null
  #ordinal = 0
  #previous = 0
  /** For the current chunk and the coming one, in turns. Empty: each chunk gets a new buffer. */
  readonly #buffers: Uint8Array[]

  /** `reusesBuffers`: a frame's bytes are valid only until the next frame is read, and a long file leaves no garbage. */
  constructor(
    disk: Disk,
    file: { name: string; from: number; size: number },
    reusesBuffers = false,
  ) {
    const length = Math.min(readAheadBytes, file.size)
    this.#buffers = reusesBuffers ? [new Uint8Array(length), new Uint8Array(length)] : []
    this.#disk = disk
    this.#file = file.name
    this.#size = file.size
    this.#at = file.from
  }

  get position(): number {
    return this.#at
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#size
  }

  /** What the next frame must continue. */
  get order(): FrameOrder {
    return { ordinal: this.#ordinal, previous: this.#previous }
  }

  /** Instead of `begin`, for a reader that starts within a part. */
  resume({ ordinal, previous }: FrameOrder): void {
    this.#ordinal = ordinal
    this.#previous = previous
  }

  /** Reads the preamble of a part. */
  async begin(): Promise<void> {
    const bytes = this.#here(preambleBytes) ?? (await this.#fetch(preambleBytes))
    const checked = checkPreamble(bytes, 'QUIRESNP')
    if (!checked.ok) {
      const isNewer = checked.error.kind === 'newer-format'
      throw this.#damageError(isNewer ? 'a newer format' : 'not the beginning of a part', isNewer)
    }
    this.#previous = bytes.readUInt32LE(preambleBytes - 4)
    this.#ordinal = 0
    this.#at += preambleBytes
  }

  async next(): Promise<SnapshotFileFrame> {
    const head = readFrameHead(
      this.#here(frameHeaderBytes) ?? (await this.#fetch(frameHeaderBytes)),
    )
    if (head === null) throw this.#damageError('the header of a record does not match its checksum')
    if (head.ordinal !== this.#ordinal || head.previous !== this.#previous) {
      throw this.#damageError('a record out of order')
    }
    const length = frameHeaderBytes + head.length + frameTrailerBytes
    return this.#consume(head, this.#here(length) ?? (await this.#fetch(length)))
  }

  #consume(head: FrameHead, bytes: Buffer): SnapshotFileFrame {
    const end = frameHeaderBytes + head.length
    if (bytes.length < end + frameTrailerBytes) throw this.#damageError('the file ends too early')
    const checksum = bytes.readUInt32LE(end)
    if (crc32(bytes.subarray(frameHeaderBytes, end), head.checksum) !== checksum) {
      throw this.#damageError('a record does not match its checksum')
    }
    const bodyAt = frameHeaderBytes + head.keyLength
    this.#at += end + frameTrailerBytes
    this.#ordinal += 1
    this.#previous = checksum
    return {
      type: head.type,
      key: bytes.toString('utf8', frameHeaderBytes, bodyAt),
      // A plain Uint8Array: the data goes to modules that do not use Node's Buffer.
      bytes: new Uint8Array(bytes.buffer, bytes.byteOffset + bodyAt, end - bodyAt),
      checksum,
      end: this.#at,
    }
  }

  /** The next `length` bytes if they are buffered, else null. Synchronous, because there are tens of thousands of frames. */
  #here(length: number): Buffer | null {
    const from = this.#at - this.#aheadFrom
    return from + length <= this.#ahead.length ? this.#ahead.subarray(from, from + length) : null
  }

  /** The next `length` bytes, fewer at the end of the file. */
  async #fetch(length: number): Promise<Buffer> {
    if (this.#at >= this.#aheadFrom + this.#ahead.length) await this.#readOn()
    const here = this.#here(length)
    if (here !== null) return here
    // The range spans two chunks. Reading it again would leave the processor waiting for the disk.
    const coming = this.#coming
    if (coming !== null && this.#at + length <= coming.to) {
      const start = this.#ahead.subarray(this.#at - this.#aheadFrom)
      const rest = (await coming.bytes).subarray(0, length - start.length)
      if (this.#at + start.length === coming.from) return Buffer.concat([start, rest])
    }
    const to = Math.min(this.#size, this.#at + length)
    return bufferOf(await this.#disk.read(this.#file, this.#at, to))
  }

  async #readOn(): Promise<void> {
    const coming = this.#coming
    const isNext = coming !== null && coming.from <= this.#at && this.#at < coming.to
    // A long frame has passed the coming chunk. Its read must end before its buffer is used again.
    if (!isNext) await coming?.bytes.catch(() => undefined)
    const chunk = isNext ? coming : this.#readChunk(this.#at)
    this.#coming = chunk.to < this.#size ? this.#readChunk(chunk.to) : null
    this.#ahead = bufferOf(await chunk.bytes)
    this.#aheadFrom = chunk.from
  }

  /** A read error surfaces only if and when the chunk is awaited. */
  #readChunk(from: number): Chunk {
    const to = Math.min(this.#size, from + readAheadBytes)
    const bytes = this.#disk.read(this.#file, from, to, this.#buffers.reverse()[0])
    bytes.catch(() => undefined)
    return { from, to, bytes }
  }

  #damageError(message: string, isNewer = false): SnapshotDamaged {
    return new SnapshotDamaged({ file: this.#file, offset: this.#at }, message, isNewer)
  }
}
