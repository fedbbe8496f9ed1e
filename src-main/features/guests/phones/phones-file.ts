import { z } from 'zod'
import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { isWallTime } from '../../../../src-shared/basics/json.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import type { Log } from '../../../consensus/replica/ports.ts'
import { phonesDir } from '../../../core/data-dir/layout.ts'
import { deviceIdSchema } from '../../../network/identity/schemas.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import { makeDurableDir } from '../../../storage/disk/durable.ts'
import {
  type JsonFile,
  type JsonFileError,
  readJsonFile,
  removeJsonFile,
  writeJsonFile,
} from '../../../storage/disk/json-file.ts'
import type { GuestRecord, GuestTable } from '../guest-table.ts'

/** A contact is saved this late, and a failed write is repeated. */
export const saveLaterMs = 60_000

export type ListenerSettings = Readonly<z.infer<typeof listenerSchema>>
const listenerSchema = z.object({
  isOn: z.boolean(),
  port: z.int().min(1).max(65_535),
  proxy: z.url().nullable(),
  host: z.string().nullable(),
})

interface Stored {
  /** Kept while it is off, because a phone's storage belongs to the address. */
  readonly listener: ListenerSettings | null
  readonly guests: readonly GuestRecord[]
}

const servedSchema = z.object({
  hostId: deviceIdSchema,
  index: z.int().min(0).nullable(),
  isCompared: z.boolean(),
})

const turnSchema = z.union([
  z.object({ kind: z.literal('merging'), from: z.string() }),
  z.object({ kind: z.literal('overtaken') }),
])

const storedSchema = z.object({
  listener: listenerSchema.nullable(),
  guests: z.array(
    z.object({
      id: deviceIdSchema,
      name: z.string(),
      tokenHash: z.string(),
      isRevoked: z.boolean(),
      reads: z.int().min(1).optional(),
      lastContact: z.string().refine(isWallTime).nullable(),
      brought: z.record(z.string(), z.record(z.string(), z.int().min(0))),
      served: z.record(z.string(), servedSchema).optional(),
      turn: turnSchema.optional(),
    }),
  ),
})

export const phonesFile: JsonFile<Stored> = {
  path: `${phonesDir}/phones.json`,
  version: 3,
  schema: storedSchema,
  // Version 2 lacks only `served` and `turn`, and version 1 also `reads`.
  migrations: { 1: storedSchema, 2: storedSchema },
}

interface Ports {
  readonly disk: Disk
  readonly clock: Clock
  readonly log: Pick<Log, 'warn'>
}

/** The table of guests and the listener's settings. The file does not exist until phones are turned on, or another host revokes one. */
export class StoredPhones implements GuestTable {
  readonly #ports: Ports
  readonly #records: Map<DeviceId, GuestRecord>
  readonly #unsavedFirst = new Set<DeviceId>()
  #listener: ListenerSettings | null
  #error: JsonFileError | null
  readonly #lock = new Lock()
  /** Not null while something is unsaved. */
  #cancelLater: (() => void) | null = null

  private constructor(ports: Ports, stored: Stored | null, error: JsonFileError | null) {
    this.#ports = ports
    this.#records = new Map(stored?.guests.map((record) => [record.id, record]))
    this.#listener = stored?.listener ?? null
    this.#error = error
  }

  static async open(ports: Ports): Promise<StoredPhones> {
    const read = await readJsonFile(ports.disk, phonesFile)
    return read.ok
      ? new StoredPhones(ports, read.value, null)
      : new StoredPhones(ports, null, read.error)
  }

  /** Why the table is empty although there is a file. The next write replaces a damaged one, but never a newer one. */
  get error(): JsonFileError | null {
    return this.#error
  }

  get listener(): ListenerSettings | null {
    return this.#listener
  }

  setListener(listener: ListenerSettings): Promise<void> {
    this.#listener = listener
    return this.#save()
  }

  get(id: DeviceId): GuestRecord | undefined {
    return this.#records.get(id)
  }

  all(): readonly GuestRecord[] {
    return [...this.#records.values()]
  }

  put(record: GuestRecord): Promise<void> {
    return this.putAll([record])
  }

  putAll(records: readonly GuestRecord[]): Promise<void> {
    for (const record of records) this.#records.set(record.id, record)
    return this.#save()
  }

  /** Records a contact now. */
  touch(id: DeviceId): void {
    const record = this.#records.get(id)
    if (record === undefined) return
    this.#records.set(id, { ...record, lastContact: this.#ports.clock.wall() })
    this.#saveLater()
  }

  /** As `touch`, but a first contact is durable when it resolves: without one, the next pairing revokes the phone [V18]. */
  async recordConnection(id: DeviceId): Promise<void> {
    if (this.get(id)?.lastContact === null) this.#unsavedFirst.add(id)
    this.touch(id)
    if (this.#unsavedFirst.has(id)) await this.#save()
    this.#unsavedFirst.delete(id)
  }

  async erase(): Promise<void> {
    await this.#lock.settled()
    this.#stopLater()
    const hasFile = this.#listener !== null || this.#records.size > 0
    this.#records.clear()
    this.#listener = null
    this.#error = null
    if (hasFile) await removeJsonFile(this.#ports.disk, phonesFile).catch(this.#warn)
  }

  async close(): Promise<void> {
    await this.#lock.settled()
    if (this.#cancelLater !== null) await this.#save().catch(this.#warn)
    this.#stopLater()
  }

  #save(): Promise<void> {
    const saving = this.#lock.run(async () => {
      this.#stopLater()
      const stored = { listener: this.#listener, guests: this.all() }
      await makeDurableDir(this.#ports.disk, phonesDir)
      await writeJsonFile(this.#ports.disk, phonesFile, stored)
      this.#error = null
    })
    saving.catch(() => this.#saveLater())
    return saving
  }

  #saveLater(): void {
    this.#cancelLater ??= this.#ports.clock.after(saveLaterMs, () => this.#save().catch(this.#warn))
  }

  #stopLater(): void {
    this.#cancelLater?.()
    this.#cancelLater = null
  }

  readonly #warn = (error: unknown): void => {
    this.#ports.log.warn(`guests: cannot save ${phonesFile.path}: ${String(error)}`)
  }
}
