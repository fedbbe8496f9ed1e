import { Lock } from '../../../../src-shared/base/lock.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
} from '../../../../src-shared/files/file.ts'
import { aliasOf } from '../../../logic/edits/parcels/slots.ts'
import { isTombstoned } from '../../../logic/replicated/members/table.ts'
import { SyncFailed } from '../../../storage/disk/durable.ts'
import { memberOf, removeJsonFile } from '../../../storage/disk/json-file.ts'
import { namesDir } from '../../notes/stored-list.ts'
import { DurableQueue } from '../durable-queue.ts'
import { pendingRecordOf, proposeCommand } from '../file-commands.ts'
import { type NamingPorts, namesPerCommand, proposeAgainMs } from '../naming-ports.ts'
import { additionsPerBatch, batchFiles } from '../queue-formats.ts'
import { type Addition, idOf, proposedNamesIn, secondName } from './addition.ts'

/** Bounds the proposals of one round. */
export const commandsPerRound = 200

interface Held {
  readonly addition: Addition
  /** The number of the file that stores it. */
  readonly batch: number
  /** Under the name that it is to get. */
  record: FileRecord
  /** The record's `fileKey`. */
  key: string
}

/**
 * The pending additions that several devices hold: this device's own once it has shared them, and those of others. Each is stored
 * durably, and proposed until the file table shows that it is settled [P6].
 */
export class CarriedNames {
  readonly #ports: NamingPorts
  /** By `idOf`. */
  readonly #held = new Map<string, Held>()
  readonly #queue: DurableQueue<readonly Addition[]>
  readonly #writeLock = new Lock()
  #shown: readonly FileRecord[] | null = null
  #tickedAt = 0
  #roundAt = Number.NEGATIVE_INFINITY
  #broken: SyncFailed | null = null

  constructor(ports: NamingPorts) {
    this.#ports = ports
    this.#queue = new DurableQueue(ports, batchFiles)
  }

  async open(): Promise<void> {
    const listing = await this.#ports.disk.names(namesDir)
    await this.#queue.open(listing, (batch, additions) => this.#hold(additions, batch))
  }

  get size(): number {
    return this.#held.size
  }

  has(id: string): boolean {
    return this.#held.has(id)
  }

