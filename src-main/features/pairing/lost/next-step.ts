/** Decides how lost devices are shut out [E49]. Pure. */
import type { LossAnswers } from '../../../../src-shared/ipc/devices.ts'
import { isOnline, isRemovable, isVoter } from '../../../core/cluster/removal.ts'
import { type GroupView, type MemberView, majority } from '../../../core/cluster/status-sentence.ts'

export type LossStep =
  /** No lost device is a member any more. */
  | { readonly kind: 'done' }
  | { readonly kind: 'remove'; readonly next: MemberView }
  /** The user must say what has become of these. */
  | { readonly kind: 'ask'; readonly asked: readonly MemberView[] }
  /** `needed` of the `awaited` voters must be online. None: a leader is being elected. */
  | { readonly kind: 'wait'; readonly awaited: readonly MemberView[]; readonly needed: number }
  | { readonly kind: 'recover' }

type Group = Pick<GroupView, 'members' | 'leaderId'>

export function lostOf({ members }: Group, answers: LossAnswers): readonly MemberView[] {
  return members.filter(({ id, isSelf }) => !isSelf && answers[id] === 'lost')
}

export function nextLossStep(group: Group, answers: LossAnswers): LossStep {
  const { members, leaderId } = group
  const lost = lostOf(group, answers)
  if (lost.length === 0) return { kind: 'done' }
  const next = lost.find((member) => isRemovable(group, member))
  if (next !== undefined) return { kind: 'remove', next }

  const remaining = members.filter((member) => !lost.includes(member))
  const offline = remaining.filter((member) => !isOnline(member))
  const asked = offline.filter(({ id }) => answers[id] === undefined)
  if (asked.length > 0) return { kind: 'ask', asked }

  // A voter that has come back as an old copy never votes again.
  const voters = remaining.filter((member) => isVoter(member) && !member.isFenced)
  const away = voters.filter((voter) => !isOnline(voter))
  const lacking = majority(members.filter(isVoter).length) - voters.filter(isOnline).length
  // A lost device is still online, and holds up the leader. Nobody can recover then.
  if (leaderId !== null && away.length > 0) return { kind: 'wait', awaited: away, needed: 1 }
  if (leaderId !== null || lacking <= 0) return { kind: 'wait', awaited: [], needed: 0 }
  // One that needs an update only seems never to meet this one.
  const awaited = away.filter(({ id, needsUpdate }) => needsUpdate || answers[id] === 'meets')
  return awaited.length >= lacking
    ? { kind: 'wait', awaited, needed: lacking }
    : { kind: 'recover' }
}
