import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { validateNotebook } from '../../../../src-shared/notes/fields.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { validateTag } from '../../../../src-shared/notes/replicated/command-check.ts'
import {
  type NameChange,
  nameAfterRename,
} from '../../../../src-shared/notes/replicated/renaming.ts'
import { isSameName } from '../../../../src-shared/notes/scope.ts'
import { applyMetadataEdit } from '../../../logic/edits/metadata-edits.ts'
import { namesOf, withMoves } from '../../../logic/edits/moves.ts'
import { isMove, usesNames } from '../../../logic/edits/preconditions.ts'
import { currentMembers } from '../../../logic/replicated/members/table.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'
import type { Documents } from '../documents/documents.ts'
import type { Writes } from '../writes/writes.ts'
import type { RenameEntry } from './rename-job.ts'
import type { RenameLog } from './rename-log.ts'

/** The replication progress of the other members. */
export interface MemberProgress {
  isLinked(id: DeviceId): boolean
  /** Asks a linked member for its applied index; null: no answer. */
  applied(id: DeviceId): Promise<number | null>
  /** The end of the member's log, as the leader reports it; null: unknown. */
  held(id: DeviceId): number | null
  clockAheadMs(id: DeviceId): number
}

export interface LateArrivalsPorts {
  readonly selfId: DeviceId
  readonly clock: Clock
  readonly documents: Pick<Documents, 'withPending' | 'log'>
  readonly writes: Pick<Writes, 'change'>
  readonly progress: MemberProgress
  state(): NotesState
  applied(): number
}

/** Names that another device has given to a note, or taken from it. */
interface Arrival {
  readonly noteId: NoteId
  readonly client: DeviceId
  readonly at: string
  readonly index: number
  readonly notebook: readonly string[]
  readonly tag: readonly string[]
  readonly removedTags: readonly string[]
}

/** A slower response was probably delayed on the way to the member, so it is dated by its arrival instead of its request. */
const promptResponseMs = 200

/**
 * Completes the rename of a notebook or a tag in a group that uses log format 1. That log knows nothing of renames, so a device that
 * was offline may still file notes under the old name. The device that renamed watches for such commands, and moves their notes.
 *
 * A command is late if it was made before its device had seen the rename; after that, the old name is used on purpose. An older
 * release does not say what it has seen, so this device finds out when each member caught up, and compares that with the command's
 * time.
 */
export class LateArrivals {
  readonly #ports: LateArrivalsPorts
  readonly #log: RenameLog
  #arrivals: Arrival[] = []
  /** For each member and rename (`keyOf`): the wall time (ms) when it last lacked the rename, if it has been reachable since. */
  readonly #behindAt = new Map<string, number>()
  readonly #inFlight = new Set<DeviceId>()
  #isSaving = false
  #isMarking = false

  constructor(ports: LateArrivalsPorts, log: RenameLog) {
    this.#ports = ports
    this.#log = log
  }

