/** The mirror's folder, which other programs use too. A file is replaced or removed only if it is still what Quire expects. */
import { createReadStream, lstatSync, renameSync, type Stats, unlinkSync } from 'node:fs'
import { lstat, mkdir, open, readdir, readFile, rm, rmdir, stat, writeFile } from 'node:fs/promises'
import { dirname, join, posix } from 'node:path'
import { type Text, TextError } from '../../src-shared/i18n/fields.ts'
import { message } from '../../src-shared/i18n/message.ts'
import { isLeftOut, isSystemFolder, manifestName } from '../../src-shared/notes/file-names.ts'
import { hashOf } from '../attachments/storage/content-file.ts'
import { retryWhileBusy } from '../host/busy-retry.ts'
import { sha256 } from './records.ts'

/** Holds the owner's mark and files that are being written. Without it, the folder counts as unplugged. */
const mirrorMetaDir = '.quire-mirror'
const ownerPrefix = 'device-'
/** What editors and downloads leave for a moment. */
const temporaryName = /(?:~|\.(?:tmp|swp|swx|bak|part|crdownload))$|^~\$|^#.*#$|^4913$/i

/** Its message is for the user. */
export class MirrorError extends TextError {
  override readonly name = 'MirrorError'
}

export function noAccess(code: string): Text {
  return message('mirror.no-access', 'The file can’t be accessed ({code}).', { code })
}

/** Told of what a listing passes over, other than hidden, temporary and system files. `isError`: it may hold notes. */
export type OnLeftOut = (path: string, reason: Text, isError: boolean) => void

export interface FoundFile {
  readonly stamp: string
  readonly size: number
  readonly modifiedAt: string
  /** The same for two names of one file, and after a move; null where the file system has none. */
  readonly inode: string | null
}

export interface Staged {
  readonly file: string
  readonly stamp: string
}

export class MirrorFolder {
  readonly root: string
  readonly #metaDir: string
  readonly #mark: string

  constructor(root: string, install: string) {
    this.root = root
    this.#metaDir = join(root, mirrorMetaDir)
    this.#mark = ownerPrefix + install
  }

