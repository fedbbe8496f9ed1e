import dayjs from 'dayjs'
import advancedFormat from 'dayjs/plugin/advancedFormat.js'
import isoWeek from 'dayjs/plugin/isoWeek.js'
import utc from 'dayjs/plugin/utc.js'
import type { LocalTime } from './local-time.ts'

for (const plugin of [advancedFormat, isoWeek, utc]) dayjs.extend(plugin)

/** Only these reach Day.js: it would also replace letters such as `d` and `x` in words, and it throws on `w` and `z`. */
const tokens = /\[([^\]]*)\]|YYYY|GGGG|YY|M{1,4}|Do|DD?|d{3,4}|[HhmsW]{1,2}|[AaQ]/g

/** Formats with the tokens of Moment.js, which Obsidian's templates use. Text in square brackets is kept. Names are English. */
export function formatLocalTime({ date, time }: LocalTime, format: string): string {
  const at = dayjs.utc(new Date(`${date}T${time}Z`))
  return format.replace(tokens, (token, literal?: string) => literal ?? at.format(token))
}
