/** What tells one of the recent changes from another. */
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Burst } from '../../../../src-shared/ipc/past.ts'
import { calendarDate, clockTime, clockTimeWithSeconds } from '../../../ui/time.ts'

type Times = Pick<Burst, 'from' | 'to'>

/** With seconds, if another of `all` begins in the same minute. */
export function burstTime({ from, to }: Times, all: readonly Times[]): string {
  const minute = from.slice(0, 'YYYY-MM-DDTHH:mm'.length)
  const sharesMinute = all.filter((each) => each.from.startsWith(minute)).length > 1
  const start = sharesMinute ? clockTimeWithSeconds(from) : clockTime(from)
  const end = clockTime(to) === clockTime(from) ? '' : `–${clockTime(to)}`
  return `${calendarDate(from)}, ${start}${end}`
}

/** `title` is that of one of the notes, unless it was deleted. */
export function burstNotes(count: number, title: string | undefined): string {
  if (title === undefined) return t('{count, plural, one {# note} other {# notes}}', { count })
  return count === 1 ? title : t('{count, number} notes, such as “{title}”', { count, title })
}
