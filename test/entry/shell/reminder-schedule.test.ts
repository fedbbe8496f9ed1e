import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { reminderFile } from '../../../src-main/entry/shell/reminder-file.ts'
import {
  lateMinutesMax,
  missedDaysMax,
  ReminderSchedule,
  type ReminderState,
  separateRemindersMax,
  settleMs,
} from '../../../src-main/entry/shell/reminder-schedule.ts'
import type { ListedTask } from '../../../src-shared/ipc/daily.ts'
import { minutesAfter } from '../../../src-shared/time/local-time.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

beforeEach(() => void vi.stubEnv('TZ', 'Europe/Berlin'))
afterEach(() => void vi.unstubAllEnvs())

/** A computer whose timers stand still while it sleeps. */
class Desk {
  readonly shown: string[] = []
  readonly withdrawn: string[] = []
  readonly errors: unknown[] = []
  readonly missed: string[] = []
  /** The notes whose reminders were written before their time. */
  readonly inTime = new Set<string>()
  lookups = 0
  listings = 0
  isListBroken = false
  isOn = true
  #tasks: ListedTask[] = []
  state: ReminderState = { since: null, shown: [] }
  #timers = new ManualClock()
  #wallAhead = 0
  schedule: ReminderSchedule

  constructor(time: string) {
    this.schedule = this.start(time)
  }

