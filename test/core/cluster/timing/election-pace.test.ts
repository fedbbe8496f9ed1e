import { expect, test } from 'vitest'
import {
  ElectionPace,
  electionTicksMax,
  type PaceInput,
} from '../../../../src-main/core/cluster/timing/election-pace.ts'
import { electionTicks } from '../../../../src-main/core/cluster/timing/raft-settings.ts'

const trips = (...ms: (number | null)[]) => ms.map((each, at) => ({ id: String(at + 2), ms: each }))
const info: PaceInput = { leaderId: '2', campaigns: 0, trips: trips(1, 1), voters: 3 }
const ticks = (more: Partial<PaceInput>, pace = new ElectionPace(100)) =>
  pace.ticks({ ...info, ...more })

test('a fast network keeps the default election timeout', () => {
  expect(ticks({})).toBe(electionTicks)
  expect(ticks({ trips: trips(null, null) })).toBe(electionTicks)
  expect(ticks({ trips: trips(250, 250) })).toBe(electionTicks)
})

test('a round trip of one second gives a timeout of four, capped at ten seconds', () => {
  expect(ticks({ trips: trips(1_000, 1_000) })).toBe(40)
  expect(ticks({ trips: trips(9_000, 9_000) })).toBe(electionTicksMax)
})

test('a slow voter lengthens the timeout only if it is the leader', () => {
  expect(ticks({ leaderId: '3', trips: trips(3_000, 1) })).toBe(electionTicks)
  expect(ticks({ leaderId: '2', trips: trips(1_000, 1) })).toBe(40)
})

test('a failed election doubles the timeout, and a leader resets it', () => {
  const pace = new ElectionPace(100)
  const after = (campaigns: number, leaderId: string | null = null) =>
    ticks({ campaigns, leaderId }, pace)
  expect(
    [5, 6, 7, 8, 30].map((campaigns) => after(campaigns, campaigns === 5 ? '2' : null)),
  ).toEqual([electionTicks, electionTicks, 2 * electionTicks, 4 * electionTicks, electionTicksMax])
  expect(after(30, '2')).toBe(electionTicks)
})

test('elections without a reachable majority do not lengthen the timeout', () => {
  const pace = new ElectionPace(100)
  expect(ticks({ leaderId: null, campaigns: 50, trips: [] }, pace)).toBe(electionTicks)
  expect(ticks({ leaderId: null, campaigns: 51 }, pace)).toBe(electionTicks)
})
