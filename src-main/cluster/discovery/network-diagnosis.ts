import type { Clock } from '../../../src-shared/base/clock.ts'
import { causeOf } from '../../../src-shared/i18n/fields.ts'
import type { DoctorReport } from '../../../src-shared/ipc/contract.ts'
import type { MemberRecord } from '../../../src-shared/members/member.ts'
import type { Member } from '../../app/membership/membership.ts'
import { ownNetworks } from '../../host/own-hosts.ts'
import type { ClocksRead } from '../../net/network.ts'
import {
  doctorReport,
  type FirewallFacts,
  type MemberFacts,
  type MulticastFacts,
} from './doctor.ts'

/** Most addresses probed per member. The probes run in parallel; each takes up to a few seconds. */
export const triedMax = 8

export interface Examining {
  readonly clock: Clock
  readonly port: number | null
  readonly firewall: FirewallFacts | null
  readonly multicast: MulticastFacts
  isHeard(record: MemberRecord): boolean
}

/** Probes the offline members and gathers the facts for the connection report. */
export async function examined(member: Member, of: Examining): Promise<DoctorReport> {
  const others = member.roster
    .addressBook()
    .filter(({ id, removedAt }) => removedAt === null && id !== member.selfId)
  const members = await Promise.all(
    others.map(async (record) => {
      return { ...(await factsOf(member, record)), isHeard: of.isHeard(record) }
    }),
  )
  return doctorReport({
    at: of.clock.wall(),
    platform: process.platform,
    networks: ownNetworks(),
    port: of.port,
    firewall: of.firewall,
    multicast: of.multicast,
    members,
    trouble: member.trouble === null ? member.loss : causeOf(member.trouble),
    notices: member.notices,
  })
}

async function factsOf(
  { network }: Member,
  record: MemberRecord,
): Promise<Omit<MemberFacts, 'isHeard'>> {
  const { id, name, pin } = record
  const clockAheadMs = ahead(network.clocksRead(id))
  if (network.isOnline(id)) return { name, isOnline: true, tried: [], clockAheadMs }
  const known = [...new Set([...network.addressesOf(id), ...record.addresses])].slice(0, triedMax)
  const tried = await Promise.all(
    known.map(async (address) => ({ address, result: await network.probe(address, pin) })),
  )
  return { name, isOnline: false, tried, clockAheadMs }
}

function ahead(clocks: ClocksRead | null): number | null {
  if (clocks === null) return null
  const ms = Date.parse(clocks.theirs) - Date.parse(clocks.ours)
  return Number.isFinite(ms) ? ms : null
}
