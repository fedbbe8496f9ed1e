import { expect, test } from 'vitest'
import {
  pollMs,
  watchNetworks,
} from '../../../../src-main/core/cluster/discovery/discovery-state.ts'
import { ManualClock } from '../../../network/transport/manual-clock.ts'

function scene() {
  const clock = new ManualClock()
  const at = { networks: '192.168.1.7' }
  let moves = 0
  const stop = watchNetworks(
    clock,
    () => at.networks,
    () => moves++,
  )
  return { clock, at, stop, moves: () => moves }
}

test('[45] another address is noticed within two seconds, once', () => {
  const { clock, at, moves } = scene()
  clock.advance(10 * pollMs)
  expect(moves()).toBe(0)
  at.networks = '10.0.0.3'
  clock.advance(pollMs)
  expect(moves()).toBe(1)
  clock.advance(10 * pollMs)
  expect(moves()).toBe(1)
})

test('[46] a cable that is pulled and put back is noticed both times', () => {
  const { clock, at, moves } = scene()
  at.networks = ''
  clock.advance(pollMs)
  at.networks = '192.168.1.7'
  clock.advance(pollMs)
  expect(moves()).toBe(2)
})

test('closing the watcher leaves no timer', () => {
  const { clock, at, stop, moves } = scene()
  stop()
  at.networks = ''
  clock.advance(pollMs)
  expect([clock.alarms, moves()]).toEqual([0, 0])
})
