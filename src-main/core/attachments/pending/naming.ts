/**
 * Gives names to new attachments. A name (a path) points to a content (bytes, known by their hash) through a `files.add` in the log. The
 * command is saved in a durable queue first, and proposed until it is applied, so adding a file works offline.
 *
 * [E16] A name used in a text keeps finding its file: it is either committed first, or contains part of the content's hash.
 */

import { pushTo } from '../../../../src-shared/basics/collections.ts'
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import { addHashSuffix, freePathBeside } from '../../../../src-shared/files/choosing.ts'
import type { AddFiles } from '../../../../src-shared/files/command.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
  validatePath,
} from '../../../../src-shared/files/file.ts'
import { hasRecordOf } from '../../../../src-shared/files/replacing.ts'
import { type Addition, fallbackNameOf, idOf } from '../carried/addition.ts'
import { markCommand, pendingRecordOf, proposeCommand } from '../file-commands.ts'
import { FormerPaths } from '../former-paths.ts'
import type { CarriedNames } from './carried-names.ts'
import { DurableQueue } from './durable-queue.ts'
import { commandFiles } from './formats.ts'
import { commitWaitMs, namesPerCommand, type Store, type StorePorts } from './ports.ts'
import type { Replacements } from './replacements.ts'
import { proposeAgainMs } from './scheduler.ts'

/** Attempts at a free name: another device may take a name between the check and the commit. */
const nameAttemptsMax = 5
const markAttemptsMax = 3
const markTimeoutMs = 5_000

interface NameOptions {
  /** Names for which this is true are skipped even if they are free. */
  readonly isAvoided?: (name: string) => boolean
  /** Texts may use the requested name already. Unless it is taken, the file gets it even without a commit, as in an import. */
  readonly isLinked?: boolean
}

interface Pending {
  /** The command's number in the durable queue. */
  readonly number: number
  readonly command: AddFiles
  readonly records: readonly FileRecord[]
  proposedAt: number
  /** True while `share` copies the command to `carried`. Ticks leave it alone meanwhile. */
  isBeingShared?: boolean
}

export class Naming implements Store {
  readonly #ports: StorePorts
  readonly #carried: CarriedNames
  readonly #replacements: Replacements
  readonly #queue: DurableQueue<AddFiles>
  readonly #pending = new Map<number, Pending>()
  /** The same commands by the `fileKey` of each of their files, oldest first. */
  readonly #byKey = new Map<string, Pending[]>()
  /** Decided commands that `#resolveCollisions` is working on. They count as pending until each of their files has a durable name. */
  readonly #resolving = new Set<Pending>()

  constructor(ports: StorePorts, carried: CarriedNames, replacements: Replacements) {
    this.#ports = ports
    this.#carried = carried
    this.#replacements = replacements
    this.#queue = new DurableQueue(ports, commandFiles)
  }

