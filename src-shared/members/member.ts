import type { DeviceId } from '../basics/ids.ts'

/** A device that is or was in the group, as the log records it. A tombstone (`removedAt` set) stays forever. */
export interface MemberRecord {
  readonly id: DeviceId
  readonly name: string
  /** Hints where it may be reached, "HOST:PORT", best first. */
  readonly addresses: readonly string[]
  /** SHA-256 of its key's DER SubjectPublicKeyInfo, hex. Null: no key is known, so no peer can authenticate as this device. */
  readonly pin: string | null
  /** Log index of the change that added it. */
  readonly addedAt: number
  /** Log index of the change that removed it, and who asked; null while it is a member. */
  readonly removedAt: number | null
  readonly removedBy: DeviceId | null
  /** Only in an address book: the record rests on the device's own word and a code, and is passed on to nobody. */
  readonly isUnconfirmed?: true
}

/** Stands in `removedBy` for an id that was retired because a copy of its files turned up. Every release takes it for an unknown device. */
export const copyRemover: DeviceId = '9007199254740991'

/** A record in the replicated table. */
export interface MemberEntry extends MemberRecord {
  /** Log index of the last entry that changed this record. */
  readonly changedAt: number
  /** The newest command format version that the device has announced; absent means version 1. */
  readonly reads?: number
  /** The voter limit last set on this device. Among all members, the setting with the highest index applies. */
  readonly voterLimit?: VoterLimitSetting
}

/** Maximum number of voters. */
export type MaxVoters = 3 | 5 | 'all'

export interface VoterLimitSetting {
  readonly maxVoters: MaxVoters
  /** Log index of the command that set it. */
  readonly index: number
}

/** Every device that is or was in the group. Immutable; a change makes a new one. */
export type MemberTable = ReadonlyMap<DeviceId, MemberEntry>

export const deviceNameLengthMax = 64
export const addressesMax = 16
export const addressLengthMax = 260

/** The record as snapshots, hellos and invitations spell it: the voter limit is `wish: { most, index }` there. */
export function serializeMember(member: MemberRecord & Pick<MemberEntry, 'voterLimit'>): object {
  const { voterLimit } = member
  if (voterLimit === undefined) return member
  const wish = { most: voterLimit.maxVoters, index: voterLimit.index }
  const fields = Object.entries(member)
  return Object.fromEntries(
    fields.map((field) => (field[0] === 'voterLimit' ? ['wish', wish] : field)),
  )
}
