import { t } from '../../src-shared/i18n/translate.ts'
import type { Status } from '../../src-shared/ipc/status.ts'
import { relativeTime } from '../ui/time.ts'

/** An edit that has reached no other device for this many days is shown in amber. A weekend is shorter. */
export const unsentDaysMax = 3
const dayMs = 86_400_000

/** For how many whole days an edit has been only on this device; null while that is no trouble. */
export function overdueDays(since: string | undefined, now: number): number | null {
  const days = since === undefined ? 0 : Math.floor((now - Date.parse(since)) / dayMs)
  return days >= unsentDaysMax ? days : null
}

/** This device's edits that have waited for a moment; null if there are none. A changed attachment counts as one. */
export function unsentOf({ outbox, steady }: Status): Status['outbox'] | null {
  const pending = outbox.pending + (outbox.files ?? 0)
  return steady.isWaiting && pending > 0 ? { ...outbox, pending } : null
}

export function unsentMessage({ pending, carried, oldest }: Status['outbox'], now: number): string {
  const edits = carried
    ? t('{count, plural, one {# edit} other {# edits}} not safe yet', { count: pending })
    : t('{count, plural, one {# edit} other {# edits}} not synced', { count: pending })
  return oldest === null ? edits : `${edits} · ${relativeTime(oldest, now)}`
}
