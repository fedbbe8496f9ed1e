import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
} from '../../../src-shared/files/file.ts'
import {
  isCarriedOut,
  pathBeside,
  type Replacement,
  replaceCommand,
} from '../../../src-shared/files/replacing.ts'
import type { Text } from '../../../src-shared/i18n/fields.ts'
import { encodeReplace } from '../../logic/replicated/command-codec.ts'
import { membersBehind } from '../../logic/replicated/format.ts'
import { DurableQueue } from './durable-queue.ts'
import { waitsForGroup, waitsForUpdate } from './errors.ts'
import { pendingRecordOf } from './file-commands.ts'
import { type BasedFile, mayMerge, withMerged } from './merged-contents.ts'
import { proposeAgainMs, type QueuePorts } from './naming-ports.ts'
import { replacementFiles } from './queue-formats.ts'

interface Pending {
  /** In the name of its file. */
  readonly number: number
  readonly replacement: Replacement
  /** The file as this device shows it meanwhile. */
  readonly record: FileRecord
  /** The `changedAt` of the name's record when it was last looked at. */
  base: number | null
  proposedAt: number
  isMerging: boolean
  /** A content of the name with which it cannot be merged. */
  unmergedHash: string | null
}

/**
 * New contents for existing names. Each is stored durably, and proposed until it is applied.
 *
 * [P5] The replacements of one name are committed one at a time, in the order in which they were saved, and each once.
 * A canvas that the group has changed meanwhile is merged first, and the result takes its place on the disk before it is proposed.
 */
export class Replacements {
  readonly #ports: QueuePorts
  readonly #stored: DurableQueue<Replacement>
  /** By `fileKey`, oldest first. No queue is empty. */
  readonly #byName = new Map<string, Pending[]>()
  #lastMs = 0
  #reported = ''
  #hasReplayed = false

  constructor(ports: QueuePorts) {
    this.#ports = ports
    this.#stored = new DurableQueue(ports, replacementFiles)
  }

  /** Loads what an earlier run left uncommitted. `names`: the files in `names/`. */
  open(listing: readonly string[]): Promise<void> {
    return this.#stored.open(listing, (number, replacement) => this.#enqueue(number, replacement))
  }

  get hasPending(): boolean {
    return this.#byName.size > 0
  }

