import { createHash } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type RequestListener, type Server } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { setTimeout as wait } from 'node:timers/promises'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { fetchRuntime, progressLine } from '../../../src-main/entry/launch/fetch-runtime.ts'

const archive = Buffer.alloc(40_000, 'electron')
const name = `electron-v45.0.0-${process.platform}-${process.arch}.zip`
const folders: string[] = []
const servers: Server[] = []
beforeEach(() => {
  for (const variable of ['http_proxy', 'HTTP_PROXY', 'no_proxy', 'NO_PROXY'])
    vi.stubEnv(variable, undefined)
})
afterEach(() => {
  vi.unstubAllEnvs()
  for (const server of servers.splice(0)) server.closeAllConnections()
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true })
})

/** A stand-in for the npm package; its installer only says that it ran. */
function packageWith(checksum: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'quire-fetch-'))
  folders.push(folder)
  writeFileSync(join(folder, 'package.json'), '{"version":"45.0.0"}')
  writeFileSync(join(folder, 'checksums.json'), JSON.stringify({ [name]: checksum }))
  writeFileSync(join(folder, 'install.js'), `require('fs').writeFileSync('installed', '')`)
  return folder
}

async function fetched(listener: RequestListener, silentMs: number, checksum = sum) {
  const server = createServer(listener)
  servers.push(server)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  vi.stubEnv('ELECTRON_MIRROR', `http://127.0.0.1:${port}/`)
  const packageDir = packageWith(checksum)
  const env = { electron_config_cache: join(packageDir, 'cache') }
  return fetchRuntime({ packageDir, env, silentMs, print: () => undefined })
}

const sum = createHash('sha256').update(archive).digest('hex')

test('a slow download continues as long as data arrives', async () => {
  const chunks = 8
  const silentMs = 2_000
  const response = await fetched(async (_request, response) => {
    response.writeHead(200, { 'content-length': archive.length })
    for (let at = 0; at < chunks; at += 1) {
      response.write(
        archive.subarray((at * archive.length) / chunks, ((at + 1) * archive.length) / chunks),
      )
      await wait(silentMs / 5)
    }
    response.end()
  }, silentMs)
  expect(response).toEqual({ ok: true, value: null })
})

test('a download goes through the proxy that the environment names', async () => {
  const asked: string[] = []
  // A client may ask for a tunnel, or for the whole address.
  const proxy = createServer((request, response) => {
    asked.push(request.url)
    response.end(archive)
  })
  proxy.on('connect', (request, socket) => {
    asked.push(request.url)
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    const server = connect(Number(request.url.split(':')[1]), '127.0.0.1')
    pipeline(socket, server, socket, () => undefined)
  })
  servers.push(proxy)
  await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve))
  vi.stubEnv('HTTP_PROXY', `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`)
  const response = await fetched((_request, response) => response.end(archive), 60_000)
  expect(response).toEqual({ ok: true, value: null })
  expect(asked).toEqual([expect.stringContaining('127.0.0.1:')])
})

test('a download times out whether the server never responds or stalls midway', async () => {
  const silent = await fetched(() => undefined, 200)
  expect(silent).toEqual({ ok: false, error: 'the network was silent for 0.2 seconds' })
  const halting = await fetched((_request, response) => {
    response.writeHead(200, { 'content-length': archive.length })
    response.write(archive.subarray(0, 1_000))
  }, 200)
  expect(halting).toEqual(silent)
})

test('a refused download or one with a wrong checksum is not installed', async () => {
  const missing = await fetched((_request, response) => response.writeHead(404).end(), 5_000)
  expect(missing).toMatchObject({ ok: false, error: expect.stringContaining('404') })
  const other = await fetched((_request, response) => response.end(archive), 5_000, '0'.repeat(64))
  expect(other.ok).toBe(false)
})

test('download progress is shown on one line', () => {
  expect(progressLine({ transferred: 12_400_000, total: 124_000_000 })).toBe('10 % (12 of 124 MB)')
  expect(progressLine({ transferred: 12_400_000, total: null })).toBe('12 MB')
})
