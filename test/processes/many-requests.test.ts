import { mkdtempSync, rmSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { connectionsMax } from '../../src-main/entry/serve/connections.ts'
import { HeadlessDevice } from '../support/headless-device.ts'

const folder = mkdtempSync(join(tmpdir(), 'quire-many-'))
const device = new HeadlessDevice('Laptop', folder)

beforeAll(() => device.start())
afterAll(async () => {
  await device.end('SIGKILL')
  rmSync(folder, { recursive: true, force: true })
})

test('500 parallel writes are all answered, twice in a row', async () => {
  for (const round of [1, 2]) {
    const write = (_, at) => device.call('POST', '/v1/notes?wait=60000', { body: `${round} ${at}` })
    const responses = await Promise.all(Array.from({ length: 500 }, write))
    expect(new Set(responses.map(({ status }) => status))).toEqual(new Set([201]))
  }
})

test('a request beyond `connectionsMax` open ones gets 503 with Retry-After', async () => {
  const { api, token } = device.apiFile()
  const { host, hostname, port } = new URL(api)
  const sockets = []
  const subscribe = () =>
    new Promise((resolve, reject) => {
      const socket = connect(Number(port), hostname).on('error', reject)
      sockets.push(socket.once('data', (data) => resolve(String(data))))
      socket.write(
        `GET /v1/events HTTP/1.1\r\nHost: ${host}\r\nAuthorization: Bearer ${token}\r\n\r\n`,
      )
    })
  let response = await subscribe()
  while (response.startsWith('HTTP/1.1 200') && sockets.length <= connectionsMax)
    response = await subscribe()
  for (const socket of sockets) socket.destroy()
  expect(response).toMatch(/^HTTP\/1.1 503 .*\r\nRetry-After: 1\r\n/)
})

test('deeply nested JSON is rejected before it is parsed', async () => {
  const body = '['.repeat(1_000_000) + ']'.repeat(1_000_000)
  const response = await device.call('POST', '/v1/notes', {}, { body })
  expect(response.status).toBe(400)
  expect(response.body.detail).toContain('nested more than')
})
