/** Stands in for `node:crypto`. A browser's own SHA-256 takes no stream. */
import { sha256 } from '@noble/hashes/sha2.js'
import { toUtf8 } from '../../../../src-shared/basics/utf8.ts'

interface Hash {
  update(data: string | Uint8Array): Hash
  digest(encoding: 'hex'): string
}

export function createHash(_algorithm: 'sha256'): Hash {
  const running = sha256.create()
  const hash: Hash = {
    update(data) {
      running.update(typeof data === 'string' ? toUtf8(data) : data)
      return hash
    },
    digest: () => running.digest().toHex(),
  }
  return hash
}
