import { expect, test } from 'vitest'
import {
  OutdatedMembers,
  outdatedRequest,
} from '../../../src-main/core/cluster/outdated-members.ts'
import { ConditionWaiter } from '../../../src-main/logic/scheduling/condition-waiter.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { turns } from '../../app/support/desk.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

/** A copy of member 2 is refused while the link to member 2 is open. Then that link closes. Returns who was removed. */
async function removedAfterACopy({
  responds,
  confesses = false,
}: {
  responds: boolean
  confesses?: boolean
}): Promise<readonly string[]> {
  const removed: string[] = []
  let isOnline = true
  const conditions = new ConditionWaiter(new ManualClock())
  const peers: Peers = new Peers({
    online: () => ['2'],
    request: async (_to, name, body) =>
      responds && (await peers.handle('1', name, body)).ok ? ok(null) : fail({ kind: 'timed-out' }),
  })
  const outdated = new OutdatedMembers({
    peers,
    conditions,
    isOnline: () => isOnline,
    isMember: (id) => !removed.includes(id),
    sessionOf: () => 'first',
    hasLeader: () => true,
    remove: async (id) => ok(removed.push(id)),
    lost: () => undefined,
    found: () => undefined,
  })
  void (confesses ? peers.handle('2', outdatedRequest, null) : outdated.add('2'))
  await turns()
  isOnline = false
  conditions.check()
  await turns()
  return removed
}

test('an original that responds after its clone was rejected stays a member, also when it goes offline', async () => {
  expect(await removedAfterACopy({ responds: true })).toEqual([])
})

test('a member whose link was dead already is removed when that is noticed', async () => {
  expect(await removedAfterACopy({ responds: false })).toEqual(['2'])
})

test('a member that calls itself outdated is removed, although it still answers', async () => {
  expect(await removedAfterACopy({ responds: true, confesses: true })).toEqual(['2'])
})

test.each([
  ['an original that slept is not removed with its own vote', 'first', 'found'],
  ['another run, which may be the copy again, is removed', 'second', 'removed'],
])('after a clone was rejected without a majority, %s', async (_, returning, expected) => {
  const happened: string[] = []
  let isOnline = false
  const conditions = new ConditionWaiter(new ManualClock())
  const outdated = new OutdatedMembers({
    peers: new Peers({ online: () => [], request: async () => fail({ kind: 'timed-out' }) }),
    conditions,
    isOnline: () => isOnline,
    isMember: () => !happened.includes('removed'),
    sessionOf: () => (isOnline ? returning : 'first'),
    hasLeader: () => isOnline,
    remove: async () => ok(happened.push('removed')),
    lost: () => happened.push('lost'),
    found: () => happened.push('found'),
  })
  const adding = outdated.add('2')
  await turns()
  isOnline = true
  conditions.check()
  await adding
  expect([happened, outdated.has('2')]).toEqual([['lost', expected], expected === 'removed'])
})
