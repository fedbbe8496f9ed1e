import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { distinctName } from '../../../src-shared/members/distinct-names.ts'
import {
  addressesMax,
  type MemberRecord,
  type MemberTable,
} from '../../../src-shared/members/member.ts'
import type { ConfState, NodeId } from '../../consensus/raft/entry.ts'
import type { RaftStatus } from '../../consensus/raft/raw-node.ts'
import { successor } from '../../consensus/replica/successor.ts'
import {
  currentMembers,
  hasSpoken,
  mergeTables,
  sortedMembers,
  voterLimitOf,
} from '../../logic/replicated/members/table.ts'
import { isTooOld } from '../../network/identity/releases.ts'
import type { Hello } from '../../network/transport/hello.ts'
import type { HoursOn, StatusRow } from '../../network/transport/member-messages.ts'
import type { MemberReport } from './member-reports.ts'
import type { GroupRoles, RoleView } from './roles.ts'
import type { MemberView } from './status-sentence.ts'
import type { Uptime } from './uptime.ts'

export interface RosterPorts {
  readonly selfId: DeviceId
  /** The replicated member table, as of `index()`. */
  table(): MemberTable
  index(): number
  confState(): ConfState
  /** The members listed in the invitation; known before the log arrives. */
  readonly seeds: readonly MemberRecord[]
  /** Whether a live link to the member exists. */
  isLinked(id: DeviceId): boolean
  /** The member's row in the leader's status table. */
  row(id: DeviceId): StatusRow | null
  holdsAll(id: DeviceId): boolean
  /** Addresses learned since the member joined, newest first. */
  hints(id: DeviceId): readonly string[]
  /** Set for a voter that the user chose. */
  chosenAt(id: DeviceId): number | undefined
  reportOf(id: DeviceId): MemberReport | undefined
  readonly hours: Pick<Uptime, 'local' | 'of' | 'away' | 'isSettled'>
}

/** The members of the group according to the log, completed by peers' reports while the local log is behind. */
export class Roster {
  readonly #ports: RosterPorts
  /** Records from peers' hellos and from the invitation. */
  #reported: readonly MemberRecord[]
  /** Records that rest on a code [E35], including those on which the log has decided since. */
  #unconfirmed: readonly MemberRecord[] = []
  /** Members that have not taken over their new membership yet. */
  readonly #joining = new Set<DeviceId>()
  /** The app version in each member's last hello. */
  readonly #versions = new Map<DeviceId, string>()

  constructor(ports: RosterPorts) {
    this.#ports = ports
    this.#reported = ports.seeds
  }

  /** Call on a member's hello, also on one that is refused for its release. */
  onHello(id: DeviceId, { isJoining, version }: Pick<Hello, 'isJoining' | 'version'>): void {
    this.#versions.set(id, version)
    if (isJoining) this.#joining.add(id)
    else this.#joining.delete(id)
  }

  /** Another member's app version. Null without a link, because it may have been updated since its last hello. */
  versionOf(id: DeviceId): string | null {
    return this.#ports.isLinked(id) ? (this.#versions.get(id) ?? null) : null
  }

  /** The member's release is refused [N19]. Its report is preferred, because that also comes through others, and outlasts a restart. */
  needsUpdate(id: DeviceId): boolean {
    const { isLinked, reportOf } = this.#ports
    if (isLinked(id)) return false
    const report = reportOf(id)
    if (report !== undefined) return report.isOlder === true
    const version = this.#versions.get(id)
    return version !== undefined && isTooOld(version)
  }

  isJoining(id: DeviceId): boolean {
    return this.#joining.has(id)
  }

