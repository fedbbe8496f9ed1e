import { expect, test } from 'vitest'
import {
  DigestRecount,
  firstRecountMs,
  recountEveryMs,
} from '../../../src-main/core/state/digest-recount.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

/** A clock on which every look takes 2 ms. */
class BusyClock extends ManualClock {
  #spent = 0

  override now(): number {
    this.#spent += 2
    return super.now() + this.#spent
  }
}

function* steps(count: number, isRight: boolean): Generator<undefined, boolean> {
  for (let n = 0; n < count; n++) yield
  return isRight
}

test('the digest is recomputed some time after the start, and then every few hours', () => {
  const clock = new ManualClock()
  let counts = 0
  const recounting = new DigestRecount({
    clock,
    recount: () => {
      counts++
      return steps(3, true)
    },
    failed: (error) => {
      throw error
    },
  })
  clock.advance(firstRecountMs - 1)
  expect(counts).toBe(0)
  clock.advance(1)
  expect(counts).toBe(1)
  clock.advance(recountEveryMs)
  expect(counts).toBe(2)
  recounting.close()
  clock.advance(2 * recountEveryMs)
  expect(counts).toBe(2)
})

test('a long recount runs in slices, and a mismatch is reported once', () => {
  const clock = new BusyClock()
  const failures: string[] = []
  let turns = 0
  const after = clock.after.bind(clock)
  clock.after = (ms, call) => {
    if (ms === 0) turns++
    return after(ms, call)
  }
  new DigestRecount({
    clock,
    recount: () => steps(30, false),
    failed: ({ message }) => failures.push(message),
  })
  clock.advance(firstRecountMs + 10)
  expect(failures).toEqual(['the notes in memory do not match their checksum'])
  expect(turns).toBeGreaterThan(5)
  clock.advance(2 * recountEveryMs)
  expect(failures).toHaveLength(1)
})
