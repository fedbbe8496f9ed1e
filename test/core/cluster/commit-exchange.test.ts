import { expect, test } from 'vitest'
import {
  CommitExchange,
  commitRepeatTicks,
  commitRequest,
} from '../../../src-main/core/cluster/commit-exchange.ts'
import { termLeapMax } from '../../../src-main/network/transport/limits.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'

function agreement() {
  const reported: string[] = []
  const learned: unknown[] = []
  const peers = new Peers({
    online: () => [],
    request: async (to) => {
      reported.push(to)
      return { ok: true, value: null }
    },
  })
  const subject = new CommitExchange({
    replica: {
      term: 2,
      lastCommitted: () => ({ index: 7, term: 2 }),
      learnCommitted: (committed) => learned.push(committed),
    },
    peers,
    onReport: () => undefined,
  })
  return { subject, peers, reported, learned }
}

test('[R2] without a leader the commit position is resent to all, and the timer restarts at a leader’s first tick', () => {
  const { subject, reported } = agreement()
  const others = (): readonly string[] => ['2', '3']
  for (let n = 1; n < commitRepeatTicks; n++) subject.tick(false, others)
  expect(reported).toEqual([])
  subject.tick(true, others)
  for (let n = 1; n < commitRepeatTicks; n++) subject.tick(false, others)
  expect(reported).toEqual([])
  subject.tick(false, others)
  expect(reported).toEqual(['2', '3'])
})

test('[R2] a reported commit position is adopted, and an invalid one is rejected', async () => {
  const { peers, learned } = agreement()
  expect((await peers.handle('2', commitRequest, { index: 7, term: 2 })).ok).toBe(true)
  expect((await peers.handle('2', commitRequest, { index: 0, term: 2 })).ok).toBe(false)
  expect((await peers.handle('2', commitRequest, { index: 7.5, term: 2 })).ok).toBe(false)
  expect(learned).toEqual([{ index: 7, term: 2 }])
})

test('[R2] a report with an implausible term is ignored', async () => {
  const { peers, learned } = agreement()
  const atLimit = { index: 7, term: 2, reporterTerm: 2 + termLeapMax }
  await peers.handle('2', commitRequest, atLimit)
  await peers.handle('2', commitRequest, { ...atLimit, reporterTerm: 3 + termLeapMax })
  expect(learned).toEqual([atLimit])
})
