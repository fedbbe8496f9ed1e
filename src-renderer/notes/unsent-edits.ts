import { t } from '../../src-shared/i18n/translate.ts'
import type { Status } from '../../src-shared/ipc/status.ts'
import { relativeTime } from '../ui/time.ts'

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
