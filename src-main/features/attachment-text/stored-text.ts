import type { Disk } from '../../storage/disk/disk.ts'
import {
  decodeHead,
  decodeIndex,
  type Head,
  headBytesMax,
  isIntact,
  type PageIndex,
  type PdfText,
  type Span,
} from './text-codec.ts'
import { textFileOf } from './text-dir.ts'

type ReadBytes = (from: number, to: number) => Promise<Uint8Array>

/** All that a file has. */
export interface WholeText extends PdfText {
  readonly file: Uint8Array
}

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

  /** Null: there is no text, or the file is broken. */
  async whole(): Promise<WholeText | null> {
    const index = await this.index()
    if (index === null) return null
    const file = await this.#read(0, index.pages.at(-1)?.to ?? 0)
    const pages = index.pages.map(({ from, to }) => file.subarray(from, to))
    if (!index.pages.every((span, at) => isIntact(pages[at] as Uint8Array, span))) return null
    return { file, pages, words: index.words }
  }

  async #part(span: Span): Promise<Uint8Array | null> {
    const bytes = await this.#read(span.from, span.to)
    if (isIntact(bytes, span)) return bytes
    this.isBroken = true
    return null
  }
}
