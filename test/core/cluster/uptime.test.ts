import { expect, test } from 'vitest'
import { dayHours } from '../../../src-main/core/cluster/roles.ts'
import {
  hourMs,
  hoursFile,
  hoursRetained,
  isAlwaysOn,
  noticedHoursMin,
  Uptime,
} from '../../../src-main/core/cluster/uptime.ts'
import { replaceFile } from '../../../src-main/storage/disk/durable.ts'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

const log = {
  debug: () => undefined,
  info: () => undefined,
  warn: () => undefined,
  error: () => undefined,
}

/** Device 1 among two others, whose clock is moved by hand. */
class Incarnation {
  readonly disk = new LyingDisk()
  at = Date.UTC(2026, 4, 1, 12)
  voters = ['1', '2', '3']
  here = new Set(['2', '3'])

  async open(): Promise<Uptime> {
    await this.disk.makeDir('identity')
    const clock = { wall: () => new Date(this.at).toISOString() } as Clock
    return Uptime.open({ disk: this.disk, clock, log, hourMs })
  }

  sample(hours: Uptime): void {
    hours.sample({ members: ['2', '3'], voters: this.voters, isHere: (id) => this.here.has(id) })
  }

  /** It is on all the time. */
  pass(hours: Uptime, count: number): void {
    for (let hour = 0; hour < count; hour++) {
      this.at += hourMs
      this.sample(hours)
    }
  }
}

test('uptime hours are counted across restarts and dropped after a week', async () => {
  const incarnation = new Incarnation()
  const first = await incarnation.open()
  incarnation.sample(first)
  incarnation.pass(first, 9)
  expect(first.local).toEqual({ on: 10, of: 10 })
  await first.close()
  incarnation.at += 10 * hourMs
  const second = await incarnation.open()
  incarnation.sample(second)
  expect(second.local).toEqual({ on: 11, of: 20 })
  incarnation.pass(second, hoursRetained)
  expect(second.local).toEqual({ on: hoursRetained, of: hoursRetained })
})

test('a device counts as always on after nearly a full day of uptime', () => {
  expect(isAlwaysOn({ on: 23, of: 23 })).toBe(false)
  expect(isAlwaysOn({ on: 24, of: 24 })).toBe(true)
  expect(isAlwaysOn({ on: 166, of: 168 })).toBe(true)
  expect(isAlwaysOn({ on: 120, of: 168 })).toBe(false)
})

test('offline time is counted in whole hours and survives the observer’s restart', async () => {
  const incarnation = new Incarnation()
  const before = await incarnation.open()
  incarnation.sample(before)
  incarnation.here.delete('3')
  incarnation.pass(before, dayHours)
  expect(before.away('3')).toBe(dayHours - 1)
  await before.close()
  const after = await incarnation.open()
  incarnation.pass(after, 1)
  expect([after.away('2'), after.away('3')]).toEqual([0, dayHours])
  incarnation.here.add('3')
  incarnation.sample(after)
  expect(after.away('3')).toBe(0)
})

test('time during which this device was off does not count as others being offline', async () => {
  const incarnation = new Incarnation()
  const hours = await incarnation.open()
  incarnation.sample(hours)
  incarnation.here.delete('3')
  incarnation.at += 60 * hourMs
  incarnation.sample(hours)
  expect(hours.away('3')).toBe(0)
  incarnation.pass(hours, noticedHoursMin - 1)
  expect(hours.away('3')).toBeGreaterThan(dayHours)
})

test('last-seen times reported by other members count, and older reports are ignored', async () => {
  const incarnation = new Incarnation()
  const hours = await incarnation.open()
  incarnation.sample(hours)
  incarnation.here.delete('3')
  incarnation.pass(hours, 30)
  hours.recordSilence('3', 40)
  expect(hours.away('3')).toBe(29)
  hours.recordSilence('3', 5)
  expect(hours.away('3')).toBe(5)
})

