import { expect, test } from 'vitest'
import {
  paceBytesMax,
  paceBytesMin,
  paceBytesStart,
  paceIdleMs,
  paceMs,
  partBytesMax,
} from '../../../src-main/network/transport/limits.ts'
import { SendWindow } from '../../../src-main/network/transport/send-window.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange } from '../../support/volume.ts'
import { ManualClock } from './manual-clock.ts'

/** Sends until there is no room; answers how much that was and what the way was asked with. */
function fill(pace: SendWindow): { bytes: number; marks: readonly number[] } {
  const marks: number[] = []
  let bytes = 0
  while (pace.hasRoom) {
    const mark = pace.recordSent(1_024)
    bytes += 1_024
    if (mark !== null) marks.push(mark)
  }
  return { bytes, marks }
}

/** So many full windows, each answered after so long. */
function windows(pace: SendWindow, clock: ManualClock, count: number, ms: number): number {
  let last = 0
  for (let at = 0; at < count; at++) {
    const { bytes, marks } = fill(pace)
    last = bytes
    clock.advance(ms)
    for (const mark of marks) pace.onPong(mark)
  }
  return last
}

test('the initial window is 32 KiB, and a ping is sent before it is used up', () => {
  const { bytes, marks } = fill(new SendWindow(new ManualClock()))
  expect(bytes).toBe(paceBytesStart)
  expect(marks.length).toBe(2)
})

test('the window grows to 2 MiB on a fast link and shrinks to 8 KiB on a slow one', () => {
  const clock = new ManualClock()
  const pace = new SendWindow(clock)
  expect(windows(pace, clock, 10, 1)).toBe(paceBytesMax)
  expect(pace.partBytes).toBe(partBytesMax)
  expect(windows(pace, clock, 10, paceMs + 1)).toBe(paceBytesMin)
  expect(pace.partBytes).toBe(paceBytesMin)
})

test('a moderate delay leaves the window unchanged', () => {
  const clock = new ManualClock()
  const pace = new SendWindow(clock)
  expect(windows(pace, clock, 5, paceMs / 2)).toBe(paceBytesStart)
  expect(windows(pace, clock, 5, paceMs)).toBe(paceBytesStart)
})

test('sending stops without acknowledgements, and unsolicited ones are ignored', () => {
  const pace = new SendWindow(new ManualClock())
  const { marks } = fill(pace)
  for (const mark of [0, 1, 2 ** 40, Number.NaN]) pace.onPong(mark)
  expect(pace.hasRoom).toBe(false)
  pace.onPong(marks.at(-1) ?? 0)
  expect(pace.hasRoom).toBe(true)
  pace.onPong(marks[0] ?? 0) // a second time, and out of turn
  expect(pace.hasRoom).toBe(true)
})

test('the window resets after an idle second, except on a slow link', () => {
  const clock = new ManualClock()
  const quick = new SendWindow(clock)
  windows(quick, clock, 10, 1)
  clock.advance(paceIdleMs - 1)
  expect(windows(quick, clock, 1, 1)).toBe(paceBytesMax)
  clock.advance(paceIdleMs)
  expect(windows(quick, clock, 1, paceMs)).toBe(paceBytesStart)
  const slow = new SendWindow(clock)
  windows(slow, clock, 10, paceMs + 1)
  clock.advance(paceIdleMs)
  expect(windows(slow, clock, 1, paceMs)).toBe(paceBytesMin)
})

test('whatever the sizes and delays, a full window always has a ping to wait for', () => {
  for (const seed of seedRange(300)) {
    const random = seededRandom(seed)
    const clock = new ManualClock()
    const pace = new SendWindow(clock)
    const marks: number[] = []
    for (let step = 0; step < 100; step++) {
      while (pace.hasRoom && random.below(20) > 0) {
        const mark = pace.recordSent(1 + random.below(pace.partBytes / 2))
        if (mark !== null) marks.push(mark)
      }
      clock.advance(random.below(3) === 0 ? 2 * paceMs : 1)
      const mark = marks.shift()
      if (mark !== undefined) pace.onPong(mark)
      expect(pace.hasRoom || marks.length > 0, `seed ${seed}`).toBe(true)
    }
  }
})
