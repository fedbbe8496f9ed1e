/** The settings of daily and weekly notes on real devices. */

import { buffer } from 'node:stream/consumers'
import { expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { periodicOperations } from '../../../src-main/entry/operations/tables/periodic.ts'
import { changesFor } from '../../../src-renderer/features/views/layouts/calendar-moves.ts'
import { setSystemRegion } from '../../../src-shared/i18n/region.ts'
import { isoWeeks, sundayWeeks } from '../../../src-shared/time/weeks.ts'
import { errorOf, until, value, wait } from '../../app/support/devices.ts'
import { backupsOn, notesOn, run } from '../../app/support/operations.ts'
import { atRest, restoreOn } from '../history/past/support.ts'
import { upload } from '../import/exports.ts'
import { agreed, household, importVault, noteOn, pathsOn } from '../import/vault.ts'

const settings = (device: Device) => run(device, 'daily/settings', null)
const configure = async (device: Device, change: object, period = 'day') =>
  run(device, 'daily/configure', { ...(await settings(device))[period], ...change })
const open = async (device: Device, date: string, more = {}) =>
  value(await run(device, 'daily/open', { date, ...more }))
const neighbor = async (device: Device, from: string, side: string) =>
  (await run(device, 'daily/neighbor', { from, today: '2030-01-01', side })).id

async function acceptOffers(device: Device, report, into = '') {
  const offers = []
  for (const vault of report.formats[0].settings) {
    offers.push(value(await run(device, 'daily/offer', { vault, into })))
    value(await run(device, 'daily/configure', offers.at(-1).setting, wait))
    expect(value(await run(device, 'daily/offer', { vault, into })).isCurrent).toBe(true)
  }
  return offers
}

const vault = {
  '.obsidian/daily-notes.json':
    '{"format":"YYYY/MM/DD.MM.YYYY","folder":"Log","template":"Meta/Day"}',
  '.obsidian/plugins/calendar/data.json':
    '{"weeklyNoteFolder":"Weeks","weeklyNoteTemplate":"Meta/Week.md","localeOverride":"de"}',
  'Meta/Day.md': '[[{{yesterday}}]] [[{{date:gggg-[W]ww}}]]',
  'Meta/Week.md': '{{date}} [[{{sunday}}]]',
  'Log/2026/12/30.12.2026.md': '---\ntitle: Snow\n---\n',
  'Weeks/2026-W52.md': 'Quiet',
  'Party.md': '---\nwhen: "[[31.12.2026|New Year]]"\n---\n',
}

test('a vault’s settings are offered, and everything that knows daily notes follows them', async (context) => {
  const device = await household(context).start('Laptop')
  const report = await importVault(device, vault, { notebook: 'Old' })
  const query = async (request: object) =>
    (await run(device, 'views/query', { offset: 0, limit: 9, ...request })).rows
  const dated = { source: 'LIST WHERE file.day = date(2026-12-30)', language: 'dataview' }
  const linked = (name: string) => run(device, 'daily/linked', { name })
  const snow = await noteOn(device, 'Snow')
  expect([await query(dated), await linked('03.01.2027')]).toEqual([[], null])
  expect(await acceptOffers(device, report, 'Old')).toMatchObject([
    { found: 1, isCurrent: false },
    { found: 1 },
  ])
  expect((await noteOn(device, 'Snow')).updatedAt).toBe(snow.updatedAt)
  expect(value(await run(device, 'POST /v1/daily', { date: '2026-12-30' }))).toMatchObject({
    id: snow.id,
    state: 'found',
  })

  const sunday = await open(device, '2027-01-03')
  const week = await open(device, '2027-01-03', { period: 'week' })
  expect(await noteOn(device, '03.01.2027')).toMatchObject({
    notebook: 'Old/Log/2027/01',
    text: '[[02.01.2027]] [[2026-W53]]',
  })
  expect(await noteOn(device, '2026-W53')).toMatchObject({
    notebook: 'Old/Weeks',
    text: '2026-12-28 [[03.01.2027]]',
  })
  expect(await neighbor(device, snow.id, 'after')).toBe(sunday.id)
  expect(await neighbor(device, snow.id, 'before')).toBeNull()
  expect(await neighbor(device, week.id, 'before')).toBe((await noteOn(device, '2026-W52')).id)
  expect(await run(device, 'daily/noted', { days: ['2026-12-30', '2026-12-31'] })).toEqual([
    '2026-12-30',
  ])
  expect(await linked('Log/2027/01/02.01.2027')).toEqual({ period: 'day', date: '2027-01-02' })
  expect(await linked('2027-W01')).toEqual({ period: 'week', date: '2027-01-04' })
  expect(await linked('Meetings/02.01.2027')).toBeNull()
  expect(await query(dated)).toHaveLength(1)
  const [party] = await query({ source: 'views: [{type: calendar, dateProperty: when}]' })
  expect(changesFor(party.dates, '2027-01-02')).toMatchObject([
    { shown: '[[02.01.2027|New Year]]' },
  ])
})

test('an export carries the settings', async (context) => {
  const house = household(context)
  const laptop = await house.start('Laptop')
  const desktop = await house.start('Desktop')
  await acceptOffers(laptop, await importVault(laptop, vault))
  await acceptOffers(
    desktop,
    value(await upload(desktop, 'Notes.zip', await buffer(laptop.transfer.exportZip()))),
  )
  expect(await settings(desktop)).toEqual(await settings(laptop))
})

test('two devices that choose formats apart get one setting, and one note for a day', async (context) => {
  const house = household(context)
  const dirs = [await house.newDir(), await house.newDir()]
  const startBoth = async () => [
    await house.start('Laptop', dirs[0]),
    await house.start('Desktop', dirs[1]),
  ]
  const paired = await startBoth()
  await house.pair(paired[0], paired[1])
  await house.settled(paired)
  for (const device of paired) await house.stop(device)
  const ids = []
  for (const [at, format] of ['D.M.YYYY', 'YYYYMMDD'].entries()) {
    const alone = await house.start('Alone', dirs[at])
    value(await configure(alone, { format }))
    await open(alone, '2026-05-01')
    ids.push((await open(alone, `2026-06-0${at + 1}`)).id)
    await house.stop(alone)
  }
  const devices = await startBoth()
  await agreed(...devices)
  for (const device of devices) {
    await until('the later setting', async () => (await settings(device)).day.format === 'YYYYMMDD')
    expect(await pathsOn(device)).toHaveLength(4)
    expect(await neighbor(device, ids[1], 'before')).toBe(ids[0])
  }
})

test('the setting comes along into another group', async (context) => {
  const house = household(context)
  const laptop = await house.start('Laptop')
  const desktop = await house.start('Desktop')
  value(await configure(desktop, { format: 'LL' }))
  await house.pair(laptop, desktop, true)
  await until('the setting', async () => (await settings(laptop)).day.format === 'LL')
})

test('the setting follows a rename, lasts until its last note is purged, and returns from a backup', async (context) => {
  const house = household(context)
  const device = await house.start('Laptop')
  const notes = notesOn(device)
  expect(errorOf(await configure(device, { format: 'MM-DD' })).message).toContain('exactly one day')
  expect(await pathsOn(device)).toEqual([])
  value(await configure(device, { format: 'LL', notebook: 'Me/Log' }))
  const { id } = await open(device, '2026-05-01')
  value(await notes.renameAll({ what: 'notebook', from: 'Me', to: 'Home' }, wait))
  const template = await noteOn(device, 'Daily')
  const { path } = value(await backupsOn(device).create(await house.newDir()))
  value(await notes.purge(template.id, wait))
  value(await notes.trash(id, wait))
  expect((await settings(device)).day).toMatchObject({ format: 'LL', notebook: 'Home/Log' })
  value(await notes.purge(id, wait))
  expect((await settings(device)).day).toMatchObject({ format: 'YYYY-MM-DD', notebook: 'Daily' })
  value(await device.backup.restore(path, [template.id], { wait }))
  expect((await settings(device)).day.format).toBe('LL')
})

test('the first weekly note fixes the weeks, and keeps its week when they are changed', async (context) => {
  const device = await household(context).start('Laptop')
  const { id } = await open(device, '2027-01-01', { period: 'week', region: isoWeeks })
  expect((await open(device, '2027-01-03', { period: 'week', region: sundayWeeks })).id).toBe(id)
  value(await configure(device, { weeks: sundayWeeks }, 'week'))
  expect(await open(device, '2027-01-01', { period: 'week' })).toMatchObject({
    id,
    date: '2026-12-27',
  })
  expect(await pathsOn(device)).toEqual(['Weekly/2026-W53'])
})

test('without a window the system’s region gives the weeks, and a later one does not move them', async (context) => {
  context.onTestFinished(() => setSystemRegion(null))
  const devices = household(context)
  const laptop = await devices.start('Laptop')
  const week = (device: Device) => open(device, '2027-01-03', { period: 'week' })
  setSystemRegion('en_US.UTF-8')
  const { id } = await week(laptop)
  setSystemRegion('de_DE.UTF-8')
  expect(await week(laptop)).toMatchObject({ id, date: '2027-01-03' })
  expect(await week(await devices.start('New'))).toMatchObject({ date: '2026-12-28' })
})

test('the empty template that holds the settings gives way to the user’s own', async (context) => {
  const device = await household(context).start('Laptop')
  value(await configure(device, { format: 'LL' }))
  const template = { id: 'f'.repeat(32), title: 'Daily note', notebook: 'Templates', body: 'Plans' }
  value(await run(device, 'notes/create', template))
  await open(device, '2026-05-01')
  expect((await noteOn(device, 'May 1, 2026')).text).toBe('Plans')
})

test('a calendar may ask for six weeks of days, and no more', () => {
  const { call } = periodicOperations.find((row) => row.call.name === 'daily/noted')
  const fits = (count: number) => call.input.safeParse({ days: Array(count).fill('2026-05-01') })
  expect([fits(42).success, fits(43).success]).toEqual([true, false])
})

test.for([{ kind: 'all' }, { kind: 'notebook', notebook: 'Daily' }] as const)(
  'the setting goes back in time with the notes of its renamed notebook, and returns with the undo: $kind',
  async (scope, context) => {
    const device = await household(context).start('Laptop')
    const { id } = await open(device, '2026-05-01')
    const index = await atRest(device)
    value(await notesOn(device).renameAll({ what: 'notebook', from: 'Daily', to: 'Journal' }, wait))
    await atRest(device)
    const notebooks = async () => [
      (await settings(device)).day.notebook,
      (await device.member()).view.summary(id).notebook,
    ]
    expect(await notebooks()).toEqual(['Journal', 'Journal'])
    const { undo } = value(await restoreOn(device, index, scope))
    expect(await notebooks()).toEqual(['Daily', 'Daily'])
    value(await run(device, 'past/undo', { undo }))
    expect(await notebooks()).toEqual(['Journal', 'Journal'])
  },
)
