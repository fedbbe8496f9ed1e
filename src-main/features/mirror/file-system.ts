/** The file system interface of the mirror, which tests can replace. Paths are absolute, and errors have Node's codes. */
import {
  createReadStream,
  type Dirent,
  linkSync,
  lstatSync,
  renameSync,
  type Stats,
  unlinkSync,
  watch,
} from 'node:fs'
import {
  lstat,
  mkdir,
  open,
  readdir,
  readFile,
  rmdir,
  stat,
  statfs,
  writeFile,
} from 'node:fs/promises'
import { homedir } from 'node:os'
import { sep } from 'node:path'

export interface FileStats
  extends Pick<Stats, 'size' | 'mtimeMs' | 'birthtimeMs' | 'dev' | 'isFile' | 'isDirectory'> {
  /** Exact only from `lstat`. */
  readonly ino: number | bigint
}
type FolderEntry = Pick<Dirent, 'name' | 'isFile' | 'isDirectory' | 'isSymbolicLink'>
export type Bytes = Uint8Array | AsyncIterable<Uint8Array>

export interface WatchEvents {
  /** The path is relative, with `/`. `isInPlace`: nothing was created, moved or removed. */
  onChange(path: string, isInPlace: boolean): void
  onOverflow(): void
  onError(): void
}

export interface Watch {
  /** It covers the folders within too. */
  readonly isDeep: boolean
  close(): void
}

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
  /** Null: the folder may change without this system's knowledge. */
  watch(dir: string, events: WatchEvents): Promise<Watch | null>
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
  watch: watchIfLocal,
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

/** What Linux's `statfs` calls ext2 to ext4, Btrfs, XFS, F2FS, ZFS, bcachefs, eCryptfs, overlayfs, tmpfs, FAT and exFAT. */
const localTypes: ReadonlySet<number> = new Set([
  0xef53, 0x9123683e, 0x58465342, 0xf2f52010, 0x2fc12fc1, 0xca451a4e, 0xf15f, 0x794c7630,
  0x01021994, 0x4d44, 0x2011bab0,
])

/**
 * A network share reports this machine's writes, so it would pass a probe, but it may keep silent about others. Beyond Linux, only
 * the home folder's disk is known to be local, and Windows would refuse to eject another while it is watched.
 */
async function watchIfLocal(dir: string, events: WatchEvents): Promise<Watch | null> {
  const isLinux = process.platform === 'linux'
  const isLocal = isLinux
    ? localTypes.has((await statfs(dir)).type >>> 0)
    : (await stat(dir)).dev === (await stat(homedir())).dev
  if (!isLocal) return null
  // On Linux, Node's recursion would watch each file. On Windows, a watch within a folder would keep it from being renamed.
  const watcher = watch(dir, { recursive: !isLinux, persistent: false }, (kind, name) => {
    if (name === null) events.onOverflow()
    else events.onChange(name.replaceAll(sep, '/'), kind === 'change')
  })
  watcher.on('error', events.onError)
  return { isDeep: !isLinux, close: () => watcher.close() }
}

export function isMissing({ code }: NodeJS.ErrnoException): boolean {
  return code === 'ENOENT' || code === 'ENOTDIR'
}

export function nullIfMissing(error: NodeJS.ErrnoException): null {
  if (isMissing(error)) return null
  throw error
}
