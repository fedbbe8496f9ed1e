import { createHash, type Hash } from 'node:crypto'
import type { Disk } from '../disk/disk.ts'
import { writeAll } from '../disk/durable.ts'

/**
 * Bytes written between fsyncs. Otherwise the kernel flushes half a minute of dirty pages at once, and the fsync of each
 * keystroke waits for that (0.7 s seen on Linux 6, ext4).
 */
export const syncStepBytes = 8 * 1024 * 1024
/** The size of one write of a large file that arrives in smaller chunks. */
export const gatheredBytes = 1024 * 1024

/**
 * The same bytes in fewer chunks, each valid until the next is asked for. The first `gatheredBytes` pass as they come, so that a
 * small file needs no buffer.
 */
export async function* gathered(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  let size = 0
  let buffer: Uint8Array | undefined
  let filled = 0
  for await (const chunk of chunks) {
    size += chunk.length
    if (buffer && filled > 0 && filled + chunk.length > gatheredBytes) {
      yield buffer.subarray(0, filled)
      filled = 0
    }
    if (size <= gatheredBytes || chunk.length >= gatheredBytes) yield chunk
    else {
      buffer ??= new Uint8Array(gatheredBytes)
      buffer.set(chunk, filled)
      filled += chunk.length
    }
  }
  if (buffer && filled > 0) yield buffer.subarray(0, filled)
}

/** An append-only file with a running hash. It is synced in the background, one step behind the writes. */
export class NewFile {
  readonly #disk: Disk
  readonly #name: string
  readonly #sync: (name: string) => Promise<void>
  readonly #running: Hash = createHash('sha256')
  #size = 0
  #synced = 0
  #syncing = Promise.resolve()

  constructor(disk: Disk, name: string, sync: (name: string) => Promise<void>) {
    this.#disk = disk
    this.#name = name
    this.#sync = sync
  }

  get size(): number {
    return this.#size
  }

  /** A smaller `stepBytes` is slower in all, but holds up no other sync for long. */
  async append(bytes: Uint8Array, stepBytes = syncStepBytes): Promise<void> {
    await writeAll(this.#disk, this.#name, this.#size, bytes)
    this.count(bytes)
    if (this.#size - this.#synced < stepBytes) return
    await this.#syncing
    this.#synced = this.#size
    this.#syncing = this.#sync(this.#name)
    this.#syncing.catch(() => undefined) // the next step or `settled` reports it
  }

  /** Waits for the sync in the background, and rejects if it has failed [P4]. Call before the file is committed, removed or left. */
  settled(): Promise<void> {
    return this.#syncing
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
