import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { Durability } from '../../../../src-shared/ipc/contract.ts'
import type { StatusRow, StatusTable } from '../../../network/transport/member-messages.ts'

/**
 * How much of the log each member holds, from acknowledged indices only. The leader knows this and reports it to the others.
 * When its reports stop, current progress becomes unknown. Entries once known to be held still count, because a committed log
 * does not shrink.
 */
export class ReplicationStatus {
  readonly #selfId: DeviceId
  /** The highest committed index that each member has acknowledged. Stays valid without a leader. */
  readonly #floor = new Map<DeviceId, number>()
  /** The same from an earlier run. It counts until the member, or the leader, says what the member holds now. */
  readonly #remembered = new Map<DeviceId, number>()
  readonly #lost = new Set<DeviceId>()
  #rows: ReadonlyMap<DeviceId, StatusRow> | null = null
  #term = 0
  #commit = 0
  #ticksSince = 0

  constructor(selfId: DeviceId) {
    this.#selfId = selfId
  }

  /** Takes a leader's report, our own included. Returns the index range that gained a holder, if any. */
  receive(table: StatusTable): { readonly from: number; readonly to: number } | null {
    if (table.term < this.#term) return null
    this.#term = table.term
    this.#commit = table.commit
    this.#ticksSince = 0
    this.#rows = new Map(table.rows.map((row) => [row.id, row]))
    let from = Number.POSITIVE_INFINITY
    let to = 0
    for (const { id, match, online, isJoining } of table.rows) {
      // Beyond the commit index a log may still be overwritten: holding that proves nothing.
      const held = Math.min(match, table.commit)
      const before = this.#floor.get(id) ?? 0
      const remembered = this.#remembered.get(id)
      if (remembered !== undefined && online && match > 0) {
        this.#remembered.delete(id)
        from = Math.min(from, before)
        to = Math.max(to, remembered)
      }
      if (held <= before || isJoining || this.#lost.has(id)) continue
      this.#floor.set(id, held)
      from = Math.min(from, before)
      to = Math.max(to, held)
    }
    return to === 0 ? null : { from, to }
  }

  /** The member itself says that it has applied the log up to `index`. False if that is no news, or does not count. */
  confirm(id: DeviceId, index: number): boolean {
    if (index <= (this.#floor.get(id) ?? 0) || this.#lost.has(id)) return false
    this.#floor.set(id, index)
    return true
  }

  /** Takes what the member had confirmed in an earlier run. */
  remember(id: DeviceId, index: number): void {
    if (index > 0) this.#remembered.set(id, index)
  }

  /** The member says where its log ends. True if that disproves what was remembered of it. */
  disprove(id: DeviceId, lastIndex: number): boolean {
    return lastIndex < (this.#remembered.get(id) ?? 0) && this.#remembered.delete(id)
  }

  /** This device's files are an older copy, so what they remember may be out of date. */
  forgetRemembered(): void {
    this.#remembered.clear()
  }

  isLost(id: DeviceId): boolean {
    return this.#lost.has(id)
  }

  /** The member has lost log entries, so its acknowledgements no longer count. */
  markLost(id: DeviceId): void {
    this.#lost.add(id)
    this.#floor.delete(id)
    this.#remembered.delete(id)
  }

  /** Undoes `markLost`: the original of a copy is back. */
  clearLost(id: DeviceId): void {
    this.#lost.delete(id)
  }

  /** True when the leader's last report has just expired. */
  tick(unknownAfterTicks: number): boolean {
    this.#ticksSince++
    if (this.#rows === null || this.#ticksSince < unknownAfterTicks) return false
    this.#rows = null
    return true
  }

  /** True once every `everyTicks` ticks while no leader reports. */
  isSilent(everyTicks: number): boolean {
    return this.#ticksSince > 0 && this.#ticksSince % everyTicks === 0
  }

  /** No leader any more: who is online is not known now. */
  forget(): void {
    this.#rows = null
  }

  /** The member's row in the leader's current report; null: unknown. */
  row(id: DeviceId): StatusRow | null {
    return this.#rows?.get(id) ?? null
  }

  /**
   * The highest index that a member holds; null: unknown. A new leader reports 0 until the member answers, so for an offline
   * member the last known index is used.
   */
  heldIndex(id: DeviceId): number | null {
    const row = this.row(id)
    if (row === null) return null
    return row.match > 0 || row.online ? row.match : this.confirmedIndex(id) || null
  }

  /** The commit index in the leader's last report; 0: no report yet. */
  get commit(): number {
    return this.#commit
  }

  get isKnown(): boolean {
    return this.#rows !== null
  }

  /** Whether the member is known to hold the log up to `index`. Stays true when the leader is gone. */
  holds(id: DeviceId, index: number, appliedHere: number): boolean {
    // Applied here means durable here: raft hands out for applying only what our own disk has.
    if (id === this.#selfId && index <= appliedHere) return true
    return this.confirmedIndex(id) >= index
  }

  /** The highest committed index that the member is known to hold for good; 0: none. */
  confirmedIndex(id: DeviceId): number {
    return Math.max(this.#floor.get(id) ?? 0, this.#remembered.get(id) ?? 0)
  }
}

/** The durability (badge) of a note whose last command is at `index`. */
export function durabilityOf(
  replication: ReplicationStatus,
  note: {
    readonly index: number
    readonly pending: number
    readonly isUnsaved?: boolean
    /** Whether a member has the bytes of all files that the note shows. */
    readonly hasFiles?: (id: DeviceId) => boolean
    /** What a member must hold instead of `index`; null: it does not count. */
    readonly requiredIndex?: (id: DeviceId) => number | null
  },
  group: { readonly members: readonly DeviceId[]; readonly applied: number },
): Durability {
  const members = group.members.length
  if (note.isUnsaved === true) return { state: 'unsaved', holders: 0, members }
  if (note.pending > 0) return { state: 'saved', holders: 1, members }
  const withText = group.members.filter((id) => {
    const index = note.requiredIndex ? note.requiredIndex(id) : note.index
    return index !== null && replication.holds(id, index, group.applied)
  })
  const holders = note.hasFiles ? withText.filter(note.hasFiles).length : withText.length
  const pendingFiles = holders < withText.length ? { filesOn: holders } : {}
  const counted = replication.isKnown || members <= 1 ? holders : null
  const held = { holders: counted, members, ...pendingFiles }
  if (members <= 1 || holders < 2) return { state: 'saved', ...held }
  return { state: holders === members ? 'all' : 'safe', ...held }
}
