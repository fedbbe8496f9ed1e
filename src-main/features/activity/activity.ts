import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import type { Text } from '../../../src-shared/i18n/fields.ts'
import {
  type ActivityEvent,
  type ActivityPage,
  activityEventsMax,
} from '../../../src-shared/ipc/activity.ts'
import type { MirrorStatus } from '../../../src-shared/ipc/backups.ts'
import type { MemberTable } from '../../../src-shared/members/member.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { DroppedChange } from '../../core/attachments/changes/change.ts'
import type { HostPorts } from '../../core/ports/host-ports.ts'
import type { Applied } from '../../logic/replicated/apply-entry.ts'
import { Coalesced } from '../../logic/scheduling/coalesce.ts'
import { ActivityFile } from './activity-file.ts'
import { type ArrivalParts, Arrivals } from './arrivals.ts'
import { reportsCopy } from './conflict-copies.ts'
import { occurrenceOf, pathsByFileId } from './dropped-changes.ts'
import { EventList, type Occurrence, type StoredEvent } from './event-list.ts'
import {
  changesBetween,
  reasonOf,
  type Situation,
  type SituationParts,
  situationOf,
  startingSituation,
} from './situation.ts'

/** The least time between two updates of the events. */
export const updateGapMs = 500
/** The least time between two writes, and so what a crash can cost. */
export const saveGapMs = 5_000
/** A device that has not appeared this long after a start has gone offline meanwhile. */
export const absenceMs = 15_000

export interface ActivityPorts extends HostPorts<'disk' | 'clock'> {
  readonly log: Pick<Log, 'warn'>
  mirror(): MirrorStatus | null
  /** The events of assistants, newest first. They follow from the records for undo, and are not stored here. */
  assistants?(): Promise<readonly ActivityEvent[]>
  /** The path of the link that has this id in one of the notes. */
  linkIn?(notes: readonly NoteId[], linkId: string): Promise<string | undefined>
  /** The events have changed. */
  changed(): void
}

type Parts = ArrivalParts & SituationParts

/** The activity log of a device. It outlives a membership. No call throws, and none but `list` and `close` waits for the disk. */
export class Activity {
  readonly #ports: ActivityPorts
  readonly #file: ActivityFile
  readonly #updates: Coalesced
  readonly #saves: Coalesced
  readonly #notices: Coalesced
  #followed: { readonly parts: Parts; readonly arrivals: Arrivals; situation: Situation } | null =
    null
  /** The member table as last observed. */
  #members: MemberTable | null = null
  #waiting: Occurrence[] = []
  /** Null until there is something to add or to show. */
  #list: EventList | null = null
  /** For each membership, the log index up to which earlier runs have reported. */
  readonly #reported = new Map<DeviceId, number>()
  readonly #unsaved = new Set<number>()
  readonly #lock = new Lock()
  #isFailing = false
  #stopAwaiting: () => void = () => undefined

