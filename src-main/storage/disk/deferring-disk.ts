import { Lock } from '../../../src-shared/basics/lock.ts'
import { type Disk, type DiskEntry, DiskFailed } from './disk.ts'
import { ifThere, isTransient, unlessTransient, writeAll } from './durable.ts'
import { OverlayDisk } from './overlay-disk.ts'

/** Beyond this, memory counts as full too. */
export const deferredBytesMax = 64 * 1024 * 1024

type Change = (disk: Disk) => Promise<void>

/**
 * Between `defer` and `stopDeferring`, the first change in one directory that finds no space waits in memory,
 * and so do all after it. They are stored in their order, so the disk is always as a crash at some earlier moment would have left it.
 */
export class DeferringDisk implements Disk {
  readonly #underlying: Disk
  readonly #refused: (name: string) => void
  readonly #deferred: Change[] = []
  #deferredBytes = 0
  /** Null while nothing waits. */
  #overlay: OverlayDisk | null = null
  /** Null: no change is deferred any more. */
  #dir: string | null = null
  #lockedDir = ''
  readonly #lock = new Lock()

  /** `refused`: a write has failed for lack of space. */
  constructor(underlying: Disk, refused: (name: string) => void) {
    this.#underlying = underlying
    this.#refused = refused
  }

  /** Both are at the root. Writes to `lockedDir` are refused meanwhile. */
  defer(dir: string, lockedDir: string): void {
    this.#lockedDir = lockedDir
    this.#dir = dir
  }

  /** Stores the changes that wait, as far as there is space. */
  async flush(): Promise<void> {
    while (await this.#lock.run(() => this.#storeNext()));
  }

  /** False: changes still wait, and so it goes on. */
  stopDeferring(): Promise<boolean> {
    return this.#lock.run(async () => {
      if (this.#overlay === null) this.#dir = null
      return this.#dir === null
    })
  }

  read(name: string, from: number, to: number, into?: Uint8Array): Promise<Uint8Array> {
    return this.#shown.read(name, from, to, into)
  }

  names(dir: string): Promise<readonly string[]> {
    return this.#shown.names(dir)
  }

  list(dir: string): Promise<readonly DiskEntry[]> {
    return this.#shown.list(dir)
  }

  async write(name: string, at: number, bytes: Uint8Array): Promise<number> {
    if (!this.#defers(name)) return this.#writeNow(name, at, bytes)
    // The caller may reuse its buffer.
    const copy = new Uint8Array(bytes)
    await this.#change(name, (disk) => writeAll(disk, name, at, copy), copy.length)
    return copy.length
  }

  sync(name: string): Promise<void> {
    return this.#change(name, (disk) => disk.sync(name))
  }

  rename(from: string, to: string): Promise<void> {
    return this.#change(from, (disk) => disk.rename(from, to))
  }

  truncate(name: string, size: number): Promise<void> {
    return this.#change(name, (disk) => disk.truncate(name, size))
  }

  remove(name: string): Promise<void> {
    return this.#change(name, (disk) => disk.remove(name))
  }

  makeDir(dir: string): Promise<void> {
    return this.#change(dir, (disk) => disk.makeDir(dir))
  }

  syncDir(dir: string): Promise<void> {
    return this.#change(dir, (disk) => ifThere(disk.syncDir(dir)))
  }

  get #shown(): Disk {
    return this.#overlay ?? this.#underlying
  }

  #defers(path: string): boolean {
    return path.split('/', 1)[0] === this.#dir
  }

  async #writeNow(name: string, at: number, bytes: Uint8Array): Promise<number> {
    if (this.#dir !== null && name.startsWith(`${this.#lockedDir}/`)) throw full(name)
    try {
      const count = await this.#underlying.write(name, at, bytes)
      if (count < bytes.length) this.#refused(name)
      return count
    } catch (error) {
      if (isTransient(error)) this.#refused(name)
      throw error
    }
  }

  #change(path: string, change: Change, bytes = 0): Promise<void> {
    if (!this.#defers(path)) return change(this.#underlying)
    return this.#lock.run(async () => {
      if (!this.#defers(path)) return change(this.#underlying)
      if (this.#overlay === null && (await unlessTransient(change(this.#underlying)))) return
      if (this.#deferredBytes + bytes > deferredBytesMax) throw full(path)
      const overlay = this.#overlay ?? new OverlayDisk(this.#underlying)
      await change(overlay)
      this.#overlay = overlay
      this.#deferred.push(change)
      this.#deferredBytes += bytes
    })
  }

  /** False: there is no change, or no space. */
  async #storeNext(): Promise<boolean> {
    const [change] = this.#deferred
    if (change === undefined || !(await unlessTransient(change(this.#underlying)))) return false
    this.#deferred.shift()
    if (this.#deferred.length === 0) {
      this.#overlay = null
      this.#deferredBytes = 0
    }
    return true
  }
}

function full(name: string): DiskFailed {
  return new DiskFailed('full', name, 'the storage is full')
}
