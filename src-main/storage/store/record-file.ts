import { crc32 } from 'node:zlib'
import { readJson } from '../../../src-shared/basics/json.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { fromUtf8 } from '../../../src-shared/basics/utf8.ts'

/*
 * How a note's file is written. Text, so that a person can read it:
 *
 *   quire-note 1 CHECKSUM     the version of the format, and the CRC-32 of all else as eight hexadecimal digits
 *   JSON                      on one line: {index, note}
 */
export const recordVersion = 1

/** newer: intact, but written by a later version. */
export type RecordError =
  { readonly kind: 'damaged' } | { readonly kind: 'newer'; readonly version: number }

export function encodeRecord(data: unknown): Uint8Array {
  const start = `quire-note ${recordVersion}`
  const json = Buffer.from(`${JSON.stringify(data)}\n`)
  return Buffer.concat([Buffer.from(`${start} ${checksum(start, json)}\n`), json])
}

/** Returns the data given to `encodeRecord`. With a valid checksum and a known version it needs no validation. */
export function decodeRecord(bytes: Uint8Array): Outcome<unknown, RecordError> {
  const end = bytes.indexOf(newline)
  const first = fromUtf8(bytes.subarray(0, Math.max(0, end))) ?? ''
  const [start, version, sum] = firstLine.exec(first)?.slice(1) ?? []
  const json = bytes.subarray(end + 1)
  if (start === undefined || sum !== checksum(start, json)) {
    return fail({ kind: 'damaged' })
  }
  // The version is trusted only after the checksum has matched.
  if (Number(version) > recordVersion) return fail({ kind: 'newer', version: Number(version) })
  return ok(readJson(json))
}

const newline = 0x0a
const firstLine = /^(quire-note (\d+)) ([0-9a-f]{8})$/

function checksum(start: string, json: Uint8Array): string {
  return crc32(json, crc32(start)).toString(16).padStart(8, '0')
}
