/** The mirror's folder, which other programs use too. A file is replaced or removed only if it is still what Quire expects. */

import { join, posix } from 'node:path'
import { folderOf } from '../../../src-shared/basics/paths.ts'
import { causeOf, type Text } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { nameKey } from '../../../src-shared/markdown/paths.ts'
import { isLeftOut, isSystemFolder, manifestName } from '../../../src-shared/notes/file-names.ts'
import { hashOf, sha256 } from '../../storage/contents/content-file.ts'
import { retryWhileBusy } from '../../storage/host/busy-retry.ts'
import { ignoreFileProblem, MirrorError, onlyInCloud, Unreadable } from './errors.ts'
import {
  type Bytes,
  type FileStats,
  type FileSystem,
  isMissing,
  nullIfMissing,
  type Watch,
  type WatchEvents,
} from './file-system.ts'

/** Holds each device's mark, and a folder with its staged and kept files. Without the mark, the folder counts as unplugged. */
export const metaDir = '.quire-mirror'
/** A device's backups, or a copy of them. */
const backupSetName = /^quire-backups-[0-9a-f]{8}/
/** What editors and downloads leave for a moment. */
const temporaryName = /(?:~|\.(?:tmp|swp|swx|bak|part|crdownload))$|^~\$|^#.*#$|^4913$/i
/** Before macOS 14, iCloud replaces a file that is only in the cloud with this hidden one. */
const stubName = /^\.(.+)\.icloud$/

/** FAT rounds a file's time to two seconds, and a copy that keeps the time may lose a millisecond anywhere. */
export const timeStepMs = 2_000

/** Called for each entry that a listing skips, other than hidden, temporary and system files. `isError`: it is unreadable, and may hold notes. */
export type OnLeftOut = (path: string, reason: Text, isError: boolean) => void

export interface FoundFile {
  readonly stamp: string
  readonly size: number
  readonly modifiedAt: string
  /** The same for two names of one file, and after a move; null where the file system has none. */
  readonly inode: string | null
}

export interface Staged extends FoundFile {
  readonly path: string
}

/** Paths are relative to the folder, with `/`. Reading rejects with `Unreadable`. */
export class MirrorFolder {
  readonly root: string
  /** This device's own. Another tool may copy it into another device's mirror. */
  readonly ownDir: string
  readonly #files: FileSystem
  readonly #mark: string

  constructor(files: FileSystem, root: string, install: string) {
    this.root = root
    this.ownDir = `${metaDir}/${install}`
    this.#files = files
    this.#mark = `${metaDir}/device-${install}`
  }

