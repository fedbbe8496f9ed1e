import { t } from '../../src-shared/i18n/translate.ts'

import { relativeTimePhrase } from './time.ts'

interface Member {
  readonly isSelf: boolean
  readonly online: boolean | null
  readonly isApart?: boolean
  readonly isJoining?: boolean
  readonly isSharing?: boolean
  readonly needsUpdate?: boolean
  readonly lacksRoom?: { readonly isFull: boolean }
  readonly role: string
  readonly holds: number | null
  readonly lastSeen: string | null
}

/** A device's state in a few words. One that does not answer is offline: nothing tells whether it sleeps, is off or is lost. */
export function memberState(member: Member, total: number, now: number): string {
  const { holds, lastSeen } = member
  if (member.needsUpdate) return t('Needs an update')
  if (member.isJoining) return t('Joining…')
  if (!member.isSelf && member.online !== true) {
    if (member.isApart) return t('Blocked by a firewall')
    return lastSeen === null
      ? t('Offline')
      : t('Offline · last seen {time}', { time: relativeTimePhrase(lastSeen, now) })
  }
  if (member.lacksRoom) return member.lacksRoom.isFull ? t('Disk full') : t('Low on disk space')
  if (member.isSharing) return t('Sharing edits')
  if (holds === null) return member.role === 'learner' ? t('Catching up') : t('Online')
  return holds >= total
    ? t('Up to date')
    : t('Catching up: {holds, number} of {total, number}', { holds, total })
}