  /** Whatever ran before has crashed, unless it was stopped. */
  start(time: string): ReminderSchedule {
    this.#timers = new ManualClock()
    this.setClock(time)
    this.schedule = new ReminderSchedule({
      clock: {
        after: (ms, call) => this.#timers.after(ms, call),
        wall: () => new Date(this.#timers.now() + this.#wallAhead).toISOString(),
      },
      stored: {
        get: () => this.state,
        change: (state) => {
          this.state = state
        },
      },
      isOn: () => this.isOn,
      list: async () => {
        if (this.isListBroken) throw new Error('no notes')
        this.listings++
        return this.#tasks
      },
      wasSetInTime: async ({ noteId }) => {
        this.lookups++
        return this.inTime.has(noteId)
      },
      show: (latest, isMissed) => {
        if (isMissed) this.missed.push(latest().text)
        this.shown.push(latest().text)
        return () => this.withdrawn.push(latest().text)
      },
      showSummary: ({ length }, areMissed) => {
        this.shown.push(`${length} reminders`)
        if (areMissed) this.missed.push(`${length} reminders`)
      },
      failed: (error) => this.errors.push(error),
    })
    return this.schedule
  }

  setClock(time: string): void {
    this.#wallAhead = Date.parse(time) - this.#timers.now()
  }

  /** Gives the note these tasks, as their times by their words. */
  write(noteId: string, times: Record<string, string>): void {
    const own = Object.entries(times).map(
      ([text, remindAt]) => ({ noteId, key: text + remindAt, text, remindAt }) as ListedTask,
    )
    this.#tasks = [...this.#tasks.filter((task) => task.noteId !== noteId), ...own]
    this.schedule.notesChanged([noteId])
  }

  async run(minutes: number, stepMs = 60_000): Promise<void> {
    for (let left = Math.round(minutes * 60_000); left > 0; left -= stepMs) {
      this.#timers.advance(Math.min(left, stepMs))
      await nextTurn()
    }
  }

  settle(): Promise<void> {
    return this.run(settleMs / 60_000)
  }

  wakeAt(time: string): Promise<void> {
    this.setClock(time)
    this.schedule.woke()
    return this.settle()
  }
}

test('a task reminds at its minute, once, also if it is reworded or Quire crashes', async () => {
  const desk = new Desk('2027-05-01T09:28:20')
  desk.write('a', { Call: '2027-05-01T09:30', Write: '2027-05-01T09:30' })
  await desk.run(99 / 60, 1_000)
  expect(desk.shown).toEqual([])
  await desk.run(1 / 60)
  expect(desk.shown).toEqual(['Call', 'Write'])
  expect(desk.listings).toBe(1)
  desk.write('a', { 'Call Mira': '2027-05-01T09:30' })
  await desk.run(2)
  desk.start('2027-05-01T09:33')
  await desk.run(2)
  expect(desk.shown).toEqual(['Call', 'Write'])
})

test('a reminder is withdrawn when its task is done or postponed anywhere, and comes again at the new time', async () => {
  const desk = new Desk('2027-05-01T09:30')
  desk.write('a', { Call: '2027-05-01T09:30', Write: '2027-05-01T09:30', Run: '2027-05-01T09:30' })
  await desk.settle()
  desk.write('a', { Write: '2027-05-01T10:30', Run: '2027-05-01T09:30' })
  await desk.settle()
  expect(desk.withdrawn).toEqual(['Call', 'Write'])
  expect(await desk.schedule.hasUpcoming()).toBe(true)
  await desk.run(60)
  expect(desk.shown).toEqual(['Call', 'Write', 'Run', 'Write'])
  expect(await desk.schedule.hasUpcoming()).toBe(false)
})

test('while reminders are off none shows, and switching them on brings only later ones', async () => {
  const desk = new Desk('2027-05-01T09:29')
  desk.isOn = false
  desk.write('a', { Call: '2027-05-01T09:30', Write: '2027-05-01T09:35' })
  await desk.run(3)
  expect(await desk.schedule.hasUpcoming()).toBe(false)
  desk.isOn = true
  await desk.run(5)
  expect(desk.shown).toEqual(['Write'])
})

test('what was missed during a sleep or while Quire was closed shows once afterwards', async () => {
  const desk = new Desk('2027-05-01T08:00')
  desk.write('a', { Slept: '2027-05-01T09:30', Closed: '2027-05-09T09:30' })
  await desk.run(15)
  await desk.wakeAt('2027-05-08T12:00')
  expect(desk.shown).toEqual(['Slept'])
  desk.write('b', { Synced: '2027-05-02T10:00' })
  await desk.run(1)
  await desk.wakeAt('2027-05-08T18:00')
  for (const start of ['2027-06-01T08:00', '2027-06-01T08:05']) {
    desk.schedule.stop()
    desk.start(start)
    await desk.run(2)
  }
  expect(desk.shown).toEqual(['Slept', 'Synced', 'Closed'])
})

test('old tasks raise nothing, at the first start or in an import', async () => {
  const old = Object.fromEntries(
    Array.from({ length: 500 }, (_, at) => [at, minutesAfter(new Date('2027-04-01'), 60 * at)]),
  )
  const desk = new Desk('2027-05-01T09:00')
  desk.write('a', old)
  await desk.run(30)
  desk.write('b', { ...old, Morning: '2027-05-01T09:05' })
  await desk.run(30)
  expect(desk.shown).toEqual([])
})

test('a task that arrives late reminds within the limit only', async () => {
  const desk = new Desk('2027-05-01T09:00')
  await desk.run(30)
  const before = (minutes: number) => `2027-05-01T09:${30 - minutes}`
  desk.write('a', { Late: before(lateMinutesMax), Over: before(lateMinutesMax + 1) })
  await desk.run(1)
  expect(desk.shown).toEqual(['Late'])
})

test('a reminder that was set in time and syncs late shows once, as missed', async () => {
  const desk = new Desk('2027-05-01T09:00')
  desk.inTime.add('laptop').add('phone')
  await desk.run(60)
  desk.write('laptop', { Synced: '2027-05-01T09:30', Soon: '2027-05-01T10:02' })
  desk.write('import', { Imported: '2027-05-01T09:30' })
  await desk.run(30)
  expect(desk.shown).toEqual(['Synced', 'Soon'])
  expect(desk.missed).toEqual(['Synced'])
  expect(desk.lookups).toBe(2)

  // These arrive before the first look after a start.
  desk.schedule.stop()
  desk.write('phone', Object.fromEntries([1, 2, 3, 4].map((at) => [at, `2027-05-01T09:4${at}`])))
  for (const start of ['2027-05-09T08:00', '2027-05-20T08:00']) {
    desk.start(start)
    await desk.run(30)
  }
  expect(desk.shown).toEqual(['Synced', 'Soon', '4 reminders'])
  expect(desk.missed).toEqual(['Synced', '4 reminders'])
})

test('a late reminder shows also if its note has had another at that minute', async () => {
  const desk = new Desk('2027-05-01T09:00')
  desk.inTime.add('a')
  desk.write('a', { Own: '2027-05-01T09:30' })
  await desk.run(60)
  desk.write('a', { Synced: '2027-05-01T09:30', Own: '2027-05-01T09:30' })
  await desk.run(2)
  desk.write('a', { Synced: '2027-05-01T09:30' })
  await desk.run(2)
  expect(desk.shown).toEqual(['Own', 'Synced', 'Own'])
})

test('a late reminder is missed for a limited number of days', async () => {
  const desk = new Desk('2027-05-01T09:00')
  desk.inTime.add('a')
  await desk.wakeAt(`2027-05-${1 + missedDaysMax}T09:00`)
  await desk.run(29)
  desk.write('a', { Over: '2027-05-01T09:29', Within: '2027-05-01T09:30' })
  await desk.run(1)
  expect(desk.shown).toEqual(['Within'])
})

test('what a file of version 1 no longer lists as shown does not come again', async () => {
  const profile = mkdtempSync(join(tmpdir(), 'quire-reminders-'))
  onTestFinished(() => rmSync(profile, { recursive: true }))
  const fixture = '{"version":1,"since":"2027-05-09T08:00","shown":["2027-05-09T08:05 a"]}'
  writeFileSync(join(profile, 'reminders.json'), fixture)
  const desk = new Desk('2027-05-09T09:00')
  desk.inTime.add('a')
  desk.state = reminderFile(profile).get()
  desk.start('2027-05-09T09:00')
  desk.write('a', { Old: '2027-05-02T09:30', Shown: '2027-05-09T08:05', New: '2027-05-09T08:30' })
  await desk.run(30)
  expect(desk.shown).toEqual(['New'])
  reminderFile(profile).change(desk.state)
  expect(reminderFile(profile).get().listedSince).toBe('2027-05-09T08:00')
})

test.each([
  [separateRemindersMax, ['0', '1', '2']],
  [separateRemindersMax + 1, ['4 reminders']],
])('%i reminders at once show as %j', async (count, shown) => {
  const desk = new Desk('2027-05-01T09:00')
  for (let at = 0; at < count; at++) desk.write(`${at}`, { [at]: `2027-05-01T1${at}:00` })
  await desk.wakeAt('2027-05-01T20:00')
  await desk.run(2)
  expect(desk.shown).toEqual(shown)
})

test('a time that the clocks skip reminds when they jump', async () => {
  const desk = new Desk('2027-03-28T01:58+01:00')
  desk.write('a', { Skipped: '2027-03-28T02:30', After: '2027-03-28T03:01' })
  await desk.run(1)
  expect(desk.shown).toEqual([])
  await desk.run(1)
  expect(desk.shown).toEqual(['Skipped'])
  await desk.run(1)
  expect(desk.shown).toEqual(['Skipped', 'After'])
})

test('a time that the clocks repeat reminds once', async () => {
  const desk = new Desk('2027-10-31T02:29+02:00')
  desk.write('a', { Twice: '2027-10-31T02:30', After: '2027-10-31T03:00' })
  await desk.run(90)
  expect(desk.shown).toEqual(['Twice'])
  await desk.run(1)
  expect(desk.shown).toEqual(['Twice', 'After'])
})

test('a journey east loses no reminder, and one west repeats none', async () => {
  const desk = new Desk('2027-05-01T08:00')
  desk.write('a', { Morning: '2027-05-01T09:30', Evening: '2027-05-01T18:00' })
  await desk.run(15)
  vi.stubEnv('TZ', 'Asia/Kathmandu')
  await desk.run(1)
  expect(desk.shown).toEqual(['Morning'])
  await desk.run(15)
  vi.stubEnv('TZ', 'America/Los_Angeles')
  await desk.run(1)
  await desk.wakeAt('2027-05-01T17:59-07:00')
  expect(desk.shown).toEqual(['Morning'])
  await desk.run(1)
  expect(desk.shown).toEqual(['Morning', 'Evening'])
})

test('a clock that was wrong by a year uses up no reminder', async () => {
  const desk = new Desk('2027-05-01T08:00')
  desk.write('a', { June: '2027-06-01T09:30' })
  await desk.wakeAt('2028-05-01T08:00')
  await desk.wakeAt('2027-05-01T08:01')
  await desk.wakeAt('2027-06-01T09:30')
  expect(desk.shown).toEqual(['June', 'June'])
})

test('a reminder waits for as long as the tasks cannot be listed', async () => {
  const desk = new Desk('2027-05-01T09:29')
  desk.write('a', { Call: '2027-05-01T09:30' })
  desk.isListBroken = true
  await desk.run(2 * lateMinutesMax)
  desk.isListBroken = false
  await desk.run(1)
  expect(desk.errors).not.toEqual([])
  expect(desk.shown).toEqual(['Call'])
})

test.each([
  ['2027-12-31T23:30+01:00', 60, '2028-01-01T00:30'],
  ['2027-03-28T01:30+01:00', 60, '2027-03-28T03:30'],
  ['2027-10-31T02:30+02:00', 60, '2027-10-31T03:30'],
  ['2027-10-31T02:55+02:00', 10, '2027-10-31T03:05'],
])('at %s, %i minutes later is %s', (now, minutes, later) => {
  expect(minutesAfter(new Date(now), minutes)).toBe(later)
})
