import { z } from 'zod'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import { makeDurableDir, removeForGood, temporarySuffix } from '../../../storage/disk/durable.ts'
import { readJsonFile, removeJsonFile, writeJsonFile } from '../../../storage/disk/json-file.ts'
import type { HostPorts } from '../../ports/host-ports.ts'
import { shipmentSchema } from '../carrying/parcel-codec.ts'
import { listFile, namesDir } from '../stored-list.ts'

/** `index`: that of the note's last command before the replaced entries. `start`: the note's text there. */
const itemSchema = shipmentSchema.extend({ start: z.string() })

/** What the replaced entries did to one note, as parcels. */
export type OverwrittenNote = z.infer<typeof itemSchema>

export const overwrittenFile = listFile('overwritten.json', itemSchema)

export type OverwrittenFilePorts = HostPorts<'disk' | 'log'>

/** The stored list, oldest first. It is read on first use, and an empty list has no file. A call rejects if the disk fails. */
export class OverwrittenFile {
  readonly #ports: OverwrittenFilePorts
  readonly #lock = new Lock()
  #items: readonly OverwrittenNote[] | null = null

  constructor(ports: OverwrittenFilePorts) {
    this.#ports = ports
  }

  get isKnownEmpty(): boolean {
    return this.#items?.length === 0
  }

  read(): Promise<readonly OverwrittenNote[]> {
    return this.#lock.run(() => this.#load())
  }

  /** Skips those that it has, as when a write of the log is retried. */
  add(added: readonly OverwrittenNote[]): Promise<void> {
    const keyOf = ({ id, index, parcels }: OverwrittenNote): string =>
      JSON.stringify([id, index, parcels.map(({ command }) => command)])
    return this.#update((items) => {
      const known = new Set(items.map(keyOf))
      return [...items, ...added.filter((item) => !known.has(keyOf(item)))]
    })
  }

  remove(removed: ReadonlySet<OverwrittenNote>): Promise<void> {
    return this.#update((items) => items.filter((item) => !removed.has(item)))
  }

  /** Also removes what an interrupted write has left. */
  async erase(isDeleted: (item: OverwrittenNote) => boolean): Promise<void> {
    const { disk } = this.#ports
    await this.#lock.run(() => removeForGood(disk, overwrittenFile.path + temporarySuffix))
    await this.#update((items) => items.filter((item) => !isDeleted(item)))
  }

  settled(): Promise<void> {
    return this.#lock.settled()
  }

  #update(change: (items: readonly OverwrittenNote[]) => OverwrittenNote[]): Promise<void> {
    const { disk } = this.#ports
    return this.#lock.run(async () => {
      const before = await this.#load()
      const items = change(before)
      if (items.length === before.length) return
      await makeDurableDir(disk, namesDir)
      if (items.length === 0) await removeJsonFile(disk, overwrittenFile)
      else await writeJsonFile(disk, overwrittenFile, { items })
      this.#items = items
    })
  }

  async #load(): Promise<readonly OverwrittenNote[]> {
    if (this.#items !== null) return this.#items
    const { disk, log } = this.#ports
    const read = await readJsonFile(disk, overwrittenFile)
    if (!read.ok) log.error(`app: ${overwrittenFile.path} cannot be read, and is ignored`)
    this.#items = read.ok ? (read.value?.items ?? []) : []
    return this.#items
  }
}
