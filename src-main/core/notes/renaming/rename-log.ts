/** Stores this device's rename jobs, one numbered file each, so that a restart can finish them. Migrates the files of earlier releases. */
import { newEpoch } from '../../../../src-shared/basics/ids.ts'
import type { Random } from '../../../../src-shared/basics/random.ts'
import {
  makeDurableDir,
  removeForGood,
  replaceFile,
  SyncFailed,
  temporarySuffix,
} from '../../../storage/disk/durable.ts'
import {
  encodeJsonFile,
  type JsonFile,
  memberOf,
  readJsonFile,
  readJsonFileOrNull,
} from '../../../storage/disk/json-file.ts'
import { listFile, type StoredListPorts } from '../stored-list.ts'
import {
  earlierPlanSchema,
  jobOf,
  type RenameEntry,
  type RenameJob,
  renameEntrySchema,
  renameJobSchema,
} from './rename-job.ts'

const renamesDir = 'renames'

/** Converts a file of version 1 or 2. Those have no id, so `#readJobs` assigns one. */
const earlierJob = earlierPlanSchema.transform(
  ({ changes, repairs, tag, witness }): RenameJob => ({
    id: '',
    subject: { kind: 'earlier', tag, witness },
    stage: 'planned',
    changes,
    repairs: repairs.map((each) =>
      tag ? { kind: 'earlier-tag', ...tag, ...each } : { kind: 'links', ...each },
    ),
    files: [],
  }),
)

export const renameFiles: JsonFile<RenameJob> = {
  path: `${renamesDir}/*.json`,
  version: 4,
  schema: renameJobSchema,
  migrations: { 1: earlierJob, 2: earlierJob, 3: renameJobSchema },
}

/** Releases up to 0.5.0 wrote these two. */
export const earlierEntriesFile = listFile('renames.json', renameEntrySchema)
export const earlierRequestsFile = listFile(
  'rename-requests.json',
  renameEntrySchema.pick({ id: true, what: true, from: true, to: true }),
)

export interface RenameLogPorts extends StoredListPorts {
  readonly random: Random
}

export class RenameLog {
  readonly #ports: RenameLogPorts
  /** By id, oldest first. `name`: the `*` of its file. */
  readonly #stored = new Map<string, { readonly name: string; readonly job: RenameJob }>()
  /** What remains to be written of a migration. It comes before any other write, so no job advances while an old file has it too. */
  readonly #migration: (() => Promise<void>)[] = []
  #lastNumber = 0
  #queue: Promise<unknown>
  readonly #opening = Promise.withResolvers<readonly RenameJob[]>()
  #isBroken = false
  /** Resolves to the jobs that an earlier run has left. */
  readonly opened: Promise<readonly RenameJob[]>
  isOpen = false
  /** The renames of notebooks and tags among the jobs, oldest first. */
  entries: readonly RenameEntry[] = []

  constructor(ports: RenameLogPorts) {
    this.#ports = ports
    this.opened = this.#opening.promise
    this.#queue = this.opened
  }

