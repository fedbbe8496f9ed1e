/**
 * Commits replacements: new contents for existing attachments. Each is saved in a durable queue, and proposed until it is applied. This
 * device shows the newest pending content meanwhile.
 *
 * [P5] The replacements of one name are committed one at a time, in the order in which they were saved, and each once.
 *
 * If the group has changed a canvas meanwhile, the two changes are merged. The result overwrites the stored replacement before it is
 * proposed, so that a restart cannot merge twice.
 */
import { pushTo } from '../../../../src-shared/basics/collections.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
} from '../../../../src-shared/files/file.ts'
import { isEditedInQuire } from '../../../../src-shared/files/media.ts'
import {
  isFirstCarriedOut,
  pathBeside,
  type Replacement,
  replaceCommand,
} from '../../../../src-shared/files/replacing.ts'
import { encodeReplace } from '../../../logic/replicated/command-codec.ts'
import { pendingRecordOf } from '../file-commands.ts'
import { type BasedFile, mayMerge, mergeAndStore } from '../merged-contents.ts'
import { DurableQueue } from './durable-queue.ts'
import { replacementFiles } from './formats.ts'
import type { Store, StorePorts } from './ports.ts'
import { proposeAgainMs } from './scheduler.ts'

/** A pending content under a name of its own. */
export interface PendingFile extends NamedFile {
  /** Set if it is a new content for the file at `path`. */
  readonly replaces?: { readonly path: string; readonly baseHash: string }
}

interface Pending {
  /** The replacement's number in the durable queue. */
  readonly number: number
  readonly replacement: Replacement
  /** The file as this device shows it meanwhile. */
  readonly record: FileRecord
  /** The `changedAt` of the committed record at the last check. When that changes, the proposal has either been applied or is stale. */
  seenIndex: number | null
  proposedAt: number
  isMerging: boolean
  /** A committed content with which the merge has failed. That content will be kept as a conflict copy. */
  unmergeableHash: string | null
}

export class Replacements implements Store {
  readonly #ports: StorePorts
  readonly #stored: DurableQueue<Replacement>
  /** By `fileKey`, oldest first. No queue is empty. */
  readonly #byName = new Map<string, Pending[]>()
  /** By `fileKey`: the hashes of this run's last merged save and of its result. The writer's next save may name the former as its base. */
  readonly lastMerges = new Map<string, { readonly save: string; readonly result: string }>()
  #lastTimestampMs = 0
  #hasReplayed = false

  constructor(ports: StorePorts) {
    this.#ports = ports
    this.#stored = new DurableQueue(ports, replacementFiles)
  }

  open(listing: readonly string[]): Promise<void> {
    return this.#stored.open(listing, (number, replacement) => this.#enqueue(number, replacement))
  }

  /** The number of files. */
  get size(): number {
    return this.#byName.size
  }

  /** A pending replacement may need its base for a merge. */
  needsContent(hash: string): boolean {
    return this.pending.some(({ file, baseHash }) => isEditedInQuire(file) && baseHash === hash)
  }

