import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { PeriodicNotes, periodicNoteId } from '../../../src-main/logic/periodic/periodic-notes.ts'
import {
  formatsMax,
  recordOf,
  recordsIn,
} from '../../../src-main/logic/periodic/setting-records.ts'
import { PeriodicNames } from '../../../src-shared/daily/periodic-names.ts'
import { formatLengthMax, settingProblem } from '../../../src-shared/daily/setting-problem.ts'
import { addDays } from '../../../src-shared/time/local-time.ts'
import { isoWeeks, sundayWeeks } from '../../../src-shared/time/weeks.ts'
import { cases } from '../../support/volume.ts'

const daily = (format: string, more = {}) =>
  ({ period: 'day', format, weeks: sundayWeeks, notebook: 'Log', template: null, ...more }) as const
const weekly = (format: string, weeks = sundayWeeks) =>
  daily(format, { period: 'week', weeks, notebook: 'Log/Weeks' })
const mondayWeeks = { firstDay: 1, januaryDay: 2 }

const accepted = [
  ...[
    'YYYY/MM/YYYY-MM-DD',
    'YYYY/MM/DD',
    'YYYY/MMMM/D ddd',
    'YYMMDD',
    'dddd, MMMM Do YYYY',
    'LL',
    'YYYY年M月D日',
    'YYYY-DDDD',
    'GGGG-[W]WW-E',
    'YYYY/[W]ww/[Log 2] DD.MM.YYYY',
  ].map((format) => daily(format)),
  ...[
    'gggg-[W]ww',
    'YYYY-[W]w',
    'gggg-[W]WW',
    'YYYY/[Q]Q/[Week] ww',
    'YYYY-MM-DD',
    'YYYY-MM-[W]ww',
  ].map((format) => weekly(format)),
]

test.each(accepted)('$format is accepted for a $period', (setting) => {
  expect(settingProblem(setting)).toBeNull()
})

test('a name reads back as its own day or week, in any notebook and by any rule', async () => {
  const rules = fc.record({ firstDay: fc.nat(6), januaryDay: fc.integer({ min: 1, max: 7 }) })
  const days = fc.oneof(fc.nat(14), fc.nat(365))
  await fc.assert(
    fc.property(
      fc.constantFrom(...accepted),
      rules,
      fc.nat(90),
      days,
      (setting, weeks, year, day) => {
        const names = new PeriodicNames({ ...setting, weeks })
        const date = addDays(`${1970 + year}-12-25`, day)
        expect(names.keyIn(`10 Diary/${names.pathOf(date)}`)).toBe(names.keyOf(date))
        expect(names.keyIn(`${names.pathOf(date)} with Mira`)).toBeNull()
      },
    ),
    cases(1_000),
  )
})

test.each([
  ...['MM-DD', 'YYYY-MM', 'dddd', 'YYYYMD', 'YYYY-MM-dd', 'gggg-MM-DD', 'YYYY-ww-ddd', ''].map(
    (format) => [daily(format), 'exactly one day'],
  ),
  ...['[W]ww', 'YYYY-MM', 'gggg-[W]gg'].map((format) => [weekly(format), 'exactly one week']),
  [daily('YYYY-mm-DD'), 'time of day'],
  [daily('Journal YYYY-MM-DD'), 'square brackets'],
  [daily('YYYY-MM-DD', { notebook: 'Templates' }), 'another notebook'],
])('%j is refused', (setting, reason) => {
  expect(settingProblem(setting)?.text).toContain(reason)
})

test('formatLengthMax is enforced at its exact bound', () => {
  const problem = (length: number) => settingProblem(daily(`[${'x'.repeat(length - 10)}]YYYYMMDD`))
  expect(problem(formatLengthMax)).toBeNull()
  expect(problem(formatLengthMax + 1)?.text).toContain('too long')
})

test.each([
  ['gggg-[W]ww', sundayWeeks, '2027-01-03', '2027-W02'],
  ['gggg-[W]ww', isoWeeks, '2027-01-03', '2026-W53'],
  ['YYYY-[w]WW', sundayWeeks, '2025-02-05', '2025-w06'],
  ['gggg/[weekly]/gggg-[W]WW', sundayWeeks, '2022-01-04', '2022/weekly/2022-W01'],
  ['/YYYY/MM MMMM/YYYY-[W]ww', mondayWeeks, '2025-12-30', '2026/01 January/2026-W01'],
  ['YYYY-MM-DD  [W]ww', mondayWeeks, '2022-01-01', '2021-12-27 W01'],
  ['YYYY-MM-DD [Woche ]WW', sundayWeeks, '2022-12-27', '2022-12-26 Woche 52'],
  ['gggg-MM-DD', sundayWeeks, '2024-10-11', '2024-10-06'],
])('%s with %j names the week of %s "%s"', (format, weeks, date, path) => {
  const names = new PeriodicNames(weekly(format, weeks))
  expect([names.pathOf(date), names.keyIn(path)]).toEqual([path, names.keyOf(date)])
  expect(settingProblem(weekly(format, weeks))).toBeNull()
})

test('weekdays and notebooks may be in another language', () => {
  const names = new PeriodicNames(daily('YYYY/MMMM/YYYY-MM-DD dddd'))
  for (const path of ['2026/Mai/2026-05-01 Freitag', '2026-05-01 星期五'])
    expect(names.keyIn(path)).toBe('2026-05-01')
})

const notesOf = (period, ...settings) =>
  new PeriodicNotes(
    period,
    settings.map((each, at) => recordOf(each, -at)),
  )

test('a note keeps its day when day and month change places', () => {
  const notes = notesOf('day', daily('MM-DD-YYYY'), daily('DD-MM-YYYY'))
  expect(notes.keyIn('01-05-2026', periodicNoteId('day', '2026-05-01', 0))).toBe('2026-05-01')
  expect(notes.keyIn('01-05-2026')).toBe('2026-01-05')
})

test('a week that is named like its first day is not that day’s note', () => {
  const keys = (path: string) =>
    ['day', 'week'].map((period) =>
      notesOf(period, daily('YYYY-MM-DD'), weekly('YYYY-MM-DD', isoWeeks)).keyIn(path),
    )
  expect(keys('Log/2026-05-04')).toEqual(['2026-05-04', null])
  expect(keys('Log/Weeks/2026-05-04')).toEqual([null, '2026-05-04'])
})

test('the latest formatsMax formats are recognized, and always the usual one', () => {
  const notes = notesOf(
    'day',
    ...Array.from({ length: formatsMax + 1 }, (_, at) => daily(`YYYYMMDD-${at + 1}`)),
  )
  const names = [`20260501-${formatsMax}`, `20260501-${formatsMax + 1}`, '2026-05-01']
  expect(names.map((name) => notes.keyIn(name))).toEqual(['2026-05-01', null, '2026-05-01'])
})

test('a record of version 1 is read, and any other is ignored', () => {
  const value =
    '{"version":1,"order":5,"setting":{"period":"day","format":"LL","weeks":{"firstDay":0,"januaryDay":1},"notebook":"Log","template":null}}'
  const fields = { periodicA: value, periodicB: value.replace(':1,', ':2,'), periodicC: '{' }
  expect(recordsIn([fields, fields])).toMatchObject([{ order: 5, setting: daily('LL') }])
})
