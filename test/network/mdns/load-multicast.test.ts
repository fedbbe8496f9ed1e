import { expect, test, vi } from 'vitest'
import { lazyMulticast } from '../../../src-main/network/mdns/load-multicast.ts'

const handlers = { seen: () => undefined, onGoodbye: () => undefined }

test('the library is loaded by a session, and then gets the calls made meanwhile in their order', async () => {
  const calls: string[] = []
  const load = vi.fn(async () => ({
    open: () => ({
      advertise: () => void calls.push('advertise'),
      browse: () => void calls.push('browse'),
      close: async () => void calls.push('close'),
    }),
  }))
  const multicast = lazyMulticast(load)
  expect(load).not.toHaveBeenCalled()
  const session = multicast.open(() => undefined)
  session.advertise(null)
  session.browse(handlers)
  await session.close(true)
  expect(calls).toEqual(['advertise', 'browse', 'close'])
})

test('a library that cannot be loaded is reported as a failure on all interfaces', async () => {
  const failed = vi.fn()
  const session = lazyMulticast(() => Promise.reject({ code: 'ENOENT' })).open(failed)
  session.browse(handlers)
  await session.close(true)
  expect(failed.mock.calls).toEqual([[{ on: '*', code: 'ENOENT' }]])
})
