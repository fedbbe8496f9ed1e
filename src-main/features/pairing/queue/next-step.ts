/** Decides what a queued addition needs next. Each step may be repeated, so a kill between any two loses nothing [E32]. */
import type { MemberEntry } from '../../../../src-shared/members/member.ts'
import { hasSpoken } from '../../../logic/replicated/members/table.ts'
import { isLive, type StageChange } from './queue-entries.ts'
import type { QueueEntry } from './queue-file.ts'

export type QueueStep =
  | ({ readonly kind: 'move' } & StageChange)
  | { readonly kind: 'forget' }
  | { readonly kind: 'add' | 'announce' | 'remove' }

export function needsLeader({ kind }: QueueStep): boolean {
  return kind !== 'move' && kind !== 'forget'
}

export interface HostFacts {
  readonly isExpired: boolean
  /** This device still has the id under which it checked the code, and is not removed. */
  readonly isHost: boolean
  /** The joiner in this device's log. */
  readonly record: MemberEntry | undefined
  /** The joiner is online, and has switched to its new membership. */
  readonly hasArrived: boolean
}

/** Null: nothing is due. */
export function hostStep(entry: QueueEntry, facts: HostFacts): QueueStep | null {
  const { isExpired, isHost, record, hasArrived } = facts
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