  async open(listing: readonly string[]): Promise<void> {
    await this.#queue.open(listing, (number, command) => this.#track(number, command))
    for (const pending of this.#pending.values()) {
      if (this.#additionsOf(pending.command).every((each) => this.#carried.has(idOf(each))))
        this.#handOver(pending) // A crash interrupted `share`.
    }
  }

  get size(): number {
    return this.#pending.size + this.#resolving.size
  }

  get isStalled(): boolean {
    return this.#pending.size === 0
  }

  /** The files whose names the group has not committed, including those that are carried for other devices. */
  get pending(): readonly NamedFile[] {
    return this.#carried.combineWith(this.unshared)
  }

  /** The pending files that have not been offered to any peer. */
  get unshared(): readonly NamedFile[] {
    return [...this.#pending.values()].flatMap(({ command }) => command.files)
  }

  /** The same as records, without those of commands that the file table has decided. */
  get unsharedRecords(): readonly FileRecord[] {
    return [...this.#pending.values()]
      .filter(({ command }) => !this.#isDecided(command))
      .flatMap(({ records }) => records)
  }

  needsContent(hash: string): boolean {
    const open = [...this.#pending.values(), ...this.#resolving]
    return open.some(({ records }) => records.some((record) => record.hash === hash))
  }

  /** The pending names as records, except for those that the file table already has. */
  get records(): readonly FileRecord[] {
    const local = this.unsharedRecords
    const keys = new Set(this.#carried.size === 0 ? [] : local.map(fileKey))
    const carried = [...this.#carried.visible.values()].filter((file) => !keys.has(fileKey(file)))
    return [...local, ...carried].filter((file) => this.#committedRecordOf(file) === undefined)
  }

  /** The first of `records` with this `fileKey`. */
  recordAt(key: string): FileRecord | null {
    const open = this.#byKey.get(key)?.find(({ command }) => !this.#isDecided(command))
    const record = open?.records.find(hasKey(key)) ?? this.#carried.visible.get(key)
    return record === undefined || this.#committedRecordOf(record) !== undefined ? null : record
  }

  /** The name's status: assigned to this content, free, assigned to it but trashed, or taken by different content. */
  statusOf(file: NamedFile): 'has' | 'free' | 'trashed' | 'taken' {
    const key = fileKey(file)
    // A name that a pending rename has left stays taken: the group has it until then, and keeps it if the rename is dropped.
    const changed = this.#ports.changedAt(key)
    if (changed !== null) return statusAgainst(changed, file)
    const record = this.#visibleRecordOf(file)
    // An applied name stays pending until the next tick, and its content may be replaced by then.
    const findPending = () =>
      this.#byKey.get(key)?.[0]?.records.find(hasKey(key)) ??
      (this.#carried.size === 0 ? undefined : this.pending.find(hasKey(key)))
    const waiting = this.#replacements.latestAt(key) ?? (record ? undefined : findPending())
    if (waiting !== undefined) return waiting.hash === file.hash ? 'has' : 'taken'
    return record === undefined ? 'free' : statusAgainst(record, file)
  }

  /** The records of this content, also pending and deleted ones. */
  recordsWithHash(hash: string): FileRecord[] {
    return [...this.#ports.state().files.values(), ...this.records].filter(
      (each) => each.hash === hash,
    )
  }

  /**
   * Assigns the requested name or a similar one, and returns a name that is safe to write into a text. If a plain name cannot be committed
   * in time, the file gets one with a hash suffix.
   */
  async name(requested: NamedFile, { isAvoided, isLinked }: NameOptions = {}): Promise<NamedFile> {
    const isReplacement = this.#replacements.latestAt(fileKey(requested))?.hash === requested.hash
    if (isReplacement && this.statusOf(requested) === 'has') return requested
    const name = fileNameOf(requested.path)
    let timedOut: NamedFile | null = null
    const isKnown = this.#visibleRecordOf(requested)?.hash === requested.hash
    const canCommit = this.#ports.mayPropose() && (isKnown || (await this.#hasMajority()))
    for (let tries = 0; canCommit && this.#ports.mayPropose() && tries < nameAttemptsMax; tries++) {
      const file = this.#findFreeName(requested, name, isAvoided)
      if (this.#visibleRecordOf(file)?.hash === file.hash) return file
      const pending = await this.#assign([file])
      const isCommitted = await this.#ports.conditions.until(
        () => this.#isDecided(pending.command),
        commitWaitMs,
      )
      await this.#dequeue(pending)
      if (!isCommitted) {
        timedOut = file
        break
      }
      if (this.#visibleRecordOf(file)?.hash === file.hash) return file // otherwise another device took the name first
    }
    if (isLinked) {
      const status = this.statusOf(requested)
      if (status === 'free') await this.assignAll([requested])
      if (status === 'free' || status === 'has') return requested
    }
    const unique = this.#findFreeName(requested, addHashSuffix(name, requested.hash))
    if (this.#ports.changedAt(fileKey(unique)) === null) await this.#assign([unique])
    if (timedOut !== null) {
      // The proposal that timed out may still commit. A rename marker then makes its name a former path of this file, so that the file does
      // not appear twice.
      const marker = new FormerPaths(this.#ports.state().files).markerFor(timedOut.path, unique)
      if (validatePath(marker.path) === null) await this.#assign([marker])
    }
    return unique
  }

  /**
   * Checks with a round trip, because a leader takes a while to notice that its majority is gone. A name that is proposed to it meanwhile
   * may commit days later.
   */
  #hasMajority(): Promise<boolean> {
    const { clock, catchUp } = this.#ports
    return new Promise((resolve, reject) => {
      const cancel = clock.after(commitWaitMs, () => resolve(false))
      void catchUp().then(resolve, reject).finally(cancel)
    })
  }

  /** Assigns exactly these names, which the caller found free. Resolves when they are durable on this device. */
  async assignAll(files: readonly NamedFile[]): Promise<void> {
    for (let at = 0; at < files.length; at += namesPerCommand) {
      await this.#assign(files.slice(at, at + namesPerCommand))
    }
  }

  /**
   * Like `assignAll` for one file, which is dated `at`. A name that was used before is dated now instead, because its tombstone would take
   * an addition with the same time for a duplicate.
   */
  async assignDated(file: NamedFile, at: string): Promise<void> {
    await this.#assign([file], this.#ports.state().files.has(fileKey(file)) ? undefined : at)
  }

  /** The name for a file whose own is taken. Every device chooses the same. */
  fallbackFor(file: NamedFile): NamedFile {
    return fallbackNameOf(file, (tried) => !['free', 'has'].includes(this.statusOf(tried)))
  }

  /** Trashes, restores or purges a name in the table. False if that has not committed in time, or the name has other content now. */
  async mark(file: NamedFile, as: FileRecord['state']): Promise<boolean> {
    const { conditions, state, mayPropose } = this.#ports
    const record = () => {
      const found = state().files.get(fileKey(file))
      return found?.hash === file.hash ? found : undefined
    }
    for (let tries = 0; tries < markAttemptsMax; tries++) {
      const before = record()
      if (before === undefined || before.state === as || before.state === 'purged') break
      if (!(await conditions.until(mayPropose, markTimeoutMs))) break
      proposeCommand(this.#ports, markCommand(this.#ports, before, as))
      await conditions.until(() => record()?.changedAt !== before.changedAt, markTimeoutMs)
    }
    return record()?.state === as
  }

  /** Hands this device's pending names to `carried` before peers get them, so that all holders resolve a collision in the same way. */
  async share(): Promise<void> {
    const open = [...this.#pending.values()].filter(({ command }) => !this.#isDecided(command))
    if (open.length === 0) return
    for (const pending of open) pending.isBeingShared = true
    try {
      await this.#carried.add(open.flatMap(({ command }) => this.#additionsOf(command)))
      for (const pending of open) this.#handOver(pending)
    } finally {
      for (const pending of open) pending.isBeingShared = false
    }
  }

  tick(): void {
    const now = this.#ports.clock.now()
    this.#queue.sweep()
    for (const pending of this.#pending.values()) {
      if (pending.isBeingShared) continue
      if (this.#isDecided(pending.command)) void this.#resolveCollisions(pending)
      else if (now - pending.proposedAt >= proposeAgainMs && this.#ports.mayPropose()) {
        pending.proposedAt = now
        proposeCommand(this.#ports, pending.command)
      }
    }
  }

  #additionsOf({ client, at, files }: AddFiles): readonly Addition[] {
    return files.map((file) => ({ client, at, base: this.#ports.applied(), file }))
  }

  /** Dequeues a command that is durable in `carried`. Its file can go at the next tick. */
  #handOver(pending: Pending): void {
    this.#untrack(pending)
    this.#queue.retire(pending.number, 0)
  }

  /** Gives the file this name, with a number if the name is avoided or has other content. */
  #findFreeName(file: NamedFile, name: string, isAvoided?: NameOptions['isAvoided']): NamedFile {
    const isTaken = (path: string): boolean => {
      const status = this.statusOf({ ...file, path })
      return status === 'free' ? isAvoided?.(fileNameOf(path)) === true : status !== 'has'
    }
    return { ...file, path: freePathBeside(file.path, name, isTaken) }
  }

  /** What the name leads to: this content after a rename, a data note, or a committed attachment. */
  #visibleRecordOf(file: NamedFile): FileRecord | undefined {
    const changed = this.#ports.changedAt(fileKey(file))
    if (changed !== null) return changed
    const renamed = this.#ports.formerlyAt(fileKey(file))
    if (renamed?.hash === file.hash) return renamed
    return this.#ports.parts.dataFiles.at(fileKey(file)) ?? this.#committedRecordOf(file)
  }

  #committedRecordOf(file: NamedFile): FileRecord | undefined {
    const record = this.#ports.state().files.get(fileKey(file))
    return record?.state === 'purged' ? undefined : record
  }

  /** Saves a command for these names, and proposes it if there is a leader. */
  async #assign(files: readonly NamedFile[], at = this.#ports.clock.wall()): Promise<Pending> {
    const { clock, selfId } = this.#ports
    const command: AddFiles = { kind: 'files.add', client: selfId, at, files }
    await this.#ports.beforeNaming(files)
    const pending = this.#track(await this.#queue.save(command), command)
    if (this.#ports.mayPropose()) {
      pending.proposedAt = clock.now()
      proposeCommand(this.#ports, command)
    }
    return pending
  }

  #track(number: number, command: AddFiles): Pending {
    const records = command.files.map((file) => pendingRecordOf(command, file))
    const pending = { number, command, records, proposedAt: Number.NEGATIVE_INFINITY }
    this.#pending.set(number, pending)
    for (const file of records) pushTo(this.#byKey, fileKey(file), pending)
    this.#ports.updated({ kind: 'files', files: records })
    return pending
  }

  #untrack(pending: Pending): void {
    this.#pending.delete(pending.number)
    for (const key of pending.records.map(fileKey)) {
      const others = this.#byKey.get(key)?.filter((each) => each !== pending) ?? []
      if (others.length > 0) this.#byKey.set(key, others)
      else this.#byKey.delete(key)
    }
    // A decided command was no longer shown.
    if (!this.#isDecided(pending.command))
      this.#ports.updated({ kind: 'files', files: pending.records })
  }

  /** A command is decided once the file table assigns each of its names, to this content or to another. */
  #isDecided({ files, client, at }: AddFiles): boolean {
    return files.every((file) => {
      const record = this.#ports.state().files.get(fileKey(file))
      if (record === undefined) return false
      return record.state !== 'purged' || (record.client === client && record.at === at)
    })
  }

  /** Finishes a decided command. A file whose name another device took first gets its fallback name, so that it is not lost. */
  async #resolveCollisions(pending: Pending): Promise<void> {
    this.#resolving.add(pending)
    this.#untrack(pending)
    const { log } = this.#ports
    const { files } = this.#ports.state()
    const collided = pending.command.files.filter((file) => {
      const record = this.#committedRecordOf(file)
      if (record === undefined || record.hash === file.hash) return false
      return !hasRecordOf(files, { ...pending.command, file }) // With a record, it got the name and was replaced later.
    })
    try {
      for (const file of collided) {
        const next = this.fallbackFor(file)
        log.warn(
          `files: ${addressOf(file)} was already taken on another device; renamed to ${next.path}`,
        )
        await this.#assign([next])
        this.#ports.dropped?.({ action: 'name', reason: 'name-taken', key: fileKey(next) })
      }
      this.#resolving.delete(pending)
      await this.#dequeue(pending)
    } catch (error) {
      this.#queue.logFailure(pending.number, error)
    }
  }

  /** Stops proposing the command. Its file is removed at once, unless a restart could still miss the log entry. */
  async #dequeue(pending: Pending): Promise<void> {
    const { number, command } = pending
    this.#untrack(pending)
    const index = Math.max(
      ...command.files.map((named) => this.#committedRecordOf(named)?.changedAt ?? 0),
    )
    if (index > this.#ports.savedCommit()) this.#queue.retire(number, index)
    else await this.#queue.remove(number)
  }
}

function hasKey(key: string): (file: NamedFile) => boolean {
  return (file) => fileKey(file) === key
}

function statusAgainst(record: FileRecord, file: NamedFile): 'has' | 'trashed' | 'taken' {
  if (record.hash !== file.hash) return 'taken'
  return record.state === 'active' ? 'has' : 'trashed'
}