  /** All pending replacements, oldest first for each name. */
  get pending(): readonly Replacement[] {
    return [...this.#byName.values()].flat().map(({ replacement }) => replacement)
  }

  get records(): readonly FileRecord[] {
    return [...this.#byName.values()].flat().map(({ record }) => record)
  }

  /** The last pending content of each name. */
  get latest(): readonly FileRecord[] {
    return [...this.#byName.keys()].flatMap((key) => this.latestAt(key) ?? [])
  }

  latestAt(key: string): FileRecord | null {
    return this.#byName.get(key)?.at(-1)?.record ?? null
  }

  /** When the oldest pending content of this name was saved. */
  sinceAt(key: string): string | undefined {
    return this.#byName.get(key)?.[0]?.replacement.at
  }

  /** The pending contents as files with free names of their own, for a backup. */
  get copies(): readonly PendingFile[] {
    const { files } = this.#ports.state()
    const assigned = new Set<string>()
    const isTaken = (key: string) =>
      files.has(key) || assigned.has(key) || this.#ports.isNamePending(key)
    return this.pending.map(({ file, at, baseHash }) => {
      const copy = { ...file, path: pathBeside(file, `saved ${at.slice(0, 10)}`, isTaken) }
      assigned.add(fileKey(copy))
      return { ...copy, replaces: { path: file.path, baseHash } }
    })
  }

  /** Resolves when the replacement is durable on this device. The bytes must be stored already. */
  async add(file: NamedFile, baseHash: string): Promise<void> {
    const { clock, selfId } = this.#ports
    // The time identifies a replacement, so two never get the same.
    this.#lastTimestampMs = Math.max(Date.parse(clock.wall()), this.#lastTimestampMs + 1)
    const at = new Date(this.#lastTimestampMs).toISOString()
    const replacement = { client: selfId, at, file, baseHash }
    this.#enqueue(await this.#stored.save(replacement), replacement)
    this.tick([fileKey(file)])
  }

  /** Takes over the pending replacements of this device's former membership. */
  async adopt(replacements: readonly Replacement[]): Promise<void> {
    // Only the first ones of a name can be committed already. A later one may merely go back to the content that the name has now.
    const queues = Map.groupBy(replacements, (each) => fileKey(each.file))
    for (const [key, queue] of queues) {
      const { files } = this.#ports.state()
      while (!this.#byName.has(key) && isFirstCarriedOut(files, queue)) queue.shift()
      for (const { file, baseHash } of queue) await this.add(file, baseHash)
    }
  }

  /** Removes the oldest replacements of a name, after they were merged into a data note or queued under the file's new name. */
  async drop(replacements: readonly Replacement[]): Promise<void> {
    for (const { file, at } of replacements) {
      const queue = this.#byName.get(fileKey(file)) ?? []
      const [head] = queue
      if (head?.replacement.at !== at || head.isMerging) break
      await this.#stored.remove(head.number)
      if (queue[0] === head) queue.shift()
      if (queue.length === 0) this.#byName.delete(fileKey(file))
      this.#ports.updated({ kind: 'files', files: [file] })
    }
  }

  onApplied(): void {
    this.tick()
  }

  tick(keys: Iterable<string> = this.#byName.keys()): void {
    const { applied, savedCommit } = this.#ports
    this.#stored.sweep()
    // Wait for the replay at start, during which the table is outdated. This is checked only once: later, the saved commit is ahead
    // whenever several entries commit together, and an applied replacement must not be listed as pending meanwhile.
    this.#hasReplayed ||= applied() >= savedCommit()
    if (this.size === 0 || !this.#hasReplayed) return
    for (const key of keys) this.#advance(key, this.#byName.get(key) ?? [])
  }

  /** Retires the applied replacements of one name, and then proposes or merges the next. */
  #advance(key: string, queue: Pending[]): void {
    const { state, clock, applied, mayPropose, isNamePending, propose, updated } = this.#ports
    if (queue[0]?.isMerging) return
    const { files } = state()
    const index = files.get(key)?.changedAt ?? 0
    for (let head = queue[0]; head !== undefined && head.seenIndex !== index; head = queue[0]) {
      head.seenIndex = index
      head.proposedAt = Number.NEGATIVE_INFINITY
      const replacements = queue.map(({ replacement }) => replacement)
      if (!isFirstCarriedOut(files, replacements)) break
      queue.shift()
      if (queue.length === 0) this.#byName.delete(key)
      this.#stored.retire(head.number, applied())
      updated({ kind: 'files', files: [head.record] })
    }
    const [head] = queue
    if (head === undefined || clock.now() - head.proposedAt < proposeAgainMs) return
    if (!mayPropose() || isNamePending(key)) return
    if (this.#ports.parts.dataFiles.at(key)) return // `Conversion` merges it into that note.
    if (this.#ports.formerlyAt(key)) return // `FileRenames` gives it the new path.
    head.proposedAt = clock.now()
    const committed = files.get(key)
    const isUntried = committed?.state === 'active' && committed.hash !== head.unmergeableHash
    if (isUntried && mayMerge(head.replacement, committed))
      return void this.#merge(key, queue, committed)
    propose(encodeReplace(replaceCommand(files, head.replacement))) // A later tick retries if this is lost or rejected.
  }

  /** Merges the head of the queue with the group's content. Whatever interrupts that, it is tried again after `proposeAgainMs`. */
  async #merge(key: string, queue: Pending[], committed: FileRecord): Promise<void> {
    const { contents, log, state, catchUp, isClosed, parts, updated } = this.#ports
    const head = queue[0] as Pending
    const store = async (merged: BasedFile): Promise<void> => {
      if (isClosed() || parts.dataFiles.at(key)) return
      const replacement = { ...head.replacement, ...merged }
      await this.#stored.save(replacement, head.number)
      this.lastMerges.set(key, { save: head.replacement.file.hash, result: merged.file.hash })
      queue[0] = pendingOf(head.number, replacement)
      updated({ kind: 'files', files: [committed] })
    }
    head.isMerging = true
    try {
      // After a start, the name may still have a content that is older than the writer's base.
      if (!(await catchUp()) || state().files.get(key)?.changedAt !== committed.changedAt) return
      await parts.fetchNow(committed.hash)
      // Leave the merge to the data note, which can also merge `.base` files and list conflicts.
      if (await parts.conversion.willConvert(committed)) return
      if (isClosed() || (await mergeAndStore(contents, head.replacement, committed.hash, store)))
        return
      head.unmergeableHash = committed.hash
      head.proposedAt = Number.NEGATIVE_INFINITY
    } catch (error) {
      log.warn(`files: ${addressOf(committed)} cannot be merged; will retry: ${String(error)}`)
    } finally {
      head.isMerging = false
    }
  }

  #enqueue(number: number, replacement: Replacement): void {
    this.#lastTimestampMs = Math.max(this.#lastTimestampMs, Date.parse(replacement.at))
    pushTo(this.#byName, fileKey(replacement.file), pendingOf(number, replacement))
    this.#ports.updated({ kind: 'files', files: [replacement.file] })
  }
}

function pendingOf(number: number, replacement: Replacement): Pending {
  return {
    number,
    replacement,
    record: pendingRecordOf(replacement, replacement.file),
    seenIndex: null,
    proposedAt: Number.NEGATIVE_INFINITY,
    isMerging: false,
    unmergeableHash: null,
  }
}
