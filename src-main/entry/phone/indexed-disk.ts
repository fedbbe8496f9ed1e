import { type Disk, type DiskEntry, DiskFailed } from '../../storage/disk/disk.ts'
import { type Database, resultOf, type Stores } from './database.ts'

/** An append rewrites one block. Chromium stores a value of 64 KiB or more as a file of its own, which is slower. */
export const blockBytes = 32 * 1024

interface Entry {
  /** Stays when the file is renamed. */
  readonly id: string
  readonly size: number
}

const directory: Entry = { id: '', size: 0 }

/** A `Disk` on IndexedDB. Each call is one durable transaction, so a full quota fails a write, and never a sync. */
export class IndexedDisk implements Disk {
  readonly #database: Database

  constructor(database: Database) {
    this.#database = database
  }

  read(name: string, from: number, to: number): Promise<Uint8Array> {
    return this.#database.transact(name, 'readonly', async (stores) => {
      const { id, size } = await existing(stores, name)
      const bytes = new Uint8Array(Math.max(0, Math.min(to, size) - from))
      if (bytes.length === 0) return bytes
      const first = blockOf(from)
      const last = blockOf(from + bytes.length - 1)
      const range = IDBKeyRange.bound([id, first], [id, last])
      const blocks = await resultOf<Uint8Array[]>(stores.blocks.getAll(range))
      // Reading the keys takes a second pass over the blocks.
      const hasHoles = blocks.length <= last - first
      const keys = hasHoles ? await resultOf(stores.blocks.getAllKeys(range)) : null
      for (const [index, block] of blocks.entries()) {
        const number = keys === null ? first + index : (keys[index] as [string, number])[1]
        copyOverlap(block, number * blockBytes, bytes, from)
      }
      return bytes
    })
  }

  write(name: string, at: number, bytes: Uint8Array): Promise<number> {
    return this.#database.transact(name, 'readwrite', async (stores) => {
      const { id, size } = (await entryOf(stores, name)) ?? (await newEntry(stores, name))
      const end = at + bytes.length
      for (let number = blockOf(at); Math.max(at, number * blockBytes) < end; number++) {
        const start = number * blockBytes
        const isReplaced = start >= size || (at <= start && end >= start + blockBytes)
        const before = isReplaced
          ? undefined
          : await resultOf<Uint8Array | undefined>(stores.blocks.get([id, number]))
        // Always a buffer of its own: IndexedDB would store all that lies behind a view.
        const block = new Uint8Array(
          Math.max(before?.length ?? 0, Math.min(blockBytes, end - start)),
        )
        if (before !== undefined) block.set(before)
        copyOverlap(bytes, at, block, start)
        stores.blocks.put(block, [id, number])
      }
      stores.entries.put({ id, size: bytes.length === 0 ? size : Math.max(size, end) }, keyOf(name))
      return bytes.length
    })
  }

  async sync(name: string): Promise<void> {
    await this.#database.transact(name, 'readonly', (stores) => existing(stores, name))
  }

  /** Of a file. */
  rename(from: string, to: string): Promise<void> {
    return this.#database.transact(from, 'readwrite', async (stores) => {
      const entry = await existing(stores, from)
      const replaced = (await entryOf(stores, to)) ?? (await newEntry(stores, to))
      if (replaced.id !== entry.id) stores.blocks.delete(blocksFrom(replaced, 0))
      stores.entries.delete(keyOf(from))
      stores.entries.put(entry, keyOf(to))
    })
  }

  truncate(name: string, size: number): Promise<void> {
    return this.#database.transact(name, 'readwrite', async (stores) => {
      const entry = await existing(stores, name)
      const last = [entry.id, blockOf(size)]
      const block = await resultOf<Uint8Array | undefined>(stores.blocks.get(last))
      stores.blocks.delete(blocksFrom(entry, blockOf(size)))
      if (block !== undefined) stores.blocks.put(block.slice(0, size % blockBytes), last)
      stores.entries.put({ ...entry, size }, keyOf(name))
    })
  }

  remove(name: string): Promise<void> {
    return this.#database.transact(name, 'readwrite', async (stores) => {
      stores.blocks.delete(blocksFrom(await existing(stores, name), 0))
      stores.entries.delete(keyOf(name))
    })
  }

  names(dir: string): Promise<readonly string[]> {
    return this.#database.transact(dir, 'readonly', (stores) => namesIn(stores, dir))
  }

  list(dir: string): Promise<readonly DiskEntry[]> {
    return this.#database.transact(dir, 'readonly', async (stores) => {
      const [names, entries] = await Promise.all([
        namesIn(stores, dir),
        resultOf<Entry[]>(stores.entries.getAll(within(dir))),
      ])
      return names.map((name, index) => ({ name, size: entries[index]?.size ?? 0 }))
    })
  }

  makeDir(dir: string): Promise<void> {
    return this.#database.transact(dir, 'readwrite', async (stores) => {
      for (let path = dir; !(await isDirectory(stores, path)); path = keyOf(path)[0]) {
        stores.entries.put(directory, directoryKey(path))
      }
    })
  }

  async syncDir(): Promise<void> {}
}

function keyOf(path: string): [string, string] {
  const slash = path.lastIndexOf('/')
  return [path.slice(0, Math.max(0, slash)), path.slice(slash + 1)]
}

function directoryKey(dir: string): [string, string] {
  const [parent, name] = keyOf(dir)
  return [parent, `${name}/`]
}

/** An array sorts after all strings and numbers. */
function within(dir: string): IDBKeyRange {
  return IDBKeyRange.bound([dir], [dir, []])
}

function blocksFrom({ id }: Entry, number: number): IDBKeyRange {
  return IDBKeyRange.bound([id, number], [id, []])
}

function blockOf(offset: number): number {
  return Math.floor(offset / blockBytes)
}

/** Both arrays are parts of one file, which start at these offsets. */
function copyOverlap(
  given: Uint8Array,
  givenAt: number,
  target: Uint8Array,
  targetAt: number,
): void {
  const start = Math.max(givenAt, targetAt)
  const end = Math.min(givenAt + given.length, targetAt + target.length)
  if (start < end) target.set(given.subarray(start - givenAt, end - givenAt), start - targetAt)
}

async function namesIn({ entries }: Stores, dir: string): Promise<string[]> {
  const keys = await resultOf(entries.getAllKeys(within(dir)))
  return keys.map((key) => (key as [string, string])[1])
}

async function isDirectory({ entries }: Stores, dir: string): Promise<boolean> {
  return dir === '' || (await resultOf(entries.get(directoryKey(dir)))) !== undefined
}

function entryOf({ entries }: Stores, name: string): Promise<Entry | undefined> {
  return resultOf(entries.get(keyOf(name)))
}

async function existing(stores: Stores, name: string): Promise<Entry> {
  const entry = await entryOf(stores, name)
  if (entry === undefined) throw new DiskFailed('missing', name, 'there is no such file')
  return entry
}

/** It is not stored yet. */
async function newEntry(stores: Stores, name: string): Promise<Entry> {
  if (!(await isDirectory(stores, keyOf(name)[0])))
    throw new DiskFailed('missing', name, 'there is no such directory')
  return { id: crypto.getRandomValues(new Uint8Array(12)).toHex(), size: 0 }
}
