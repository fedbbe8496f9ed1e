import { expect, test } from 'vitest'
import {
  requestsInFlightMax,
  requestTimeoutMsMax,
} from '../../../src-main/network/transport/limits.ts'
import { PendingRequests } from '../../../src-main/network/transport/pending-requests.ts'
import { requestNumbers } from '../../../src-main/network/transport/request-numbers.ts'
import { ManualClock } from './manual-clock.ts'

test('a response resolves only its own request', async () => {
  const requests = new PendingRequests(new ManualClock(), 1)
  const first = requests.open(1_000)
  const second = requests.open(1_000)
  requests.resolve(second.id, { ok: true, value: 'two' })
  requests.resolve(first.id, { ok: false, error: { kind: 'no', message: 'No.' } })
  expect(await second.response).toEqual({ ok: true, value: 'two' })
  expect(await first.response).toEqual({
    ok: false,
    error: { kind: 'rejected', error: { kind: 'no', message: 'No.' } },
  })
})

test('an unanswered request times out, and the late response is dropped', async () => {
  const clock = new ManualClock()
  const requests = new PendingRequests(clock, 1)
  const { id, response } = requests.open(1_000)
  clock.advance(999)
  expect(await Promise.race([response, 'open'])).toBe('open')
  clock.advance(1)
  expect(await response).toEqual({ ok: false, error: { kind: 'timed-out' } })
  requests.resolve(id, { ok: true, value: 1 })
  expect(clock.alarms).toBe(0)
})

test('timeouts are capped at two minutes', async () => {
  const clock = new ManualClock()
  const { response } = new PendingRequests(clock, 1).open(Number.MAX_SAFE_INTEGER)
  clock.advance(requestTimeoutMsMax)
  expect(await response).toEqual({ ok: false, error: { kind: 'timed-out' } })
})

test('at most 64 requests may be pending', () => {
  const requests = new PendingRequests(new ManualClock(), 1)
  for (let at = 0; at < requestsInFlightMax; at++) {
    expect(requests.isFull).toBe(false)
    requests.open(1)
  }
  expect(requests.isFull).toBe(true)
  requests.resolve(requestNumbers(1)(), { ok: true, value: null })
  expect(requests.isFull).toBe(false)
})

test('losing the peer fails every pending request', async () => {
  const clock = new ManualClock()
  const requests = new PendingRequests(clock, 1)
  const open = [requests.open(9_000).response, requests.open(9_000).response]
  requests.failAll('lost')
  for (const response of open)
    expect(await response).toEqual({ ok: false, error: { kind: 'lost' } })
  expect(clock.alarms).toBe(0)
})
