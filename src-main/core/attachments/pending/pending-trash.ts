/**
 * Trashes files as soon as their names are committed, since `files.add` can only add active files. It serves trashed files that
 * come from another group or a backup, and copies that keep a former content. The list survives a restart.
 */
import { type FileRecord, fileKey, type NamedFile } from '../../../../src-shared/files/file.ts'
import { StoredList } from '../../notes/stored-list.ts'
import { markCommand, proposeCommand } from '../file-commands.ts'
import { pendingTrashFile, type TrashItem } from './formats.ts'
import type { Store, StorePorts } from './ports.ts'
import type { Job } from './scheduler.ts'

/** Bounds the proposals of one round. */
const marksPerRound = 100

export class PendingTrash implements Store, Job {
  readonly activity = 'trashing added files'
  readonly isStalled = true
  readonly #ports: StorePorts
  readonly #list: StoredList<TrashItem>

  constructor(ports: StorePorts) {
    this.#ports = ports
    this.#list = new StoredList(ports, pendingTrashFile)
    ports.scheduler.schedule(this)
  }

  open(): Promise<void> {
    return this.#list.open()
  }

  get size(): number {
    return this.files.length
  }

  /** Call once the pending names of these files are durable. Rejects if the list cannot be saved. */
  async add(files: readonly NamedFile[]): Promise<void> {
    const added = files.map(({ source, path, hash }) => ({ source, path, hash }))
    if (added.length === 0) return
    const isSaved = await this.#list.update((items) => [...items, ...added])
    if (!isSaved) throw new Error(`${pendingTrashFile.path} cannot be written`)
    this.#ports.updated({ kind: 'files', files })
  }

  get files(): readonly TrashItem[] {
    return this.#list.items
  }

  has(file: NamedFile): boolean {
    return this.files.some((item) => isSameFile(item, file))
  }

  /** Forgets a file once it is trashed, so that restoring it at once is not undone. An added file need not wait for the next round. */
  onApplied(changed: readonly FileRecord[]): void {
    for (const file of changed) {
      if (file.state === 'active') this.#ports.scheduler.schedule(this)
      if (file.state === 'trashed' && this.has(file)) this.#remove((item) => isSameFile(item, file))
    }
  }

  isDue(): boolean {
    const { applied, savedCommit, mayPropose } = this.#ports
    return this.size > 0 && mayPropose() && applied() >= savedCommit()
  }

  async runRound(): Promise<void> {
    const { selfId, state, isNamePending } = this.#ports
    const done = new Set<TrashItem>()
    for (const item of this.files.slice(0, marksPerRound)) {
      if (isNamePending(fileKey(item))) continue
      const record = state().files.get(fileKey(item))
      if (record?.state === 'active' && record.hash === item.hash && record.client === selfId)
        proposeCommand(this.#ports, markCommand(this.#ports, record, 'trashed'))
      else done.add(item) // The file is trashed already, or the record is not the one that this device has added.
    }
    if (done.size > 0) this.#remove((item) => done.has(item))
  }

  #remove(isDone: (item: TrashItem) => boolean): void {
    const files = this.files.filter(isDone)
    void this.#list
      .update((items) => items.filter((item) => !isDone(item)))
      .then((isSaved) => isSaved && this.#ports.updated({ kind: 'files', files }))
  }
}

function isSameFile(item: TrashItem, file: NamedFile): boolean {
  return item.hash === file.hash && fileKey(item) === fileKey(file)
}
