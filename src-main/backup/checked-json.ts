/** One line of JSON whose last field, `checksum`, is the SHA-256 of the line without it. */
import { createHash } from 'node:crypto'
import { readJson } from '../../src-shared/base/json.ts'

export function sha256(bytes: Uint8Array | string): string {
  return createHash('sha256').update(bytes).digest('hex')
}

export function encodeChecked(content: object): Buffer {
  const checksum = sha256(JSON.stringify(content))
  return Buffer.from(`${JSON.stringify({ ...content, checksum })}\n`)
}

/** Null: the bytes are missing, or not exactly those that were written. */
export function decodeChecked(bytes: Uint8Array | null): Record<string, unknown> | null {
  if (bytes === null) return null
  const { checksum: _, ...content }: Record<string, unknown> = Object(readJson(bytes))
  return encodeChecked(content).equals(bytes) ? content : null
}
