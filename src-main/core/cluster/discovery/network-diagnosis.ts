import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { Message } from '../../../../src-shared/i18n/message.ts'
import type { DoctorReport } from '../../../../src-shared/ipc/devices.ts'
import type { MemberRecord } from '../../../../src-shared/members/member.ts'
import type { ClocksRead } from '../../../network/transport/network.ts'
import type { PeerNetwork } from '../../../network/transport/peer-network.ts'
import { localNetworks } from '../../../storage/host/local-hosts.ts'
import { failureText } from '../failure.ts'
import type { GuestPeers } from '../guest-peers.ts'
import type { LocalMember } from '../local-member.ts'
import type { Roster } from '../roster.ts'
import type { UnmetMembers } from '../unmet-members.ts'
import { type DoctorInput, doctorReport, type MemberInfo } from './doctor.ts'
import type { MemberAddresses } from './member-addresses.ts'

/** What the diagnosis needs of the membership. */
export interface DiagnosedMember {
  readonly self: Pick<LocalMember, 'failure'>
  readonly roster: Pick<Roster, 'otherRecords' | 'needsUpdate'>
  readonly memberAddresses: Pick<MemberAddresses, 'of'>
  readonly network: Pick<PeerNetwork, 'isOnline' | 'clocksRead' | 'probe'>
  readonly unmet: Pick<UnmetMembers, 'has'>
  readonly guests: Pick<GuestPeers, 'listTooOld'>
}

/** Most addresses probed per member. The probes run in parallel; each takes up to a few seconds. */
const triedMax = 8

export interface DiagnosisInput
  extends Pick<DoctorInput, 'port' | 'publicAddress' | 'firewall' | 'multicast' | 'notices'> {
  readonly clock: Clock
  /** About pending edits that were unreadable at this start. */
  readonly loss: Message | null

  isDiscovered(record: MemberRecord): boolean
}

/** Probes the offline members and gathers the facts for the connection report. */
export async function diagnose(
  { self, roster, memberAddresses, network, unmet, guests }: DiagnosedMember,
  { clock, loss, isDiscovered, ...device }: DiagnosisInput,
): Promise<DoctorReport> {
  const probing = roster.otherRecords().map(async (record): Promise<MemberInfo> => {
    const { id, name, pin } = record
    const clockAheadMs = ahead(network.clocksRead(id))
    const isOnline = network.isOnline(id)
    const known = memberAddresses.of(id).slice(0, triedMax)
    const probe = async (address: string) => ({
      address,
      result: await network.probe(address, pin),
    })
    const tried = isOnline ? [] : await Promise.all(known.map(probe))
    return {
      name,
      needsUpdate: roster.needsUpdate(id),
      isOnline,
      tried,
      clockAheadMs,
      isDiscovered: isDiscovered(record),
      isUnmet: unmet.has(id),
    }
  })
  const members = await Promise.all(probing)
  return doctorReport({
    ...device,
    at: clock.wall(),
    platform: process.platform,
    networks: localNetworks(),
    members,
    phonesToUpdate: guests.listTooOld(),
    failure: failureText(self.failure) ?? loss,
  })
}

function ahead(clocks: ClocksRead | null): number | null {
  if (clocks === null) return null
  const ms = Date.parse(clocks.theirs) - Date.parse(clocks.ours)
  return Number.isFinite(ms) ? ms : null
}