  /** Creates the folder and marks it as this device's. Returns the id of its file system. */
  async claim(): Promise<number> {
    await mkdir(this.#metaDir, { recursive: true })
    const names = await readdir(this.#metaDir)
    if (names.some((name) => name.startsWith(ownerPrefix) && name !== this.#mark)) {
      throw new MirrorError(
        message(
          'mirror.other-device',
          'Another device keeps its mirror in {folder}. Choose another folder, or delete {ownDir} there.',
          { folder: this.root, ownDir: mirrorMetaDir },
        ),
      )
    }
    await writeFile(join(this.#metaDir, '.gitignore'), '*\n')
    await writeFile(join(this.#metaDir, this.#mark), '')
    return (await stat(this.root)).dev
  }

  /** An emptied folder is marked again. The mount point of an unplugged disk is on another file system, and stays empty. */
  async ensureAvailable(fileSystem: number): Promise<void> {
    if ((await lstatOrNull(join(this.#metaDir, this.#mark))) !== null) return
    if ((await stat(this.root).catch(nullIfMissing))?.dev !== fileSystem) {
      throw new MirrorError(
        message('mirror.unavailable', '{folder} isn’t available. Is its disk connected?', {
          folder: this.root,
        }),
      )
    }
    await this.claim()
  }

  /** The paths of the ordinary files. Links are not followed. */
  async *paths(onLeftOut: OnLeftOut, dir = ''): AsyncGenerator<string> {
    const entries = await readdir(join(this.root, dir), { withFileTypes: true }).catch(
      (error: NodeJS.ErrnoException) => {
        if (dir === '' || !isDenied(error)) return nullIfMissing(error)
        onLeftOut(dir, noAccess(error.code ?? ''), true)
        return null
      },
    )
    for (const entry of entries ?? []) {
      const { name } = entry
      const path = posix.join(dir, name)
      if (name.startsWith('.') || name.startsWith('quire-backups-') || isSystemFolder(name))
        continue
      // Windows lists a cloud placeholder as a link.
      const type = entry.isSymbolicLink() ? await lstatOrNull(join(this.root, path)) : entry
      if (type?.isDirectory()) yield* this.paths(onLeftOut, path)
      else if (isLeftOut(path) || path === manifestName || temporaryName.test(name)) continue
      else if (type?.isFile()) yield path
      else if (type !== null)
        onLeftOut(path, message('mirror.not-file', 'It is a link or a special file.'), false)
    }
  }

  /** Null: no ordinary file is there. */
  async find(path: string): Promise<FoundFile | null> {
    const found = await lstatOrNull(join(this.root, path))
    if (found === null || !found.isFile()) return null
    const inode = found.ino === 0 ? null : `${found.ino} ${found.birthtimeMs}`
    return { stamp: stampOf(found), size: found.size, modifiedAt: found.mtime.toISOString(), inode }
  }

  read(path: string): Promise<Buffer> {
    return retryWhileBusy(() => readFile(join(this.root, path)))
  }

  stream(path: string): AsyncIterable<Uint8Array> {
    return createReadStream(join(this.root, path))
  }

  hash(path: string): Promise<string> {
    return hashOf(this.stream(path))
  }

  /** Writes the next content of `path` durably, out of sight. */
  async stage(
    path: string,
    hash: string,
    bytes: Uint8Array | AsyncIterable<Uint8Array>,
    modifiedAt: Date,
  ): Promise<Staged> {
    const file = this.#stagedFile(path, hash)
    const handle = await retryWhileBusy(() => open(file, 'w'))
    try {
      await writeFile(handle, bytes)
      // Only a file's owner may set its time, and on some mounts that is another user.
      await handle.utimes(modifiedAt, modifiedAt).catch(() => undefined)
      await handle.sync()
    } catch (error) {
      await handle.close()
      await rm(file, { force: true })
      throw error
    }
    await handle.close()
    return { file, stamp: stampOf(await lstat(file)) }
  }

  async isStaged(path: string, hash: string): Promise<boolean> {
    return (await lstatOrNull(this.#stagedFile(path, hash))) !== null
  }

  async clearStaged(): Promise<void> {
    for (const name of await readdir(this.#metaDir))
      if (name.endsWith('.tmp')) await rm(join(this.#metaDir, name), { force: true })
  }

  /** Puts the staged file in place. False if the file there no longer has the stamp `expected` (null: there is none). */
  async install({ file }: Staged, path: string, expected: string | null): Promise<boolean> {
    const target = join(this.root, path)
    await this.#makeFolders(posix.dirname(path))
    return this.#ifStill(target, expected, () => renameSync(file, target))
  }

  /** Also removes the folders that it leaves empty. False if the file has changed. */
  async remove(path: string, expected: string): Promise<boolean> {
    const target = join(this.root, path)
    if (!(await this.#ifStill(target, expected, () => unlinkSync(target)))) return false
    try {
      for (let dir = dirname(target); dir !== this.root; dir = dirname(dir)) await rmdir(dir)
    } catch {
      // It is not empty.
    }
    return true
  }

  /** Checks and acts synchronously, which leaves another program only microseconds to come between. */
  #ifStill(target: string, expected: string | null, action: () => void): Promise<boolean> {
    return retryWhileBusy(async () => {
      const found = lstatSync(target, { throwIfNoEntry: false })
      if ((found === undefined ? null : stampOf(found)) !== expected) return false
      action()
      return true
    })
  }

  /** One at a time, so that the root is never created and no link leads out of it. */
  async #makeFolders(dir: string): Promise<void> {
    if (dir === '.') return
    await this.#makeFolders(posix.dirname(dir))
    const found = await lstatOrNull(join(this.root, dir))
    if (found === null) await mkdir(join(this.root, dir))
    else if (!found.isDirectory())
      throw new MirrorError(
        message('mirror.not-folder', '“{dir}” is a file or a link, not a folder.', { dir }),
      )
  }

  #stagedFile(path: string, hash: string): string {
    return join(this.#metaDir, `${sha256(`${path}\n${hash}`)}.tmp`)
  }
}

export function isDenied({ code }: NodeJS.ErrnoException): boolean {
  return code === 'EACCES' || code === 'EPERM'
}

function stampOf({ size, mtimeMs }: Stats): string {
  return `${size} ${mtimeMs}`
}

function lstatOrNull(path: string): Promise<Stats | null> {
  return lstat(path).catch(nullIfMissing)
}

function nullIfMissing(error: NodeJS.ErrnoException): null {
  if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return null
  throw error
}
