/*
 * The text of one PDF as a file. Each part has a CRC-32 of its own, so that it can be read alone:
 *
 *   quire-pdf-text FORMAT RULES UNICODE CHECKSUM HEAD     one line; HEAD is JSON, and CHECKSUM covers it and the content's hash
 *   the index, in LEB128                                  the number of pages, each page's length and checksum, then a `StoredTable`
 *   the pages, in UTF-8
 */
import { crc32 } from 'node:zlib'
import { formerRulesVersion, rulesVersion } from '../../../src-shared/files/page-text.ts'
import type { UnreadReason } from '../../../src-shared/ipc/files.ts'
import { VarintReader, VarintWriter } from '../../core/derived/varints.ts'
import { WordTable } from '../../core/derived/word-table.ts'

const formatVersion = 1
export const headBytesMax = 512

export interface Summary {
  /** In the PDF. */
  readonly pages: number
  /** Why some text is missing, or all. */
  readonly reason: UnreadReason | null
  /** How often reading has begun. */
  readonly attempts: number
  /** Only for a text that was recognized in pictures: in which languages, such as `eng+deu`. */
  readonly languages?: string | undefined
}

/** A part of the file. */
export interface Span {
  readonly from: number
  readonly to: number
  readonly checksum: number
}

export interface Head extends Summary {
  /** Null: there is no text. */
  readonly index: Span | null
  /** It was read by the former rules. */
  readonly isOutdated: boolean
}

export interface PageIndex {
  readonly pages: readonly Span[]
  /** Each word with its pages, from 0. */
  readonly words: WordTable
}

export interface PdfText {
  readonly pages: readonly Uint8Array[]
  readonly words: WordTable
}

function firstLine(hash: string, json: string, rules = rulesVersion): string {
  const versions = `${formatVersion} ${rules} ${process.versions.unicode}`
  const checksum = crc32(hash + json).toString(16)
  return `quire-pdf-text ${versions} ${checksum.padStart(8, '0')} ${json}\n`
}

export function encodeText(hash: string, summary: Summary, text: PdfText | null): Uint8Array {
  const writer = new VarintWriter()
  if (text !== null) {
    writer.number(text.pages.length)
    for (const page of text.pages) {
      writer.number(page.length)
      writer.number(crc32(page))
    }
    const { ascii, other, lists } = text.words.stored
    for (const part of [Buffer.from(ascii), Buffer.from(other), lists]) writer.bytes(part)
  }
  const index = writer.finish()
  const json = JSON.stringify({ ...summary, length: index.length, checksum: crc32(index) })
  return Buffer.concat([Buffer.from(firstLine(hash, json)), index, ...(text?.pages ?? [])])
}

/** `bytes`: the start of the file. Null: torn, damaged, of another version or of another content. */
export function decodeHead(hash: string, bytes: Uint8Array): Head | null {
  const line = Buffer.from(bytes.subarray(0, bytes.indexOf(0x0a) + 1)).toString('latin1')
  const json = line.slice(line.indexOf('{'), -1)
  const isOutdated = line === firstLine(hash, json, formerRulesVersion)
  if (!isOutdated && line !== firstLine(hash, json)) return null
  const { length, checksum, ...summary } = JSON.parse(json)
  const index = { from: line.length, to: line.length + length, checksum }
  return { ...summary, index: length === 0 ? null : index, isOutdated }
}

export function isIntact(bytes: Uint8Array, { from, to, checksum }: Span): boolean {
  return bytes.length === to - from && crc32(bytes) === checksum
}

/** `bytes` must be intact. The result keeps no view of them. */
export function decodeIndex(bytes: Uint8Array, span: Span): PageIndex {
  const reader = new VarintReader(bytes)
  let to = span.to
  const pages = Array.from({ length: reader.number() }, () => {
    const from = to
    to += reader.number()
    return { from, to, checksum: reader.number() >>> 0 }
  })
  const text = (): string => Buffer.from(reader.bytes()).toString()
  const words = new WordTable({
    ascii: text(),
    other: text(),
    lists: new Uint8Array(reader.bytes()),
  })
  return { pages, words }
}
