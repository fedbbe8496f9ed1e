/** Chooses, stores, shares and commits the names of attachments. All of that works on one list of pending commands. */

import { marked, numbered } from '../../../src-shared/files/choosing.ts'
import type { AddFiles } from '../../../src-shared/files/command.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
  validatePath,
} from '../../../src-shared/files/file.ts'
import { isEditedInQuire } from '../../../src-shared/files/media.ts'
import { hasRecordOf } from '../../../src-shared/files/replacing.ts'
import { syncFound } from '../../storage/disk/durable.ts'
import { namesDir } from '../notes/stored-list.ts'
import { BroughtTrash } from './brought-trash.ts'
import { type Addition, idOf } from './carried/addition.ts'
import { CarriedNames } from './carried/carried-names.ts'
import { DurableQueue } from './durable-queue.ts'
import { markFile, pendingRecordOf, proposeCommand } from './file-commands.ts'
import { FormerPaths } from './former-paths.ts'
import { type NamingPorts, namesPerCommand, proposeAgainMs } from './naming-ports.ts'
import { commandFiles } from './queue-formats.ts'
import { Replacements } from './replacements.ts'

/** How long to wait for a name to commit before falling back to a name with a hash suffix, which cannot collide. */
const commitWaitMs = 1_500
/** Attempts at a free name: another device may take a name between the check and the commit. */
const namesTried = 5

interface Pending {
  readonly number: number
  readonly command: AddFiles
  readonly records: readonly FileRecord[]
  proposedAt: number
  /** It is moving to `carried`. */
  isShared?: boolean
}

/**
 * Assigns names to contents through the log. An uncommitted name is stored durably and proposed until it is applied.
 *
 * [E16] A name used in a text keeps finding its file: it is either committed first, or contains part of the content's hash.
 */
export class Naming {
  readonly replacements: Replacements
  readonly broughtTrash: BroughtTrash
  readonly carried: CarriedNames
  readonly #ports: NamingPorts
  readonly #queue: DurableQueue<AddFiles>
  readonly #pending = new Map<number, Pending>()
  /** Commands that are over, while the files that lost their name get another. */
  readonly #settling = new Set<Pending>()

  constructor(ports: NamingPorts) {
    this.#ports = ports
    this.#queue = new DurableQueue(ports, commandFiles)
    const isUnnamed = (key: string) => this.records.some((file) => fileKey(file) === key)
    const queuePorts = { ...ports, isUnnamed }
    this.replacements = new Replacements(queuePorts)
    this.broughtTrash = new BroughtTrash(queuePorts)
    this.carried = new CarriedNames(ports)
  }