  constructor(ports: ActivityPorts) {
    this.#ports = ports
    this.#file = new ActivityFile(ports.disk)
    this.#updates = new Coalesced(ports.clock, updateGapMs, () => {
      void this.#inTurn(() => this.#update())
    })
    this.#notices = new Coalesced(ports.clock, updateGapMs, () => ports.changed())
    this.#saves = new Coalesced(ports.clock, saveGapMs, () => {
      void this.#inTurn(() => this.#save())
    })
  }

  /** Follows this membership from now on. Call when it has replayed its log. */
  follow(parts: Parts): void {
    if (parts === this.#followed?.parts) return
    this.#waiting.push(...this.#takeArrivals())
    this.#followed = { parts, arrivals: new Arrivals(parts), situation: startingSituation(parts) }
    this.#followed.arrivals.recallCopies()
    this.#stopAwaiting()
    this.#stopAwaiting = this.#ports.clock.after(absenceMs, () => {
      void this.#inTurn(() => this.#recordAbsent())
    })
    this.check()
  }

  /** Members, links or failures may have changed. */
  check(): void {
    if (this.#followed === null) return
    // At once, or a device that is added and removed between two updates would leave no trace.
    if (this.#followed.parts.machine.state.members !== this.#members) this.#observe()
    this.#updates.request()
  }

  onApplied(applied: Applied, index: number): void {
    const arrivals = this.#arrivals
    arrivals?.onApplied(applied, index)
    if (arrivals?.isEmpty === false) this.check()
  }

  /** A snapshot has replaced the state. */
  onRestored(): void {
    this.#arrivals?.onRestored()
    this.check()
  }

  /** Pending edits of these notes came straight from `device`, without the group. */
  recordDirectArrival(device: DeviceId, notes: Iterable<NoteId>): void {
    this.record({ kind: 'arrived-directly', device, notes: [...notes] })
  }

  recordDropped(change: DroppedChange): void {
    this.record(occurrenceOf(change))
  }

  /** Null: it succeeded. */
  backupEnded(error: Text | null): void {
    this.record(
      error === null ? { kind: 'backup' } : { kind: 'backup-failed', reason: reasonOf(error) },
    )
  }

  record(occurrence: Occurrence): void {
    this.#waiting.push(occurrence)
    this.check()
  }

  /** Like `record`, and resolves when the event is written, durably, because nothing would report it again. */
  async recordNow(occurrence: Occurrence): Promise<void> {
    this.#waiting.push(occurrence)
    await this.#inTurn(() => this.#update().then(() => this.#save({ isDurable: true })))
  }

  assistantsChanged(): void {
    this.#notices.request()
  }

  /** Includes everything up to this call. */
  async list(limit = activityEventsMax): Promise<ActivityPage> {
    const events: ActivityEvent[] = await this.#inTurn(async () => {
      await this.#update()
      const { all } = await this.#load()
      const files = this.#followed?.parts.machine.state.files
      const hasFiles = files !== undefined && all.some(({ fileId }) => fileId !== undefined)
      const paths = hasFiles ? pathsByFileId(files) : null
      const shown: ActivityEvent[] = []
      for (const event of all.toReversed()) {
        const isListed = shown.length < limit && event.linkId !== undefined
        const link = isListed ? await this.#ports.linkIn?.(event.notes, event.linkId) : undefined
        shown.push({ ...toShown(event, paths), ...(link !== undefined && { link }) })
      }
      return shown
    })
    const derived = await this.#ports.assistants?.().catch((error: unknown) => this.#warn(error))
    for (const event of derived ?? []) {
      const older = events.findIndex(({ at }) => at < event.at)
      events.splice(older < 0 ? events.length : older, 0, event)
    }
    return { events: events.slice(0, limit), total: Math.min(events.length, activityEventsMax) }
  }

  /** Forgets everything so far. */
  erase(): void {
    this.#followed = null
    this.#waiting = []
    void this.#inTurn(async () => {
      this.#list = new EventList()
      this.#unsaved.clear()
      await this.#file.remove().catch((error: unknown) => this.#warn(error))
      this.#ports.changed()
    })
  }

  async close(): Promise<void> {
    this.#stopAwaiting()
    this.#updates.close()
    this.#saves.close()
    this.#notices.close()
    await this.#inTurn(() => this.#update().then(() => this.#save()))
  }

  /** Null while the followed membership is closed: its successor is replaying its own log then. */
  get #arrivals(): Arrivals | null {
    return this.#followed?.parts.self.isClosed === false ? this.#followed.arrivals : null
  }

  #observe(): void {
    const followed = this.#followed
    if (followed === null || followed.parts.self.isClosed) return
    const situation = situationOf(followed.parts, this.#ports.mirror(), followed.situation)
    this.#waiting.push(...changesBetween(followed.situation, situation))
    followed.situation = situation
    this.#members = followed.parts.machine.state.members
  }

  async #update(): Promise<void> {
    this.#observe()
    if (this.#waiting.length === 0 && this.#followed?.arrivals.isEmpty !== false) return
    const list = await this.#load()
    // A device comes before its notes arrive, and goes afterwards.
    const occurrences = this.#waiting.splice(0)
    const end = occurrences.findLastIndex(({ kind }) => kind !== 'offline' && kind !== 'removed')
    occurrences.splice(end + 1, 0, ...this.#takeArrivals())
    const at = this.#ports.clock.wall()
    const changed = occurrences.flatMap((occurrence) => list.add(occurrence, at) ?? [])
    if (changed.length === 0) return
    for (const { id } of changed) this.#unsaved.add(id)
    this.#saves.request()
    this.#ports.changed()
  }

  /** Those that left while this device did not run are still listed as online. */
  async #recordAbsent(): Promise<void> {
    await this.#update()
    const absent = () =>
      this.#followed?.situation.members.filter(({ isSelf, online }) => !isSelf && !online) ?? []
    if (absent().length === 0 || this.#followed?.parts.self.isRemoved) return
    const list = await this.#load()
    for (const { id } of absent())
      if (list.isListedOnline(id)) this.record({ kind: 'offline', device: id })
  }

  #takeArrivals(): Occurrence[] {
    const followed = this.#followed
    return followed?.arrivals.take(this.#reported.get(followed.parts.selfId) ?? 0) ?? []
  }

  async #load(): Promise<EventList> {
    if (this.#list !== null) return this.#list
    const stored = await this.#file.read().catch((error: unknown) => {
      this.#warn(error)
      return []
    })
    for (const { member, index = 0 } of stored)
      if (member !== undefined && index > (this.#reported.get(member) ?? 0))
        this.#reported.set(member, index)
    this.#list = new EventList(stored)
    return this.#list
  }

  /** After a failure the events stay in memory, and the next change or the close tries again. */
  async #save({ isDurable = false } = {}): Promise<void> {
    const all = this.#list?.all ?? []
    const changed = all.filter(({ id }) => this.#unsaved.has(id))
    if (changed.length === 0) return
    this.#unsaved.clear()
    try {
      await this.#file.save(changed, all)
      if (isDurable || changed.some(reportsCopy)) await this.#file.sync()
      this.#isFailing = false
    } catch (error) {
      for (const { id } of changed) this.#unsaved.add(id)
      this.#warn(error)
    }
  }

  #warn(error: unknown): void {
    if (!this.#isFailing) this.#ports.log.warn(`activity: ${String(error)}`)
    this.#isFailing = true
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const mine = this.#lock.run(work)
    mine.catch((error: unknown) => this.#warn(error))
    return mine
  }
}

function toShown(
  { member: _member, index: _index, linkId: _linkId, fileId = '', ...event }: StoredEvent,
  paths: ReadonlyMap<string, string> | null,
): ActivityEvent {
  const path = paths?.get(fileId)
  return path === undefined ? event : { ...event, path }
}
