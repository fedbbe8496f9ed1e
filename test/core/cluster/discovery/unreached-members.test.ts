import { expect, test } from 'vitest'
import {
  UnreachedMembers,
  unreachableMs,
  unreachablePollMs,
} from '../../../../src-main/core/cluster/discovery/unreached-members.ts'
import { ManualClock } from '../../../network/transport/manual-clock.ts'

function scene() {
  const clock = new ManualClock()
  const at = { unlinked: ['2'] as readonly string[], changes: 0 }
  const unreachable = new UnreachedMembers({
    clock,
    unlinked: () => at.unlinked,
    changed: () => {
      at.changes += 1
    },
  })
  unreachable.start()
  return { clock, at, unreachable }
}

test('a member discovered but unconnected for some seconds is reported as unreachable, once', () => {
  const { clock, at, unreachable } = scene()
  clock.advance(unreachableMs)
  expect(unreachable.has('2')).toBe(false)
  clock.advance(unreachablePollMs)
  expect(unreachable.has('2')).toBe(true)
  clock.advance(unreachableMs)
  expect(at.changes).toBe(1)
})

test('a connection or silence clears the unreachable state, and a brief disconnection does not set it', () => {
  const { clock, at, unreachable } = scene()
  clock.advance(unreachableMs + unreachablePollMs)
  at.unlinked = []
  clock.advance(unreachablePollMs)
  expect(unreachable.has('2')).toBe(false)
  at.unlinked = ['2']
  clock.advance(unreachableMs - unreachablePollMs)
  at.unlinked = []
  clock.advance(unreachablePollMs)
  at.unlinked = ['2']
  clock.advance(unreachableMs)
  expect(unreachable.has('2')).toBe(false)
  unreachable.close()
  expect(clock.alarms).toBe(0)
})

test('the member list is not read while the device is still loading its group', () => {
  const clock = new ManualClock()
  let requestCount = 0
  const unlinked = () => {
    requestCount += 1
    return []
  }
  const unreachable = new UnreachedMembers({ clock, unlinked, changed: () => undefined })
  clock.advance(3 * unreachablePollMs)
  expect(requestCount).toBe(0)
  unreachable.start()
  clock.advance(unreachablePollMs)
  expect(requestCount).toBe(1)
})
