/**
 * What the desktop app's pages keep in local storage, while the collection is encrypted. Chromium would write it to its profile in
 * plain text [LK7]. Only the shell uses this, also while the device is locked.
 */

import { z } from 'zod'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { windowStorageName } from '../../core/data-dir/layout.ts'
import type { HostPorts } from '../../core/ports/host-ports.ts'
import { DiskFailed } from '../../storage/disk/disk.ts'
import {
  type JsonFile,
  readJsonFileOrNull,
  removeJsonFile,
  writeJsonFile,
} from '../../storage/disk/json-file.ts'

const schema = z.object({
  items: z.array(z.tuple([z.string(), z.string()])),
  /** What the user has added to the spell checker's dictionary. */
  words: z.array(z.string()),
})
export type WindowData = z.infer<typeof schema>

const file: JsonFile<WindowData> = { path: windowStorageName, version: 1, schema }

/** Changes within this time share a write, as in Chromium. A shorter one would store the editor's mark of a hang at each start. */
export const writeDelayMs = 5_000

type Ports = HostPorts<'disk' | 'clock' | 'log'>

/** A failing disk is never fatal here: the settings then last until the app quits. */
export class WindowStorage {
  readonly #ports: Ports
  readonly #turns = new Lock()
  #items = new Map<string, string>()
  #words: readonly string[] = []
  /** What the file holds, as JSON. Null: it has not been read, and so is never replaced. */
  #stored: string | null = null
  #cancelWrite: (() => void) | null = null
  #isClosed = false

  constructor(ports: Ports) {
    this.#ports = ports
  }

  get data(): WindowData {
    return { items: [...this.#items], words: [...this.#words] }
  }

  /** Reads the file, and lays `newer` over it. True: the file now holds both. */
  async open(newer: WindowData): Promise<boolean> {
    await this.#inTurn(async () => {
      this.#take(await readJsonFileOrNull(this.#ports.disk, file))
      this.#stored = JSON.stringify(this.data)
    })
    this.#take(newer)
    return this.#write()
  }

  /** Null removes the item. */
  set(key: string, value: string | null): void {
    if (value === null) this.#items.delete(key)
    else this.#items.set(key, value)
    if (!this.#isClosed)
      this.#cancelWrite ??= this.#ports.clock.after(writeDelayMs, () => void this.#write())
  }

  /** Forgets everything, and removes the file. */
  async remove(): Promise<void> {
    this.#items = new Map()
    this.#words = []
    await this.#inTurn(async () => {
      await removeJsonFile(this.#ports.disk, file)
      this.#stored = JSON.stringify(this.data)
    })
  }

  async close(): Promise<void> {
    const written = this.#write()
    this.#isClosed = true
    await written
  }

  #take(data: WindowData | null): void {
    this.#items = new Map([...this.#items, ...(data?.items ?? [])])
    this.#words = [...new Set([...this.#words, ...(data?.words ?? [])])]
  }

  async #write(): Promise<boolean> {
    this.#cancelWrite?.()
    this.#cancelWrite = null
    const isDone = await this.#inTurn(async () => {
      const { data } = this
      const text = JSON.stringify(data)
      if (this.#stored === null || this.#stored === text) return
      await writeJsonFile(this.#ports.disk, file, data)
      this.#stored = text
    })
    return isDone && this.#stored !== null
  }

  /** False: the disk has failed, or the device has given it up. */
  async #inTurn(work: () => Promise<void>): Promise<boolean> {
    if (this.#isClosed) return false
    try {
      await this.#turns.run(work)
      return true
    } catch (cause) {
      if (!(cause instanceof DiskFailed)) throw cause
      this.#ports.log.warn(`window storage: ${cause.message}`)
      return false
    }
  }
}
