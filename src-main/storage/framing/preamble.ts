import { crc32 } from 'node:zlib'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'

/**
 * In every version, each journal file starts with an eight-letter magic, a format version and a checksum of both. The checksum
 * distinguishes a newer file from a damaged one.
 */
export const preambleBytes = 16
/** Each file type has its own format version. */
const versions = { QUIREWAL: 1, QUIREMRK: 1, QUIRERSV: 1, QUIRESNP: 1 } as const

export type Magic = keyof typeof versions

export function putPreamble(into: Buffer, at: number, magic: Magic): void {
  into.write(magic, at, 'latin1')
  into.writeUInt32LE(versions[magic], at + 8)
  into.writeUInt32LE(crc32(into.subarray(at, at + 12)), at + 12)
}

export type PreambleError =
  { readonly kind: 'damaged' } | { readonly kind: 'newer-format'; readonly version: number }

export function checkPreamble(bytes: Buffer, magic: Magic): Outcome<void, PreambleError> {
  if (bytes.length < preambleBytes) return fail({ kind: 'damaged' })
  const isWhole = bytes.readUInt32LE(12) === crc32(bytes.subarray(0, 12))
  if (!isWhole || bytes.toString('latin1', 0, 8) !== magic) return fail({ kind: 'damaged' })
  const version = bytes.readUInt32LE(8)
  if (version > versions[magic]) return fail({ kind: 'newer-format', version })
  return version === versions[magic] ? ok(undefined) : fail({ kind: 'damaged' })
}