  joinStageOf(id: DeviceId): RoleView['joined'] {
    if (!hasSpoken(this.#ports.table().get(id))) return 'silent'
    return this.#joining.has(id) ? 'announced' : 'complete'
  }

  /** The other members that have not finished joining, as the log, their hellos or the leader say. */
  listStillJoining(): readonly DeviceId[] {
    const { selfId, confState, row, isLinked } = this.#ports
    // The last hello of a member without a link may be older than the leader's report.
    const isJoining = (id: DeviceId): boolean =>
      row(id)?.isJoining === true || (this.isJoining(id) && (isLinked(id) || row(id) === null))
    return confState()
      .learners.map(String)
      .filter((id) => id !== selfId && (this.joinStageOf(id) === 'silent' || isJoining(id)))
  }

  /** Merges a peer's member table. True if the address book changed. */
  learn(members: readonly MemberRecord[]): boolean {
    const before = this.addressBook()
    const one = { members: this.#reported, index: newestIn(this.#reported) }
    this.#reported = mergeTables(one, { members, index: newestIn(members) })
    return JSON.stringify(this.addressBook()) !== JSON.stringify(before)
  }

  setUnconfirmed(records: readonly MemberRecord[]): void {
    this.#unconfirmed = records.map((record) => ({ ...record, isUnconfirmed: true }))
  }

  /** Those of which neither the log nor a member knows, while the log has not reached the index of their addition. */
  listUnconfirmed(): readonly MemberRecord[] {
    const { table, index } = this.#ports
    const isKnown = (id: DeviceId): boolean =>
      table().has(id) || this.#reported.some((record) => record.id === id)
    return this.#unconfirmed.filter(({ id, addedAt }) => addedAt > index() && !isKnown(id))
  }

  /** All members, including removed ones and this device. The network layer relies on this list. */
  addressBook(): readonly MemberRecord[] {
    return [...this.#listKnown(), ...this.listUnconfirmed()].map((known) => {
      const { id, removedAt } = known
      if (removedAt !== null && !this.#isNeeded(id)) return known
      const addresses = [...new Set([...this.#ports.hints(id), ...known.addresses])]
      const record = { ...known, addresses: addresses.slice(0, addressesMax) }
      return removedAt === null ? record : { ...record, removedAt: null, removedBy: null }
    })
  }

  /** The address book without this device and without removed ones. */
  otherRecords(): readonly MemberRecord[] {
    return this.addressBook().filter(
      ({ id, removedAt }) => removedAt === null && id !== this.#ports.selfId,
    )
  }

  /** Best address first. */
  addressesOf(id: DeviceId): readonly string[] {
    return this.addressBook().find((record) => record.id === id)?.addresses ?? []
  }

  #listKnown(): readonly MemberRecord[] {
    const members = sortedMembers(this.#ports.table())
    if (this.#reported.length === 0) return members
    // The log wins for the members that it knows. Peers' reports only add joiners and tombstones.
    return mergeTables(
      { members: this.#reported, index: -1 },
      { members, index: this.#ports.index() },
    )
  }

  /**
   * Whether to hide a removal from the address book. A member hides its own, or peers would close the link before they learn the
   * commit index. An outgoing voter of a joint configuration still counts, so its link stays open (thesis §4.3).
   */
  #isNeeded(id: DeviceId): boolean {
    return id === this.#ports.selfId || this.#ports.confState().votersOutgoing.includes(BigInt(id))
  }

  memberIds(): readonly DeviceId[] {
    return currentMembers(this.#ports.table()).map(({ id }) => id)
  }

  /** Present members by id, as the log has them. Their names are for sentences, and so are distinct. */
  members(): readonly MemberView[] {
    const { selfId, confState } = this.#ports
    const learners = new Set(confState().learners.map(String))
    return currentMembers(this.#ports.table()).map((record, _, all) => {
      const { id } = record
      const role = learners.has(id) ? 'learner' : 'voter'
      const isSelf = id === selfId
      const holdsAll = this.#isKnown(id) ? this.#ports.holdsAll(id) : null
      return {
        id,
        name: distinctName(record, all),
        role,
        isSelf,
        online: this.isOnline(id),
        holdsAll,
        ...(this.#ports.chosenAt(id) !== undefined && { isChosen: true }),
        ...(this.needsUpdate(id) && { needsUpdate: true }),
      }
    })
  }

  /** Null: there is no link and no report from the leader. */
  isOnline(id: DeviceId): boolean | null {
    const { selfId, isLinked, row } = this.#ports
    if (id === selfId || isLinked(id)) return true
    return row(id)?.online ?? null
  }

  /** The leader's input for choosing voters. Null on other members and during a joint configuration. */
  roles({ basic, progress, configuration }: RaftStatus): GroupRoles | null {
    if (progress.size === 0 || configuration.voters.outgoing.length > 0) return null
    const { hours } = this.#ports
    const table = this.#ports.table()
    const members = [...progress].map(([nodeId, { match, isLearner, recentActive }]) => {
      const id = String(nodeId)
      const isSelf = id === this.#ports.selfId
      const isHere = recentActive && this.#ports.isLinked(id)
      const addedAt = table.get(id)?.addedAt ?? Number.POSITIVE_INFINITY
      const role: 'learner' | 'voter' = isLearner ? 'learner' : 'voter'
      const info = {
        id,
        role,
        match,
        active: isSelf || isHere,
        addedAt,
        joined: this.joinStageOf(id),
      }
      const uptime = { hours: this.hoursOf(id)?.on ?? 0, away: isSelf ? 0 : hours.away(id) }
      const reportedIndex = this.#ports.reportOf(id)?.applied ?? null
      return { ...info, ...uptime, reportedIndex, chosenAt: this.#ports.chosenAt(id) }
    })
    const { isSettled } = hours
    const voterLimit = voterLimitOf(table)?.maxVoters ?? null
    const { commit } = basic.hardState
    const { membersChangedAt } = this
    return {
      leaderId: this.#ports.selfId,
      commit,
      members,
      membersChangedAt,
      voterLimit,
      isSettled,
    }
  }

  /** Index of the last applied entry that added or removed a member. */
  get membersChangedAt(): number {
    return newestIn([...this.#ports.table().values()])
  }

  /** Whole hours without contact; it survives a restart. */
  awayHours(id: DeviceId): number {
    return this.#ports.hours.away(id)
  }

  /** The member's uptime; null if not reported yet. */
  hoursOf(id: DeviceId): HoursOn | null {
    const { selfId, hours } = this.#ports
    return id === selfId ? hours.local : hours.of(id)
  }

  /** The best member to take over leadership when this one stops; null if there is none. */
  successor(status: RaftStatus): NodeId | null {
    return successor(status, (id) => this.#ports.isLinked(String(id)))
  }

  #isKnown(id: DeviceId): boolean {
    return id === this.#ports.selfId || this.#ports.row(id) !== null
  }
}

/** A lower bound for the log index of the table that these records come from. */
function newestIn(members: readonly MemberRecord[]): number {
  return Math.max(0, ...members.map(({ addedAt, removedAt }) => Math.max(addedAt, removedAt ?? 0)))
}
