/**
 * Holds the carried names: pending additions of attachments that devices without a majority have passed to each other. They include this
 * device's own, once it has shared them. Each is saved in a durable queue, and proposed until the file table shows that some holder has
 * committed it ([P6] in the README). `carried/exchange.ts` does the passing.
 */
import { pushTo } from '../../../../src-shared/basics/collections.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
  toNamedFile,
} from '../../../../src-shared/files/file.ts'
import { aliasOf } from '../../../logic/edits/parcels/slots.ts'
import { isTombstoned } from '../../../logic/replicated/members/table.ts'
import { type Addition, fallbackNameOf, idOf, proposedNamesIn } from '../carried/addition.ts'
import { pendingRecordOf, proposeCommand } from '../file-commands.ts'
import { DurableQueue } from './durable-queue.ts'
import { additionsPerBatch, batchFiles } from './formats.ts'
import { namesPerCommand, type Store, type StorePorts } from './ports.ts'
import type { Job } from './scheduler.ts'

/** Bounds the proposals of one round. */
export const commandsPerRound = 200

interface Held {
  readonly addition: Addition
  /** The number of its batch in the durable queue. */
  readonly batch: number
  /** The file under the name to propose, which is a fallback name after a collision. */
  record: FileRecord
  /** The record's `fileKey`. */
  key: string
}

export class CarriedNames implements Store, Job {
  readonly activity = 'proposing carried names'
  readonly #ports: StorePorts
  /** By `idOf`. */
  readonly #held = new Map<string, Held>()
  readonly #queue: DurableQueue<readonly Addition[]>
  readonly #writeLock = new Lock()
  #visible: Map<string, FileRecord> | null = null
  #appliedAtLastTick = 0

  constructor(ports: StorePorts) {
    this.#ports = ports
    this.#queue = new DurableQueue(ports, batchFiles)
    ports.scheduler.schedule(this)
  }

  open(listing: readonly string[]): Promise<void> {
    return this.#queue.open(listing, (batch, additions) => this.#hold(additions, batch))
  }

