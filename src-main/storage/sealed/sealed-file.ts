import { assert } from '../../../src-shared/basics/assert.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import { type Disk, DiskFailed } from '../disk/disk.ts'
import { rewrite, syncOrFail } from '../disk/durable.ts'
import { bufferOf } from '../framing/u64.ts'
import {
  type FileKey,
  type Frame,
  fileIdBytes,
  fileKeyOf,
  fillerFor,
  frameAt,
  frameContentBytesMax,
  openFrame,
  sealFrame,
} from './frame.ts'
import type { FrameIndex, Part } from './frame-index.ts'
import type { Scanned } from './scan.ts'

export interface SealedFilePorts {
  readonly disk: Disk
  readonly dataKey: Uint8Array
  readonly random: Random
}

/** So many short writes in a row mean a full disk. */
export const sizeRecordTriesMax = 4

/** The content of one sealed file. Calls must not overlap. After one has failed, the file must be scanned again. */
export class SealedFile {
  readonly #ports: SealedFilePorts
  readonly #name: string
  readonly #index: FrameIndex
  readonly #fileKey: FileKey
  #hasTornTail: boolean
  /** The file was found with a size record at its end. If its sync had failed, that lies only in the page cache. */
  #isSizeUnsure: boolean

  constructor(ports: SealedFilePorts, name: string, { index, fileKey, hasTornTail }: Scanned) {
    this.#ports = ports
    this.#name = name
    this.#index = index
    this.#fileKey = fileKey ?? fileKeyOf(ports.dataKey, ports.random.bytes(fileIdBytes))
    this.#hasTornTail = hasTornTail
    this.#isSizeUnsure = index.endsInSizeRecord
  }

  get size(): number {
    return this.#index.size
  }

  async read(from: number, wantedTo: number, into?: Uint8Array): Promise<Buffer> {
    const to = Math.min(wantedTo, this.size)
    if (from >= to) return Buffer.alloc(0)
    const content = into === undefined ? Buffer.alloc(to - from) : bufferOf(into)
    const parts = this.#index.partsOf(from, to)
    const { at, end } = storedRangeOf(parts)
    const stored = bufferOf(await this.#ports.disk.read(this.#name, at, end))
    for (const { piece, to: partTo } of parts) {
      const partFrom = Math.max(from, piece.from)
      const target = content.subarray(partFrom - from, partTo - from)
      const bytes = stored.subarray(piece.at - at, piece.end - at)
      const opened = piece.filler === undefined ? openFrame(this.#fileKey, piece, bytes) : null
      if (opened === null) target.fill(piece.filler ?? fillerFor(bytes))
      else opened.copy(target, 0, partFrom - piece.from)
    }
    return content.subarray(0, to - from)
  }

  /** Returns how many bytes were written. Other bytes before the end replace all that follows them. */
  async write(at: number, bytes: Uint8Array): Promise<number> {
    assert(at <= this.size, 'a sealed file has no holes')
    if (this.#isSizeUnsure) await this.truncate(this.size)
    const known = await this.read(at, at + bytes.length)
    if (!known.equals(bytes.subarray(0, known.length))) {
      await this.truncate(at)
      return this.#append(bytes)
    }
    if (known.length > 0) {
      // The same ciphertext goes to the same place [LK1], for a caller that does not trust the page cache [J7].
      const stored = storedRangeOf(this.#index.partsOf(at, at + known.length))
      await rewrite(this.#ports.disk, this.#name, stored.at, stored.end)
    }
    return known.length + (await this.#append(bytes.subarray(known.length)))
  }

  /** Durable when it resolves, so that no power cut mixes the frames before it with those after it. */
  async truncate(size: number): Promise<void> {
    assert(size <= this.size, 'a sealed file has no holes')
    const cut = size === this.size ? this.#index.storedSize : this.#index.cutFor(size)
    const isCut = cut !== null && !(this.#isSizeUnsure && size === this.size)
    await (isCut ? this.#cut(cut) : this.#recordSize(size))
    this.#isSizeUnsure = false
  }

  /** A frame is never shortened [LK1]. The record stands twice, or one flipped bit would bring back what it has cut. */
  async #recordSize(size: number): Promise<void> {
    // If an earlier cut's sync has failed, the disk still has what lay behind it.
    await this.#cut(this.#index.storedSize)
    for (let tries = 0; tries < sizeRecordTriesMax; tries++) {
      const first = frameAt(this.#index.storedSize, size, 0)
      const missing = await this.#put([first, frameAt(first.end, size, 0)], new Uint8Array(0))
      if (missing === 0) return syncOrFail(this.#ports.disk, this.#name)
    }
    throw new DiskFailed('full', this.#name, 'the disk accepted only part of the write')
  }

  async #append(bytes: Uint8Array): Promise<number> {
    for (let length = bytes.length; length > 0;) {
      const missing = await this.#put(this.#framesFor(length), bytes)
      if (missing === 0) return length
      length -= missing
    }
    return 0
  }

  /** They end at multiples of their largest size, so that a lost frame reads as whole lost sectors. */
  #framesFor(length: number): readonly Frame[] {
    const frames: Frame[] = []
    const end = this.size + length
    for (let from = this.size, at = this.#index.storedSize; from < end;) {
      const room = frameContentBytesMax - (from % frameContentBytesMax)
      const frame = frameAt(at, from, Math.min(room, end - from))
      frames.push(frame)
      from = frame.to
      at = frame.end
    }
    return frames
  }

  /**
   * Stores all of the frames in one write, or none, and returns how many bytes the disk did not take. Half a frame is cut, because
   * its rest could be lost by a power cut in a way that looks like damage [J9].
   */
  async #put(frames: readonly Frame[], content: Uint8Array): Promise<number> {
    const { disk, random } = this.#ports
    const at = this.#index.storedSize
    if (this.#hasTornTail) await this.#cut(at)
    const start = frames[0]?.from ?? 0
    const stored = Buffer.concat(
      frames.map((frame) => {
        const part = content.subarray(frame.from - start, frame.to - start)
        return sealFrame(this.#fileKey, frame, part, random)
      }),
    )
    const missing = stored.length - (await disk.write(this.#name, at, stored))
    if (missing > 0) await this.#cut(at)
    else for (const frame of frames) this.#index.add(frame)
    return missing
  }

  async #cut(storedSize: number): Promise<void> {
    const { disk } = this.#ports
    await disk.truncate(this.#name, storedSize)
    await syncOrFail(disk, this.#name)
    if (storedSize < this.#index.storedSize) this.#index.cut(storedSize)
    this.#hasTornTail = false
  }
}

function storedRangeOf(parts: readonly Part[]): Pick<Frame, 'at' | 'end'> {
  return { at: parts[0]?.piece.at ?? 0, end: parts.at(-1)?.piece.end ?? 0 }
}
