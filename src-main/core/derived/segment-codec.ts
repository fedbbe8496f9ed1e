/*
 * A segment as a file:
 *
 *   quire-derived FORMAT RULES UNICODE CHECKSUM     the CRC-32 of all that follows this line, as eight hexadecimal digits
 *   parts, each with its length in front (LEB128):  ids, chains, records, the lengths of names; then for each table its ASCII words,
 *                                                   others, and lists
 *
 * Only a file with exactly these three versions is read. What counts as a letter depends on the runtime's version of Unicode.
 */
import { crc32 } from 'node:zlib'
import { rulesVersion } from './derive-text.ts'
import { byTable, Segment, tableNames } from './segment.ts'
import { VarintReader, VarintWriter } from './varints.ts'
import { WordTable } from './word-table.ts'

export const formatVersion = 4

function firstLine(body: Uint8Array): Buffer {
  const checksum = crc32(body).toString(16).padStart(8, '0')
  const versions = `${formatVersion} ${rulesVersion} ${process.versions.unicode}`
  return Buffer.from(`quire-derived ${versions} ${checksum}\n`)
}

export function encodeSegment({ parts }: Segment): Uint8Array {
  const writer = new VarintWriter()
  for (const list of [parts.ids, parts.chains]) writer.bytes(Buffer.from(list.join('\n')))
  writer.bytes(parts.records)
  writer.bytes(parts.nameWords)
  for (const name of tableNames) {
    const { ascii, other, lists } = parts.tables[name].stored
    for (const part of [Buffer.from(ascii), Buffer.from(other), lists]) writer.bytes(part)
  }
  const body = writer.finish()
  return Buffer.concat([firstLine(body), body])
}

/** Null: torn, damaged, or of another version. The segment keeps no view of `bytes`. */
export function decodeSegment(bytes: Uint8Array): Segment | null {
  const start = bytes.indexOf(0x0a) + 1
  const body = bytes.subarray(start)
  if (!firstLine(body).equals(bytes.subarray(0, start))) return null
  const reader = new VarintReader(body)
  const text = (): string => {
    const part = reader.bytes()
    return Buffer.from(part.buffer, part.byteOffset, part.length).toString()
  }
  const copy = (): Uint8Array => new Uint8Array(reader.bytes())
  const ids = text().split('\n')
  const chains = text().split('\n')
  const records = copy()
  const nameWords = copy()
  const tables = byTable(() => new WordTable({ ascii: text(), other: text(), lists: copy() }))
  const isWhole = reader.at === body.length && ids.length === chains.length
  return isWhole ? new Segment({ ids, chains, tables, nameWords, records }) : null
}
