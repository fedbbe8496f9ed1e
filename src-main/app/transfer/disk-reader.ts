import { Readable } from 'node:stream'
import { RandomAccessReader } from 'yauzl'
import { type Disk, DiskFailed } from '../../disk/disk.ts'

const windowBytes = 256 * 1024

/** Reads ahead, because yauzl reads the central directory in pieces of about fifty bytes, for up to 100,000 entries. */
export class DiskReader extends RandomAccessReader {
  /** Recorded so that a disk error is not reported as a damaged zip. */
  failure: DiskFailed | null = null
  readonly #disk: Disk
  readonly #name: string
  #start = 0
  #held: Uint8Array = new Uint8Array(0)

  constructor(disk: Disk, name: string) {
    super()
    this.#disk = disk
    this.#name = name
  }

  override read(
    target: Buffer,
    offset: number,
    length: number,
    position: number,
    done: (failure: Error | null) => void,
  ): void {
    this.bytes(position, position + length).then(
      (bytes) => {
        target.set(bytes, offset)
        done(bytes.length < length ? new Error('it ends too early') : null)
      },
      (failure: Error) => done(failure),
    )
  }

  override _readStreamForRange(start: number, end: number): Readable {
    return Readable.from(this.#pieces(start, end), { objectMode: false })
  }

  async *#pieces(start: number, end: number): AsyncGenerator<Uint8Array> {
    for (let from = start; from < end; from += windowBytes) {
      yield await this.bytes(from, Math.min(from + windowBytes, end))
    }
  }

  /** The bytes in [from, to); fewer at the end of the file. */
  async bytes(from: number, to: number): Promise<Uint8Array> {
    if (from < this.#start || to > this.#start + this.#held.length) {
      this.#held = await this.#read(from, Math.max(to, from + windowBytes))
      this.#start = from
    }
    return this.#held.subarray(from - this.#start, to - this.#start)
  }

  async #read(from: number, to: number): Promise<Uint8Array> {
    try {
      return await this.#disk.read(this.#name, from, to)
    } catch (cause) {
      if (cause instanceof DiskFailed) this.failure = cause
      throw cause
    }
  }
}
