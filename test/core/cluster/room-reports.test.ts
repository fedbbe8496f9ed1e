import { expect, test } from 'vitest'
import {
  measureMs,
  RoomReports,
  shortageStepBytes,
} from '../../../src-main/core/cluster/room-reports.ts'
import { turns } from '../../app/support/desk.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

const room = { bytes: 5e6, files: 2, isFull: false }
const table = { term: 1, commit: 0, rows: [] }
const rowOf = (id: string) => ({ id, match: 0, online: true, boot: 1 })

/** Device 1 has links to 2 and 3, and hears of 4 only from the leader. */
function open() {
  const clock = new ManualClock()
  const offline = new Set<string>()
  const reports = new RoomReports({
    selfId: '1',
    clock,
    isFull: () => false,
    isLinked: (id) => id !== '4',
    isOnline: (id) => !offline.has(id),
    changed: () => undefined,
  })
  return { clock, offline, reports }
}

test('the own shortage is measured at intervals, and rounded up', async () => {
  const { clock, reports } = open()
  const after = async (ms: number, bytes: number) => {
    clock.advance(ms)
    reports.tick(async () => ({ bytes, files: 0 }))
    await turns()
    return reports.of('1')?.bytes
  }
  expect(await after(0, shortageStepBytes)).toBe(shortageStepBytes)
  expect(await after(measureMs - 1, shortageStepBytes + 1)).toBe(shortageStepBytes)
  expect(await after(1, shortageStepBytes + 1)).toBe(2 * shortageStepBytes)
})

test('a leader that knows nothing of room does not erase what a member has said of itself', () => {
  const { reports } = open()
  reports.receive('3', { ...table, room })
  reports.receive('2', { ...table, rows: ['1', '2', '3'].map(rowOf) })
  expect(reports.of('3')).toEqual(room)
  reports.receive('3', table)
  expect(reports.of('3')).toBeNull()
})

test('the leader tells of itself and of members without a link, while they are online', () => {
  const { reports, offline } = open()
  const rows = ['1', '2', '4'].map((id) => ({ ...rowOf(id), room }))
  reports.receive('2', { ...table, rows })
  expect(['1', '2', '4'].map((id) => reports.of(id))).toEqual([null, room, room])
  offline.add('4')
  expect(reports.of('4')).toBeNull()
})
