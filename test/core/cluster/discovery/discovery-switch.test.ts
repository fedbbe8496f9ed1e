import { expect, test } from 'vitest'
import {
  DiscoverySwitch,
  searchMs,
  warmUpMs,
} from '../../../../src-main/core/cluster/discovery/discovery-switch.ts'
import { ManualClock } from '../../../network/transport/manual-clock.ts'

function setUp() {
  const clock = new ManualClock()
  const calls: string[] = []
  const discovery = new DiscoverySwitch({
    clock,
    start: () => calls.push('start'),
    stop: async () => void calls.push('stop'),
  })
  return { clock, calls, discovery }
}

test('a search starts discovery, waits for answers, and stops it a minute after the last search', async () => {
  const { clock, calls, discovery } = setUp()
  discovery.setNeeded(false)
  expect(calls).toEqual([])
  const searching = discovery.search().then(() => calls.push('answered'))
  clock.advance(warmUpMs - 1)
  await new Promise(setImmediate)
  expect(calls).toEqual(['start'])
  clock.advance(1)
  await searching
  await discovery.search()
  clock.advance(searchMs - 1)
  expect(calls).toEqual(['start', 'answered'])
  clock.advance(1)
  expect(calls).toEqual(['start', 'answered', 'stop'])
})

test('discovery outlasts a search while peers are expected, and stays off once closed', async () => {
  const { clock, calls, discovery } = setUp()
  discovery.setNeeded(true)
  void discovery.search()
  clock.advance(searchMs)
  expect(calls).toEqual(['start'])
  await discovery.close()
  discovery.setNeeded(true)
  await discovery.search()
  expect(calls).toEqual(['start', 'stop'])
})
