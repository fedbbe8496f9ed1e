import { expect, test } from 'vitest'
import {
  floodChangesPerSecond,
  QuietTimer,
} from '../../../src-main/logic/scheduling/quiet-timer.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

function started(work = async () => undefined) {
  const clock = new ManualClock()
  const begun = clock.now()
  const runs = []
  const timer = new QuietTimer(clock, { quietMs: 1_000, waitMsMax: 5_000 }, () => {
    runs.push(clock.now() - begun)
    return work()
  })
  timer.start()
  const pass = async (seconds, changesPerSecond = 0) => {
    for (let second = 0; second < seconds; second++) {
      clock.advance(499)
      for (let change = 1; change < changesPerSecond; change++) timer.onChanged()
      clock.advance(500)
      if (changesPerSecond > 0) timer.onChanged()
      clock.advance(1)
      await new Promise(setImmediate)
    }
  }
  return { timer, runs, pass }
}

test('changes at exactly the flood rate delay the work by at most `waitMsMax`', async () => {
  const { runs, pass } = started()
  await pass(6, floodChangesPerSecond)
  expect(runs).toEqual([5_000])
})

test('a flood delays the work until it has ended', async () => {
  const { runs, pass } = started()
  await pass(60, floodChangesPerSecond + 1)
  expect(runs).toEqual([])
  await pass(10)
  expect(runs).toEqual([61_000])
})

test('a change during the work starts it again afterwards, unless the timer is stopped', async () => {
  let finish = () => undefined
  const { timer, runs, pass } = started(() => new Promise((resolve) => (finish = resolve)))
  await pass(1)
  await pass(9, 2)
  expect(runs).toEqual([1_000])
  finish()
  await pass(3)
  expect(runs).toHaveLength(2)
  timer.onChanged()
  timer.stop()
  finish()
  await pass(9, 2)
  expect(runs).toHaveLength(2)
})

test('work that began before a flood waits for its end, but not for typing', async () => {
  const { timer, pass } = started(() => new Promise(() => undefined))
  await pass(1)
  await pass(1, floodChangesPerSecond)
  await timer.floodEnded()
  await pass(1, floodChangesPerSecond + 1)
  let hasEnded = false
  void timer.floodEnded().then(() => (hasEnded = true))
  await pass(30, floodChangesPerSecond + 1)
  expect(hasEnded).toBe(false)
  await pass(1, 2)
  expect(hasEnded).toBe(true)
})
