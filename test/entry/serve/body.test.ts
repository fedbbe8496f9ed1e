import type { IncomingMessage } from 'node:http'
import { PassThrough } from 'node:stream'
import { expect, test } from 'vitest'
import { z } from 'zod'
import { readJson } from '../../../src-main/entry/serve/body.ts'

test('requests that arrive in one pass of the event loop are processed together, in order', async () => {
  const events: string[] = []
  const requests = ['1', '2'].map(async (body) => {
    const headers = { 'content-type': 'application/json' }
    const request = Object.assign(new PassThrough(), { headers })
    // Node runs the microtasks between two such callbacks, as it does between two sockets.
    setImmediate(() => {
      events.push(`arrived ${body}`)
      request.end(body)
    })
    await readJson(request as unknown as IncomingMessage, z.number())
    events.push(`read ${body}`)
  })
  await Promise.all(requests)
  expect(events).toEqual(['arrived 1', 'arrived 2', 'read 1', 'read 2'])
})
