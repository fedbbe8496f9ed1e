import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import {
  type EventName,
  type Events,
  eventNames,
  type NoteSummary,
  type Presence,
  type WindowId,
} from '../../../src-shared/ipc/contract.ts'
import type { MemberStatus, Status } from '../../../src-shared/ipc/status.ts'
import { Coalesced } from '../../logic/scheduling/coalesce.ts'
import { ListEvents } from './list-events.ts'

type Broadcast = Exclude<EventName, 'note'>

/** What happens on the device. The contract's events are for windows; the rest are for scripts. */
export type DeviceEvent =
  | { [N in Broadcast]: { readonly name: N; readonly event: Events[N] } }[Broadcast]
  /** Only for `windows`, which have the note open. */
  | { readonly name: 'note'; readonly event: Events['note']; readonly windows: readonly WindowId[] }
  /** A committed change of a note was applied here. */
  | {
      readonly name: 'applied'
      readonly event: { readonly id: NoteId; readonly rev: number; readonly dataKind?: DataKind }
    }
  /** A member came, went, was promoted, renamed, or came online or went offline. */
  | { readonly name: 'member'; readonly event: MemberStatus }
  /** This device joined a group under a new id. */
  | { readonly name: 'device'; readonly event: { readonly id: DeviceId } }

/** Note events go only to the windows that have the note open. Events meant for scripts go to no window. */
export function isForWindow(
  event: DeviceEvent,
  window: WindowId,
): event is Extract<DeviceEvent, { name: EventName }> {
  return event.name === 'note' ? event.windows.includes(window) : event.name in eventNames
}

export type EventNames = readonly DeviceEvent['name'][]

export interface DeviceEventsPorts {
  readonly clock: Clock
  status(): Status
  presence(): Presence
  /** Null: there is no such note (any more). */
  summary(id: NoteId): NoteSummary | null
}

/**
 * Minimum time between two events of a kind, in ms; changes in between are batched. Each keystroke changes the status of its
 * note and of the group twice, and rendering every change would slow down typing.
 */
export const listGapMs = 200
/** Shorter, so that cursors move smoothly. */
const cursorGapMs = 50

/** Sends events to windows and scripts: text steps at once, display updates throttled. */
export class DeviceEvents {
  readonly #ports: DeviceEventsPorts
  readonly #listeners = new Map<(event: DeviceEvent) => void, EventNames | null>()
  readonly #status: Coalesced
  readonly #notes: ListEvents
  readonly #presence: Coalesced
  readonly #files: Coalesced
  /** False during log replay, whose events would be older than the saved state. */
  #hasBegun = false
  #emittedStatus = ''
  readonly #emittedMembers = new Map<string, string>()

  constructor(ports: DeviceEventsPorts) {
    this.#ports = ports
    this.#status = new Coalesced(ports.clock, listGapMs, () => this.#emitStatus())
    this.#notes = new ListEvents(
      { ...ports, emit: (event) => this.emit({ name: 'notes', event }) },
      listGapMs,
    )
    this.#files = new Coalesced(ports.clock, listGapMs, () =>
      this.emit({ name: 'files', event: null }),
    )
    this.#presence = new Coalesced(ports.clock, cursorGapMs, () =>
      this.emit({ name: 'presence', event: ports.presence() }),
    )
  }

  begin(): void {
    this.#hasBegun = true
  }

  files(): void {
    if (this.#hasListeners('files')) this.#files.request()
  }

  /** `names` null: all events. Note lists and statuses are computed only while they have a listener. */
  subscribe(listener: (event: DeviceEvent) => void, names: EventNames | null = null): () => void {
    this.#listeners.set(listener, names)
    return () => {
      this.#listeners.delete(listener)
    }
  }

  emit(event: DeviceEvent): void {
    for (const [listener, names] of [...this.#listeners]) {
      if (names === null || names.includes(event.name)) listener(event)
    }
  }

  applied(id: NoteId, rev: number, dataKind: DataKind | null): void {
    this.emit({ name: 'applied', event: { id, rev, ...(dataKind && { dataKind }) } })
  }

  status(): void {
    if (this.#hasListeners('status') || this.#hasListeners('member')) this.#status.request()
  }

  presence(): void {
    if (this.#hasListeners('presence')) this.#presence.request()
  }

  notes(ids: Iterable<NoteId>): void {
    if (this.#hasListeners('notes') || this.#notes.isPreparing) this.#notes.changed(ids)
  }

  close(): void {
    this.#status.close()
    this.#notes.close()
    this.#presence.close()
    this.#files.close()
    this.#listeners.clear()
  }

  #hasListeners(name: DeviceEvent['name']): boolean {
    if (!this.#hasBegun) return false
    return this.#listeners.values().some((names) => names === null || names.includes(name))
  }

  #emitStatus(): void {
    if (!this.#hasListeners('status') && !this.#hasListeners('member')) return
    const status = this.#ports.status()
    const text = JSON.stringify(status)
    if (text === this.#emittedStatus) return
    this.#emittedStatus = text
    this.emit({ name: 'status', event: status })
    for (const member of status.members) this.#emitMember(member)
  }

  /** Ignores fields that change with every edit. */
  #emitMember(member: MemberStatus): void {
    const { id, name, role, online, isLeader, removed } = member
    const text = JSON.stringify([name, role, online, isLeader, removed])
    if (this.#emittedMembers.get(id) === text) return
    this.#emittedMembers.set(id, text)
    this.emit({ name: 'member', event: member })
  }
}
