/** One line of JSON whose last field, `checksum`, is the SHA-256 of the line without it. */
import { readJson } from '../../../src-shared/basics/json.ts'
import { sha256 } from '../../storage/contents/content-file.ts'

const lineFeed = 0x0a
const bom = Buffer.from('\ufeff')

export function encodeChecked(content: object): Buffer {
  return Buffer.from(encodeWithChecksum(content))
}

export function encodeWithChecksum(content: object): string {
  const checksum = sha256(JSON.stringify(content))
  return `${JSON.stringify({ ...content, checksum })}\n`
}

/** Null: the bytes are missing, cut off or changed. The line ends, indentation and BOM of git or an editor are no change. */
export function decodeChecked(bytes: Uint8Array | null): Record<string, unknown> | null {
  if (bytes?.at(-1) !== lineFeed) return null
  const json = bom.equals(bytes.subarray(0, bom.length)) ? bytes.subarray(bom.length) : bytes
  return verifyChecksum(readJson(json))
}

/** The fields without the checksum; null if they do not match it. */
export function verifyChecksum(fields: unknown): Record<string, unknown> | null {
  const { checksum, ...content }: Record<string, unknown> = Object(fields)
  return checksum === sha256(JSON.stringify(content)) ? content : null
}
