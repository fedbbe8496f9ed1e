/** The calendar layout, from the notes' text through the device's rows to the text after a move. */
import * as fc from 'fast-check'
import { afterEach, expect, test, vi } from 'vitest'
import { canMove, changesFor } from '../../../src-renderer/features/views/layouts/calendar-moves.ts'
import { daysAround } from '../../../src-renderer/ui/use-month.ts'
import { setProperty } from '../../../src-shared/properties/set-property.ts'
import { addDays, addMonths } from '../../../src-shared/time/local-time.ts'
import { environmentOf, plain, shown } from '../../logic/evaluator/vault.ts'
import { cases } from '../../support/volume.ts'

afterEach(() => void vi.unstubAllEnvs())

const note = (yaml: string) => `---\n${yaml}\n---\nText\n`
const calendar = (keys = {}) => ({ views: [{ type: 'calendar', ...keys }] })

function byDay({ groups, rows }) {
  return groups.map(({ value, offset, count }) => [
    value?.text ?? null,
    ...rows.slice(offset, offset + count).map(({ name }) => name),
  ])
}

function moved(text: string, day: string): string {
  const [row] = shown(environmentOf({ 'A.md': text }), calendar({ endDate: 'end' })).rows
  return changesFor(row.dates, day).reduce((before, { property, change }) => {
    const set = setProperty(before, property, change)
    return set.ok ? set.value.text : `refused: ${before}`
  }, text)
}

const notes = {
  'Dinner.md': note('date: 2027-05-01 23:30'),
  'Run.md': note('date: 2027-05-01T00:15'),
  'Link.md': note('date: "[[Daily/2027-05-02|Sunday]]"'),
  'Twice.md': note('date: [2027-04-30, 2027-05-09]'),
  'Vague.md': note('date: soon'),
  '2027-05-03.md': '',
}

test.each(['America/Los_Angeles', 'Asia/Kathmandu', 'Pacific/Kiritimati'])(
  'in %s, notes stand on the days that they name, in the order of their times',
  (zone) => {
    vi.stubEnv('TZ', zone)
    expect(byDay(shown(environmentOf(notes), calendar({ groupBy: 'status' })))).toEqual([
      ['2027-04-30', 'Twice'],
      ['2027-05-01', 'Run', 'Dinner'],
      ['2027-05-02', 'Link'],
      [null, 'Vague', '2027-05-03'],
    ])
  },
)

test('the date can be a file’s name, also under the keys of the plugin TaskNotes', () => {
  const keys = { type: 'tasknotesMiniCalendar', dateProperty: 'file.name' }
  const result = shown(environmentOf(notes), calendar(keys))
  expect(byDay(result)[0]).toEqual(['2027-05-03', '2027-05-03'])
  expect(changesFor(result.rows[0].dates, '2027-05-04')).toEqual([])
})

test('a script gets the rows of a calendar as it gets those of a table', () => {
  const rowsOf = (type: string) => plain(environmentOf(notes), calendar({ type, name: 'All' }))
  expect(rowsOf('calendar')).toEqual(rowsOf('table'))
})

test('a note with several dates cannot be moved', () => {
  const { rows } = shown(environmentOf(notes), calendar())
  expect(rows.filter((row) => !canMove(row)).map(({ name }) => name)).toEqual(['Twice'])
})

test('a note without a date gets one, and its end stays', () => {
  expect(moved(note('end: 2027-06-01'), '2027-05-01')).toBe(
    note('end: 2027-06-01\ndate: 2027-05-01'),
  )
})

test('a time with a zone is moved to the day on which it is shown', () => {
  vi.stubEnv('TZ', 'America/Los_Angeles')
  expect(moved(note('date: 2027-05-02T03:00Z'), '2027-05-10')).toBe(note('date: 2027-05-11T03:00Z'))
})

test('a move changes only the days of the start and the end, by the same number', async () => {
  vi.stubEnv('TZ', 'Europe/Berlin')
  const form = fc.constantFrom('_', '"_"', '_ 02:30', '_T23:59:30', '"[[_]]"', '"[[Daily/_|then]]"')
  const days = fc.integer({ min: -400, max: 400 })
  await fc.assert(
    fc.property(form, form, days, fc.nat(9), days, (startForm, endForm, first, length, step) => {
      const dayAt = (offset: number) => addDays('2027-03-28', first + offset)
      const textAt = (offset: number) => {
        const start = startForm.replace('_', dayAt(offset))
        return note(
          `kind: trip\ndate: ${start} # planned\nend: ${endForm.replace('_', dayAt(offset + length))}`,
        )
      }
      expect(moved(textAt(0), dayAt(step))).toBe(textAt(step))
    }),
    cases(100),
  )
})

test('a month has six whole weeks from the region’s first weekday, and turning it keeps a day that exists', () => {
  const ends = (days: readonly string[]) => [days[0], days.at(-1), days.length]
  expect(ends(daysAround('2027-08', 1))).toEqual(['2027-07-26', '2027-09-05', 42])
  expect(ends(daysAround('2027-08', 0))).toEqual(['2027-08-01', '2027-09-11', 42])
  expect([1, 13, -2].map((months) => addMonths('2027-01-31', months))).toEqual([
    '2027-02-28',
    '2028-02-29',
    '2026-11-30',
  ])
})
