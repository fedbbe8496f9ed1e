import { t } from '../../../src-shared/i18n/translate.ts'
import { addDays, localMinuteOf, minutesAfter } from '../../../src-shared/time/local-time.ts'

/** The times to which a reminder can be postponed. They count from now, or from the reminder if it is still to come. */
export function laterTimes(remindAt: string, now: Date) {
  const from = remindAt > localMinuteOf(now) ? new Date(remindAt) : now
  const nextDay = addDays(localMinuteOf(from).slice(0, 10), 1)
  return [
    { label: t('10 minutes later'), until: minutesAfter(from, 10) },
    { label: t('An hour later'), until: minutesAfter(from, 60) },
    { label: t('The next day'), until: nextDay + remindAt.slice(10) },
  ]
}
