import fs from 'node:fs'
import { promisify } from 'node:util'

// Uses the callback API: a FileHandle adds a promise and a lock per call, which slows a small write plus datasync.

export const open = promisify(fs.open)
export const close = promisify(fs.close)
export const read = promisify(fs.read)
export const datasync = promisify(fs.fdatasync)
export const truncate = promisify(fs.ftruncate)
const writeInPool = promisify(fs.write)

/** Lets a read allocate only what the file has, and end without a second call. Anything but a file has no known end. */
export function sizeOf(fd: number): number {
  const stats = fs.fstatSync(fd)
  return stats.isFile() ? stats.size : Number.POSITIVE_INFINITY
}

/** Writes up to this size are synchronous: a copy into the page cache costs a tenth of a trip through the thread pool. */
const directBytesMax = 16 * 1024

export async function write(fd: number, bytes: Uint8Array, at: number): Promise<number> {
  if (bytes.length <= directBytesMax) return fs.writeSync(fd, bytes, 0, bytes.length, at)
  return (await writeInPool(fd, bytes, 0, bytes.length, at)).bytesWritten
}
