import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { Lock } from '../../../src-shared/basics/lock.ts'

test('jobs run one at a time, in order, and return their results', async () => {
  const lock = new Lock()
  const events = []
  const results = ['a', 'b'].map((name) =>
    lock.run(async () => {
      events.push(`start ${name}`)
      await setImmediate()
      events.push(`end ${name}`)
      return name
    }),
  )
  expect(await Promise.all(results)).toEqual(['a', 'b'])
  expect(events).toEqual(['start a', 'end a', 'start b', 'end b'])
})

test('the caller handles an error before the next job starts', async () => {
  const lock = new Lock()
  const events = []
  lock
    .run(() => Promise.reject(new Error('disk full')))
    .catch(({ message }) => events.push(message))
  await lock.run(() => events.push('next'))
  expect(events).toEqual(['disk full', 'next'])
})

test('settled waits for an earlier job that fails, and not for a later job', async () => {
  const lock = new Lock()
  let hasEnded = false
  void lock.run(async () => {
    await setImmediate()
    hasEnded = true
    throw new Error('disk full')
  })
  const settled = lock.settled()
  void lock.run(() => new Promise(() => undefined))
  await settled
  expect(hasEnded).toBe(true)
})