  needsContent(hash: string): boolean {
    return this.records.some((record) => record.hash === hash)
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

  /** Every addition under the name to propose. Several may claim the same name. */
  get records(): readonly FileRecord[] {
    return Array.from(this.#held.values(), ({ record }) => record)
  }

  /**
   * At most one record for each `fileKey`. If different contents claim a name, only one that was added on this device is visible, because a link
   * might show the wrong file otherwise.
   */
  get visible(): ReadonlyMap<string, FileRecord> {
    if (this.#visible !== null) return this.#visible
    const claims = new Map<string, FileRecord[]>()
    for (const { key, record } of this.#held.values()) pushTo(claims, key, record)
    this.#visible = new Map()
    for (const [key, records] of claims) {
      const local = records.find(({ client }) => client === this.#ports.selfId)
      const isSameContent = records.every(({ hash }) => hash === records[0]?.hash)
      const record = local ?? (isSameContent ? records[0] : undefined)
      if (record !== undefined) this.#visible.set(key, record)
    }
    return this.#visible
  }

  /** Returns `files` followed by the carried files. Those that collide get fallback names, and the visible ones choose first. */
  combineWith(files: readonly NamedFile[]): readonly NamedFile[] {
    if (this.#held.size === 0) return files
    const all = [...files]
    const hashes = new Map(files.map((file) => [fileKey(file), file.hash]))
    for (const requested of [...this.visible.values(), ...this.records].map(toNamedFile)) {
      const { hash } = requested
      const isTaken = (tried: NamedFile) => (hashes.get(fileKey(tried)) ?? hash) !== hash
      const file = isTaken(requested) ? fallbackNameOf(requested, isTaken) : requested
      if (!hashes.has(fileKey(file))) all.push(file)
      hashes.set(fileKey(file), hash)
    }
    return all
  }

  /** Resolves when the additions are durable here, and rejects if a write fails. Those that are held already are skipped. */
  add(additions: readonly Addition[]): Promise<void> {
    return this.#writeLock.run(async () => {
      const distinct = new Map(additions.map((addition) => [idOf(addition), addition]))
      const fresh = [...distinct].flatMap(([id, addition]) => (this.has(id) ? [] : addition))
      for (let at = 0; at < fresh.length; at += additionsPerBatch) {
        const batch = fresh.slice(at, at + additionsPerBatch)
        this.#hold(batch, await this.#queue.save(batch))
      }
    })
  }

  /** Takes over the additions of a former membership with the same history. `base`, the log index of an addition, may lie beyond this log. */
  adopt(additions: readonly Addition[]): Promise<void> {
    const applied = this.#ports.applied()
    return this.add(additions.map((each) => ({ ...each, base: Math.min(each.base, applied) })))
  }

  /** Retires what these records commit. The next tick could be too late: another command may overwrite them. */
  onApplied(changed: readonly FileRecord[]): void {
    if (this.#held.size === 0) return
    const hashes = new Set(changed.map(({ hash }) => hash))
    const keys = new Set(changed.map(fileKey))
    this.#reconcile(({ key, record }) => keys.has(key) || hashes.has(record.hash))
  }

  onStateReplaced(): void {
    this.#reconcile(() => true)
  }

  tick(): void {
    const before = this.#appliedAtLastTick
    this.#appliedAtLastTick = this.#ports.applied()
    if (before !== this.#appliedAtLastTick)
      this.#reconcile(({ addition }) => addition.base > before)
    this.#queue.sweep((batch) => this.#trim(batch))
  }

  /** Compares additions with the file table. Retires the committed ones, and renames those whose name another content has taken. */
  #reconcile(isAffected: (held: Held) => boolean): void {
    const { state, applied, log } = this.#ports
    const proposedNameOf = proposedNamesIn(state().files)
    const changed: NamedFile[] = []
    for (const [id, held] of this.#held) {
      const { addition, record } = held
      // Before `base`, the table may show a name as taken that has become free since.
      if (!isAffected(held) || addition.base > applied()) continue
      const file = proposedNameOf(addition) // null: it is committed
      if (file?.path === record.path) continue
      changed.push(record, file ?? record)
      if (file === null) {
        this.#held.delete(id)
        this.#queue.retire(held.batch, applied())
      } else {
        Object.assign(held, { key: fileKey(file), record: { ...record, path: file.path } })
        log.warn(`files: another device also added ${addressOf(addition.file)}; named ${file.path}`)
        if (file.path !== addition.file.path)
          this.#ports.dropped?.({ action: 'name', reason: 'name-taken', key: held.key })
      }
    }
    if (changed.length > 0) this.#notifyChanged(changed)
  }

  #notifyChanged(files: readonly NamedFile[]): void {
    this.#visible = null
    this.#ports.updated({ kind: 'files', files })
  }

  isDue(): boolean {
    return this.size > 0 && this.#ports.mayPropose()
  }

  /** Catches up first: another holder may have committed the file long ago, and the user may have deleted it since. */
  async runRound(): Promise<void> {
    const { scheduler, catchUp, mayPropose, state } = this.#ports
    const isCurrent = await catchUp()
    scheduler.postpone(this)
    if (!isCurrent || !mayPropose()) return
    this.#reconcile(() => true)
    for (const files of this.#groupIntoCommands().slice(0, commandsPerRound)) {
      const [{ client: author, at }] = files
      const client = isTombstoned(state().members, author) ? aliasOf(author) : author
      proposeCommand(this.#ports, { kind: 'files.add', client, at, files })
    }
  }

  /** Groups consecutive records of one author and time, which can share a command. */
  #groupIntoCommands(): readonly (readonly [FileRecord, ...FileRecord[]])[] {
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
      // After a crash, two batches may have the same addition. It is removed from the earlier one.
      const before = this.#held.get(idOf(addition))
      if (before !== undefined) this.#queue.retire(before.batch)
      this.#held.set(idOf(addition), { addition, batch, record, key: fileKey(record) })
    }
    this.#reconcile((held) => held.batch === batch)
    this.#notifyChanged(additions.map(({ file }) => file))
  }

  /** Rewrites a batch with only its pending additions, or removes it if there are none. */
  #trim(number: number): Promise<void> {
    const rest = [...this.#held.values()].flatMap((held) =>
      held.batch === number ? held.addition : [],
    )
    return this.#writeLock.run(async () => {
      if (this.#ports.isClosed()) return
      if (rest.length > 0) await this.#queue.save(rest, number)
      else await this.#queue.remove(number)
    })
  }
}
