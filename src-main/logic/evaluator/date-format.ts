import { formatMoment } from '../../../src-shared/time/format-moment.ts'
import { toEpoch } from './dates.ts'
import type { DateValue } from './values.ts'

/** Formats a date with the tokens of Moment. */
export function formatDate(date: DateValue, format: string): string {
  return formatMoment({ ms: date.ms, epoch: () => toEpoch(date) }, format)
}