  /** What this device's mark holds. It tells the folder from another one, wherever it is moved. Null: there is no mark. */
  async token(): Promise<string | null> {
    return (await this.readIfThere(this.#mark))?.toString() ?? null
  }

  /** Creates the folder and marks it. Returns the id of its file system. */
  async claim(token: string): Promise<number> {
    await this.#files.makeFolder(join(this.root, this.ownDir), true)
    await this.#files.write(join(this.root, metaDir, '.gitignore'), Buffer.from('*\n'))
    if ((await this.token()) !== token)
      await this.#files.write(join(this.root, this.#mark), Buffer.from(token))
    return (await this.#files.stat(this.root)).dev
  }

  /** An emptied folder is marked again. The mount point of an unplugged disk is on another file system, and stays empty. */
  async ensureAvailable(fileSystem: number, token: string): Promise<void> {
    if ((await this.#lstat(this.#mark)) !== null) return this.#makeFolders(this.ownDir)
    if ((await this.#files.stat(this.root).catch(nullIfMissing))?.dev !== fileSystem) {
      throw new MirrorError(
        message('mirror.unavailable', '{folder} isn’t available. Is its disk connected?', {
          folder: this.root,
        }),
      )
    }
    await this.claim(token)
  }

  /** The paths of the ordinary files. Links are not followed. `enter` is called before each folder is listed. */
  async *paths(
    onLeftOut: OnLeftOut,
    enter?: (dir: string) => Promise<void>,
    dir = '',
  ): AsyncGenerator<string> {
    await enter?.(dir)
    const leaveOut = (error: Unreadable): null => {
      onLeftOut(error.path, causeOf(error), true)
      return null
    }
    const listing = this.#files.list(join(this.root, dir))
    const entries = await (dir === ''
      ? listing.catch(nullIfMissing)
      : reading(dir, listing).catch(leaveOut))
    const names = new Set(entries?.map(({ name }) => name))
    for (const entry of entries ?? []) {
      const stubbed = stubName.exec(entry.name)?.[1]
      const name = stubbed === undefined || names.has(stubbed) ? entry.name : stubbed
      const path = posix.join(dir, name)
      if (isIgnoredName(name)) continue
      // Windows lists a cloud placeholder as a link.
      const type = entry.isSymbolicLink() ? await this.#lstat(path).catch(leaveOut) : entry
      if (type?.isDirectory()) yield* this.paths(onLeftOut, enter, path)
      else if (isIgnored(path)) continue
      else if (name !== entry.name) onLeftOut(path, onlyInCloud, true)
      else if (type?.isFile()) yield path
      else if (type !== null)
        onLeftOut(path, message('mirror.not-file', 'It is a link or a special file.'), false)
    }
  }

  /** Changes when another folder takes its place. */
  async identityOf(dir: string): Promise<string> {
    const { dev, ino, birthtimeMs } = await this.#files.stat(join(this.root, dir))
    return `${dev} ${ino} ${birthtimeMs}`
  }

  watch(dir: string, events: WatchEvents): Promise<Watch | null> {
    return this.#files.watch(join(this.root, dir), {
      ...events,
      onChange: (path, isInPlace) => events.onChange(posix.join(dir, path), isInPlace),
    })
  }

  /** [I3] Whether no folder around the path is a link. */
  async isReachable(path: string): Promise<boolean> {
    const dir = posix.dirname(path)
    return (
      dir === '.' || ((await this.#lstat(dir))?.isDirectory() === true && this.isReachable(dir))
    )
  }

  async names(dir: string): Promise<readonly string[]> {
    const entries = await reading(dir, this.#files.list(join(this.root, dir)))
    return entries?.map(({ name }) => name) ?? []
  }

  /** Null: no ordinary file is there. */
  async find(path: string): Promise<FoundFile | null> {
    const found = await this.#lstat(path)
    return found?.isFile() ? foundFile(found) : null
  }

  readIfThere(path: string): Promise<Buffer | null> {
    const read = () => this.#files.read(join(this.root, path))
    return reading(path, retryWhileBusy(read))
  }

  async *stream(path: string): AsyncIterable<Uint8Array> {
    try {
      yield* this.#files.stream(join(this.root, path))
    } catch (cause) {
      const error = cause as NodeJS.ErrnoException
      throw isMissing(error) ? error : new Unreadable(path, error)
    }
  }

  hash(path: string): Promise<string> {
    return hashOf(this.stream(path))
  }

  /** Writes the next content of `target` durably, out of sight. */
  async stage(target: string, hash: string, bytes: Bytes, modifiedAt: Date): Promise<Staged> {
    const path = `${this.ownDir}/${stagedName(target, hash)}`
    const file = join(this.root, path)
    try {
      const write = () => this.#files.write(file, bytes, modifiedAt)
      await (bytes instanceof Uint8Array ? retryWhileBusy(write) : write())
    } catch (error) {
      await this.discard(path)
      throw error
    }
    return { path, ...foundFile(await this.#files.lstat(file)) }
  }

  /** Lists the staged files once. The result tells whether a content of `target` is among them. */
  async listStaged(): Promise<(target: string, hash: string) => boolean> {
    const names = await Promise.all(this.#stagingDirs.map((dir) => this.names(dir)))
    const staged = new Set(names.flat().filter((name) => name.endsWith('.tmp')))
    return (target, hash) => staged.size > 0 && staged.has(stagedName(target, hash))
  }

  /** What a sync client holds stays until the next time. */
  async clearStaged(): Promise<void> {
    for (const dir of this.#stagingDirs) {
      for (const name of await this.names(dir))
        if (name.endsWith('.tmp')) await this.discard(`${dir}/${name}`).catch(ignoreFileProblem)
    }
  }

  /** Records of version 1 staged their files beside the mark. */
  get #stagingDirs(): readonly string[] {
    return [this.ownDir, metaDir]
  }

  /**
   * Puts the staged file in place. False if the file there is no longer the one that was `replaced`. That one lives on at `keptAt`,
   * where a program that has it open still writes to it.
   */
  async install(
    staged: Staged,
    path: string,
    replaced: { readonly stamp: string; readonly keptAt: string } | null,
  ): Promise<boolean> {
    const target = join(this.root, path)
    await this.#makeFolders(posix.dirname(path))
    let kept = replaced === null ? null : join(this.root, replaced.keptAt)
    return this.#ifStill(path, replaced?.stamp ?? null, () => {
      if (kept !== null) this.#keep(target, kept)
      kept = null // A busy file is tried again.
      this.#files.renameSync(join(this.root, staged.path), target)
    })
  }

  /** With a hard link the path never lacks a file. FAT and some shares have none. */
  #keep(target: string, kept: string): void {
    try {
      this.#files.linkSync(target, kept)
    } catch {
      this.#files.renameSync(target, kept)
    }
  }

  /** Also removes the folders that it leaves empty. False if the file no longer has the stamp. */
  async move(path: string, stamp: string, to: string): Promise<boolean> {
    const rename = () => this.#files.renameSync(join(this.root, path), join(this.root, to))
    if (!(await this.#ifStill(path, stamp, rename))) return false
    try {
      for (
        let dir = posix.dirname(path);
        !['.', this.ownDir].includes(dir);
        dir = posix.dirname(dir)
      )
        await this.#files.removeFolder(join(this.root, dir))
    } catch {
      // It is not empty.
    }
    return true
  }

  /** Writes one of Quire's hidden files in place. */
  async writeHidden(path: string, bytes: Uint8Array): Promise<void> {
    if ((await this.#lstat(path))?.isFile() === false) return // [I3]
    await this.#files.write(join(this.root, path), bytes)
  }

  /** Deletes one of Quire's hidden files for good, unless its stamp differs from a given one. */
  async discard(path: string, stamp?: string): Promise<boolean> {
    const expected = stamp ?? (await this.find(path))?.stamp
    const unlink = () => this.#files.unlinkSync(join(this.root, path))
    return expected !== undefined && this.#ifStill(path, expected, unlink)
  }

  #ifStill(path: string, expected: string | null, action: () => void): Promise<boolean> {
    return retryWhileBusy(async () => {
      const found = this.#files.lstatSync(join(this.root, path))
      if ((found === undefined ? null : stampOf(found)) !== expected) return false
      action()
      return true
    })
  }

  /** One at a time, so that the root is never created and no link leads out of it. */
  async #makeFolders(dir: string): Promise<void> {
    if (dir === '.') return
    await this.#makeFolders(posix.dirname(dir))
    const found = await this.#lstat(dir)
    if (found === null) await this.#files.makeFolder(join(this.root, dir))
    else if (!found.isDirectory())
      throw new MirrorError(
        message('mirror.not-folder', '“{dir}” is a file or a link, not a folder.', { dir }),
      )
  }

  #lstat(path: string): Promise<FileStats | null> {
    return reading(path, this.#files.lstat(join(this.root, path)))
  }
}

/** Whether a listing passes over a file at this path. */
export function isIgnored(path: string): boolean {
  const isTemporary = temporaryName.test(posix.basename(path))
  return (
    isTemporary || path === manifestName || isLeftOut(path) || path.split('/').some(isIgnoredName)
  )
}

export function isIgnoredName(name: string): boolean {
  return name.startsWith('.') || backupSetName.test(name) || isSystemFolder(name)
}

/** Whether the path or a folder around it is one of `keys`. */
export function isAmong(keys: ReadonlySet<string>, path: string): boolean {
  if (keys.size === 0 || path === '') return false
  return keys.has(nameKey(path)) || isAmong(keys, folderOf(path))
}

/** Null: nothing is at the path. */
function reading<T>(path: string, call: Promise<T>): Promise<T | null> {
  return call.catch((error: NodeJS.ErrnoException) => {
    if (isMissing(error)) return null
    throw new Unreadable(path, error)
  })
}

function stagedName(path: string, hash: string): string {
  return `${sha256(`${path}\n${hash}`)}.tmp`
}

function foundFile(stats: FileStats): FoundFile {
  const { size, mtimeMs, ino, birthtimeMs } = stats
  // Without a birth time, a number that was given again would pass for a move.
  const inode = ino === 0 || birthtimeMs === 0 ? null : `${ino} ${birthtimeMs}`
  return { stamp: stampOf(stats), size, modifiedAt: new Date(mtimeMs).toISOString(), inode }
}

function stampOf({ size, mtimeMs }: FileStats): string {
  return `${size} ${mtimeMs}`
}

/** The size and time in a stamp. Both are zero for the empty stamp of a file that must be read again. */
export function partsOf(stamp: string): { readonly size: number; readonly modifiedMs: number } {
  const [size = 0, modifiedMs = 0] = stamp.split(' ').map(Number)
  return { size, modifiedMs }
}
