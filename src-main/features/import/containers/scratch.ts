import type { Disk } from '../../../storage/disk/disk.ts'
import { removeIfThere, writeAll } from '../../../storage/disk/durable.ts'

const windowBytes = 256 * 1024

/** A part of the scratch file. Offsets are relative to its start. */
export interface ByteRange {
  readonly size: number
  /** The bytes in [from, to); fewer at the end. */
  read(from: number, to: number): Promise<Uint8Array>
  /** Shares this range's read-ahead buffer. */
  slice(from: number, to: number): ByteRange
}

export async function* chunksOf(range: ByteRange): AsyncGenerator<Uint8Array> {
  for (let from = 0; from < range.size; from += windowBytes) {
    yield await range.read(from, from + windowBytes)
  }
}

export interface ScratchFile {
  read(from: number, to: number): Promise<Uint8Array>
  write(at: number, bytes: Uint8Array): Promise<void>
}

/** The temporary file of one import: the upload, and what had to be unpacked from it. It is never synced. */
export class Scratch {
  readonly file: ScratchFile
  /** A killed import may have left bytes beyond this; they are ignored. */
  #size: number

  constructor(file: ScratchFile, size = 0) {
    this.file = file
    this.#size = size
  }

  get size(): number {
    return this.#size
  }

  async append(bytes: Uint8Array): Promise<void> {
    await this.file.write(this.#size, bytes)
    this.#size += bytes.length
  }

  /** Gives up everything from this offset on, so that its space is used again. */
  rewind(size: number): void {
    this.#size = size
  }

  /** What was appended from this offset on. Reads ahead, because archives are read in chunks of about fifty bytes. */
  since(offset: number): ByteRange {
    const end = this.#size
    let held: { readonly start: number; readonly bytes: Uint8Array } = {
      start: 0,
      bytes: new Uint8Array(0),
    }
    const read = async (from: number, to: number): Promise<Uint8Array> => {
      if (to <= from) return new Uint8Array(0)
      if (from < held.start || to > held.start + held.bytes.length) {
        const ahead = Math.min(end, Math.max(to, from + windowBytes))
        held = { start: from, bytes: await this.file.read(from, ahead) }
      }
      return held.bytes.subarray(from - held.start, to - held.start)
    }
    const range = (start: number, stop: number): ByteRange => ({
      size: Math.max(0, stop - start),
      read: (from, to) => read(start + from, Math.min(stop, start + to)),
      slice: (from, to) => range(start + from, Math.min(stop, start + to)),
    })
    return range(offset, end)
  }
}

/** The scratch file as the device has it. */
export class DiskScratch extends Scratch {
  readonly remove: () => Promise<unknown>

  constructor(disk: Disk, name: string) {
    super({
      read: (from, to) => disk.read(name, from, to),
      write: (at, bytes) => writeAll(disk, name, at, bytes),
    })
    this.remove = () => removeIfThere(disk, name)
  }
}
