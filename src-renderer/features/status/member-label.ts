import { t } from '../../../src-shared/i18n/translate.ts'
import type { MemberStatus } from '../../../src-shared/ipc/status.ts'
import { memberState } from '../../ui/member-state.ts'

/** The text after a device's name: "Up to date · Leader". */
export function memberLabel(member: MemberStatus, total: number, now: number): string {
  return withLeader(memberState(member, total, now), member)
}

export function withLeader(state: string, { isLeader }: MemberStatus): string {
  return isLeader ? `${state} · ${t('Leader')}` : state
}
