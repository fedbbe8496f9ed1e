import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { countSchema, deviceIdSchema, membersMax } from '../../network/identity/schemas.ts'
import { isUnknownRequest, type Peers } from '../../network/transport/peer-requests.ts'
import { dayHours } from './roles.ts'
import type { MemberView } from './status-sentence.ts'
import { noticedHoursMin, type Uptime } from './uptime.ts'

/** Earlier releases reject it. */
const absencesRequest = 'group/absences'
const requestMs = 5_000
/** Ticks that a leader of an earlier release gets to make a due swap by its own record. */
const olderLeaderTicks = 10

const absencesSchema = z.object({
  ran: z.array(countSchema).max(noticedHoursMin),
  silences: z.array(z.tuple([deviceIdSchema, countSchema])).max(membersMax),
  voters: z.array(deviceIdSchema).max(membersMax),
  unchanged: countSchema,
})

export interface AbsenceReportsPorts {
  readonly selfId: DeviceId
  readonly peers: Peers
  readonly hours: Pick<Uptime, 'absences' | 'recordAbsences' | 'away' | 'isSettled'>
  leaderId(): DeviceId | null
  voters(): readonly DeviceId[]
  members(): readonly MemberView[]
  /** Whether this device has ever heard from the member. */
  hasMet(id: DeviceId): boolean
  isChosen(id: DeviceId): boolean
}

/**
 * Tells the others who has been away [E17]. A voter that is seldom on completes the majority for a moment, and may be elected,
 * but only the devices that ran meanwhile know which swap is due.
 */
export class AbsenceReports {
  readonly #ports: AbsenceReportsPorts
  /** The leader and the voters at the last report. */
  #reportedFor = ''
  /** A leader that takes no reports, and for how many ticks a swap has been due under it. */
  #olderLeader: { readonly id: DeviceId; dueTicks: number } | null = null

  constructor(ports: AbsenceReportsPorts) {
    this.#ports = ports
    ports.peers.on(absencesRequest, absencesSchema, (absences, from) => {
      ports.hours.recordAbsences(from, absences)
      return ok(null)
    })
  }

  /** Any member may lead next, and should know before its first tick. */
  onConnected(id: DeviceId): void {
    void this.#report(id)
  }

  /** Call once per tick, after the uptime was sampled. */
  tick(): void {
    const { selfId, leaderId, voters } = this.#ports
    const leader = leaderId()
    const situation = `${leader} ${voters().join()}`
    if (situation !== this.#reportedFor) {
      this.#reportedFor = situation
      this.#olderLeader = null
      if (leader !== null && leader !== selfId) void this.#report(leader)
    }
    this.#relieveOlderLeader()
  }

  async #report(to: DeviceId): Promise<void> {
    const { peers, hours, hasMet, leaderId } = this.#ports
    const response = await peers.request(to, absencesRequest, hours.absences(hasMet), requestMs)
    if (response.ok || !isUnknownRequest(response.error)) return
    if (to === leaderId()) this.#olderLeader ??= { id: to, dueTicks: 0 }
  }

  /** Such a leader may not know of the swap. So a voter that does asks, once, to lead in its place. */
  #relieveOlderLeader(): void {
    const { selfId, peers } = this.#ports
    const leader = this.#olderLeader
    if (leader === null || !this.#isSwapDue() || ++leader.dueTicks !== olderLeaderTicks) return
    void peers.request(leader.id, 'group/lead', { id: selfId }, requestMs)
  }

  /** Only an estimate: the leader decides. */
  #isSwapDue(): boolean {
    const { selfId, hours, voters, members, isChosen } = this.#ports
    if (!hours.isSettled || !voters().includes(selfId)) return false
    if (!voters().some((id) => hours.away(id) >= dayHours && !isChosen(id))) return false
    return members().some(({ role, online }) => role === 'learner' && online === true)
  }
}
