import { t } from '../../../src-shared/i18n/translate.ts'
import { isCatchingUp } from '../../../src-shared/ipc/join-progress.ts'
import type { MemberStatus, Status } from '../../../src-shared/ipc/status.ts'
import { unsentMessage, unsentOf } from '../../notes/unsent-edits.ts'
import { memberState } from '../../ui/member-state.ts'

/** The state on a device's card. This device is not up to date while its edits wait for others. */
export function cardState(member: MemberStatus, status: Status | null, now: number): string {
  const hasOthers = status?.members.some(({ isSelf, removed }) => !isSelf && !removed)
  const isOwn = member.isSelf && !member.isJoining && !member.isSharing
  const unsent = status !== null && hasOthers && isOwn ? unsentOf(status) : null
  return unsent === null
    ? memberState(member, status?.notes.total ?? 0, now)
    : unsentMessage(unsent, now)
}

/** A learner that is joining or catching up says that instead, since it may be about to vote. An offline one is doing neither. */
export function isShownAsNonVoting(member: MemberStatus, notes: number): boolean {
  if (member.role !== 'learner' || member.isJoining) return false
  return isOffline(member) || !isCatchingUp(member, notes)
}

/** When a learner gets a vote. In a group of up to three, no other device has to make room for it. */
export function learnerExplanation(status: Pick<Status, 'members'> | null): string {
  const present = status?.members.filter(({ removed }) => !removed) ?? []
  return present.length <= 3
    ? t(
        'It keeps a full copy, and gets a vote once it has synced and the voting devices are online together.',
      )
    : t(
        'It keeps a full copy, and starts voting when another device is removed or offline for a day.',
      )
}

export function isOffline({ online, isSelf }: MemberStatus): boolean {
  return online !== true && !isSelf
}
