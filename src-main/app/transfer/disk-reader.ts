import { Readable } from 'node:stream'
import { RandomAccessReader } from 'yauzl'
import { type Disk, DiskFailed } from '../../disk/disk.ts'

const windowBytes = 256 * 1024

/** Reads ahead: a zip's list is read in pieces of fifty bytes, of which there may be a hundred thousand. */
export class DiskReader extends RandomAccessReader {
  /** Of the disk, so that it is not taken for a fault of the zip. */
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

  /** Those in [from, to), fewer at the end of the file. */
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
