/** A `Disk` that stores its files encrypted on another one. Nothing else may change those while it is in use. */
import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import type { Disk, DiskEntry } from '../disk/disk.ts'
import { isMissing, temporarySuffix } from '../disk/durable.ts'
import { markName } from '../wal/mark-file.ts'
import { reserveName } from '../wal/reserve.ts'
import { scanFile, sizeByLastFrame } from './scan.ts'
import { SealedFile, type SealedFilePorts } from './sealed-file.ts'
import { type SealedNames, sealedNames } from './sealed-names.ts'

/** The frames of so many files are remembered. Any other file is scanned when it is next used. */
export const indexedFilesMax = 1_024

/** They hold no words. The mark is overwritten in place, and the reserve must free as many bytes as it has. */
const plainNames = [markName, reserveName].flatMap((name) => [name, name + temporarySuffix])

function isPlain(name: string): boolean {
  return plainNames.some((plain) => name === plain || name.endsWith(`/${plain}`))
}

interface Slot {
  readonly lock: Lock
  /** The calls that run or wait. */
  users: number
  file: SealedFile | null
}

export class SealedDisk implements Disk {
  readonly #ports: SealedFilePorts
  readonly #disk: Disk
  readonly #names: SealedNames
  /** By name, the least recently used first. */
  readonly #slots = new Map<string, Slot>()

  /** `dataKey` must be the right one: with another, every file looks damaged [LK4]. */
  constructor(disk: Disk, dataKey: Uint8Array, random: Random) {
    this.#ports = { disk, dataKey, random }
    this.#disk = disk
    this.#names = sealedNames(dataKey)
  }

  read(name: string, from: number, to: number, into?: Uint8Array): Promise<Uint8Array> {
    // An empty read only asks whether the file is there.
    if (isPlain(name) || from >= to) return this.#disk.read(this.#names.seal(name), from, to, into)
    return this.#inTurn(name, async (slot) => {
      const bytes = await (await this.#open(slot, name)).read(from, to, into)
      // As other disks give it: the `slice` of a `Buffer` is no copy.
      return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length)
    })
  }

  write(name: string, at: number, bytes: Uint8Array): Promise<number> {
    const stored = this.#names.seal(name)
    if (isPlain(name)) return this.#disk.write(stored, at, bytes)
    return this.#inTurn(name, async (slot) => {
      const file = await this.#open(slot, name).catch(async (cause: unknown) => {
        if (!isMissing(cause)) throw cause
        await this.#disk.write(stored, 0, new Uint8Array(0))
        return this.#open(slot, name)
      })
      return file.write(at, bytes)
    })
  }

  truncate(name: string, size: number): Promise<void> {
    if (isPlain(name)) return this.#disk.truncate(this.#names.seal(name), size)
    return this.#inTurn(name, async (slot) => (await this.#open(slot, name)).truncate(size))
  }

  sync(name: string): Promise<void> {
    return this.#disk.sync(this.#names.seal(name))
  }

  async rename(from: string, to: string): Promise<void> {
    const move = async (): Promise<void> => {
      try {
        await this.#disk.rename(this.#names.seal(from), this.#names.seal(to))
      } finally {
        // Both may be directories.
        for (const [name, slot] of this.#slots)
          if (isWithin(name, from) || isWithin(name, to)) slot.file = null
      }
    }
    // In one order, so that two renames cannot wait for each other.
    const [first = from, second] = [...new Set([from, to])].sort()
    await this.#inTurn(first, () => (second === undefined ? move() : this.#inTurn(second, move)))
  }

  remove(name: string): Promise<void> {
    return this.#inTurn(name, (slot) => {
      slot.file = null
      return this.#disk.remove(this.#names.seal(name))
    })
  }

  async names(dir: string): Promise<readonly string[]> {
    const stored = await this.#disk.names(this.#names.seal(dir))
    return stored.map(this.#names.open).sort(compareCodeUnits)
  }

  async list(dir: string): Promise<readonly DiskEntry[]> {
    const entries: DiskEntry[] = []
    for (const stored of await this.#disk.list(this.#names.seal(dir))) {
      const name = this.#names.open(stored.name)
      const path = dir === '' ? name : `${dir}/${name}`
      const isSealed = !name.endsWith('/') && !isPlain(path)
      const size = isSealed ? await this.#sizeOf(path, stored.size) : stored.size
      if (size !== null) entries.push({ name, size })
    }
    return entries.sort((a, b) => compareCodeUnits(a.name, b.name))
  }

  makeDir(dir: string): Promise<void> {
    return this.#disk.makeDir(this.#names.seal(dir))
  }

  syncDir(dir: string): Promise<void> {
    return this.#disk.syncDir(this.#names.seal(dir))
  }

  /** Null: it has been removed meanwhile. */
  #sizeOf(name: string, storedSize: number): Promise<number | null> {
    const stored = { name: this.#names.seal(name), size: storedSize }
    return this.#inTurn(
      name,
      async (slot) =>
        slot.file?.size ??
        (await sizeByLastFrame(this.#disk, stored, this.#ports.dataKey)) ??
        (await this.#open(slot, name)).size,
    ).catch((cause: unknown) => {
      if (isMissing(cause)) return null
      throw cause
    })
  }

  async #open(slot: Slot, name: string): Promise<SealedFile> {
    if (slot.file !== null) return slot.file
    const stored = this.#names.seal(name)
    const scanned = await scanFile(this.#disk, stored, this.#ports.dataKey)
    slot.file = new SealedFile(this.#ports, stored, scanned)
    return slot.file
  }

  /** The calls for one file run in the order in which they were made. */
  #inTurn<T>(name: string, call: (slot: Slot) => Promise<T>): Promise<T> {
    const slot = this.#slots.get(name) ?? { lock: new Lock(), users: 0, file: null }
    this.#slots.delete(name)
    this.#slots.set(name, slot)
    slot.users += 1
    return slot.lock.run(async () => {
      try {
        return await call(slot)
      } catch (cause) {
        // What a failed call has done is unknown.
        slot.file = null
        throw cause
      } finally {
        slot.users -= 1
        if (slot.users === 0 && slot.file === null) this.#slots.delete(name)
        this.#forgetOldest()
      }
    })
  }

  #forgetOldest(): void {
    for (const [name, { users }] of this.#slots) {
      if (this.#slots.size <= indexedFilesMax) return
      if (users === 0) this.#slots.delete(name)
    }
  }
}

function isWithin(name: string, path: string): boolean {
  return name === path || name.startsWith(`${path}/`)
}
