/** Decides what a queued addition needs next. Each step may be repeated, so a kill between any two loses nothing [E32]. */
import type { MemberEntry } from '../../../../src-shared/members/member.ts'
import { hasSpoken } from '../../../logic/replicated/members/table.ts'
import type { PairingMember } from '../pairing-member.ts'
import { isLive, type StageChange } from './queue-entries.ts'
import type { QueueEntry } from './queue-file.ts'

export type QueueStep =
  | ({ readonly kind: 'move' } & StageChange)
  | { readonly kind: 'forget' | 'reinvite' }
  | { readonly kind: 'add' | 'announce' | 'remove' }

export function needsLeader({ kind }: QueueStep): boolean {
  return kind === 'add' || kind === 'announce' || kind === 'remove'
}

/** This device has recovered since it checked the code, and has kept its key for the joiner. That one does not know it yet [E37]. */
export function hasRecoveredSince({ hostId }: QueueEntry, member: PairingMember): boolean {
  const { selfId, self, machine, identity } = member
  if (hostId === null || hostId === selfId || self.isRemoved) return false
  return machine.state.members.get(hostId)?.pin === identity.credential.pin
}

export interface HostFacts {
  readonly isExpired: boolean
  /** This device still has the id under which it checked the code, and is not removed. */
  readonly isHost: boolean
  /** See `hasRecoveredSince`. */
  readonly hasRecovered: boolean
  /** The joiner in this device's log. */
  readonly record: MemberEntry | undefined
  /** The joiner is online, and has switched to its new membership. */
  readonly hasArrived: boolean
}

/** Null: nothing is due. */
export function hostStep(entry: QueueEntry, facts: HostFacts): QueueStep | null {
  const { isExpired, isHost, hasRecovered, record, hasArrived } = facts
  const isMember = record?.removedAt === null
  if (!isLive(entry)) {
    // A proposal may commit after the cancellation.
    if (isMember && isHost) return { kind: 'remove' }
    return isExpired ? { kind: 'forget' } : null
  }
  if (isMember && hasSpoken(record)) {
    if (hasArrived || !isHost) return { kind: 'forget' }
    if (entry.stage === 'waiting') return { kind: 'move', stage: 'added' }
    return isExpired ? { kind: 'forget' } : null
  }
  // If the lost group has added the joiner, its id is retired with all the others.
  if (hasRecovered && record === undefined && entry.stage === 'waiting')
    return isExpired ? { kind: 'move', stage: 'canceled', notice: 'lapsed' } : { kind: 'reinvite' }
  if (!isHost) return { kind: 'move', stage: 'canceled', notice: 'host-left' }
  if (isMember) return { kind: 'announce' }
  // Any member tells a removed device so.
  if (record !== undefined) return { kind: 'move', stage: 'closed' }
  if (entry.stage === 'added') return null // the log is being repaired
  return isExpired ? { kind: 'move', stage: 'canceled', notice: 'lapsed' } : { kind: 'add' }
}

export interface JoinerFacts {
  readonly isExpired: boolean
  /** `running`: the new membership runs beside the current one. `given-up`: its files are gone, for whatever reason. */
  readonly join: 'running' | 'done' | 'given-up'
}

export function joinerStep(entry: QueueEntry, { isExpired, join }: JoinerFacts): QueueStep | null {
  if (join === 'done') return { kind: 'forget' }
  if (!isLive(entry)) return isExpired ? { kind: 'forget' } : null
  if (join === 'given-up') return { kind: 'move', stage: 'canceled' }
  return isExpired ? { kind: 'move', stage: 'canceled', notice: 'lapsed' } : null
}
