/** The states that the activity log tracks, and the events derived from comparing two of them. Failures are reduced to their kinds here. */

import type { Text } from '../../../src-shared/i18n/fields.ts'
import type { ActivityReason } from '../../../src-shared/ipc/activity.ts'
import type { MirrorStatus } from '../../../src-shared/ipc/backups.ts'
import type { LocalMember } from '../../core/cluster/local-member.ts'
import type { MemberView } from '../../core/cluster/status-sentence.ts'
import type { AppliedState } from '../../storage/store/applied-state.ts'
import type { Occurrence } from './event-list.ts'

type Member = Pick<MemberView, 'id' | 'role' | 'isSelf' | 'online'>

export interface SituationParts {
  readonly self: Pick<LocalMember, 'failure' | 'isRemoved' | 'isClosed'>
  readonly machine: { readonly state: Pick<AppliedState, 'members' | 'confState'> }
  readonly roster: { members(): readonly Member[]; isJoining(id: string): boolean }
  readonly arrivals: { readonly joining: readonly string[] }
  readonly files: { readonly store: { lastFailure(): unknown } }
}

export interface Situation {
  readonly members: readonly Member[]
  readonly trouble: ActivityReason | null
  /** Null: there is no mirror. */
  readonly mirror: { readonly failure: ActivityReason | null; readonly skips: boolean } | null
}

/** In a group up to this size, the vote is part of the addition. A third device may wait days for its vote [E33]. */
const allVoteMax = 2

const reasonsByCode: Readonly<Record<string, ActivityReason>> = {
  'backup.unavailable': 'unavailable',
  'backup.no-space': 'full',
  'backup.key-unavailable': 'key',
  'mirror.unavailable': 'unavailable',
  'mirror.disk-full': 'full',
  'mirror.git-busy': 'git',
  'mirror.runaway': 'unconfirmed',
}

export function reasonOf(error: Text): ActivityReason {
  return (typeof error === 'string' ? undefined : reasonsByCode[error.code]) ?? 'other'
}

export function situationOf(
  parts: SituationParts,
  mirror: MirrorStatus | null,
  before?: Situation,
): Situation {
  const { self, machine, roster, files } = parts
  const { joining } = parts.arrivals
  // The state's configuration changes together with its member table; raft's may lag behind.
  const voters = machine.state.confState.voters.map(String)
  const members = roster.members().map(({ id, isSelf, online }): Member => {
    const role = voters.includes(id) ? 'voter' : 'learner'
    // A device reconnects when it has joined, which is no absence.
    const isJoining = roster.isJoining(id) || joining.includes(id)
    const shown = isJoining ? before?.members.find((each) => each.id === id)?.online : online
    return { id, isSelf, role, online: shown === true }
  })
  const failure = self.failure?.kind === 'forked' ? 'differs' : self.failure?.kind
  return {
    // A removed device may never get the entry that says so.
    members: members.filter(({ isSelf }) => !(isSelf && self.isRemoved)),
    trouble: failure ?? (files.store.lastFailure() === null ? null : 'note-files'),
    mirror: mirror && {
      failure: mirror.error === null ? null : reasonOf(mirror.errorI18n ?? mirror.error),
      skips: mirror.skipped.length > 0,
    },
  }
}

/** The baseline at startup: the members are known, while links and failures still count as new events. */
export function startingSituation(parts: SituationParts): Situation {
  const members = situationOf(parts, null).members.map((each) => ({ ...each, online: null }))
  return { members, trouble: null, mirror: null }
}

export function changesBetween(before: Situation, now: Situation): Occurrence[] {
  const changes = memberChanges(before.members, now.members)
  if (now.trouble !== before.trouble)
    changes.push({ kind: now.trouble === null ? 'trouble-ended' : 'trouble', reason: now.trouble })
  if (now.mirror === null) return changes
  const { failure, skips } = now.mirror
  if (failure !== (before.mirror?.failure ?? null))
    changes.push({ kind: failure === null ? 'mirror-resumed' : 'mirror-failed', reason: failure })
  if (skips && before.mirror?.skips !== true) changes.push({ kind: 'mirror-skipped' })
  return changes
}

function memberChanges(before: readonly Member[], now: readonly Member[]): Occurrence[] {
  const changes: Occurrence[] = []
  const hasRoles = Math.max(before.length, now.length) > allVoteMax
  // A removed device loses its links, which says nothing about the others.
  const isMember = now.some(({ isSelf }) => isSelf)
  for (const { id: device, role, online, isSelf } of now) {
    const old = before.find(({ id }) => id === device)
    if (old === undefined && !isSelf) changes.push({ kind: 'added', device })
    if (hasRoles && role !== (old?.role ?? 'learner'))
      changes.push({ kind: role === 'voter' ? 'voter' : 'non-voter', device })
    if (isMember && !isSelf && (online === true) !== (old?.online === true))
      changes.push({ kind: online === true ? 'online' : 'offline', device })
  }
  for (const { id: device } of before)
    if (!now.some(({ id }) => id === device)) changes.push({ kind: 'removed', device })
  return changes
}
