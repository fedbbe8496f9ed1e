/** Chrono's English parsers, with its sums of dates corrected. Import them from here. */
import { casual, GB, ParsingComponents, ReferenceWithTimezone } from 'chrono-node/en'
import { addMonths, localTimeOf } from './local-time.ts'

export { casual, GB }

/** A longer span has no date of four digits. */
const monthsMax = 12 * 10_000

const createRelative = ParsingComponents.createRelativeFromReference

/**
 * Every phrase with a length of time ends here. Chrono adds months with a bare `setMonth`, which makes 3 March of 31 January
 * (`addDuration` in calculation/duration.ts). It also keeps today's distance from UTC, which near midnight gives another day once the
 * clocks have changed.
 */
ParsingComponents.createRelativeFromReference = (reference, duration = { day: 0 }) => {
  const { year, quarter, month, ...shorter } = duration
  const months = 12 * (year ?? 0) + 3 * (quarter ?? 0) + (month ?? 0)
  const whole = Math.floor(months)
  // Which units a duration has decides what counts as certain.
  const rest = {
    ...shorter,
    ...(year === undefined ? {} : { year: 0 }),
    ...(month === undefined && whole === months ? {} : { month: months - whole }),
  }
  const components = createRelative(monthsAfter(reference, whole), rest)
  if (!components.isCertain('hour')) components.delete('timezoneOffset')
  return components
}

function monthsAfter(reference: ReferenceWithTimezone, months: number): ReferenceWithTimezone {
  const { instant } = reference
  if (months === 0 || Number.isNaN(instant.getTime())) return reference
  if (Math.abs(months) > monthsMax) return ReferenceWithTimezone.fromDate(new Date(Number.NaN))
  const { date, time } = localTimeOf(instant)
  return ReferenceWithTimezone.fromDate(new Date(`${addMonths(date, months)}T${time}`))
}
