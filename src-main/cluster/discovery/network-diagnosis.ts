import type { Clock } from '../../../src-shared/base/clock.ts'
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import { causeOf } from '../../../src-shared/i18n/fields.ts'
import type { Message } from '../../../src-shared/i18n/message.ts'
import type { DoctorReport } from '../../../src-shared/ipc/contract.ts'
import type { MemberRecord } from '../../../src-shared/members/member.ts'
import { localNetworks } from '../../host/local-hosts.ts'
import type { ClocksRead } from '../../net/network.ts'
import type { PeerNetwork } from '../../net/peer-network.ts'
import type { LocalMember } from '../local-member.ts'
import type { Roster } from '../roster.ts'
import { doctorReport, type FirewallInfo, type MemberInfo, type MulticastInfo } from './doctor.ts'

/** What the diagnosis needs of the membership. */
export interface ExaminedMember {
  readonly selfId: DeviceId
  readonly self: Pick<LocalMember, 'failure'>
  readonly roster: Pick<Roster, 'addressBook'>
  readonly network: Pick<PeerNetwork, 'isOnline' | 'addressesOf' | 'clocksRead' | 'probe'>
}

/** Most addresses probed per member. The probes run in parallel; each takes up to a few seconds. */
export const triedMax = 8

export interface Examining {
  readonly clock: Clock
  readonly port: number | null
  readonly firewall: FirewallInfo | null
  readonly multicast: MulticastInfo
  /** About pending edits that were unreadable at this start. */
  readonly loss: Message | null
  readonly notices: readonly string[]
  isDiscovered(record: MemberRecord): boolean
}

/** Probes the offline members and gathers the facts for the connection report. */
export async function examined(member: ExaminedMember, of: Examining): Promise<DoctorReport> {
  const others = member.roster
    .addressBook()
    .filter(({ id, removedAt }) => removedAt === null && id !== member.selfId)
  const members = await Promise.all(
    others.map(async (record) => {
      return { ...(await memberInfoOf(member, record)), isDiscovered: of.isDiscovered(record) }
    }),
  )
  return doctorReport({
    at: of.clock.wall(),
    platform: process.platform,
    networks: localNetworks(),
    port: of.port,
    firewall: of.firewall,
    multicast: of.multicast,
    members,
    failure: member.self.failure === null ? of.loss : causeOf(member.self.failure),
    notices: of.notices,
  })
}

async function memberInfoOf(
  { network }: ExaminedMember,
  record: MemberRecord,
): Promise<Omit<MemberInfo, 'isDiscovered'>> {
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
