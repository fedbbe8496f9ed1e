import { expect, test } from 'vitest'
import { dateGroups } from '../../../src-renderer/notes/date-groups.ts'

const now = new Date(2026, 4, 20, 9).getTime()
const midnight = (year: number, month: number, day: number) =>
  new Date(year, month - 1, day).getTime()
const iso = (at: number) => new Date(at).toISOString()

/** The first and the last moment of each period, newest first. */
const periods = [
  ['Today', midnight(2030, 1, 1), midnight(2026, 5, 20)],
  ['Yesterday', midnight(2026, 5, 20), midnight(2026, 5, 19)],
  ['Previous 7 days', midnight(2026, 5, 19), midnight(2026, 5, 13)],
  ['Previous 30 days', midnight(2026, 5, 13), midnight(2026, 4, 20)],
  ['April', midnight(2026, 4, 20), midnight(2026, 4, 1)],
  ['January', midnight(2026, 2, 1), midnight(2026, 1, 1)],
  ['2025', midnight(2026, 1, 1), midnight(2025, 1, 1)],
  ['1969', midnight(1970, 1, 1), midnight(1969, 1, 1)],
] as const
const dates = periods.flatMap(([, to, from]) => [iso(to - 1), iso(from)])

test('each period begins and ends at local midnight, after the pinned notes', () => {
  expect(dateGroups([null, null, ...dates], now)).toEqual([
    { start: 0, label: 'Pinned' },
    ...periods.map(([label], at) => ({ start: 2 + 2 * at, label })),
  ])
})

test('a reversed list has the same groups, oldest first', () => {
  expect(dateGroups(dates.toReversed(), now)).toEqual(
    periods.toReversed().map(([label], at) => ({ start: 2 * at, label })),
  )
})

test('in January, the last days of the old year are still recent', () => {
  const old = [iso(midnight(2025, 12, 31)), iso(midnight(2025, 12, 1))]
  const labels = dateGroups(old, midnight(2026, 1, 1)).map(({ label }) => label)
  expect(labels).toEqual(['Yesterday', '2025'])
})
