import { fileNameOf, folderOf } from '../../../src-shared/basics/paths.ts'
import { type Disk, type DiskEntry, DiskFailed } from './disk.ts'
import { readWholeIfThere } from './durable.ts'

interface HeldFile {
  /** Has room to grow, which is all zeros. */
  bytes: Uint8Array
  size: number
}

/** Shows another disk with changes that stay in memory, so nothing is durable. It takes one change at a time. */
export class OverlayDisk implements Disk {
  readonly #underlying: Disk
  /** Each changed file, whole. Null: it was removed. */
  readonly #files = new Map<string, HeldFile | null>()
  readonly #dirs = new Set<string>()

  constructor(underlying: Disk) {
    this.#underlying = underlying
  }

  async read(name: string, from: number, to: number): Promise<Uint8Array> {
    if (!this.#files.has(name)) return this.#underlying.read(name, from, to)
    const { bytes, size } = await this.#existing(name)
    return bytes.slice(from, Math.min(to, size))
  }

  async write(name: string, at: number, bytes: Uint8Array): Promise<number> {
    const found = await this.#find(name)
    if (found === null) await this.#requireDirOf(name)
    const file = found ?? { bytes: new Uint8Array(0), size: 0 }
    resize(file, Math.max(file.size, at + bytes.length))
    file.bytes.set(bytes, at)
    this.#files.set(name, file)
    return bytes.length
  }

  async sync(name: string): Promise<void> {
    await this.read(name, 0, 0)
  }

  async rename(from: string, to: string): Promise<void> {
    const file = await this.#existing(from)
    await this.#requireDirOf(to)
    this.#files.set(from, null).set(to, file)
  }

  async truncate(name: string, size: number): Promise<void> {
    const file = await this.#existing(name)
    resize(file, size)
    this.#files.set(name, file)
  }

  async remove(name: string): Promise<void> {
    await this.read(name, 0, 0)
    this.#files.set(name, null)
  }

  async names(dir: string): Promise<readonly string[]> {
    return (await this.list(dir)).map(({ name }) => name)
  }

  async list(dir: string): Promise<readonly DiskEntry[]> {
    const sizes = new Map((await this.#underlying.list(dir)).map(({ name, size }) => [name, size]))
    for (const path of this.#dirs) if (folderOf(path) === dir) sizes.set(`${fileNameOf(path)}/`, 0)
    for (const [path, file] of this.#files) {
      if (folderOf(path) !== dir) continue
      if (file === null) sizes.delete(fileNameOf(path))
      else sizes.set(fileNameOf(path), file.size)
    }
    return [...sizes.keys()].sort().map((name) => ({ name, size: sizes.get(name) ?? 0 }))
  }

  async makeDir(dir: string): Promise<void> {
    for (let path = dir; path !== ''; path = folderOf(path)) this.#dirs.add(path)
  }

  async syncDir(): Promise<void> {}

  async #find(name: string): Promise<HeldFile | null> {
    const held = this.#files.get(name)
    if (held !== undefined) return held
    const bytes = await readWholeIfThere(this.#underlying, name)
    return bytes && { bytes: new Uint8Array(bytes), size: bytes.length }
  }

  async #existing(name: string): Promise<HeldFile> {
    const file = await this.#find(name)
    if (file === null) throw new DiskFailed('missing', name, 'there is no such file')
    return file
  }

  async #requireDirOf(name: string): Promise<void> {
    const dir = folderOf(name)
    if (dir === '' || (await this.names(folderOf(dir))).includes(`${fileNameOf(dir)}/`)) return
    throw new DiskFailed('missing', name, 'there is no such directory')
  }
}

function resize(file: HeldFile, size: number): void {
  if (size > file.bytes.length) {
    const larger = new Uint8Array(Math.max(size, 2 * file.bytes.length))
    larger.set(file.bytes)
    file.bytes = larger
  }
  file.bytes.fill(0, size, file.size)
  file.size = size
}
