import { expect, test } from 'vitest'
import {
  AnsweringPeers,
  answeredMs,
  onlineCheckMs,
} from '../../../src-main/core/cluster/answering-peers.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

/** Peer 1 is frozen. Peer 2 refuses every request. */
function twoPeers() {
  const clock = new ManualClock()
  const online = new Set(['1', '2'])
  const asked: string[] = []
  const request = (to: string) => {
    asked.push(to)
    const error = { kind: 'unknown-ask', message: '' }
    return to === '1'
      ? new Promise<never>(() => {})
      : Promise.resolve(fail({ kind: 'rejected' as const, error }))
  }
  const peers = new AnsweringPeers({ online: () => [...online], request }, clock)
  return { peers, clock, online, asked }
}

test('a peer that answers comes first, and a frozen one is probed once', async () => {
  const { peers, clock, asked } = twoPeers()
  expect((await peers.each().next()).value).toBe('2')
  clock.advance(answeredMs - 1)
  expect((await peers.each().next()).value).toBe('2')
  expect(asked).toEqual(['1', '2'])
  clock.advance(1)
  expect((await peers.each().next()).value).toBe('2')
  expect(asked).toEqual(['1', '2', '2'])
})

test('the wait for a frozen peer ends when it goes offline', async () => {
  const { peers, clock, online } = twoPeers()
  const each = peers.each()
  await each.next()
  const waiting = [each.next(), peers.request('1', 'files/read', null, 30_000)]
  online.delete('1')
  clock.advance(onlineCheckMs)
  expect(await Promise.all(waiting)).toEqual([{ done: true }, fail({ kind: 'lost' })])
})
