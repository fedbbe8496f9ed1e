import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
} from '../../../../src-shared/files/file.ts'
import { aliasOf } from '../../../logic/edits/parcels/slots.ts'
import { encodeCommand } from '../../../logic/replicated/command-codec.ts'
import { isTombstoned } from '../../../logic/replicated/members/table.ts'
import { makeDurableDir, SyncFailed } from '../../../storage/disk/durable.ts'
import { memberOf, removeJsonFile, writeJsonFile } from '../../../storage/disk/json-file.ts'
import { namesDir } from '../../notes/stored-list.ts'
import { type NamingPorts, namesPerCommand, proposeAgainMs } from '../naming-ports.ts'
import { type Addition, idOf, proposedNamesIn, secondName } from './addition.ts'
import { additionsPerBatch, batchFiles, readBatches } from './stored-additions.ts'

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
  /** Files with additions that are over, each with the log index that a restart must reach before they may go. */
  readonly #spent = new Map<number, number>()
  #queue: Promise<unknown> = Promise.resolve()
  #shown: readonly FileRecord[] | null = null
  #next = 1
  #tickedAt = 0
  #roundAt = Number.NEGATIVE_INFINITY
  #broken: SyncFailed | null = null

  constructor(ports: NamingPorts) {
    this.#ports = ports
  }

  async open(): Promise<void> {
    const { disk, log } = this.#ports
    for (const { number, additions } of await readBatches(disk)) {
      this.#next = number + 1
      if (additions.ok) this.#hold(additions.value ?? [], number)
      else
        log.error(`files: ${additions.error.file} cannot be read; its attachment names are ignored`)
    }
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
    return this.#inTurn(async () => {
      const distinct = new Map(additions.map((addition) => [idOf(addition), addition]))
      const fresh = [...distinct].flatMap(([id, addition]) => (this.has(id) ? [] : addition))
      for (let at = 0; at < fresh.length; at += additionsPerBatch) {
        const batch = fresh.slice(at, at + additionsPerBatch)
        const number = this.#next++
        await this.#write(number, batch)
        this.#hold(batch, number)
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
    const { clock, applied, savedCommit, isLed } = this.#ports
    const before = this.#tickedAt
    this.#tickedAt = applied()
    if (before !== this.#tickedAt) this.#judge(({ addition }) => addition.base > before)
    for (const [batch, index] of this.#spent) if (index <= savedCommit()) this.#trim(batch)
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
        this.#spent.set(held.batch, applied())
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
    const { clock, catchUp, isLed, state, propose } = this.#ports
    this.#roundAt = Number.POSITIVE_INFINITY
    const isCurrent = await catchUp()
    this.#roundAt = clock.now() + proposeAgainMs
    if (!isCurrent || !isLed()) return
    this.#judge(() => true)
    for (const files of this.#commands().slice(0, commandsPerRound)) {
      const [{ client: author, at }] = files
      const client = isTombstoned(state().members, author) ? aliasOf(author) : author
      const entries = encodeCommand({ kind: 'files.add', client, at, files })
      if (entries.ok) propose(entries.value[0]) // rejected or lost: it is proposed again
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
      const { client, at, file } = addition
      const changedAt = Number.POSITIVE_INFINITY
      const record = { ...file, state: 'active', client, at, changedAt } as const
      // After a crash two files may have it. The later one keeps it.
      const before = this.#held.get(idOf(addition))
      if (before !== undefined) this.#spent.set(before.batch, this.#spent.get(before.batch) ?? 0)
      this.#held.set(idOf(addition), { addition, batch, record, key: fileKey(file) })
    }
    this.#judge((held) => held.batch === batch)
    this.#changed()
  }

  /** Leaves only the open additions in the file. */
  #trim(number: number): void {
    this.#spent.delete(number)
    const rest = [...this.#held.values()].flatMap((held) =>
      held.batch === number ? held.addition : [],
    )
    this.#inTurn(() => this.#write(number, rest)).catch((error: unknown) =>
      this.#ports.log.warn(
        `files: ${memberOf(batchFiles, number).path}: ${String(error)}; will retry at the next start`,
      ),
    )
  }

  async #write(number: number, additions: readonly Addition[]): Promise<void> {
    const { disk, isClosed } = this.#ports
    if (this.#broken !== null) throw this.#broken
    if (isClosed()) throw new Error('Quire is closing, or this device has moved to another group.')
    const file = memberOf(batchFiles, number)
    try {
      if (additions.length === 0) return await removeJsonFile(disk, file)
      await makeDurableDir(disk, namesDir)
      await writeJsonFile(disk, file, additions)
    } catch (error) {
      if (error instanceof SyncFailed) this.#broken = error
      throw error
    }
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const turn = this.#queue.then(work)
    this.#queue = turn.catch(() => undefined)
    return turn
  }
}
