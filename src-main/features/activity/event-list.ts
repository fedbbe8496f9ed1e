/** The events in memory, and the rules that combine similar occurrences into one event. */

import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import {
  type ActivityEvent,
  type ActivityKind,
  type ActivityReason,
  activityEventsMax,
  activityNotesMax,
  isNoteKind,
} from '../../../src-shared/ipc/activity.ts'

/** A run ends after a pause of this length. Longer than the wait between two attempts at a backup. */
export const runGapMs = 30 * 60_000
/** A run that never pauses ends after this time. */
export const runMsMax = 4 * 3_600_000

/** A place in the replicated log, as one membership of this device has it. */
interface LogPosition {
  readonly member: DeviceId
  readonly index: number
}

export interface Occurrence {
  readonly kind: ActivityKind
  readonly device?: DeviceId | null
  readonly reason?: ActivityReason | null
  readonly notes?: readonly NoteId[]
  /** Of attachments. */
  readonly count?: number
  /** Stands for an attachment's path. */
  readonly fileId?: string
  /** Stands for a link's path. */
  readonly linkId?: string
  /** The last entry that it reports. */
  readonly position?: LogPosition
}

export interface StoredEvent
  extends Omit<ActivityEvent, 'path' | 'link'>,
    Partial<LogPosition>,
    Pick<Occurrence, 'fileId' | 'linkId'> {}

/** The kinds of a topic are states of one thing, so the same kind twice in a row is no news. */
const topics: Partial<Record<ActivityKind, string>> = {
  online: 'link',
  offline: 'link',
  added: 'membership',
  removed: 'membership',
  voter: 'role',
  'non-voter': 'role',
  trouble: 'health',
  'trouble-ended': 'health',
  'mirror-failed': 'mirror',
  'mirror-resumed': 'mirror',
  'mirror-skipped': 'skipped files',
}

/** The log tells every change of these, also of the time while this device did not run. The others are news again after a pause. */
const replicatedTopics = ['membership', 'role']

export class EventList {
  /** In the order of their last change. */
  #events: StoredEvent[]
  #lastId: number
  /** All notes of the open runs, so that each is counted once. At most one entry for each note and run. */
  readonly #counted = new Map<number, Set<NoteId>>()

  constructor(stored: readonly StoredEvent[] = []) {
    this.#events = stored.slice(-activityEventsMax)
    this.#lastId = stored.reduce((last, { id }) => Math.max(last, id), 0)
  }

  /** Oldest first. */
  get all(): readonly StoredEvent[] {
    return this.#events
  }

  /** Returns the new or grown event; null if the occurrence is no news. */
  add(occurrence: Occurrence, at: string): StoredEvent | null {
    const {
      kind,
      device = null,
      reason = null,
      notes = [],
      count = 1,
      position,
      fileId,
      linkId,
    } = occurrence
    if (isNoteKind(kind) && notes.length === 0) return null
    const fresh = {
      id: this.#lastId + 1,
      kind,
      since: at,
      at,
      device,
      reason,
      count: 0,
      notes: [],
      ...(fileId !== undefined && { fileId }),
      ...(linkId !== undefined && { linkId }),
    }
    if (this.#isKnown(fresh)) return null
    const run = this.#openRun(fresh) ?? fresh
    const grown = isNoteKind(kind) ? this.#withNotes(run, notes) : { count: run.count + count }
    const event = { ...run, ...grown, ...position, at }
    this.#lastId = Math.max(this.#lastId, event.id)
    this.#events = [...this.#events.filter((each) => each !== run), event].slice(-activityEventsMax)
    this.#forgetEndedRuns(at)
    return event
  }

  /** The last word on this device's link is that it came online. */
  isListedOnline(id: DeviceId): boolean {
    const last = this.#events.findLast(
      ({ kind, device }) => topics[kind] === 'link' && device === id,
    )
    return last?.kind === 'online'
  }

  #forgetEndedRuns(now: string): void {
    for (const id of this.#counted.keys()) {
      const run = this.#events.findLast((each) => each.id === id)
      if (run === undefined || !isRecent(run, now)) this.#counted.delete(id)
    }
  }

  #isKnown(fresh: StoredEvent): boolean {
    const topic = topics[fresh.kind]
    if (topic === undefined) return false
    const last = this.#events.findLast(
      ({ kind, device }) => topics[kind] === topic && device === fresh.device,
    )
    if (last === undefined || !areAlike(last, fresh)) return false
    return replicatedTopics.includes(topic) || isRecent(last, fresh.at)
  }

  #openRun(fresh: StoredEvent): StoredEvent | null {
    const run = this.#events.findLast((each) => areAlike(each, fresh))
    if (run === undefined || !isRecent(run, fresh.at)) return null
    if (msBetween(run.since, fresh.at) > runMsMax) return null
    if (!isNoteKind(run.kind)) return run
    // After a restart, the notes that were only counted are unknown.
    if (run.count > run.notes.length && !this.#counted.has(run.id)) return null
    // What a device brings back gets a line of its own, unless its link only flaps.
    const hasReturned = this.#events.some(
      ({ kind, device, id }) => kind === 'offline' && device === run.device && id > run.id,
    )
    return hasReturned ? null : run
  }

  #withNotes(run: StoredEvent, added: readonly NoteId[]): Pick<StoredEvent, 'count' | 'notes'> {
    const counted = this.#counted.get(run.id) ?? new Set(run.notes)
    this.#counted.set(run.id, counted)
    const notes = [...run.notes]
    for (const id of added) {
      if (notes.length < activityNotesMax && !counted.has(id)) notes.push(id)
      counted.add(id)
    }
    return { count: counted.size, notes }
  }
}

function areAlike(one: StoredEvent, other: StoredEvent): boolean {
  return (
    one.kind === other.kind &&
    one.device === other.device &&
    one.reason === other.reason &&
    one.fileId === other.fileId &&
    one.linkId === other.linkId
  )
}

function isRecent(event: StoredEvent, now: string): boolean {
  return msBetween(event.at, now) <= runGapMs
}

/** A clock that was set back counts as a pause. */
function msBetween(from: string, to: string): number {
  const ms = Date.parse(to) - Date.parse(from)
  return ms < 0 ? Number.POSITIVE_INFINITY : ms
}
