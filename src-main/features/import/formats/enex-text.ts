/** The text of an ENEX file, in chunks. */
import iconv from 'iconv-lite'
import {
  describeDecoding,
  markedEncodingOf,
  utf8,
} from '../../../core/note-files/reading/encoding.ts'
import type { Reason } from '../../../core/note-files/reading/report-lines.ts'
import { type InputEntry, Unreadable } from '../importer.ts'
import { documentBytesMax } from '../limits.ts'
import { declaredEncoding } from '../text/html-note.ts'
import { headBytesOf } from '../text/reading.ts'
import type { SourceDecoder } from '../text/source-decoder.ts'

const declarationBytesMax = 100
/** The reader searches what it has for the next tag, so a whole text comes in pieces too. */
const pieceLengthMax = 64 * 1024

export class EnexText {
  /** So far, a byte has become U+FFFD. */
  hasBadBytes = false
  /** What the report says about the whole file. */
  conversions: readonly Reason[] = []
  readonly entry: InputEntry
  readonly #decoder: SourceDecoder

  constructor(entry: InputEntry, decoder: SourceDecoder) {
    this.entry = entry
    this.#decoder = decoder
  }

  /** Rejects with `Unreadable`. */
  async *chunks(): AsyncGenerator<string> {
    const head = await headBytesOf(this.entry, declarationBytesMax)
    const marked = markedEncodingOf(head)
    const declared = declaredEncoding(head)
    // Evernote declares UTF-8. Only the whole of another file tells whether it is refused as that.
    if (marked !== null || declared === utf8 || this.entry.size > documentBytesMax)
      return yield* this.#stream(marked ?? utf8)
    const decoded = this.#decoder.decode(await this.entry.bytes(), declared)
    if (!decoded.ok) throw new Unreadable(decoded.error)
    const { text, hasBadBytes } = decoded.value
    this.hasBadBytes = hasBadBytes
    this.conversions = describeDecoding({ ...decoded.value, hasBadBytes: false })
    for (let at = 0; at < text.length; at += pieceLengthMax)
      yield text.slice(at, at + pieceLengthMax)
  }

  async *#stream(encoding: string): AsyncGenerator<string> {
    const decoder = iconv.getDecoder(encoding as 'utf8')
    // A note may have U+FFFD of its own, which only a strict decoder tells apart. There is none for UTF-32.
    const strict = encoding.startsWith('utf-32') ? null : new TextDecoder(encoding, { fatal: true })
    this.hasBadBytes = strict === null
    for await (const chunk of this.entry.stream()) {
      try {
        if (!this.hasBadBytes) strict?.decode(chunk, { stream: true })
      } catch {
        this.hasBadBytes = true
      }
      yield decoder.write(Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length))
    }
  }
}
