import { expect, test } from 'vitest'
import {
  leaderDialTicks,
  UnreachedJoiners,
  type UnreachedJoinersPorts,
} from '../../../../src-main/core/cluster/discovery/unreached-joiners.ts'

/** The requests of voter 1, which is connected to its leader 2 and to the joiner 3. */
function requestsAfter(ticks: number, more: Partial<UnreachedJoinersPorts> = {}): unknown[] {
  const requests: unknown[] = []
  const joiners = new UnreachedJoiners({
    selfId: '1',
    peers: {
      online: () => ['2', '3'],
      request: async (to, name, body) => requests.push([to, name, body]),
    } as never,
    leaderId: () => '2',
    isVoter: () => true,
    isSilent: (id) => id === '3',
    isOfflineAtLeader: (id) => id === '3',
    ...more,
  })
  for (let tick = 0; tick < ticks; tick++) joiners.tick()
  return requests
}

test('[N16] a voter that reaches a joiner, while the leader does not, asks to lead, and asks again', () => {
  expect(requestsAfter(leaderDialTicks - 1)).toEqual([])
  expect(requestsAfter(leaderDialTicks)).toEqual([['2', 'group/lead', { id: '1' }]])
  expect(requestsAfter(2 * leaderDialTicks)).toHaveLength(2)
})

test.each<[string, Partial<UnreachedJoinersPorts>]>([
  ['the leader reaches the joiner', { isOfflineAtLeader: () => false }],
  ['the joiner has joined', { isSilent: () => false }],
  ['it has no vote', { isVoter: () => false }],
  ['it leads', { leaderId: () => '1' }],
  ['there is no leader', { leaderId: () => null }],
])('a member does not ask to lead if %s', (_, more) => {
  expect(requestsAfter(2 * leaderDialTicks, more)).toEqual([])
})
