/** The file system interface of the mirror, which tests can replace. Paths are absolute, and errors have Node's codes. */
import {
  createReadStream,
  type Dirent,
  linkSync,
  lstatSync,
  renameSync,
  type Stats,
  unlinkSync,
} from 'node:fs'
import { lstat, mkdir, open, readdir, readFile, rmdir, stat, writeFile } from 'node:fs/promises'

export interface FileStats
  extends Pick<Stats, 'size' | 'mtimeMs' | 'birthtimeMs' | 'dev' | 'isFile' | 'isDirectory'> {
  /** Exact only from `lstat`. */
  readonly ino: number | bigint
}
type FolderEntry = Pick<Dirent, 'name' | 'isFile' | 'isDirectory' | 'isSymbolicLink'>
export type Bytes = Uint8Array | AsyncIterable<Uint8Array>

export interface FileSystem {
  stat(path: string): Promise<FileStats>
  lstat(path: string): Promise<FileStats>
  list(dir: string): Promise<readonly FolderEntry[]>
  read(path: string): Promise<Buffer>
  stream(path: string): AsyncIterable<Uint8Array>
  /** Resolves when the bytes are durable. */
  write(path: string, bytes: Bytes, modifiedAt?: Date): Promise<void>
  makeFolder(path: string, withParents?: boolean): Promise<void>
  removeFolder(path: string): Promise<void>
  /** Undefined: nothing is there. The synchronous calls leave another program only microseconds between a check and its action. */
  lstatSync(path: string): FileStats | undefined
  linkSync(from: string, to: string): void
  renameSync(from: string, to: string): void
  unlinkSync(path: string): void
}

export const nodeFileSystem: FileSystem = {
  stat: (path) => stat(path),
  lstat: lstatExactly,
  list: (dir) => readdir(dir, { withFileTypes: true }),
  read: (path) => readFile(path),
  stream: (path) => createReadStream(path),
  async write(path, bytes, modifiedAt) {
    const handle = await open(path, 'w')
    try {
      await writeFile(handle, bytes)
      // Only a file's owner may set its time, and on some mounts that is another user.
      if (modifiedAt) await handle.utimes(modifiedAt, modifiedAt).catch(() => undefined)
      await handle.sync()
    } finally {
      await handle.close()
    }
  },
  makeFolder: async (path, recursive = false) => void (await mkdir(path, { recursive })),
  removeFolder: (path) => rmdir(path),
  lstatSync: (path) => lstatSync(path, { throwIfNoEntry: false }),
  linkSync: (from, to) => linkSync(from, to),
  renameSync: (from, to) => renameSync(from, to),
  unlinkSync: (path) => unlinkSync(path),
}

/** NTFS numbers many files beyond 2^53, where a `number` is the same for neighbors. */
async function lstatExactly(path: string): Promise<FileStats> {
  const stats = await lstat(path)
  if (Number.isSafeInteger(stats.ino)) return stats
  const { ino } = await lstat(path, { bigint: true })
  return Object.assign<Omit<Stats, 'ino'>, { ino: bigint }>(stats, { ino })
}

export function isMissing({ code }: NodeJS.ErrnoException): boolean {
  return code === 'ENOENT' || code === 'ENOTDIR'
}

export function nullIfMissing(error: NodeJS.ErrnoException): null {
  if (isMissing(error)) return null
  throw error
}