  /** Loads the commands that an earlier run left uncommitted. */
  async open(): Promise<void> {
    const { disk } = this.#ports
    await syncFound(disk, namesDir)
    const listing = await disk.names(namesDir)
    await this.replacements.open(listing)
    await this.broughtTrash.open()
    await this.carried.open()
    await this.#queue.open(listing, (number, command) => this.#track(number, command))
    for (const { number, command } of this.#pending.values()) {
      if (this.#additionsOf(command).every((each) => this.carried.has(idOf(each))))
        this.#handOver(number) // `share` was interrupted
    }
  }

  get hasPending(): boolean {
    const count = this.#pending.size + this.#settling.size + this.carried.size
    return count > 0 || this.replacements.hasPending
  }

  /** Files that have no name in the group yet. */
  get pending(): readonly NamedFile[] {
    return this.carried.besides(this.unshared)
  }

  /** Those of them that no other device may hold. */
  get unshared(): readonly NamedFile[] {
    return [...this.#pending.values()].flatMap(({ command }) => command.files)
  }

  /** Whether a name for this content is still to come, or a merge may need it. */
  needs(hash: string): boolean {
    if (
      this.replacements.pending.some((each) => isEditedInQuire(each.file) && each.baseHash === hash)
    )
      return true
    const open = [...this.#pending.values(), ...this.#settling, this.carried]
    return open.some(({ records }) => records.some((record) => record.hash === hash))
  }

  /** The pending names as this device shows them. They lie beyond every log index, so no report of a peer covers them. */
  get records(): readonly FileRecord[] {
    const own = [...this.#pending.values()]
      .filter(({ command }) => !this.#isOver(command))
      .flatMap(({ records }) => records)
    const keys = new Set(this.carried.size === 0 ? [] : own.map(fileKey))
    const carried = this.carried.shown.filter((file) => !keys.has(fileKey(file)))
    return [...own, ...carried].filter((file) => this.#recordOf(file) === undefined)
  }

  /** The name's status: assigned to this content, free, assigned to it but trashed, or taken by different content. */
  statusOf(file: NamedFile): 'has' | 'free' | 'trashed' | 'taken' {
    const key = fileKey(file)
    const record = this.#shownOf(file)
    // An applied name stays pending until the next tick, and its content may be replaced by then.
    const unnamed = () => this.pending.find((each) => fileKey(each) === key)
    const waiting = this.replacements.latestAt(key) ?? (record ? undefined : unnamed())
    if (waiting !== undefined) return waiting.hash === file.hash ? 'has' : 'taken'
    if (record === undefined) return 'free'
    if (record.hash !== file.hash) return 'taken'
    return record.state === 'active' ? 'has' : 'trashed'
  }

  /** The records of this content, also pending and deleted ones. */
  recordsWithHash(hash: string): FileRecord[] {
    return [...this.#ports.state().files.values(), ...this.records].filter(
      (each) => each.hash === hash,
    )
  }

  /** Assigns the requested name or a similar one. The returned name is safe to write into a text. `isAvoided` rules free names out. */
  async name(requested: NamedFile, isAvoided?: (name: string) => boolean): Promise<NamedFile> {
    if (this.replacements.latestAt(fileKey(requested))?.hash === requested.hash) return requested
    let undecided: NamedFile | null = null
    const isKnown = this.#shownOf(requested)?.hash === requested.hash
    const isReached = this.#ports.isLed() && (isKnown || (await this.#hasMajority()))
    for (let tries = 0; isReached && this.#ports.isLed() && tries < namesTried; tries++) {
      const file = this.#free(requested, (name) => name, isAvoided)
      if (this.#shownOf(file)?.hash === file.hash) return file
      const given = await this.#assign([file])
      const isCommitted = await this.#ports.conditions.until(
        () => this.#isOver(given.command),
        commitWaitMs,
      )
      await this.#forget(given)
      if (!isCommitted) {
        undecided = file
        break
      }
      if (this.#shownOf(file)?.hash === file.hash) return file // otherwise another device took the name first
    }
    const unique = this.#free(requested, (name) => marked(name, requested.hash))
    await this.#assign([unique])
    if (undecided !== null) {
      // That name may still commit. It is then a former path, and no second file.
      const marker = new FormerPaths(this.#ports.state().files).markerFor(undecided.path, unique)
      if (validatePath(marker.path) === null) await this.#assign([marker])
    }
    return unique
  }

  /** A leader takes a while to notice that its majority is gone, and what it is sent meanwhile may commit days later. */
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

  /** See `markFile`. */
  mark(file: Parameters<typeof markFile>[1], as: FileRecord['state']): Promise<boolean> {
    return markFile(this.#ports, file, as)
  }

  /** Moves this device's pending additions to `carried`, so that it settles them as every other holder does. */
  async share(): Promise<void> {
    const open = [...this.#pending.values()].filter(({ command }) => !this.#isOver(command))
    if (open.length === 0) return
    for (const pending of open) pending.isShared = true
    try {
      await this.carried.add(open.flatMap(({ command }) => this.#additionsOf(command)))
      for (const pending of open) this.#handOver(pending.number)
    } finally {
      for (const pending of open) pending.isShared = false
    }
  }

  /** Call once per tick. */
  tick(): void {
    this.replacements.tick()
    this.broughtTrash.tick()
    this.carried.tick()
    const now = this.#ports.clock.now()
    this.#queue.sweep()
    for (const pending of this.#pending.values()) {
      if (pending.isShared) continue
      if (this.#isOver(pending.command)) void this.#settle(pending)
      else if (now - pending.proposedAt >= proposeAgainMs && this.#ports.isLed()) {
        pending.proposedAt = now
        proposeCommand(this.#ports, pending.command)
      }
    }
  }

  #additionsOf({ client, at, files }: AddFiles): readonly Addition[] {
    return files.map((file) => ({ client, at, base: this.#ports.applied(), file }))
  }

  #handOver(number: number): void {
    this.#pending.delete(number)
    this.#queue.retire(number, 0)
    this.#ports.changed()
  }

  #free(requested: NamedFile, like: (name: string) => string, isAvoided = (_: string) => false) {
    const at = requested.path.lastIndexOf('/') + 1
    const folder = requested.path.slice(0, at)
    const named = (name: string): NamedFile => ({ ...requested, path: folder + name })
    const isTaken = (name: string): boolean => {
      const status = this.statusOf(named(name))
      return status === 'free' ? isAvoided(name) : status !== 'has'
    }
    return named(numbered(like(requested.path.slice(at)), isTaken))
  }

  #shownOf(file: NamedFile): FileRecord | undefined {
    const renamed = this.#ports.formerlyAt?.(fileKey(file))
    if (renamed?.hash === file.hash) return renamed
    return this.#ports.dataFileAt?.(fileKey(file)) ?? this.#recordOf(file)
  }

  #recordOf(file: NamedFile): FileRecord | undefined {
    const record = this.#ports.state().files.get(fileKey(file))
    return record?.state === 'purged' ? undefined : record
  }

  async #assign(files: readonly NamedFile[]): Promise<Pending> {
    const { clock, selfId } = this.#ports
    const command: AddFiles = { kind: 'files.add', client: selfId, at: clock.wall(), files }
    const pending = this.#track(await this.#queue.save(command), command)
    if (this.#ports.isLed()) {
      pending.proposedAt = clock.now()
      proposeCommand(this.#ports, command)
    }
    return pending
  }

  #track(number: number, command: AddFiles): Pending {
    const records = command.files.map((file) => pendingRecordOf(command, file))
    const pending = { number, command, records, proposedAt: Number.NEGATIVE_INFINITY }
    this.#pending.set(number, pending)
    this.#ports.changed()
    return pending
  }

  /** True once every name in the command is assigned, to this content or to another. */
  #isOver({ files, client, at }: AddFiles): boolean {
    return files.every((file) => {
      const record = this.#ports.state().files.get(fileKey(file))
      if (record === undefined) return false
      return record.state !== 'purged' || (record.client === client && record.at === at)
    })
  }

  /** If another device took a name first, the content gets the next free name, so that a collision never loses a file. */
  async #settle(pending: Pending): Promise<void> {
    if (!this.#pending.delete(pending.number)) return
    this.#settling.add(pending)
    const { log } = this.#ports
    const { files } = this.#ports.state()
    const lost = pending.command.files.filter((file) => {
      const record = this.#recordOf(file)
      if (record === undefined || record.hash === file.hash) return false
      return !hasRecordOf(files, { ...pending.command, file }) // otherwise it was replaced since
    })
    try {
      for (const file of lost) {
        const next = this.#free(file, (name) => name)
        log.warn(
          `files: ${addressOf(file)} was already taken on another device; renamed to ${next.path}`,
        )
        await this.#assign([next])
      }
      this.#settling.delete(pending)
      await this.#forget(pending)
    } catch (error) {
      this.#queue.logFailure(pending.number, error)
    }
  }

  async #forget({ number, command }: Pending): Promise<void> {
    this.#pending.delete(number)
    const index = Math.max(...command.files.map((named) => this.#recordOf(named)?.changedAt ?? 0))
    if (index > this.#ports.savedCommit()) this.#queue.retire(number, index)
    else await this.#queue.remove(number)
  }
}
