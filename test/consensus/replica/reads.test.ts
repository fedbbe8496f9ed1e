import { expect, test } from 'vitest'
import { Reads, readRetryTicks } from '../../../src-main/consensus/replica/reads.ts'

function world(applied = 0) {
  const requests: Uint8Array[] = []
  const reads = new Reads(new Uint8Array([7]), applied, (context) => requests.push(context))
  const response = (round: number, index: number): void => {
    const context = requests[round]
    if (context === undefined) throw new Error(`round ${round} was never asked for`)
    reads.confirm(context, index)
  }
  return { requests, reads, answer: response }
}

test('a read is answered when the confirmed index is applied, and not before', async () => {
  const { reads, answer } = world(3)
  let done = false
  const read = reads.read(10).then((outcome) => {
    done = true
    return outcome
  })
  answer(0, 5)
  reads.onApplied(4)
  await Promise.resolve()
  expect(done).toBe(false)
  reads.onApplied(6)
  expect(await read).toEqual({ ok: true, value: 6 })
})

test('a confirmed index that is applied already answers at once', async () => {
  const { requests, reads, answer } = world(9)
  const read = reads.read(10)
  answer(0, 5)
  expect(await read).toEqual({ ok: true, value: 9 })
  void reads.read(10)
  expect(requests, 'the next one waits for nobody').toHaveLength(2)
})

test('a read that arrives during a confirmation round waits for the next round', async () => {
  const { requests, reads, answer } = world(5)
  const first = reads.read(10)
  let late = false
  const second = reads.read(10).then((outcome) => {
    late = true
    return outcome
  })
  expect(requests).toHaveLength(1)
  answer(0, 5)
  await first
  expect(late).toBe(false)
  expect(requests).toHaveLength(2)
  answer(1, 5)
  expect(await second).toEqual({ ok: true, value: 5 })
})

test('an unconfirmed round is repeated with another context, and the old response is ignored (etcd#20418)', async () => {
  const { requests, reads, answer } = world(5)
  let done = false
  const read = reads.read(100).then((outcome) => {
    done = true
    return outcome
  })
  for (let n = 0; n < readRetryTicks - 1; n++) reads.tick()
  expect(requests).toHaveLength(1)
  reads.tick()
  expect(requests).toHaveLength(2)
  expect(requests[0]).not.toEqual(requests[1])
  answer(0, 5)
  await Promise.resolve()
  expect(done).toBe(false)
  answer(1, 5)
  expect((await read).ok).toBe(true)
})

test('a probe is satisfied by a late answer, which confirms no read, and fails at its timeout', async () => {
  const { reads, answer } = world(0)
  const probe = reads.probe(100)
  const read = reads.read(2 * readRetryTicks)
  for (let n = 0; n < readRetryTicks; n++) reads.tick()
  answer(0, 5)
  expect(await probe).toBe(true)
  const unanswered = reads.probe(readRetryTicks)
  for (let n = 0; n < readRetryTicks; n++) reads.tick()
  expect([await unanswered, (await read).ok, reads.isWaiting]).toEqual([false, false, false])
})

test('every round has the same timeout', () => {
  const { requests, reads } = world()
  void reads.read(100)
  for (let n = 0; n < 3 * readRetryTicks; n++) reads.tick()
  expect(requests).toHaveLength(4)
})

test('a round whose readers all gave up is not retried and blocks no other', async () => {
  const { requests, reads, answer } = world(5)
  const abandoned = reads.read(2)
  for (let n = 0; n < 3 * readRetryTicks; n++) reads.tick()
  expect(await abandoned).toMatchObject({ ok: false })
  expect(requests).toHaveLength(1)
  const next = reads.read(2)
  answer(1, 5)
  expect(await next).toEqual({ ok: true, value: 5 })
})

test('two incarnations never share a read context', () => {
  const requests: Uint8Array[] = []
  for (const nonce of [1, 2]) {
    void new Reads(new Uint8Array([nonce]), 0, (context) => requests.push(context)).read(1)
  }
  expect(requests[0]).not.toEqual(requests[1])
})

test('an unconfirmed read fails at its timeout, and when the member stops', async () => {
  const { reads } = world()
  let isRejected = false
  const late = reads.read(2).then((outcome) => {
    isRejected = true
    return outcome
  })
  reads.tick()
  await Promise.resolve()
  expect(isRejected).toBe(false)
  reads.tick()
  expect(await late).toEqual({ ok: false, error: { kind: 'no-majority' } })
  const stopped = reads.read(2)
  reads.stop()
  expect(await stopped).toEqual({ ok: false, error: { kind: 'stopped' } })
})
