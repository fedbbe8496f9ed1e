import { t } from '../../src-shared/i18n/translate.ts'
import { addDays } from '../../src-shared/time/local-time.ts'
import { formatDay, formatTime } from '../ui/time.ts'

/** "Today" or "Tomorrow". */
function nameOfDay(day: string, today: string | null): string | null {
  if (today === null) return null
  if (day === today) return t('Today')
  return day === addDays(today, 1) ? t('Tomorrow') : null
}

/** "Tomorrow 09:30", "Fri 21 May", "3 Jan 2028". Without `today`, it has its year. */
export function formatDue(day: string, time: string | null, today: string | null): string {
  const isThisYear = day.slice(0, 4) === today?.slice(0, 4)
  const name = nameOfDay(day, today) ?? formatDay(day, isThisYear ? 'dayOfWeek' : 'dayOfYear')
  return time === null ? name : `${name} ${formatTime(time)}`
}

/** The same for YYYY-MM-DDTHH:mm. */
export function formatMinute(minute: string, today: string): string {
  return formatDue(minute.slice(0, 10), minute.slice(11), today)
}

/** The rules that the picker offers, as they are written and as they are shown. */
export const usualRules: ReadonlyMap<string, string> = new Map([
  ['every day', t('Every day')],
  ['every weekday', t('Every weekday')],
  ['every week', t('Every week')],
  ['every 2 weeks', t('Every 2 weeks')],
  ['every month', t('Every month')],
  ['every year', t('Every year')],
])

export function formatRule(rule: string): string {
  return usualRules.get(rule) ?? rule.replace(/^every/, 'Every')
}
