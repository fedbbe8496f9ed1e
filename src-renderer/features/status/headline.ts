/** The one sentence that the sidebar shows in place of the device's whole status, which is behind a click. */
import { type Text, translateText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { MemberStatus, Status } from '../../../src-shared/ipc/status.ts'
import { isJoining, listedMembers } from '../../bridge/status.ts'
import { overdueDays } from '../../notes/unsent-edits.ts'
import { formatList } from '../../ui/number-format.ts'

/** The parts of the device's status that ask the user to act, and are one sentence each. */
const actionCodes: ReadonlySet<string> = new Set([
  'status.update',
  'status.older-copy',
  'status.copied',
  'status.left',
  'status.removed',
  'status.removed-by',
])

/** What the user should act on, the most pressing first; null if there is nothing. A device that is only off is no trouble. */
export function troubleHeadline(status: Status, now: number): string | null {
  const { trouble, diagnostics, steady } = status
  if (trouble !== null) {
    return diagnostics.disk === 'full'
      ? t('This device’s disk is full.')
      : t('This device needs your attention.')
  }
  const parts = partsOf(steady.sentenceI18n)
  const action = parts.find(({ code }) => actionCodes.has(code))
  if (action !== undefined) return translateText(action)
  if (isJoining(status)) return null
  const members = listedMembers(status)
  const full = members.find(({ lacksRoom }) => lacksRoom?.isFull)
  if (full !== undefined) return t('The disk of {name} is full.', { name: full.name })
  const days = members.length > 1 ? overdueDays(steady.onlyHereSince, now) : null
  if (days !== null) return t('Some edits have been only on this device for {days} days.', { days })
  const low = members.find(({ lacksRoom }) => lacksRoom !== undefined)
  if (low !== undefined) return t('{name} is low on disk space.', { name: low.name })
  const blocked = members.filter((member) => isAway(member) && member.isApart)
  if (blocked.length > 0) return t('A firewall is blocking {names}.', { names: namesOf(blocked) })
  return parts.some(({ code }) => code === 'status.unknown-caller')
    ? t('An unknown device is trying to connect.')
    : null
}

/** Null if no device is offline. It claims nothing about the notes, so it stays true, and the same, while the user types. */
export function offlineHeadline(status: Status): string | null {
  const hasLeader = status.cluster.leaderId !== null
  // Only the leader knows of a device to which this one has no link.
  const isOffline = (member: MemberStatus): boolean =>
    isAway(member) || (!hasLeader && !member.isSelf && !member.isJoining && member.online === null)
  const [first, ...others] = listedMembers(status).filter(isOffline)
  if (first === undefined) return null
  return others.length === 0
    ? t('{name} is offline.', { name: first.name })
    : t('{count} devices are offline.', { count: others.length + 1 })
}

export function isAway({ isSelf, online, isApart, isJoining }: MemberStatus): boolean {
  return !isSelf && !isJoining && (online === false || isApart === true)
}

/** The messages of which a text is made, in their order. */
export function partsOf(text: Text | number | undefined): readonly Exclude<Text, string>[] {
  if (typeof text !== 'object') return []
  if (text.code !== 'text.sentences') return [text]
  return [...partsOf(text.params?.before), ...partsOf(text.params?.next)]
}

function namesOf(members: readonly MemberStatus[]): string {
  return formatList(members.map(({ name }) => name).sort())
}
