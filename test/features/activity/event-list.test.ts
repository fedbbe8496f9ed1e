import { expect, test } from 'vitest'
import {
  EventList,
  type Occurrence,
  runGapMs,
  runMsMax,
} from '../../../src-main/features/activity/event-list.ts'
import { changesBetween } from '../../../src-main/features/activity/situation.ts'
import { checkMs } from '../../../src-main/features/backup/backups.ts'
import {
  activityEventsMax,
  activityKinds,
  activityNotesMax,
  activityReasons,
} from '../../../src-shared/ipc/activity.ts'
import { activitySentence } from '../../../src-shared/ipc/activity-sentence.ts'
import { noteId, noteIds, time } from './support.ts'

const arrived = (...notes: string[]): Occurrence => ({ kind: 'arrived', device: '7', notes })
const lines = (list: EventList) => list.all.map(({ kind, count }) => `${kind} ${count}`)

test('typing in one note is one event with one note', () => {
  const list = new EventList()
  for (let second = 0; second < 3_600; second++) list.add(arrived(noteId(1)), time(second * 1_000))
  expect(list.all).toMatchObject([
    { count: 1, notes: [noteId(1)], since: time(0), at: time(3_599_000) },
  ])
})

test('an import is one event that counts each note once and names the first', () => {
  const list = new EventList()
  const ids = noteIds(50_000)
  for (let at = 0; at < ids.length; at += 500)
    list.add({ ...arrived(), notes: ids.slice(at, at + 1_000) }, time(at))
  expect(list.all).toMatchObject([{ count: 50_000, notes: ids.slice(0, activityNotesMax) }])
})

test('a run of events ends at the pause limit, and at the length limit', () => {
  const paused = new EventList()
  for (const ms of [0, runGapMs, 2 * runGapMs + 1]) paused.add({ kind: 'backup' }, time(ms))
  expect(lines(paused)).toEqual(['backup 2', 'backup 1'])
  const long = new EventList()
  for (let ms = 0; ms <= runMsMax; ms += checkMs) long.add({ kind: 'backup-failed' }, time(ms))
  expect(long.all).toHaveLength(1)
  long.add({ kind: 'backup-failed' }, time(runMsMax + 1))
  expect(long.all).toHaveLength(2)
})

test('a clock that is set back starts a new run', () => {
  const list = new EventList()
  for (const ms of [5_000, 0]) list.add(arrived(noteId(1)), time(ms))
  expect(list.all.map(({ since, at }) => since === at)).toEqual([true, true])
})

test('after a restart a run goes on only if all its notes are known', () => {
  for (const [count, expected] of [
    [activityNotesMax, [`arrived ${activityNotesMax}`]],
    [activityNotesMax + 1, [`arrived ${activityNotesMax + 1}`, 'arrived 1']],
  ]) {
    const before = new EventList()
    before.add(arrived(...noteIds(count)), time(0))
    const list = new EventList(before.all)
    list.add(arrived(noteId(0)), time(1))
    expect(lines(list)).toEqual(expected)
  }
})

test('a flapping link adds three lines, and the last of them is its state', () => {
  const list = new EventList()
  list.add(arrived(noteId(0)), time(0))
  for (let flap = 1; flap <= 200; flap++) {
    list.add({ kind: 'offline', device: '7' }, time(flap * 10_000))
    list.add({ kind: 'online', device: '7' }, time(flap * 10_000 + 1))
    list.add(arrived(noteId(flap)), time(flap * 10_000 + 2))
  }
  expect(lines(list)).toEqual(['arrived 1', 'offline 200', 'online 200', 'arrived 200'])
})

test('a state that is found again after a restart is not repeated', () => {
  const list = new EventList()
  for (const ms of [0, runGapMs, runGapMs + 1])
    for (const kind of ['added', 'voter', 'online'] as const)
      list.add({ kind, device: '7' }, time(ms))
  expect(lines(list)).toEqual(['added 1', 'voter 1', 'online 1', 'online 1'])
})

test('the oldest event is dropped at the limit', () => {
  const list = new EventList()
  for (let n = 1; n <= activityEventsMax; n++) list.add({ kind: 'added', device: `${n}` }, time(n))
  expect([list.all.length, list.all[0]?.device]).toEqual([activityEventsMax, '1'])
  list.add({ kind: 'backup' }, time(activityEventsMax))
  expect([list.all.length, list.all[0]?.device]).toEqual([activityEventsMax, '2'])
})

test('changes of voters are reported from the third device on', () => {
  const group = (roles: string) => ({
    trouble: null,
    mirror: null,
    members: [...roles].map((role, at) => ({
      id: `${at + 1}`,
      isSelf: at === 0,
      online: true,
      role: role === 'v' ? ('voter' as const) : ('learner' as const),
    })),
  })
  expect(changesBetween(group('vl'), group('vv'))).toEqual([])
  expect(changesBetween(group('vvl'), group('vvv'))).toEqual([{ kind: 'voter', device: '3' }])
  expect(changesBetween(group('vvvl'), group('vvlv'))).toEqual([
    { kind: 'non-voter', device: '3' },
    { kind: 'voter', device: '4' },
  ])
})

test('every kind has a sentence of its own, also without names, with every reason', () => {
  const event = { id: 1, since: time(0), at: time(0), device: '7', count: 1, notes: [noteId(1)] }
  const names = { device: () => null, title: () => null }
  for (const reason of [null, ...activityReasons]) {
    const all = activityKinds.map(
      (kind) => activitySentence({ ...event, kind, reason }, names).text,
    )
    expect(new Set(all).size).toBe(activityKinds.length)
    expect(all.join()).not.toMatch(/[{}]|null|undefined/)
  }
  const flapped = { ...event, kind: 'offline', reason: null, count: 1_200 } as const
  expect(activitySentence(flapped, { ...names, device: () => 'Pi' }).text).toBe(
    'Pi went offline (1,200 times)',
  )
})
