import { createHash, type Hash } from 'node:crypto'
import type { Disk } from '../disk/disk.ts'
import { writeAll } from '../disk/durable.ts'

/**
 * Bytes written between fsyncs. Otherwise the kernel flushes half a minute of dirty pages at once, and the fsync of each
 * keystroke waits for that (0.7 s seen on Linux 6, ext4).
 */
export const syncStepBytes = 16 * 1024 * 1024

/** An append-only file with a running hash. Its tail may not be synced yet. */
export class NewFile {
  readonly #disk: Disk
  readonly #name: string
  readonly #sync: (name: string) => Promise<void>
  readonly #running: Hash = createHash('sha256')
  #size = 0
  #synced = 0

  constructor(disk: Disk, name: string, sync: (name: string) => Promise<void>) {
    this.#disk = disk
    this.#name = name
    this.#sync = sync
  }

  get size(): number {
    return this.#size
  }

  /** `isSynced`: syncs at once, which is slower in all but holds up no other sync for long. */
  async append(bytes: Uint8Array, isSynced = false): Promise<void> {
    await writeAll(this.#disk, this.#name, this.#size, bytes)
    this.count(bytes)
    if (!isSynced && this.#size - this.#synced < syncStepBytes) return
    await this.#sync(this.#name)
    this.#synced = this.#size
  }

  /** Adds bytes that are already in the file to the size and the hash. */
  count(bytes: Uint8Array): void {
    this.#running.update(bytes)
    this.#size += bytes.length
  }

  /** SHA-256, hex. Call only once, after the last append. */
  hash(): string {
    return this.#running.digest('hex')
  }
}

/** How much of the user's file name is encoded in the temporary file's name, in UTF-8 bytes. */
const encodedNameBytesMax = 120

/** A sealed disk encrypts the hexadecimal digits of a name, in blocks of this many bytes. */
const blockBytes = 16
const blocksMax = 6

/** Encodes a name in any script with characters that every file system accepts. */
export function encodeName(name: string, isEncrypted: boolean): string {
  const bytes = Buffer.from(name)
  if (!isEncrypted) return bytes.subarray(0, encodedNameBytesMax).toString('base64url')
  const blocks = Buffer.alloc(blocksMax * blockBytes)
  bytes.copy(blocks)
  return `.${blocks.toString('hex')}`
}

export function decodeName(temporary: string): string {
  const encoded = temporary.slice(temporary.indexOf('-') + 1)
  const name = encoded.startsWith('.')
    ? Buffer.from(encoded.slice(1), 'hex').toString().replace(/\0+$/, '')
    : Buffer.from(encoded, 'base64url').toString()
  return name.replace(/\ufffd+$/, '…')
}
