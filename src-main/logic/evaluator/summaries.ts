/** The built-in summaries of a column. */
import { distinct } from './equality.ts'
import { extreme } from './functions/global.ts'
import { mean, median, numbersOf, stddev, sum } from './functions/lists.ts'
import { spread } from './functions/rows.ts'
import { calculate } from './operators.ts'
import type { Evaluate } from './scope.ts'
import { is, isEmpty, type Value } from './values.ts'

const datesOf = (values: readonly Value[]) => spread(values).filter((value) => is(value, 'date'))

/** The numbers, or the dates if there are none. */
function numbersOrDates(values: readonly Value[]): readonly Value[] {
  const numbers = numbersOf(values)
  return numbers.length > 0 ? numbers : datesOf(values)
}

const count =
  (isCounted: (value: Value) => boolean): Evaluate =>
  ({ values }) =>
    values.filter(isCounted).length

/** By their names in lower case. */
export const builtInSummaries = new Map<string, Evaluate>([
  ['average', ({ values }) => mean(numbersOf(values))],
  ['min', ({ values }) => extreme(numbersOrDates(values), -1)],
  ['max', ({ values }) => extreme(numbersOrDates(values), 1)],
  ['sum', ({ values }) => sum(numbersOf(values))],
  [
    'range',
    ({ values }) =>
      calculate('-', extreme(numbersOrDates(values), 1), extreme(numbersOrDates(values), -1)),
  ],
  ['median', ({ values }) => median(numbersOf(values))],
  ['stddev', ({ values }) => stddev(numbersOf(values))],
  ['earliest', ({ values }) => extreme(datesOf(values), -1)],
  ['latest', ({ values }) => extreme(datesOf(values), 1)],
  ['checked', count((value) => value === true)],
  ['unchecked', count((value) => value === false)],
  ['empty', count(isEmpty)],
  ['filled', count((value) => !isEmpty(value))],
  [
    'unique',
    ({ values, vault }) =>
      distinct(
        vault,
        values.filter((value) => !isEmpty(value)),
      ).length,
  ],
])
