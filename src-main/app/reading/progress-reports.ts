import type { DeviceId, NoteId } from '../../../src-shared/base/ids.ts'
import type { StatusRow, StatusTable } from '../../net/network.ts'
import type { RaftStatus } from '../../raft/raw-node.ts'
import type { Hours } from '../group/hours.ts'
import type { Holdings } from './holdings.ts'
import type { NotesByIndex } from './notes-by-index.ts'

/** A leader tells where everybody stands when it changed, and this often all the same, in ticks. */
export const statusTicks = 5
/** Who does not lead says how much it is on when that changed, and this often all the same. */
export const hoursTicks = 50

export interface ProgressReportsPorts {
  readonly selfId: DeviceId
  /** How often this member expects a leader to be heard. */
  heartbeatMs(): number
  readonly holdings: Holdings
  readonly byIndex: NotesByIndex
  readonly hours: Pick<Hours, 'own' | 'of' | 'silence'>
  /** Null once stopped. */
  raft(): RaftStatus | null
  /** The last index that is in the state here. */
  applied(): number
  present(): readonly DeviceId[]
  isOnline(id: DeviceId): boolean
  /** How often a member was started, as it told us; null: it has not. */
  bootOf(id: DeviceId): number | null
  broadcast(table: StatusTable): void
  /** A leader counts on this; it may be us. */
  heard(table: StatusTable): void
  /** Notes that another member holds now. */
  notes(ids: Iterable<NoteId>): void
  status(): void
}

/** Where everybody's log stands: told by the leader beside its heartbeats, heard by all, counted in notes. */
export class ProgressReports {
  readonly #ports: ProgressReportsPorts
  #ticks = 0
  #told = ''

  constructor(ports: ProgressReportsPorts) {
    this.#ports = ports
  }

  /** 100 ms have passed, and we lead. */
  tell(): void {
    const table = this.#table()
    if (table === null) return
    this.hear(table)
    const text = JSON.stringify(table)
    this.#ticks++
    if (text === this.#told && this.#ticks < statusTicks) return
    this.#ticks = 0
    this.#told = text
    this.#ports.broadcast(table)
  }

  /** 100 ms have passed, and another member leads. All are told: any of them may lead next. */
  tellHours(term: number): void {
    const hours = this.#ports.hours.own
    const text = JSON.stringify(hours)
    this.#ticks++
    if (text === this.#told && this.#ticks < hoursTicks) return
    this.#ticks = 0
    this.#told = text
    this.#ports.broadcast({
      term,
      commit: 0,
      heartbeatMs: this.#ports.heartbeatMs(),
      hours,
      rows: [],
    })
  }

  /** The next report leaves whether or not it says anything new. */
  hurry(): void {
    this.#told = ''
  }

  /** What the leader says, ourselves included. */
  hear(table: StatusTable): void {
    const { holdings, byIndex, notes, status } = this.#ports
    this.#ports.heard(table)
    const wasKnown = holdings.isKnown
    const moved = holdings.hear(table)
    if (moved !== null) notes(byIndex.between(moved.from, moved.to))
    if (moved !== null || !wasKnown) status()
  }

  /** It holds the last change of every note, or all up to an index, as far as is known here. */
  holdsAll(id: DeviceId, upTo = Number.POSITIVE_INFINITY): boolean {
    const { holdings, byIndex, applied } = this.#ports
    return holdings.holds(id, Math.min(byIndex.newest(), upTo), applied())
  }

  /** Notes whose last change no other present member is known to hold. */
  heldOnlyHere(): number {
    const { holdings, byIndex, present, selfId } = this.#ports
    let elsewhere = 0
    for (const id of present()) {
      if (id !== selfId) elsewhere = Math.max(elsewhere, holdings.row(id)?.match ?? 0)
    }
    return byIndex.between(elsewhere, Number.POSITIVE_INFINITY).length
  }

  #table(): StatusTable | null {
    const { raft, selfId, isOnline, bootOf, hours } = this.#ports
    const status = raft()
    if (status === null || status.progress.size === 0) return null
    const { term, commit } = status.basic.hardState
    const rows = [...status.progress].map(([nodeId, { match }]) => {
      const id = String(nodeId)
      const boot = bootOf(id)
      if (id !== selfId) return { id, match, online: isOnline(id), boot, ...this.#timesOf(id) }
      // Raft counts a new leader's whole log as held. What its disk does not have yet may be gone after a crash.
      const held = Math.min(match, status.basic.durable)
      return { id, match: held, online: true, boot, hours: hours.own }
    })
    return { term, commit, heartbeatMs: this.#ports.heartbeatMs(), rows }
  }

  #timesOf(id: DeviceId): Pick<StatusRow, 'hours' | 'silence'> {
    const [hours, silence] = [this.#ports.hours.of(id), this.#ports.hours.silence(id)]
    return { ...(hours === null ? {} : { hours }), ...(silence === null ? {} : { silence }) }
  }
}
