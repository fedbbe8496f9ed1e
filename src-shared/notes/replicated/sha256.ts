import { sha256 as portable } from '@noble/hashes/sha2.js'
import { toUtf8 } from '../../basics/utf8.ts'

/** A text is hashed as UTF-8. */
export type Hashed = Uint8Array | string

interface NodeCrypto {
  hash(algorithm: 'sha256', data: Hashed, encoding: 'hex'): string
}

interface NodeProcess {
  getBuiltinModule?(name: 'node:crypto'): NodeCrypto
}

/** Node's SHA-256 is twenty times faster for long texts. Browsers have no synchronous one. */
const native = (globalThis as { process?: NodeProcess }).process?.getBuiltinModule?.('node:crypto')

export function sha256Hex(data: Hashed): string {
  return (
    native?.hash('sha256', data, 'hex') ??
    portable(typeof data === 'string' ? toUtf8(data) : data).toHex()
  )
}

export function isDigestHex(text: string): boolean {
  return /^[0-9a-f]{64}$/.test(text)
}
