import { expect, test } from 'vitest'
import { leaderOf, Member, message } from '../../support/member.ts'

const halfWay = { random: { below: () => 5 } }
const both = { preVote: true, checkQuorum: true }

test('the election timeout follows the driver’s ticks and keeps its random offset', () => {
  const member = new Member({ config: halfWay })
  member.node.setElectionTick(40)
  expect(member.tick(59)).toEqual([])
  expect(member.tick(1).map(({ type }) => type)).toEqual(['MsgVote', 'MsgVote'])
})

test('changing the election ticks back and forth does not shift the timeout', () => {
  const member = new Member({ config: halfWay })
  for (let ticks = 11; ticks < 100; ticks++) member.node.setElectionTick(ticks)
  member.node.setElectionTick(10)
  expect(member.tick(14)).toEqual([])
  expect(member.tick(1)).toHaveLength(2)
})

test('a new role or term draws a new timeout, and keeps the driver’s election ticks', () => {
  const member = new Member({ config: halfWay })
  member.node.setElectionTick(40)
  member.receive(message('MsgHeartbeat', 2n, { to: 1n, term: 3 }))
  expect(member.tick(59)).toEqual([])
  expect(member.tick(1)).toHaveLength(2)
})

test('the leader’s quorum check uses the driver’s election ticks', () => {
  const leader = leaderOf({ config: { checkQuorum: true } })
  leader.node.setElectionTick(40)
  leader.tick(39)
  expect(leader.role).toBe('leader')
  leader.tick(1)
  expect(leader.role).toBe('follower')
})

test('the leader lease uses the driver’s election ticks, and started elections are counted', () => {
  const member = new Member({ config: { ...both, ...halfWay } })
  member.node.setElectionTick(40)
  member.receive(message('MsgHeartbeat', 2n, { to: 1n, term: 3 }))
  member.tick(39)
  expect(member.receive(message('MsgPreVote', 3n, { to: 1n, term: 4 }))).toEqual([])
  expect(member.node.basicStatus().campaigns).toBe(0)
  member.tick(21)
  expect(member.node.basicStatus().campaigns).toBe(1)
})

test('lease-based reads need the same election timeout on all members', () => {
  const config = { checkQuorum: true, readOnlyOption: 'lease-based' } as const
  expect(() => new Member({ config }).node.setElectionTick(40)).toThrow('one election timeout')
})
