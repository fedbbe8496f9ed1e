import { expect, test } from 'vitest'
import { askMsMax, asksInFlightMax } from '../../src-main/net/limits.ts'
import { OpenAsks } from '../../src-main/net/open-asks.ts'
import { requestNumbers } from '../../src-main/net/request-numbers.ts'
import { HandClock } from './hand-clock.ts'

test('a response resolves only its own request', async () => {
  const asks = new OpenAsks(new HandClock(), 1)
  const first = asks.open(1_000)
  const second = asks.open(1_000)
  asks.answered(second.id, { ok: true, value: 'two' })
  asks.answered(first.id, { ok: false, error: { kind: 'no', message: 'No.' } })
  expect(await second.answer).toEqual({ ok: true, value: 'two' })
  expect(await first.answer).toEqual({
    ok: false,
    error: { kind: 'refused', refusal: { kind: 'no', message: 'No.' } },
  })
})

test('an unanswered request times out, and the late response is dropped', async () => {
  const clock = new HandClock()
  const asks = new OpenAsks(clock, 1)
  const { id, answer } = asks.open(1_000)
  clock.advance(999)
  expect(await Promise.race([answer, 'open'])).toBe('open')
  clock.advance(1)
  expect(await answer).toEqual({ ok: false, error: { kind: 'timed-out' } })
  asks.answered(id, { ok: true, value: 1 })
  expect(clock.alarms).toBe(0)
})

test('timeouts are capped at two minutes', async () => {
  const clock = new HandClock()
  const { answer } = new OpenAsks(clock, 1).open(Number.MAX_SAFE_INTEGER)
  clock.advance(askMsMax)
  expect(await answer).toEqual({ ok: false, error: { kind: 'timed-out' } })
})

test('at most 64 requests may be pending', () => {
  const asks = new OpenAsks(new HandClock(), 1)
  for (let at = 0; at < asksInFlightMax; at++) {
    expect(asks.isFull).toBe(false)
    asks.open(1)
  }
  expect(asks.isFull).toBe(true)
  asks.answered(requestNumbers(1)(), { ok: true, value: null })
  expect(asks.isFull).toBe(false)
})

test('losing the peer fails every pending request', async () => {
  const clock = new HandClock()
  const asks = new OpenAsks(clock, 1)
  const open = [asks.open(9_000).answer, asks.open(9_000).answer]
  asks.failAll('lost')
  for (const answer of open) expect(await answer).toEqual({ ok: false, error: { kind: 'lost' } })
  expect(clock.alarms).toBe(0)
})
