import type { Disk } from '../../storage/disk/disk.ts'
import {
  decodeHead,
  decodeIndex,
  type Head,
  headBytesMax,
  isIntact,
  type PageIndex,
  type Span,
} from './text-codec.ts'
import { textFileOf } from './text-dir.ts'

type ReadBytes = (from: number, to: number) => Promise<Uint8Array>

/** One file of the cache. Its index is read at the first search and then kept; a page is read each time that it is needed. */
export class StoredText {
  readonly head: Head
  /** The bytes that it holds because the disk did not take them. */
  readonly heldBytes: number
  /** Set when a part turns out to be missing or damaged [P12]. */
  isBroken = false
  readonly #read: ReadBytes
  #index: Promise<PageIndex | null> | undefined

  private constructor(head: Head, read: ReadBytes, heldBytes: number) {
    this.head = head
    this.#read = read
    this.heldBytes = heldBytes
  }

  /** Null: there is no usable file. */
  static async open(disk: Disk, hash: string): Promise<StoredText | null> {
    const read: ReadBytes = (from, to) =>
      disk.read(textFileOf(hash), from, to).catch(() => new Uint8Array(0))
    const head = decodeHead(hash, await read(0, headBytesMax))
    return head && new StoredText(head, read, 0)
  }

  /** `bytes` come from `encodeText`. */
  static inMemory(hash: string, bytes: Uint8Array): StoredText {
    const head = decodeHead(hash, bytes) as Head
    return new StoredText(head, async (from, to) => bytes.subarray(from, to), bytes.length)
  }

  /** Null: there is no text, or the file is broken. */
  index(): Promise<PageIndex | null> {
    const span = this.head.index
    this.#index ??=
      span === null
        ? Promise.resolve(null)
        : this.#part(span).then((bytes) => bytes && decodeIndex(bytes, span))
    return this.#index
  }

  /** Null: the file is broken. */
  async page(span: Span): Promise<string | null> {
    const bytes = await this.#part(span)
    return bytes && Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString()
  }

  async #part(span: Span): Promise<Uint8Array | null> {
    const bytes = await this.#read(span.from, span.to)
    if (isIntact(bytes, span)) return bytes
    this.isBroken = true
    return null
  }
}
