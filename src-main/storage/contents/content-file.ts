import { createHash } from 'node:crypto'
import { type Disk, DiskFailed } from '../disk/disk.ts'
import { readIfThere } from '../disk/durable.ts'

export const contentsDir = 'files'
/** Temporary files. A file becomes a content only when it is renamed. */
export const newDir = `${contentsDir}/new`
/** Files that no longer match their hash. They are kept for the user, and the content is fetched again. */
export const damagedDir = `${contentsDir}/damaged`
/** Size of one read or write; bounds the memory used per file. */
export const chunkBytes = 256 * 1024

/** Whether the content exists and matches its hash. Read-only. */
export async function isSoundIn(disk: Disk, hash: string): Promise<boolean> {
  const running = createHash('sha256')
  const into = new Uint8Array(chunkBytes)
  for (let at = 0; ;) {
    const bytes = await readIfThere(disk, fileOf(hash), at, at + chunkBytes, into)
    if (bytes === null) return false
    if (bytes.length === 0) return running.digest('hex') === hash
    running.update(bytes)
    at += bytes.length
  }
}

/** Does not verify the hash; call `isSoundIn` first. */
export function contentIn(
  disk: Disk,
  { hash, size }: { readonly hash: string; readonly size: number },
): AsyncGenerator<Uint8Array> {
  return chunksOf(disk, fileOf(hash), 0, size)
}

export async function* chunksOf(
  disk: Disk,
  file: string,
  from: number,
  to: number,
): AsyncGenerator<Uint8Array> {
  for (let at = from; at < to;) {
    const bytes = await disk.read(file, at, Math.min(to, at + chunkBytes))
    if (bytes.length === 0)
      throw new DiskFailed('broken', file, 'the file was truncated while it was read')
    yield bytes
    at += bytes.length
  }
}

/** SHA-256, hex. */
export async function hashOf(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  const hash = createHash('sha256')
  for await (const chunk of chunks) hash.update(chunk)
  return hash.digest('hex')
}

export function fileOf(hash: string): string {
  return `${contentsDir}/${hash}`
}

export function sha256(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex')
}
