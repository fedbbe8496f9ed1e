import { afterEach, expect, test } from 'vitest'
import { retryWhileBusy } from '../../../src-main/storage/host/busy-retry.ts'

const { platform } = process
const runOn = (value) => Object.defineProperty(process, 'platform', { value })
afterEach(() => runOn(platform))

test.each([
  ['linux', 'EBUSY', true],
  ['linux', 'EPERM', false],
  ['linux', 'EACCES', false],
  ['win32', 'EBUSY', true],
  ['win32', 'EPERM', true],
  ['win32', 'EACCES', true],
  ['win32', 'EIO', false],
])('on %s, %s is retried: %s', async (system, code, isRetried) => {
  runOn(system)
  let calls = 0
  const call = async () => (++calls < 3 ? Promise.reject({ code }) : 'done')
  expect(await retryWhileBusy(call).catch((error) => error.code)).toBe(isRetried ? 'done' : code)
})

test('a file that stays busy fails once the pauses add up to the limit', async () => {
  let calls = 0
  const call = async () => Promise.reject({ code: 'EBUSY', call: ++calls })
  await expect(retryWhileBusy(call, 10 + 20 + 40)).rejects.toMatchObject({ call: 4 })
})
