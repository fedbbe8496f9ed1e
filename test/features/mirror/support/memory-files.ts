/** A file system in memory, with open files that outlive their names. */
import { posix, sep } from 'node:path'
import { MemoryWatches } from './memory-watches.ts'

/** `blind` ignores case. `exfat` does too, has no hard links, and numbers each spelling of a name differently. */
export type DiskKind = 'sensitive' | 'blind' | 'exfat'

export interface Inode {
  ino: number
  /** Null: a folder. */
  bytes: Buffer | null
  mtimeMs: number
  /** It is only in the cloud. `content`: reading or listing it fails. `all`: so does looking at it. */
  unreadable?: { readonly part: 'content' | 'all'; readonly code: string }
  /** When the mirror last got its bytes. */
  readAt?: number
}

const failure = (code: string) => Object.assign(new Error(code), { code })

/** The mirror uses the paths of the system: on Windows, with a drive and backslashes. */
const fromSystem = (path: string): string => path.replace(/^[A-Z]:/i, '').replaceAll(sep, '/')

export class MemoryFiles {
  readonly #entries = new Map<string, { path: string; inode: Inode }>()
  #inodes = 0
  #lastMs = 0
  /** Counts the changes made through `port`. */
  changes = 0
  /** Called before each call of `port`. It may throw, or change the files. */
  before: (call: string, path: string) => void = () => undefined
  /** As Windows lists cloud placeholders. */
  listsLinks = false
  /** The unreadable files that the mirror has replaced, moved or removed. */
  readonly harmed: string[] = []
  readonly watches = new MemoryWatches()
  readonly kind: DiskKind
  readonly #wallMs: () => number

  constructor(kind: DiskKind, wallMs: () => number) {
    this.kind = kind
    this.#wallMs = wallMs
    this.#entries.set('/', { path: '/', inode: this.#newInode(null) })
  }

  inode(path: string): Inode | undefined {
    return this.#entries.get(this.#key(path))?.inode
  }

  text(path: string): string | undefined {
    return this.inode(path)?.bytes?.toString()
  }

