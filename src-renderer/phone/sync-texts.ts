import { t } from '../../src-shared/i18n/translate.ts'
import type { PairedGuest } from '../../src-shared/ipc/guest.ts'
import { relativeTimePhrase } from '../ui/time.ts'

export function unsentText(count: number): string {
  return count === 0
    ? t('No unsent notes')
    : t('{count, plural, one {# note} other {# notes}} only on this phone', { count })
}

export function contactText(guest: PairedGuest, now: number): string {
  const { hostName: host, connection, lastContact, isFirstSync } = guest
  if (connection === 'revoked') return t('{host} no longer syncs with this phone', { host })
  if (connection === 'connected') {
    if (guest.hostProblem) return t('Not syncing with {host}', { host })
    return isFirstSync
      ? t('Getting your notes from {host}…', { host })
      : t('Connected to {host}', { host })
  }
  if (lastContact === null) return t('No contact with {host} yet', { host })
  const time = relativeTimePhrase(new Date(lastContact).toISOString(), now)
  return t('Last contact with {host}: {time}', { host, time })
}

export const evictionText = t(
  'The browser may erase Quire’s data when storage runs low or the app goes unused. Notes that are only on this phone would be lost, so sync often.',
)