test('the voter set counts as stable a day after a change, also one made while this device was off', async () => {
  const incarnation = new Incarnation()
  const hours = await incarnation.open()
  incarnation.sample(hours)
  incarnation.pass(hours, dayHours)
  expect(hours.isSettled).toBe(false)
  incarnation.pass(hours, 1)
  expect(hours.isSettled).toBe(true)
  incarnation.voters = ['3', '2', '1']
  incarnation.sample(hours)
  expect(hours.isSettled).toBe(true)
  await hours.close()
  incarnation.voters = ['1', '2', '4']
  const next = await incarnation.open()
  incarnation.sample(next)
  incarnation.pass(next, dayHours)
  expect(next.isSettled).toBe(false)
  incarnation.pass(next, 1)
  expect(next.isSettled).toBe(true)
})

test('setting the clock back by years leaves no future timestamps', async () => {
  const incarnation = new Incarnation()
  const hours = await incarnation.open()
  incarnation.sample(hours)
  incarnation.here.delete('3')
  incarnation.at -= 20_000 * hourMs
  incarnation.pass(hours, dayHours + 1)
  expect(hours.local).toEqual({ on: dayHours + 1, of: dayHours + 1 })
  expect(hours.away('3')).toBe(dayHours - 1)
  expect(hours.isSettled).toBe(false)
})

test('an unreadable uptime file only loses the counts', async () => {
  for (const text of ['', '{"version":2}', '{"version":1,"on":["a"]}']) {
    const incarnation = new Incarnation()
    await incarnation.disk.makeDir('identity')
    await replaceFile(incarnation.disk, hoursFile.path, new TextEncoder().encode(text))
    const hours = await incarnation.open()
    incarnation.sample(hours)
    expect(hours.local).toEqual({ on: 1, of: 1 })
  }
})

test('the uptime file is written with the property names of release 64d3656, and read back', async () => {
  const incarnation = new Incarnation()
  const hours = await incarnation.open()
  incarnation.sample(hours)
  await hours.close()
  const now = incarnation.at / hourMs
  expect(Buffer.from(await incarnation.disk.read(hoursFile.path, 0, 1_000)).toString()).toBe(
    `{"version":1,"began":${now},"on":[${now}],"heard":{"2":${now},"3":${now}},"voters":["1","2","3"],"since":${now}}`,
  )
  incarnation.at += 5 * hourMs
  expect((await incarnation.open()).silence('3')).toBe(4)
})

/** Device 1 ran for three days without devices 2 and 3. Device 2 was off, and has just learned who votes. */
async function afterThreeDays() {
  const daily = new Incarnation()
  const seldom = new Incarnation()
  const dailyHours = await daily.open()
  const seldomHours = await seldom.open()
  daily.sample(dailyHours)
  seldom.voters = ['1', '2']
  seldom.sample(seldomHours)
  daily.here.clear()
  daily.pass(dailyHours, 3 * dayHours)
  seldom.here.clear()
  seldom.voters = daily.voters
  seldom.at = daily.at
  seldom.sample(seldomHours)
  return { daily, dailyHours, seldom, seldomHours }
}

test('[E17] a device that was off learns from a peer who has been away, and since when the voters are unchanged', async () => {
  const { dailyHours, seldomHours } = await afterThreeDays()
  expect([seldomHours.away('3'), seldomHours.isSettled]).toEqual([0, false])
  const absences = dailyHours.absences(() => true)
  seldomHours.recordAbsences('1', { ...absences, ran: absences.ran.slice(1), voters: ['1'] })
  expect([seldomHours.away('3'), seldomHours.isSettled]).toEqual([0, false])
  seldomHours.recordAbsences('1', absences)
  expect([seldomHours.away('3'), seldomHours.isSettled]).toEqual([3 * dayHours - 1, true])
})

test('[E17] a voter that any peer has met lately is not away, also after a restart', async () => {
  const { daily, dailyHours, seldom, seldomHours } = await afterThreeDays()
  seldom.here.add('3')
  seldom.sample(seldomHours)
  dailyHours.recordAbsences(
    '2',
    seldomHours.absences(() => false),
  )
  expect(dailyHours.away('3')).toBeGreaterThan(dayHours)
  dailyHours.recordAbsences(
    '2',
    seldomHours.absences(() => true),
  )
  await dailyHours.close()
  expect([dailyHours.away('3'), (await daily.open()).away('3')]).toEqual([0, 0])
})