  /** In order for each name. */
  get pending(): readonly Replacement[] {
    return [...this.#byName.values()].flat().map(({ replacement }) => replacement)
  }

  /** Every pending content. */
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

  /** The pending contents as files with free names of their own, for a backup. */
  get copies(): readonly NamedFile[] {
    const { files } = this.#ports.state()
    const given = new Set<string>()
    const isTaken = (key: string) => files.has(key) || given.has(key) || this.#ports.isUnnamed(key)
    return this.pending.map(({ file, at }) => {
      const copy = { ...file, path: pathBeside(file, `saved ${at.slice(0, 10)}`, isTaken) }
      given.add(fileKey(copy))
      return copy
    })
  }

  /** The names of the other members that must be updated before anything can be replaced. */
  get outdated(): readonly string[] {
    const behind = membersBehind(this.#ports.state(), 3)
    return behind.filter(({ id }) => id !== this.#ports.selfId).map(({ name }) => name)
  }

  /** Asks the user for an update, if a replacement waits for one. */
  get blocker(): Text | null {
    const [first] = this.latest
    return first === undefined || this.outdated.length === 0 ? null : this.reasonFor(first)
  }

  /** Why this file's new content is only on this device. */
  reasonFor(file: NamedFile): Text {
    const { outdated } = this
    const path = addressOf(file)
    return outdated.length > 0 ? waitsForUpdate(path, outdated) : waitsForGroup(path)
  }

  /** Resolves when the replacement is durable on this device. The bytes must be stored already. */
  async add(file: NamedFile, baseHash: string): Promise<void> {
    const { clock, selfId } = this.#ports
    // The time identifies a replacement, so two never get the same.
    this.#lastMs = Math.max(Date.parse(clock.wall()), this.#lastMs + 1)
    const at = new Date(this.#lastMs).toISOString()
    const replacement = { client: selfId, at, file, baseHash }
    this.#enqueue(await this.#stored.save(replacement), replacement)
    this.tick()
  }

  /** Takes over the pending replacements of this device's former membership. */
  async adopt(replacements: readonly Replacement[]): Promise<void> {
    // Once one is pending, all later ones of its name are: what the name holds now says nothing about them.
    for (const each of replacements) {
      const isFirst = !this.#byName.has(fileKey(each.file))
      if (isFirst && isCarriedOut(this.#ports.state().files, each)) continue
      await this.add(each.file, each.baseHash)
    }
  }

  /** Removes the first replacements of a name, because a note or another name has taken them in. */
  async drop(replacements: readonly Replacement[]): Promise<void> {
    for (const { file, at } of replacements) {
      const queue = this.#byName.get(fileKey(file)) ?? []
      const [head] = queue
      if (head?.replacement.at !== at || head.isMerging) break
      await this.#stored.remove(head.number)
      if (queue[0] === head) queue.shift()
      if (queue.length === 0) this.#byName.delete(fileKey(file))
    }
    this.#ports.changed()
  }

  /** Call once per tick, and after a file command has been applied. */
  tick(): void {
    const { applied, savedCommit, changed } = this.#ports
    this.#stored.sweep()
    // A start that still replays its log sees names as they were earlier. Later on, the saved commit is ahead whenever
    // several entries are committed at once, and an applied replacement must not be listed as waiting meanwhile.
    this.#hasReplayed ||= applied() >= savedCommit()
    if (!this.hasPending || !this.#hasReplayed) return
    for (const [key, queue] of this.#byName) this.#advance(key, queue)
    const outdated = this.outdated.join('\n')
    if (outdated === this.#reported) return
    this.#reported = outdated
    changed()
  }

  #advance(key: string, queue: Pending[]): void {
    const { state, clock, applied, isLed, isUnnamed, propose, changed } = this.#ports
    if (queue[0]?.isMerging) return
    const { files } = state()
    const base = files.get(key)?.changedAt ?? 0
    for (let head = queue[0]; head !== undefined && head.base !== base; head = queue[0]) {
      head.base = base
      head.proposedAt = Number.NEGATIVE_INFINITY
      if (!isCarriedOut(files, head.replacement)) break
      queue.shift()
      if (queue.length === 0) this.#byName.delete(key)
      this.#stored.retire(head.number, applied())
      changed()
    }
    const [head] = queue
    if (head === undefined || clock.now() - head.proposedAt < proposeAgainMs) return
    if (!isLed() || membersBehind(state(), 3).length > 0 || isUnnamed(key)) return
    if (this.#ports.dataFileAt?.(key)) return // `Conversion` merges it into that note.
    if (this.#ports.formerlyAt?.(key)) return // `FileRenames` gives it the new path.
    head.proposedAt = clock.now()
    const present = files.get(key)
    const isNews = present?.state === 'active' && present.hash !== head.unmergedHash
    if (isNews && mayMerge(head.replacement, present)) return void this.#merge(key, queue, present)
    propose(encodeReplace(replaceCommand(files, head.replacement))) // rejected or lost: it is proposed again
  }

  /** Merges the head of the queue with the group's content. Whatever interrupts that, it is tried again after `proposeAgainMs`. */
  async #merge(key: string, queue: Pending[], present: FileRecord): Promise<void> {
    const { disk, contents, log, state, catchUp, fetchNow, isClosed, changed } = this.#ports
    const head = queue[0] as Pending
    const store = async (merged: BasedFile): Promise<void> => {
      if (isClosed() || this.#ports.dataFileAt?.(key)) return
      const replacement = { ...head.replacement, ...merged }
      await replacementFiles.write(disk, head.number, replacement)
      queue[0] = pendingOf(head.number, replacement)
      changed()
    }
    head.isMerging = true
    try {
      // After a start, the name may still have a content that is older than the writer's base.
      if (!(await catchUp()) || state().files.get(key)?.changedAt !== present.changedAt) return
      await fetchNow(present.hash)
      // A note merges bases too, and lists conflicts.
      if (await this.#ports.becomesNote?.(present)) return
      if (isClosed() || (await withMerged(contents, head.replacement, present.hash, store))) return
      head.unmergedHash = present.hash
      head.proposedAt = Number.NEGATIVE_INFINITY
    } catch (error) {
      log.warn(`files: ${addressOf(present)} cannot be merged; will retry: ${String(error)}`)
    } finally {
      head.isMerging = false
    }
  }

  #enqueue(number: number, replacement: Replacement): void {
    const key = fileKey(replacement.file)
    this.#lastMs = Math.max(this.#lastMs, Date.parse(replacement.at))
    const queue = this.#byName.get(key) ?? []
    queue.push(pendingOf(number, replacement))
    this.#byName.set(key, queue)
    this.#ports.changed()
  }
}

function pendingOf(number: number, replacement: Replacement): Pending {
  return {
    number,
    replacement,
    record: pendingRecordOf(replacement, replacement.file),
    base: null,
    proposedAt: Number.NEGATIVE_INFINITY,
    isMerging: false,
    unmergedHash: null,
  }
}
