import { expect, test } from 'vitest'
import type { DeviceEvent } from '../../src-main/app/device/device-events.ts'
import { DeviceEvents, listGapMs } from '../../src-main/app/device/device-events.ts'
import { notesPerEventMax } from '../../src-main/app/device/list-events.ts'
import { ManualClock } from '../network/transport/manual-clock.ts'

function events() {
  const clock = new ManualClock()
  const requests: string[] = []
  const made = new DeviceEvents({
    clock,
    status: () => {
      throw new Error('nobody hears of it')
    },
    presence: () => {
      throw new Error('nobody hears of it')
    },
    summary: (id) => {
      requests.push(id)
      return null
    },
  })
  made.begin()
  return { clock, requests, made }
}

test('note lists and statuses are not computed without a subscriber', () => {
  const { clock, requests, made } = events()
  const received: DeviceEvent[] = []
  made.subscribe((event) => received.push(event), ['device'])
  made.notes(['1', '2'])
  made.status()
  made.emit({ name: 'device', event: { id: '7' } })
  clock.advance(1_000)
  expect(requests).toEqual([])
  expect(received).toEqual([{ name: 'device', event: { id: '7' } }])
})

test('a subscriber without a filter gets every event until it unsubscribes', () => {
  const { clock, requests, made } = events()
  const received: DeviceEvent[] = []
  const stop = made.subscribe((event) => received.push(event))
  made.notes(['1', '2'])
  clock.advance(1_000)
  expect(requests).toEqual(['1', '2'])
  expect(received).toEqual([{ name: 'notes', event: { changed: [], gone: ['1', '2'] } }])
  stop()
  made.notes(['3'])
  clock.advance(1_000)
  expect(requests).toEqual(['1', '2'])
})

test('rapid changes of a note emit one event at once, then throttled ones, ending with the final state', () => {
  const { clock, requests, made } = events()
  made.subscribe(() => undefined, ['notes'])
  for (let key = 0; key < 4; key++) {
    made.notes([`${key}`])
    clock.advance(listGapMs / 5)
  }
  expect(requests).toEqual(['0'])
  clock.advance(listGapMs)
  expect(requests).toEqual(['0', '1', '2', '3'])
})

test('more than `notesPerEventMax` changed notes are sent in parts', () => {
  const { clock, made } = events()
  const sizes: number[] = []
  made.subscribe(({ name, event }) => name === 'notes' && sizes.push(event.gone.length), ['notes'])
  for (const count of [notesPerEventMax, 2 * notesPerEventMax + 1]) {
    made.notes(Array.from({ length: count }, (_, n) => `${n}`))
    clock.advance(listGapMs)
  }
  clock.advance(1)
  expect(sizes).toEqual([notesPerEventMax, notesPerEventMax, notesPerEventMax, 1])
})
