import { folderOf } from '../../../src-shared/basics/paths.ts'
import { type Disk, DiskFailed, type TransientFailure } from './disk.ts'

/** Continues after short writes. A disk that accepts no bytes counts as full. */
export async function writeAll(
  disk: Disk,
  name: string,
  at: number,
  bytes: Uint8Array,
): Promise<void> {
  if (bytes.length === 0) await disk.write(name, at, bytes) // Creates the empty file.
  for (let written = 0; written < bytes.length;) {
    const rest = written === 0 ? bytes : bytes.subarray(written)
    const count = await disk.write(name, at + written, rest)
    if (count <= 0) throw new DiskFailed('full', name, 'the disk accepted no more bytes')
    written += count
  }
}

/**
 * A failed fsync is final whatever the reason it gives: the kernel may have dropped the pages and
 * will report success the next time (PostgreSQL, 2018).
 */
export async function syncOrFail(disk: Disk, name: string): Promise<void> {
  await finalIfFailed(disk.sync(name))
}

export async function syncDirOrFail(disk: Disk, dir: string): Promise<void> {
  await finalIfFailed(disk.syncDir(dir))
}

/**
 * Makes a directory's names durable, and one file's content. A killed process leaves its last writes in the page cache, where a
 * start finds them; it must not call them saved before this. A missing directory or a read-only disk has nothing to sync.
 */
export async function syncFound(disk: Disk, dir: string, name?: string): Promise<void> {
  const unlessNothing = (cause: unknown): void => {
    if (!isMissing(cause) && !(isTransient(cause) && cause.failure === 'read-only')) throw cause
  }
  if (name !== undefined) await finalIfFailed(disk.sync(name).catch(unlessNothing))
  await finalIfFailed(disk.syncDir(dir).catch(unlessNothing))
}

/**
 * Writes the bytes in [from, to) again, durably. The last process may have stopped because an fsync failed. Linux then keeps the
 * bytes in its cache and never writes them, and the next fsync succeeds (Rebello et al., "Can Applications Recover from fsync
 * Failures?", 2020).
 */
export async function rewrite(disk: Disk, name: string, from: number, to: number): Promise<void> {
  if (from === to) return
  await writeAll(disk, name, from, await disk.read(name, from, to))
  await syncOrFail(disk, name)
}

/** Always `broken`. */
export class SyncFailed extends DiskFailed {}

async function finalIfFailed(syncing: Promise<void>): Promise<void> {
  try {
    await syncing
  } catch (cause) {
    if (!(cause instanceof DiskFailed)) throw cause
    throw new SyncFailed('broken', cause.file, `a failed sync is final (${cause.message})`)
  }
}

/** Whether the failure is transient: no data is lost, and a retry may succeed. */
export function isTransient(
  cause: unknown,
): cause is DiskFailed & { readonly failure: TransientFailure } {
  return cause instanceof DiskFailed && cause.failure !== 'missing' && cause.failure !== 'broken'
}

export function isMissing(cause: unknown): boolean {
  return cause instanceof DiskFailed && cause.failure === 'missing'
}

/** The bytes in [from, to), perhaps in `into`; null when there is no such file. */
export async function readIfThere(
  disk: Disk,
  name: string,
  from: number,
  to: number,
  into?: Uint8Array,
): Promise<Uint8Array | null> {
  return disk.read(name, from, to, into).catch(fallbackIf(isMissing, null))
}

/** Removes a file that may be gone already. */
export async function removeIfThere(disk: Disk, name: string): Promise<void> {
  await ifThere(disk.remove(name))
}

/** For work that can wait: false after a transient failure. Any other failure rejects. */
export async function unlessTransient(work: Promise<unknown>): Promise<boolean> {
  return work.then(() => true, fallbackIf(isTransient, false))
}

/** For a clean-up that can wait: false if another program holds the file. */
export async function unlessBusy(cleanUp: Promise<void>): Promise<boolean> {
  const isBusy = (cause: unknown) => isTransient(cause) && cause.failure === 'busy'
  return cleanUp.then(() => true, fallbackIf(isBusy, false))
}

/** Ignores a `missing` failure of the operation. */
export async function ifThere(operation: Promise<void>): Promise<void> {
  await operation.catch(fallbackIf(isMissing, undefined))
}

/** A rejection handler that returns `value` for an expected failure, and throws any other. */
function fallbackIf<T>(isExpected: (cause: unknown) => boolean, value: T): (cause: unknown) => T {
  return (cause) => {
    if (isExpected(cause)) return value
    throw cause
  }
}

/** Atomic: a crash leaves the old file or the new one. Durable when it resolves. */
export async function replaceFile(disk: Disk, name: string, bytes: Uint8Array): Promise<void> {
  await writeAtomically(disk, name, bytes)
  await syncDirOrFail(disk, folderOf(name))
}

/** Like `replaceFile`, but the caller syncs the directory, once for many files. Until then a crash may restore the old file. */
export async function writeAtomically(disk: Disk, name: string, bytes: Uint8Array): Promise<void> {
  // Durably, so that no crash can put the remains of an earlier attempt in place.
  await removeForGood(disk, `${name}${temporarySuffix}`)
  await writeAtomicallyInCleanDir(disk, name, bytes)
}

/** Like `writeAtomically`, for a caller that has removed the temporary files of earlier attempts for good. */
export async function writeAtomicallyInCleanDir(
  disk: Disk,
  name: string,
  bytes: Uint8Array,
): Promise<void> {
  const fresh = `${name}${temporarySuffix}`
  await writeAll(disk, fresh, 0, bytes)
  await syncOrFail(disk, fresh)
  await disk.rename(fresh, name)
}

/** Makes a directory whose own name is durable when this resolves. */
export async function makeDurableDir(disk: Disk, dir: string): Promise<void> {
  await disk.makeDir(dir)
  await syncDirOrFail(disk, folderOf(dir))
}

/** Limit for files that are read and replaced as a whole. */
export const smallFileBytesMax = 1024 * 1024

/** Null when there is none. */
export function readSmallFile(disk: Disk, name: string): Promise<Uint8Array | null> {
  return readIfThere(disk, name, 0, smallFileBytesMax)
}

/** A file of unknown size. It is found by doubling a guess, because listing a directory of thousands is slow. */
export async function readWhole(disk: Disk, name: string): Promise<Buffer> {
  const sizeGuess = 8 * 1024
  for (let size = sizeGuess; ; size *= 2) {
    if (size > sizeGuess && (await disk.read(name, size - 1, size)).length > 0) continue
    const { buffer, byteOffset, length } = await disk.read(name, 0, size)
    if (length < size) return Buffer.from(buffer, byteOffset, length)
  }
}

/** Null when there is none. */
export function readWholeIfThere(disk: Disk, name: string): Promise<Buffer | null> {
  return readWhole(disk, name).catch(fallbackIf(isMissing, null))
}

/** Removes a file durably. Does nothing if the file or its directory is missing. */
export async function removeForGood(disk: Disk, name: string): Promise<void> {
  if ((await readIfThere(disk, name, 0, 0)) === null) return
  await removeIfThere(disk, name)
  await syncDirOrFail(disk, folderOf(name))
}

/** A file with this suffix is unfinished, and any start may delete it. */
export const temporarySuffix = '.tmp'

/** Writes from the start of the file, without a sync. Returns the size. */
export async function writeChunks(
  disk: Disk,
  name: string,
  chunks: AsyncIterable<Uint8Array>,
): Promise<number> {
  let size = 0
  for await (const chunk of chunks) {
    await writeAll(disk, name, size, chunk)
    size += chunk.length
  }
  return size
}
