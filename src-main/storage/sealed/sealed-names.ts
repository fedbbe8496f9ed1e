/** Names are hashes of contents, paths and dates, which anyone could guess and check. So their digits are encrypted too. */
import { createCipheriv, createDecipheriv } from 'node:crypto'
import { keyFor } from './cipher.ts'

/** One block of AES. The result has the same form, so it is found in the same way. */
const blocks = /[0-9a-f]{32}/g

export interface SealedNames {
  seal(name: string): string
  open(stored: string): string
}

export function sealedNames(dataKey: Uint8Array): SealedNames {
  const key = keyFor(dataKey, 'names')
  const cipher = createCipheriv('aes-256-ecb', key, null).setAutoPadding(false)
  const decipher = createDecipheriv('aes-256-ecb', key, null).setAutoPadding(false)
  return {
    seal: (name) => name.replace(blocks, (hex) => cipher.update(hex, 'hex').toString('hex')),
    open: (stored) => stored.replace(blocks, (hex) => decipher.update(hex, 'hex').toString('hex')),
  }
}