  /** The files below a folder, sorted. */
  paths(dir: string, withHidden = false): string[] {
    return [...this.#entries.values()]
      .filter(({ path, inode }) => inode.bytes !== null && path.startsWith(`${dir}/`))
      .map(({ path }) => path.slice(dir.length + 1))
      .filter((path) => withHidden || !/(^|\/)\./.test(path))
      .sort()
  }

  makeFolder(path: string): void {
    if (this.inode(path) !== undefined) return
    this.makeFolder(posix.dirname(path))
    this.#link(path, this.#newInode(null))
  }

  /** Writes in place, or creates the file and its folders. */
  save(path: string, content: string | Buffer, mtimeMs?: number): Inode {
    this.makeFolder(posix.dirname(path))
    const inode = this.inode(path) ?? this.#link(path, this.#newInode(Buffer.alloc(0)))
    this.rewrite(inode, content, mtimeMs)
    return inode
  }

  rewrite(inode: Inode, content: string | Buffer, mtimeMs?: number): void {
    this.#lastMs = Math.max(this.#lastMs + 0.01, this.#wallMs())
    inode.bytes = Buffer.from(content)
    inode.mtimeMs = mtimeMs ?? this.#lastMs
    if (this.watches.open.size === 0) return
    for (const each of this.#entries.values())
      if (each.inode === inode) this.#report(each.path, true)
  }

  rename(from: string, to: string): void {
    const below = `${this.#key(from)}/`
    const inode = this.#existing(from)
    const children = [...this.#entries].filter(([key]) => key.startsWith(below))
    this.#existing(posix.dirname(to))
    this.remove(from)
    this.#link(to, inode)
    for (const [, child] of children) this.#place(to + child.path.slice(from.length), child.inode)
  }

  remove(path: string): void {
    const key = this.#key(path)
    if (this.#entries.has(key)) this.#report(this.#entries.get(key).path)
    for (const each of [...this.#entries.keys()])
      if (each === key || each.startsWith(`${key}/`)) this.#entries.delete(each)
  }

  /** Makes all files and folders readable again. */
  download(): void {
    for (const { inode } of this.#entries.values()) inode.unreadable = undefined
  }

  /** What the mirror is given. After its process has died, every call fails. */
  port(isDead: () => boolean) {
    const sync =
      (call: string, work, isChange = false) =>
      (systemPath: string, ...args) => {
        const path = fromSystem(systemPath)
        if (!isDead()) this.before(call, path)
        if (isDead()) throw failure('EIO')
        const result = work(path, ...args)
        if (isChange) this.changes++
        return result
      }
    const later = (call: string, work, isChange = false) => {
      const now = sync(call, work, isChange)
      return async (path: string, ...args) => now(path, ...args)
    }
    const read = later('read', (path) => {
      const inode = this.#readable(path)
      inode.readAt = this.#wallMs()
      return inode.bytes
    })
    const put = later(
      'write',
      (path, bytes, at) => {
        this.#existing(posix.dirname(path))
        this.#touch(path)
        this.save(path, bytes, at?.getTime())
      },
      true,
    )
    return {
      stat: later('stat', (path) => this.#stats(path)),
      lstat: later('lstat', (path) => this.#stats(path)),
      list: later('list', (dir) => this.#list(dir)),
      read,
      async *stream(path: string) {
        yield await read(path)
      },
      async write(path: string, bytes, modifiedAt?: Date) {
        const chunks: Uint8Array[] = []
        for await (const chunk of bytes instanceof Uint8Array ? [bytes] : bytes) chunks.push(chunk)
        await put(path, Buffer.concat(chunks), modifiedAt)
      },
      makeFolder: later('makeFolder', (path) => this.makeFolder(path), true),
      removeFolder: later(
        'removeFolder',
        (path) => {
          if (this.#list(path).length > 0) throw failure('ENOTEMPTY')
          this.remove(path)
        },
        true,
      ),
      watch: async (dir: string, events) =>
        this.watches.add(this.#existing(fromSystem(dir)), events, isDead),
      lstatSync: sync('lstatSync', (path) => this.inode(path) && this.#stats(path)),
      linkSync: sync(
        'linkSync',
        (from, to) => {
          if (this.kind === 'exfat') throw failure('EPERM')
          this.#link(fromSystem(to), this.#existing(from))
        },
        true,
      ),
      renameSync: sync(
        'renameSync',
        (from, to) => {
          this.#touch(from, fromSystem(to))
          this.rename(from, fromSystem(to))
        },
        true,
      ),
      unlinkSync: sync(
        'unlinkSync',
        (path) => {
          this.#touch(path)
          this.remove(path)
        },
        true,
      ),
    }
  }

  #key(path: string): string {
    return this.kind === 'sensitive' ? path : path.toLowerCase()
  }

  #newInode(bytes: Buffer | null): Inode {
    return { ino: ++this.#inodes, bytes, mtimeMs: 0 }
  }

  #report(path: string, isInPlace = false): void {
    this.watches.report(path, isInPlace, (dir) => this.inode(dir))
  }

  #link(path: string, inode: Inode): Inode {
    this.#place(path, inode)
    this.#report(this.#entries.get(this.#key(path)).path)
    return inode
  }

  /** The folders keep their spelling. */
  #place(path: string, inode: Inode): void {
    const dir = this.#entries.get(this.#key(posix.dirname(path)))
    if (dir === undefined) throw failure('ENOENT')
    this.#entries.set(this.#key(path), { path: posix.join(dir.path, posix.basename(path)), inode })
  }

  #existing(path: string): Inode {
    const inode = this.inode(path)
    if (inode === undefined) throw failure('ENOENT')
    return inode
  }

  #readable(path: string): Inode {
    const inode = this.#existing(path)
    if (inode.unreadable) throw failure(inode.unreadable.code)
    return inode
  }

  /** A file may go to the cloud just after the mirror has compared its bytes. Hidden files are the mirror's own. */
  #touch(...paths: string[]): void {
    for (const path of paths.filter((each) => !each.includes('/.'))) {
      const inode = this.inode(path)
      if (inode?.unreadable && inode.readAt !== this.#wallMs()) this.harmed.push(path)
    }
  }

  #stats(path: string) {
    const { ino, bytes, mtimeMs, unreadable } = this.#existing(path)
    if (unreadable?.part === 'all') throw failure(unreadable.code)
    const isRespelled = this.kind === 'exfat' && this.#entries.get(this.#key(path))?.path !== path
    return {
      ino: isRespelled ? ino + 1e6 : ino,
      birthtimeMs: 1,
      dev: 1,
      size: bytes?.length ?? 0,
      mtimeMs,
      isFile: () => bytes !== null,
      isDirectory: () => bytes === null,
    }
  }

  #list(dir: string) {
    this.#readable(dir)
    return [...this.#entries]
      .filter(([key]) => key !== '/' && posix.dirname(key) === this.#key(dir))
      .map(([, { path, inode }]) => ({
        name: posix.basename(path),
        isFile: () => !this.listsLinks && inode.bytes !== null,
        isDirectory: () => !this.listsLinks && inode.bytes === null,
        isSymbolicLink: () => this.listsLinks,
      }))
  }
}
