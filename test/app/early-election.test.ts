import { expect, test } from 'vitest'
import { Leadership } from '../../src-main/app/membership/leadership.ts'
import { ManualClock } from '../network/transport/manual-clock.ts'

const tickMs = 100

/** A member without a leader, to which these peers have just connected. */
function met(selfId: string, online: readonly string[], voters = [1n, 2n, 3n]) {
  const clock = new ManualClock()
  const self = { leaderId: null, failure: null, isRemoved: false, isClosed: false }
  const softState = { raftState: 'StateFollower' }
  const replica = {
    term: 4,
    campaigns: 0,
    confState: { voters },
    basicStatus: () => ({ softState }),
    campaign: () => replica.campaigns++,
  }
  const network = { isOnline: (id: string) => online.includes(id) }
  new Leadership({ clock, tickMs, self, selfId, replica, network } as never).campaignEarly()
  const campaignsAfter = (ms: number): number => {
    clock.advance(ms)
    return replica.campaigns
  }
  return { self, softState, replica, campaignsAfter }
}

test('of the voters that make a majority, the first campaigns at once, and the next a tick later', () => {
  expect(met('2', ['3']).campaignsAfter(0)).toBe(1)
  const second = met('3', ['2'])
  expect([second.campaignsAfter(tickMs - 1), second.campaignsAfter(1)]).toEqual([0, 1])
})

test('a learner does not campaign, and neither does a voter without a majority of voters', () => {
  expect(met('4', ['1', '2']).campaignsAfter(10 * tickMs)).toBe(0)
  expect(met('1', ['4']).campaignsAfter(10 * tickMs)).toBe(0)
  expect(met('1', ['2'], [1n, 2n, 3n, 4n]).campaignsAfter(10 * tickMs)).toBe(0)
})

const meanwhile: Readonly<Record<string, (member: ReturnType<typeof met>) => unknown>> = {
  'has found a leader': ({ self }) => Object.assign(self, { leaderId: '1' }),
  'has voted for another': ({ replica }) => replica.term++,
  'is waiting for votes': ({ softState }) =>
    Object.assign(softState, { raftState: 'StateCandidate' }),
  'has a failure': ({ self }) => Object.assign(self, { failure: { kind: 'differs' } }),
  'is removed': ({ self }) => Object.assign(self, { isRemoved: true }),
  'is closed': ({ self }) => Object.assign(self, { isClosed: true }),
}

test.each(Object.entries(meanwhile))('a voter that %s leaves out its turn', (_what, change) => {
  const member = met('2', ['1'])
  change(member)
  expect(member.campaignsAfter(10 * tickMs)).toBe(0)
})
