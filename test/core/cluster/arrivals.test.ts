import { expect, test } from 'vitest'
import { Arrivals, joinGapMs } from '../../../src-main/core/cluster/arrivals.ts'

function member() {
  const state = {
    now: 0,
    unfinished: [] as string[],
    isOnline: false,
    hasLeader: false,
    changes: 0,
  }
  const arrivals = new Arrivals({
    selfId: '1',
    clock: { now: () => state.now },
    unfinished: () => state.unfinished,
    isOnline: () => state.isOnline,
    hasLeader: () => state.hasLeader,
    changed: () => void state.changes++,
  })
  const after = (ms: number, change: Partial<typeof state> = {}) => {
    Object.assign(state, change, { now: state.now + ms })
    arrivals.tick()
    return arrivals.joining
  }
  return { state, arrivals, after }
}

test(`an added device is joining until it has finished, or had no link for ${joinGapMs} ms`, () => {
  const { state, after } = member()
  expect(after(0, { unfinished: ['2'] })).toEqual(['2'])
  expect(after(9 * joinGapMs, { isOnline: true })).toEqual(['2'])
  expect(after(joinGapMs - 1, { isOnline: false })).toEqual(['2'])
  expect(after(1)).toEqual([])
  expect(state.changes).toBe(2)
  expect(after(1, { isOnline: true })).toEqual(['2'])
  expect(after(1, { unfinished: [] })).toEqual([])
})

test(`after its switch a device is joining until it first has a leader, for at most ${joinGapMs} ms`, () => {
  const { arrivals, after } = member()
  expect(after(0)).toEqual([])
  arrivals.onSwitched()
  expect(after(joinGapMs - 1)).toEqual(['1'])
  expect(after(1)).toEqual([])
  arrivals.onSwitched()
  expect(after(0, { hasLeader: true })).toEqual([])
  expect(after(1, { hasLeader: false })).toEqual([])
})
