/** What Tasks and the queries say after a check. */
import { t } from '../../src-shared/i18n/translate.ts'
import type { ChangedTask } from '../../src-shared/ipc/daily.ts'
import { formatDay } from '../ui/time.ts'

export function checkNotice(isDone: boolean, change: ChangedTask | null): string {
  if (!isDone) return t('Unchecked a task.')
  if (change?.hasEnded)
    return t('Checked a task. It won’t repeat, because its rule isn’t understood.')
  const nextDate = change?.nextDate
  return nextDate
    ? t('Checked a task. The next one is on {date}.', { date: formatDay(nextDate, 'dayOfYear') })
    : t('Checked a task.')
}