  get additions(): readonly Addition[] {
    return Array.from(this.#held.values(), ({ addition }) => addition)
  }

  get byId(): ReadonlyMap<string, { readonly addition: Addition }> {
    return this.#held
  }

  /** Every addition under the name that it is to get. Several may want the same. */
  get records(): readonly FileRecord[] {
    return Array.from(this.#held.values(), ({ record }) => record)
  }

  /** One record for each name. While different contents want a name, only this device's own is shown: another might be the wrong one. */
  get shown(): readonly FileRecord[] {
    if (this.#shown !== null) return this.#shown
    const rivals = new Map<string, FileRecord[]>()
    for (const { key, record } of this.#held.values()) {
      rivals.set(key, [...(rivals.get(key) ?? []), record])
    }
    this.#shown = [...rivals.values()].flatMap((records) => {
      const own = records.find(({ client }) => client === this.#ports.selfId)
      const isAgreed = records.every(({ hash }) => hash === records[0]?.hash)
      return own ?? (isAgreed ? records.slice(0, 1) : [])
    })
    return this.#shown
  }

  /** `files` and the carried ones, each content with a name of its own. */
  besides(files: readonly NamedFile[]): readonly NamedFile[] {
    if (this.#held.size === 0) return files
    const all = [...files]
    const hashes = new Map(files.map((file) => [fileKey(file), file.hash]))
    for (const { source, path, hash, size, type } of [...this.shown, ...this.records]) {
      const wanted = { source, path, hash, size, type }
      const isTaken = (key: string) => (hashes.get(key) ?? hash) !== hash
      const file = isTaken(fileKey(wanted)) ? secondName(wanted, isTaken) : wanted
      if (!hashes.has(fileKey(file))) all.push(file)
      hashes.set(fileKey(file), hash)
    }
    return all
  }

  /** Resolves when the additions are durable here, and rejects if the disk refuses. Those held already are skipped. */
  add(additions: readonly Addition[]): Promise<void> {
    return this.#writeLock.run(async () => {
      const distinct = new Map(additions.map((addition) => [idOf(addition), addition]))
      const fresh = [...distinct].flatMap(([id, addition]) => (this.has(id) ? [] : addition))
      for (let at = 0; at < fresh.length; at += additionsPerBatch) {
        const batch = fresh.slice(at, at + additionsPerBatch)
        this.#hold(batch, await this.#write(() => this.#queue.save(batch)))
      }
    })
  }

  /** Takes over the additions of a former membership with the same history. Its log may have gone further than this one. */
  adopt(additions: readonly Addition[]): Promise<void> {
    const applied = this.#ports.applied()
    return this.add(additions.map((each) => ({ ...each, base: Math.min(each.base, applied) })))
  }

  /** Call after each file command: a later one may erase the trace that an addition has left. */
  applied(changed: readonly FileRecord[]): void {
    if (this.#held.size === 0) return
    const hashes = new Set(changed.map(({ hash }) => hash))
    const keys = new Set(changed.map(fileKey))
    this.#judge(({ key, record }) => keys.has(key) || hashes.has(record.hash))
  }

  /** Call after the whole state was replaced. */
  restored(): void {
    this.#judge(() => true)
  }

  /** Call once per tick. */
  tick(): void {
    const { clock, applied, isLed } = this.#ports
    const before = this.#tickedAt
    this.#tickedAt = applied()
    if (before !== this.#tickedAt) this.#judge(({ addition }) => addition.base > before)
    this.#queue.sweep((batch) => this.#trim(batch))
    if (this.#held.size === 0 || !isLed() || clock.now() < this.#roundAt) return
    void this.#proposeRound()
  }

  /** Drops the additions that are over, and renames those that have lost their name. */
  #judge(isAffected: (held: Held) => boolean): void {
    const { state, applied, log } = this.#ports
    const proposedNameOf = proposedNamesIn(state().files)
    let isChanged = false
    for (const [id, held] of this.#held) {
      const { addition, record } = held
      // Before `base`, the table may show a name as taken that has become free since.
      if (!isAffected(held) || addition.base > applied()) continue
      const file = proposedNameOf(addition)
      if (file?.path === record.path) continue
      isChanged = true
      if (file === null) {
        this.#held.delete(id)
        this.#queue.retire(held.batch, applied())
      } else {
        Object.assign(held, { key: fileKey(file), record: { ...record, path: file.path } })
        log.warn(`files: another device also added ${addressOf(addition.file)}; named ${file.path}`)
      }
    }
    if (isChanged) this.#changed()
  }

  #changed(): void {
    this.#shown = null
    this.#ports.changed()
  }

  /** Catches up first: another holder may have brought the file long ago, and the user may have deleted it since. */
  async #proposeRound(): Promise<void> {
    const { clock, catchUp, isLed, state } = this.#ports
    this.#roundAt = Number.POSITIVE_INFINITY
    const isCurrent = await catchUp()
    this.#roundAt = clock.now() + proposeAgainMs
    if (!isCurrent || !isLed()) return
    this.#judge(() => true)
    for (const files of this.#commands().slice(0, commandsPerRound)) {
      const [{ client: author, at }] = files
      const client = isTombstoned(state().members, author) ? aliasOf(author) : author
      proposeCommand(this.#ports, { kind: 'files.add', client, at, files })
    }
  }

  /** The records, in runs that can share a command. */
  #commands(): readonly (readonly [FileRecord, ...FileRecord[]])[] {
    const runs: [FileRecord, ...FileRecord[]][] = []
    for (const record of this.records) {
      const run = runs.at(-1)
      const isSame = run?.[0].client === record.client && run[0].at === record.at
      if (isSame && run.length < namesPerCommand) run.push(record)
      else runs.push([record])
    }
    return runs
  }

  #hold(additions: readonly Addition[], batch: number): void {
    for (const addition of additions) {
      const record = pendingRecordOf(addition, addition.file)
      // After a crash two files may have it. The later one keeps it.
      const before = this.#held.get(idOf(addition))
      if (before !== undefined) this.#queue.retire(before.batch)
      this.#held.set(idOf(addition), { addition, batch, record, key: fileKey(record) })
    }
    this.#judge((held) => held.batch === batch)
    this.#changed()
  }

  /** Leaves only the open additions in the file. */
  #trim(number: number): Promise<void> {
    const { disk, isClosed } = this.#ports
    const rest = [...this.#held.values()].flatMap((held) =>
      held.batch === number ? held.addition : [],
    )
    return this.#writeLock.run(async () => {
      if (isClosed()) return
      if (rest.length > 0) await this.#write(() => this.#queue.save(rest, number))
      else await this.#write(() => removeJsonFile(disk, memberOf(batchFiles, number)))
    })
  }

  async #write<T>(write: () => Promise<T>): Promise<T> {
    if (this.#broken !== null) throw this.#broken
    try {
      return await write()
    } catch (error) {
      if (error instanceof SyncFailed) this.#broken = error
      throw error
    }
  }
}
