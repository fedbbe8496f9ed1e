import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type { RoomShortage } from '../../../../src-shared/ipc/status.ts'
import type { RaftStatus } from '../../../consensus/raft/raw-node.ts'
import type { StatusRow, StatusTable } from '../../../network/transport/member-messages.ts'
import type { Uptime } from '../uptime.ts'
import type { NotesByIndex } from './notes-by-index.ts'
import type { ReplicationStatus } from './replication-status.ts'

/** A leader reports progress on every change, and at least this often, in ticks. */
const statusTicks = 5
/** Other members report their uptime and their room on every change, and at least this often. */
const hoursTicks = 50

export interface ProgressReportsPorts {
  readonly selfId: DeviceId
  /** The heartbeat interval that this member expects. */
  heartbeatMs(): number
  readonly replication: ReplicationStatus
  readonly byIndex: NotesByIndex
  readonly hours: Pick<Uptime, 'local' | 'of' | 'silence'>
  /** Null once stopped. */
  raft(): RaftStatus | null
  applied(): number
  present(): readonly DeviceId[]
  isOnline(id: DeviceId): boolean
  isJoining(id: DeviceId): boolean
  /** The disk space that the member lacks. */
  roomOf(id: DeviceId): RoomShortage | null
  /** The boot counter that the member reported, if any. */
  bootOf(id: DeviceId): number | null
  broadcast(table: StatusTable): void
  /** Called with every leader's report, our own included. */
  onReport(table: StatusTable): void
  /** Notes that another member holds now. */
  notes(ids: Iterable<NoteId>): void
  status(): void
}

/** The leader broadcasts every member's log progress; each member works out from it which notes are held where. */
export class ProgressReports {
  readonly #ports: ProgressReportsPorts
  #ticks = 0
  #reported = ''

  constructor(ports: ProgressReportsPorts) {
    this.#ports = ports
  }

  /** Called on the leader at each tick. */
  report(): void {
    const table = this.#table()
    if (table === null) return
    this.receive(table)
    if (this.#isDue(table, statusTicks)) this.#ports.broadcast(table)
  }

  /** Called on other members at each tick. Broadcasts, because any member may lead next. */
  reportUptime(term: number): void {
    const { hours: uptime, heartbeatMs, broadcast } = this.#ports
    const hours = uptime.local
    const own = { hours, ...this.#roomOf(this.#ports.selfId) }
    if (!this.#isDue(own, hoursTicks)) return
    broadcast({ term, commit: 0, heartbeatMs: heartbeatMs(), ...own, rows: [] })
  }

  /** Counts a tick. A report is due if its content has changed, or after `everyTicks`. */
  #isDue(content: unknown, everyTicks: number): boolean {
    const text = JSON.stringify(content)
    this.#ticks++
    if (text === this.#reported && this.#ticks < everyTicks) return false
    this.#ticks = 0
    this.#reported = text
    return true
  }

  /** Forces the next report, even if nothing changed. */
  hurry(): void {
    this.#reported = ''
  }

  /** Takes a leader's report, our own included. */
  receive(table: StatusTable): void {
    const { replication, byIndex, notes, status } = this.#ports
    this.#ports.onReport(table)
    const hasNewPresence = table.rows.some(
      ({ id, online }) => replication.row(id)?.online !== online,
    )
    const moved = replication.receive(table)
    // A lone device's badges do not depend on reports, and the first one after a start would name every note.
    const isAlone = table.rows.length === 1 && this.#ports.present().length === 1
    if (moved !== null && !isAlone) notes(byIndex.between(moved.from, moved.to))
    if (moved !== null || hasNewPresence) status()
  }

  /** Takes a member's own word that it has applied the log up to `index`. Without a leader there is no other. */
  confirm(id: DeviceId, index: number): void {
    const { replication, byIndex, isJoining, notes, status } = this.#ports
    const before = replication.confirmedIndex(id)
    if (isJoining(id) || !replication.confirm(id, index) || index <= before) return
    notes(byIndex.between(before, index))
    status()
  }

  /** Whether the member is known to hold every change to a note, or every one up to `upTo`. */
  holdsAll(id: DeviceId, upTo = Number.POSITIVE_INFINITY): boolean {
    const { replication, byIndex, applied } = this.#ports
    return replication.holds(id, Math.min(byIndex.newest(), upTo), applied())
  }

  /** Notes whose last change no other present member is known to hold. */
  listHeldOnlyHere(): readonly NoteId[] {
    const { replication, byIndex, present, selfId } = this.#ports
    let elsewhere = 0
    for (const id of present()) {
      if (id !== selfId) elsewhere = Math.max(elsewhere, replication.confirmedIndex(id))
    }
    return byIndex.between(elsewhere, Number.POSITIVE_INFINITY)
  }

  #table(): StatusTable | null {
    const { raft, selfId, isOnline, bootOf, hours } = this.#ports
    const status = raft()
    if (status === null || status.progress.size === 0) return null
    const { term, commit } = status.basic.hardState
    const rows = [...status.progress].map(([nodeId, { match }]) => {
      const id = String(nodeId)
      const boot = bootOf(id)
      if (id !== selfId) return { id, match, online: isOnline(id), boot, ...this.#infoOf(id) }
      // Raft counts a new leader's whole log as held. What its disk does not have yet may be gone after a crash.
      const held = Math.min(match, status.basic.durable)
      return { id, match: held, online: true, boot, hours: hours.local, ...this.#roomOf(id) }
    })
    return { term, commit, heartbeatMs: this.#ports.heartbeatMs(), rows }
  }

  #infoOf(id: DeviceId): Pick<StatusRow, 'hours' | 'silence' | 'isJoining' | 'room'> {
    const hours = this.#ports.hours.of(id)
    const silence = this.#ports.hours.silence(id)
    return {
      ...(hours === null ? {} : { hours }),
      ...(silence === null ? {} : { silence }),
      ...(this.#ports.isJoining(id) ? { isJoining: true } : {}),
      ...this.#roomOf(id),
    }
  }

  #roomOf(id: DeviceId): Pick<StatusRow, 'room'> {
    const room = this.#ports.roomOf(id)
    return room === null ? {} : { room }
  }
}