  /** The jobs that are durable, oldest first. */
  get jobs(): readonly RenameJob[] {
    return Array.from(this.#stored.values(), ({ job }) => job)
  }

  /** Fills `jobs` and `entries`, and writes nothing. */
  async read(): Promise<void> {
    await this.#readJobs()
    await this.#readEarlierList(earlierEntriesFile, (entry) => ({ ...jobOf(entry, 'done'), entry }))
    await this.#readEarlierList(earlierRequestsFile, (request) => jobOf(request, 'requested'))
    this.entries = this.jobs.flatMap(({ entry }) => entry ?? [])
  }

  async open(): Promise<void> {
    await this.read()
    await this.#write(async () => undefined)
    this.isOpen = true
    this.#opening.resolve(this.jobs)
  }

  /**
   * Stores what `change` makes of the job; undefined stands for none. Changes run in order, after `open`. Resolves to false if the
   * disk refuses or the device is closing, so the next start carries out what a quit has interrupted.
   */
  update(
    id: string,
    change: (job: RenameJob | undefined) => RenameJob | undefined,
  ): Promise<boolean> {
    const store = async (): Promise<void> => {
      const stored = this.#stored.get(id)
      const job = change(stored?.job)
      if (job === stored?.job) return
      // A job without an entry in the log stays, because History has no other record of that rename.
      const isNeedless = job?.stage === 'done' && (job.entry?.stage ?? 'committed') === 'committed'
      if (job === undefined || isNeedless) return this.#remove(id)
      await this.#put(stored?.name ?? String(++this.#lastNumber), job)
    }
    const done = this.#queue.then(() => this.#write(store))
    this.#queue = done
    return done
  }

  updateEntry(id: string, change: (entry: RenameEntry) => Partial<RenameEntry>): Promise<boolean> {
    return this.update(id, (job) =>
      job?.entry ? { ...job, entry: { ...job.entry, ...change(job.entry) } } : job,
    )
  }

  /** Resolves when no write is under way. */
  async settled(): Promise<void> {
    if (this.isOpen) await this.#queue
  }

  /** A damaged file is dropped. The links that its job would have repaired still resolve, by the notes' former names. */
  async #readJobs(): Promise<void> {
    const { disk, random } = this.#ports
    const numberOf = (name: string) => Number.parseInt(name, 10) || 0
    for (const file of (await disk.names(renamesDir)).toSorted(
      (a, b) => numberOf(a) - numberOf(b),
    )) {
      const remove = () => removeForGood(disk, `${renamesDir}/${file}`)
      if (file.endsWith(temporarySuffix)) this.#migration.push(remove)
      // Before version 3, the name said that a plan was saved.
      const [, name, saved] = /^(\d+(\.saved)?)\.json$/.exec(file) ?? []
      if (name === undefined) continue
      this.#lastNumber = numberOf(name)
      const read = await readJsonFile(disk, memberOf(renameFiles, name))
      if (!read.ok && read.error.kind === 'unreadable') this.#migration.push(remove)
      const job = read.ok ? read.value : null
      if (job?.id === '')
        this.#adopt(name, { ...job, id: newEpoch(random), stage: saved ? 'saved' : 'planned' })
      else if (job !== null) this.#stored.set(job.id, { name, job })
    }
  }

  /** Skips an item whose id has a job already: it was migrated before a crash, or both old lists held it. */
  async #readEarlierList<Item>(
    file: JsonFile<{ readonly items: readonly Item[] }>,
    toJob: (item: Item) => RenameJob,
  ): Promise<void> {
    const list = await readJsonFileOrNull(this.#ports.disk, file)
    if (list === null) return
    for (const job of list.items.map(toJob)) {
      if (!this.#stored.has(job.id)) this.#adopt(String(++this.#lastNumber), job)
    }
    this.#migration.push(() => removeForGood(this.#ports.disk, file.path))
  }

  #adopt(name: string, job: RenameJob): void {
    this.#stored.set(job.id, { name, job })
    this.#migration.push(() => this.#put(name, job))
  }

  async #write(work: () => Promise<void>): Promise<boolean> {
    try {
      if (this.#isBroken || this.#ports.isClosed()) return false
      while (this.#migration[0] !== undefined) {
        await this.#migration[0]()
        this.#migration.shift()
      }
      await work()
      return true
    } catch (error) {
      this.#isBroken = error instanceof SyncFailed
      this.#ports.log.warn(`app: ${renamesDir}: ${String(error)}`)
      return false
    } finally {
      this.entries = this.jobs.flatMap(({ entry }) => entry ?? [])
    }
  }

  async #put(name: string, job: RenameJob): Promise<void> {
    await makeDurableDir(this.#ports.disk, renamesDir)
    const file = memberOf(renameFiles, name)
    // No newer file has this name, and looking for one would parse a large plan again.
    await replaceFile(this.#ports.disk, file.path, encodeJsonFile(file, job))
    this.#stored.set(job.id, { name, job })
  }

  async #remove(id: string): Promise<void> {
    const name = this.#stored.get(id)?.name
    if (name !== undefined) await removeForGood(this.#ports.disk, memberOf(renameFiles, name).path)
    this.#stored.delete(id)
  }
}