  /** Call for each applied command. */
  onApplied(command: NoteCommand, index: number): void {
    if (command.client === this.#ports.selfId || !usesNames(command) || this.#isIdle) return
    const { noteId, client, at } = command
    const arrival = { noteId, client, at, index, notebook: [], tag: [], removedTags: [] }
    if (command.kind === 'note.create') {
      this.#arrivals.push({ ...arrival, notebook: namesOf(command, 'notebook'), tag: command.tags })
    } else if (command.kind === 'note.tags') {
      this.#arrivals.push({ ...arrival, tag: command.add, removedTags: command.remove })
    } else if (command.kind === 'note.set') {
      this.#arrivals.push({ ...arrival, notebook: [String(command.value)] })
    }
  }

  /** Call when a snapshot has replaced the state. It shows only each device's last command on a note, which stands for all. */
  onRestored(): void {
    if (this.#isIdle) return
    const checked = Math.min(...this.#jobs.map((job) => job.checked))
    for (const note of this.#ports.state().notes.values()) {
      const known = Math.max(checked, note.seqs[this.#ports.selfId]?.index ?? 0)
      for (const [client, { at, index }] of Object.entries(note.seqs)) {
        if (index <= known) continue
        const names = { notebook: namesOf(note, 'notebook'), tag: note.tags, removedTags: [] }
        this.#arrivals.push({ noteId: note.id, client, at, index, ...names })
      }
    }
    this.#arrivals.sort((one, other) => one.index - other.index)
  }

  /** Call once per tick, and after each batch of applied entries. */
  tick(): void {
    if (this.#isIdle) this.#arrivals = []
    if (this.#jobs.length === 0) return
    void this.#markVisible()
    for (const { id } of currentMembers(this.#ports.state().members)) void this.#pollMember(id)
    void this.#moveArrivals()
  }

  /** Arrivals wait in memory only. After a restart, they are found again only if their entries are replayed. */
  get hasArrivals(): boolean {
    return this.#arrivals.length > 0 || this.#isSaving
  }

  get #jobs(): readonly RenameEntry[] {
    return this.#log.entries.filter(({ stage }) => stage !== 'moved' && stage !== 'committed')
  }

  /** No rename needs watching. That is unknown until the jobs are read, so entries that a start replays are collected meanwhile. */
  get #isIdle(): boolean {
    return this.#log.isOpen && this.#jobs.length === 0
  }

  /** Once all moves are applied, records the log index from which a member sees the rename. */
  async #markVisible(): Promise<void> {
    const { documents, applied } = this.#ports
    const ids = this.#jobs
      .filter(({ stage, visibleAt }) => stage === 'watching' && visibleAt === null)
      .map(({ id }) => id)
    if (this.#isMarking || ids.length === 0) return
    for (const { pending } of documents.withPending()) if (pending.commands.some(isMove)) return
    const visibleAt = applied()
    // Connected members get the moves now, however late they respond to the first request.
    const now = Date.parse(this.#ports.clock.wall())
    for (const { id } of currentMembers(this.#ports.state().members)) {
      if (!this.#ports.progress.isLinked(id)) continue
      for (const job of ids) this.#behindAt.set(keyOf(id, job), now)
    }
    this.#isMarking = true
    for (const id of ids) await this.#log.updateEntry(id, () => ({ visibleAt }))
    this.#isMarking = false
  }

  /** The applied renames that the member is not known to have seen. A member that joined after a rename has always known it. */
  #unseenBy(id: DeviceId): readonly RenameEntry[] {
    const addedAt = this.#ports.state().members.get(id)?.addedAt ?? 0
    return this.#jobs.filter(
      ({ visibleAt, knownSince }) =>
        visibleAt !== null && addedAt <= visibleAt && !(id in knownSince),
    )
  }

  /** Finds out how far the member has applied, and records since when it has known each rename, by its own clock. */
  async #pollMember(id: DeviceId): Promise<void> {
    const { selfId, progress, clock } = this.#ports
    const unseen = this.#unseenBy(id)
    if (id === selfId || unseen.length === 0 || this.#inFlight.has(id)) return
    this.#inFlight.add(id)
    const requestedAt = Date.parse(clock.wall())
    const isLinked = progress.isLinked(id)
    const index = isLinked ? await progress.applied(id) : progress.held(id)
    const respondedAt = Date.parse(clock.wall())
    const at = respondedAt - requestedAt <= promptResponseMs ? requestedAt : respondedAt
    const known = new Map<string, string>()
    for (const job of unseen) {
      const key = keyOf(id, job.id)
      const hasSeen = index !== null && index >= (job.visibleAt ?? 0)
      const since = (this.#behindAt.get(key) ?? at) + progress.clockAheadMs(id)
      if (hasSeen) known.set(job.id, new Date(since).toISOString())
      if (isLinked && index !== null && !hasSeen) this.#behindAt.set(key, at)
      else this.#behindAt.delete(key)
    }
    for (const [job, since] of known) {
      await this.#log.updateEntry(job, ({ knownSince }) => ({
        knownSince: { ...knownSince, [id]: since },
      }))
    }
    this.#inFlight.delete(id)
  }

  async #moveArrivals(): Promise<void> {
    if (this.#isSaving || this.#isMarking) return
    // Stop at the first arrival from a connected member that has yet to say whether it has seen the rename.
    const undecided = this.#arrivals.findIndex(
      ({ client }) => this.#ports.progress.isLinked(client) && this.#unseenBy(client).length > 0,
    )
    const arrivals = this.#arrivals.splice(0, undecided < 0 ? this.#arrivals.length : undecided)
    const saving = arrivals.flatMap((arrival) => this.#move(arrival) ?? [])
    if (saving.length === 0) return
    this.#isSaving = true
    await Promise.all(saving)
    const index = arrivals.at(-1)?.index ?? 0
    for (const { id, checked } of this.#jobs) {
      if (checked < index) await this.#log.updateEntry(id, () => ({ checked: index }))
    }
    this.#isSaving = false
  }

  /** Null: the arrival has no old name, or uses it knowingly. */
  #move(arrival: Arrival): Promise<unknown> | null {
    const missed = this.#jobs.filter((job) => this.#isLate(arrival, job))
    const changes = [
      ...changesOf('notebook', arrival.notebook, missed),
      ...changesOf('tag', arrival.tag, missed),
    ]
    const remove = changesOf('tag', arrival.removedTags, missed)
      .map(({ to }) => to)
      .filter((tag) => !arrival.tag.includes(tag) && !changes.some(({ to }) => to === tag))
    if (changes.length + remove.length === 0) return null
    return this.#ports.writes.change(
      arrival.noteId,
      (document, at) => {
        const moved = withMoves(document, changes, at)
        const untagged = applyMetadataEdit(moved, { kind: 'tags', add: [], remove }, at)
        return untagged.ok ? untagged : ok(moved)
      },
      { ms: 0 },
    )
  }

  #isLate({ client, at, index }: Arrival, job: RenameEntry): boolean {
    const { renames, members } = this.#ports.state()
    if (index <= job.checked || renames.some(({ id }) => id === job.id)) return false
    if (job.visibleAt === null || index <= job.visibleAt) return true
    if ((members.get(client)?.addedAt ?? 0) > job.visibleAt) return false
    const since = job.knownSince[client]
    return since === undefined || at < since
  }
}

function keyOf(member: DeviceId, job: string): string {
  return `${member} ${job}`
}

function changesOf(
  what: NameChange['what'],
  names: readonly string[],
  renames: readonly NameChange[],
): readonly NameChange[] {
  const validate = what === 'tag' ? validateTag : validateNotebook
  const follow = (name: string, rename: NameChange) =>
    rename.what === what ? nameAfterRename(name, rename, isSameName) : name
  return names
    .map((from) => ({ what, from, to: renames.reduce(follow, from) }))
    .filter(({ from, to }) => from !== to && validate(to) === null)
}
