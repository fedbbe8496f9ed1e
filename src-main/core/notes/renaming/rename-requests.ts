import { newEpoch } from '../../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/base/outcome.ts'
import type { Random } from '../../../../src-shared/base/random.ts'
import type { NameChange } from '../../../../src-shared/notes/replicated/renaming.ts'
import type { ApiError } from '../../requests/errors.ts'
import { listFile, StoredList, type StoredListPorts } from '../stored-list.ts'
import { notStored, renameJobSchema, renameJobsMax, tooManyRenames } from './rename-job.ts'

/** Its job gets the same id. */
export interface RenameRequest extends NameChange {
  readonly id: string
}

export interface RenameRequestsPorts extends StoredListPorts {
  readonly random: Random
  /** Why writes are refused now; null: they are allowed. */
  writeBlocker(): ApiError | null
}

const schema = renameJobSchema.pick({ id: true, what: true, from: true, to: true })

export const renameRequestsFile = listFile('rename-requests.json', schema)

/** [E30] Renames that were requested but have not changed anything yet. Planning the links of a large notebook takes seconds. */
export class RenameRequests {
  readonly #ports: RenameRequestsPorts
  readonly #stored: StoredList<RenameRequest>

  constructor(ports: RenameRequestsPorts) {
    this.#ports = ports
    this.#stored = new StoredList(ports, renameRequestsFile)
  }

  /** Oldest first. */
  get all(): readonly RenameRequest[] {
    return this.#stored.items
  }

  open(): Promise<void> {
    return this.#stored.open()
  }

  settled(): Promise<void> {
    return this.#stored.settled()
  }

  /** Resolves when the request is durable. */
  async add({ what, from, to }: NameChange): Promise<Outcome<RenameRequest, ApiError>> {
    const error = this.#ports.writeBlocker()
    if (error !== null) return fail(error)
    const request = { id: newEpoch(this.#ports.random), what, from, to }
    if (!(await this.#stored.update((all) => [...all, request].slice(0, renameJobsMax))))
      return fail(notStored)
    return this.all.includes(request) ? ok(request) : fail(tooManyRenames)
  }

  /** Does nothing once the device is closing, so the next start carries out what a quit has interrupted. */
  async remove(id: string): Promise<void> {
    if (!this.all.some((request) => request.id === id)) return
    await this.#stored.update((all) => all.filter((request) => request.id !== id))
  }
}
