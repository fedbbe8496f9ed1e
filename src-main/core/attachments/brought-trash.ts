import { z } from 'zod'
import { fileKey, type NamedFile } from '../../../src-shared/files/file.ts'
import { listFile, StoredList } from '../notes/stored-list.ts'
import { proposeCommand } from './file-commands.ts'
import { proposeAgainMs, type QueuePorts } from './naming-ports.ts'

const itemSchema = z.object({ source: z.string(), path: z.string(), hash: z.string() })
type Item = z.infer<typeof itemSchema>

/** Bounds the proposals of one round. */
const marksPerRound = 100

export const broughtTrashFile = listFile('brought-trash.json', itemSchema)

/** Files that were in the trash when this device joined. The group adds every file as active, so they are trashed afterwards. */
export class BroughtTrash {
  readonly #ports: QueuePorts
  readonly #list: StoredList<Item>
  #roundAt = Number.NEGATIVE_INFINITY

  constructor(ports: QueuePorts) {
    this.#ports = ports
    this.#list = new StoredList(ports, broughtTrashFile)
  }

  open(): Promise<void> {
    return this.#list.open()
  }

  /** Call once their additions are durable. */
  async add(files: readonly NamedFile[]): Promise<void> {
    const added = files.map(({ source, path, hash }) => ({ source, path, hash }))
    if (added.length > 0) await this.#list.update((items) => [...items, ...added])
  }

  has(file: NamedFile): boolean {
    return this.#list.items.some(
      (item) => item.hash === file.hash && fileKey(item) === fileKey(file),
    )
  }

  /** Call after files have been added, so that they need not wait for the next round. */
  hurry(): void {
    this.#roundAt = Number.NEGATIVE_INFINITY
  }

  /** Call once per tick. */
  tick(): void {
    const { clock, selfId, state, applied, savedCommit, isLed, isUnnamed } = this.#ports
    if (this.#list.items.length === 0 || !isLed() || applied() < savedCommit()) return
    if (clock.now() - this.#roundAt < proposeAgainMs) return
    this.#roundAt = clock.now()
    const done = new Set<Item>()
    for (const item of this.#list.items.slice(0, marksPerRound)) {
      if (isUnnamed(fileKey(item))) continue
      const record = state().files.get(fileKey(item))
      if (record?.state !== 'active' || record.hash !== item.hash || record.client !== selfId) {
        done.add(item)
        continue
      }
      const { source, path, changedAt: base } = record
      const header = { client: selfId, at: clock.wall(), source, path, base }
      proposeCommand(this.#ports, { kind: 'files.mark', ...header, as: 'trashed' })
    }
    if (done.size > 0) void this.#list.update((items) => items.filter((item) => !done.has(item)))
  }

  /** Call after a file has been trashed, so that restoring it at once is not undone. */
  trashed(file: NamedFile): void {
    const isIt = (item: Item) => item.hash === file.hash && fileKey(item) === fileKey(file)
    if (this.#list.items.some(isIt))
      void this.#list.update((items) => items.filter((item) => !isIt(item)))
  }
}
