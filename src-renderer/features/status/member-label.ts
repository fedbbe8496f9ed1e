import type { Message } from '../../../src-shared/i18n/message.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { MemberStatus, Status } from '../../../src-shared/ipc/status.ts'
import { listedMembers } from '../../bridge/status.ts'
import { memberState } from '../../ui/member-state.ts'

/** The text after a device's name: "Up to date · Leader". */
export function memberLabel(member: MemberStatus, total: number, now: number): string {
  return withLeader(memberState(member, total, now), member)
}

export function withLeader(state: string, { isLeader }: MemberStatus): string {
  return isLeader ? `${state} · ${t('Leader')}` : state
}

/** The leader, or what the group waits for to have one. A lone device leads nobody, and a removed or failed one cannot tell. */
export function leaderLabel(status: Status): string {
  const members = listedMembers(status)
  if (status.device.role === 'removed') return t('Devices')
  if (members.length <= 1) return members[0]?.name ?? ''
  const leader = members.find(({ isLeader }) => isLeader)
  if (leader !== undefined) return t('Leader: {name}', { name: leader.name })
  if (status.trouble !== null) return t('Devices')
  if (asksForRecovery(status.steady.sentenceI18n)) return t('Waiting for recovery')
  const voters = members.filter(({ role }) => role === 'voter')
  const missing = voters.filter(({ isSelf, online }) => !isSelf && online !== true)
  const majority = Math.floor(voters.length / 2) + 1
  const count = majority - (voters.length - missing.length)
  if (count <= 0) return t('Choosing a leader…')
  const [only] = missing.length === 1 ? missing : []
  return only === undefined
    ? t('Waiting for {count, plural, one {# device} other {# devices}}', { count })
    : t('Waiting for {name}', { name: only.name })
}

/** Only the sentence tells that the missing devices can no longer sync. */
function asksForRecovery(sentence: Message | undefined): boolean {
  if (sentence?.code === 'status.recover-needed' || sentence?.code === 'status.deadlock-advice')
    return true
  const parts = Object.values(sentence?.params ?? {})
  return parts.some((part) => typeof part === 'object' && asksForRecovery(part))
}
