import { z } from 'zod'
import { readJson, writeJson } from '../../../src-shared/base/json.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import {
  makeDurableDir,
  readSmallFile,
  replaceFile,
  SyncFailed,
} from '../../storage/disk/durable.ts'

/** Holds these lists, and one numbered file for each attachment's name that is not committed yet. */
export const namesDir = 'names'

export interface StoredListPorts {
  /** The membership's directory. */
  readonly disk: Disk
  readonly log: Log
  /** The directory may belong to another membership by now. */
  isClosed(): boolean
}

/** A short list in one file of the membership: `{"version": 1, "items": […]}`. */
export class StoredList<Item> {
  readonly #ports: StoredListPorts
  readonly #file: string
  readonly #schema: z.ZodType<Item>
  #items: readonly Item[] = []
  #queue: Promise<unknown>
  #opened: () => void = () => undefined
  #isOpen = false
  #isBroken = false

  constructor(ports: StoredListPorts, name: string, schema: z.ZodType<Item>) {
    this.#ports = ports
    this.#file = `${namesDir}/${name}`
    this.#schema = schema
    this.#queue = new Promise<void>((resolve) => {
      this.#opened = resolve
    })
  }

  /** What is durable. */
  get items(): readonly Item[] {
    return this.#items
  }

  get isOpen(): boolean {
    return this.#isOpen
  }

  async open(): Promise<void> {
    const bytes = await readSmallFile(this.#ports.disk, this.#file)
    if (bytes !== null) {
      const schema = z.object({ version: z.literal(1), items: z.array(this.#schema) })
      const read = schema.safeParse(readJson(bytes))
      if (read.success) this.#items = read.data.items
      else this.#ports.log.warn(`app: ${this.#file} cannot be read, and is ignored`)
    }
    this.#isOpen = true
    this.#opened()
  }

  /** Changes run in order, after `open`. Resolves to false, with the list unchanged, if the disk refuses. */
  update(change: (items: readonly Item[]) => readonly Item[]): Promise<boolean> {
    const done = this.#queue.then(() => this.#write(change(this.#items)))
    this.#queue = done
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
      await replaceFile(disk, this.#file, writeJson({ version: 1, items }))
    } catch (error) {
      this.#isBroken = error instanceof SyncFailed
      log.warn(`app: ${this.#file}: ${String(error)}`)
      return false
    }
    this.#items = items
    return true
  }
}
