import { z } from 'zod'
import type { Log } from '../../consensus/replica/ports.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import {
  makeDurableDir,
  removeForGood,
  SyncFailed,
  temporarySuffix,
} from '../../storage/disk/durable.ts'
import { type JsonFile, readJsonFile, writeJsonFile } from '../../storage/disk/json-file.ts'

/** Holds these lists, and one numbered file for each attachment's name that is not committed yet. */
export const namesDir = 'names'

export interface StoredListPorts {
  /** The membership's directory. */
  readonly disk: Disk
  readonly log: Log
  /** Nothing may be written after closing, because the directory may belong to another membership by then. */
  isClosed(): boolean
}

type ListFile<Item> = JsonFile<{ readonly items: readonly Item[] }>

/** `{"version": 1, "items": […]}` */
export function listFile<Item>(name: string, itemSchema: z.ZodType<Item>): ListFile<Item> {
  const schema = z.object({ items: z.array(itemSchema) })
  return { path: `${namesDir}/${name}`, version: 1, schema }
}

/** A short list that is stored as one JSON file in the membership's directory. Each change rewrites the file. */
export class StoredList<Item> {
  readonly #ports: StoredListPorts
  readonly #file: ListFile<Item>
  #items: readonly Item[] = []
  readonly #opened = Promise.withResolvers<void>()
  #queue: Promise<unknown> = this.#opened.promise
  #isOpen = false
  #isBroken = false

  constructor(ports: StoredListPorts, file: ListFile<Item>) {
    this.#ports = ports
    this.#file = file
  }

  /** The items that are durable. */
  get items(): readonly Item[] {
    return this.#items
  }

  get isOpen(): boolean {
    return this.#isOpen
  }

  async open(): Promise<void> {
    const read = await readJsonFile(this.#ports.disk, this.#file)
    if (read.ok) this.#items = read.value?.items ?? []
    else this.#ports.log.warn(`app: ${this.#file.path} cannot be read, and is ignored`)
    this.#isOpen = true
    this.#opened.resolve()
  }

  /** Changes run in order, after `open`. Resolves to false, with the list unchanged, if the disk refuses. */
  update(change: (items: readonly Item[]) => readonly Item[]): Promise<boolean> {
    const done = this.#queue.then(() => this.#write(change(this.#items)))
    this.#queue = done
    return done
  }

  /** Removes what an interrupted write has left, which may hold deleted words. Rejects as the disk does. */
  removeUnfinished(): Promise<void> {
    const { disk, isClosed } = this.#ports
    const path = this.#file.path + temporarySuffix
    const done = this.#queue.then(() => (isClosed() ? undefined : removeForGood(disk, path)))
    this.#queue = done.catch(() => undefined)
    return done
  }

  /** Resolves when no write is under way. */
  async settled(): Promise<void> {
    if (this.#isOpen) await this.#queue
  }

  async #write(items: readonly Item[]): Promise<boolean> {
    const { disk, log, isClosed } = this.#ports
    if (this.#isBroken || isClosed()) return false
    try {
      await makeDurableDir(disk, namesDir)
      await writeJsonFile(disk, this.#file, { items })
    } catch (error) {
      this.#isBroken = error instanceof SyncFailed
      log.warn(`app: ${this.#file.path}: ${String(error)}`)
      return false
    }
    this.#items = items
    return true
  }
}
