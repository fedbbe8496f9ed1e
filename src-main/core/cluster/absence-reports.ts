import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { countSchema, deviceIdSchema, membersMax } from '../../network/identity/schemas.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'
import { noticedHoursMin, type Uptime } from './uptime.ts'

const absencesRequest = 'group/absences'
const requestMs = 5_000

const absencesSchema = z.object({
  ran: z.array(countSchema).max(noticedHoursMin),
  silences: z.array(z.tuple([deviceIdSchema, countSchema])).max(membersMax),
  voters: z.array(deviceIdSchema).max(membersMax),
  unchanged: countSchema,
})

export interface AbsenceReportsPorts {
  readonly selfId: DeviceId
  readonly peers: Peers
  readonly hours: Pick<Uptime, 'absences' | 'recordAbsences'>
  leaderId(): DeviceId | null
  voters(): readonly DeviceId[]
  /** Whether this device has ever heard from the member. */
  hasMet(id: DeviceId): boolean
}

/**
 * Tells the others who has been away [E17]. A voter that is seldom on completes the majority for a moment, and may be elected,
 * but only the devices that ran meanwhile know which swap is due.
 */
export class AbsenceReports {
  readonly #ports: AbsenceReportsPorts
  /** The leader and the voters at the last report. */
  #reportedFor = ''

  constructor(ports: AbsenceReportsPorts) {
    this.#ports = ports
    ports.peers.on(absencesRequest, absencesSchema, (absences, from) => {
      ports.hours.recordAbsences(from, absences)
      return ok(null)
    })
  }

  /** Any member may lead next, and should know before its first tick. */
  onConnected(id: DeviceId): void {
    this.#report(id)
  }

  /** Call once per tick, after the uptime was sampled. */
  tick(): void {
    const { selfId, leaderId, voters } = this.#ports
    const leader = leaderId()
    const situation = `${leader} ${voters().join()}`
    if (situation === this.#reportedFor) return
    this.#reportedFor = situation
    if (leader !== null && leader !== selfId) this.#report(leader)
  }

  #report(to: DeviceId): void {
    const { peers, hours, hasMet } = this.#ports
    void peers.request(to, absencesRequest, hours.absences(hasMet), requestMs)
  }
}
