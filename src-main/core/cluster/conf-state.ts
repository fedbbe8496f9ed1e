import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { MemberEntry } from '../../../src-shared/members/member.ts'
import type { ConfState } from '../../consensus/raft/entry.ts'

export interface Removal {
  /** Log index of the removal; 0: unknown. */
  readonly index: number
  readonly by: DeviceId | null
}

/** All other members, including the outgoing voters of a joint configuration. */
export function othersIn(
  { voters, learners, votersOutgoing }: ConfState,
  selfId: DeviceId,
): readonly DeviceId[] {
  const ids = new Set([...voters, ...learners, ...votersOutgoing].map(String))
  return [...ids].filter((id) => id !== selfId)
}

/** True if this member is the only voter. */
export function isAloneIn({ voters, votersOutgoing }: ConfState, selfId: DeviceId): boolean {
  return voters.length === 1 && votersOutgoing.length === 0 && voters[0] === BigInt(selfId)
}

/** The member's removal, if any. Null while it is still an outgoing voter of a joint configuration (thesis §4.3). */
export function removalIn(
  record: MemberEntry | undefined,
  { votersOutgoing }: ConfState,
): Removal | null {
  if (record === undefined || record.removedAt === null) return null
  if (votersOutgoing.includes(BigInt(record.id))) return null
  return { index: record.removedAt, by: record.removedBy }
}
