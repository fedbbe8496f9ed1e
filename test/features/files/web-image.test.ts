import { createServer, type RequestListener, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterEach, expect, test } from 'vitest'
import { scopeOf } from '../../../src-main/features/files/web/address-scope.ts'
import { webPicture } from '../../../src-main/features/files/web/web-image.ts'

const png = Buffer.concat([Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'), Buffer.alloc(5_000, 7)])

let server: Server | null = null
afterEach(() => {
  server?.closeAllConnections()
  server?.close()
})

/** A site on this machine; what is asked of it is remembered. */
async function site(reply: RequestListener): Promise<{ at: string; requests: string[] }> {
  const requests: string[] = []
  server = createServer((request, response) => {
    requests.push(request.url ?? '')
    reply(request, response)
  })
  await new Promise<void>((resolve) => server?.listen(0, '127.0.0.1', resolve))
  return { at: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests }
}

const anywhere = { scopeOf: () => 'public' }

test('an image is downloaded with its type and name, also after a redirect', async () => {
  const { at } = await site(({ url }, response) => {
    if (url === '/old') response.writeHead(302, { location: '/new/red%20door.png' }).end()
    else response.writeHead(200, { 'content-type': 'text/html' }).end(png)
  })
  const found = await webPicture(`${at}/old`, anywhere)
  if (!found.ok) throw new Error(found.error.message)
  expect(found.value).toMatchObject({ type: 'image/png', name: 'red door.png' })
  const chunks: Uint8Array[] = []
  for await (const chunk of found.value.bytes) chunks.push(chunk)
  expect(Buffer.concat(chunks).equals(png)).toBe(true)
})

test('a non-image, a missing image and a redirect loop fail with an error message', async () => {
  const { at, requests } = await site(({ url }, response) => {
    if (url === '/page') response.end('<!doctype html>')
    else if (url === '/round') response.writeHead(302, { location: '/round' }).end()
    else response.writeHead(404).end()
  })
  const reason = async (path: string) => {
    const response = await webPicture(at + path, anywhere)
    return response.ok ? null : response.error.message
  }
  expect(await reason('/page')).toContain('isn’t an image')
  expect(await reason('/gone')).toContain('status 404')
  expect(await reason('/round')).toContain('status 302')
  expect(requests.filter((path) => path === '/round')).toHaveLength(6)
})

test('local services are never requested, even through a host name or redirect', async () => {
  const { at, requests } = await site((_request, response) => response.end(png))
  const port = new URL(at).port
  for (const address of [
    at,
    `http://localhost:${port}/`,
    `http://[::1]:${port}/`,
    'file:///etc/hosts',
  ])
    expect(await webPicture(address)).toMatchObject({ ok: false })
  expect(requests).toEqual([])
  for (const local of [
    '127.8.9.1',
    '0.0.0.0',
    '169.254.169.254',
    '::1',
    '::ffff:127.0.0.1',
    'fe80::1%eth0',
  ])
    expect(scopeOf(local)).toBe('own')
  for (const near of [
    '192.168.1.7',
    '10.0.0.1',
    '172.31.0.1',
    '100.64.0.1',
    'fd00::1',
    '::ffff:a00:1',
  ])
    expect(scopeOf(near)).toBe('private')
  for (const far of ['93.184.215.14', '172.32.0.1', '2001:db8::1'])
    expect(scopeOf(far)).toBe('public')
})

async function download(address, options) {
  const found = await webPicture(address, { ...anywhere, ...options })
  if (!found.ok) throw new Error(found.error.message)
  let size = 0
  for await (const chunk of found.value.bytes) size += chunk.length
  return size
}

test.each([
  ['stalls', { silentMsMax: 300 }, () => undefined],
  ['is reset', {}, (response) => setTimeout(() => response.socket.resetAndDestroy(), 100)],
  ['is cut short', {}, (response) => setTimeout(() => response.socket.end(), 100)],
  [
    'trickles past the deadline',
    { totalMsMax: 500 },
    (response) => {
      const timer = setInterval(() => response.write('x'), 50)
      response.on('close', () => clearInterval(timer))
    },
  ],
])('a download that %s fails, and the process goes on', async (_, options, then) => {
  const { at } = await site(({ url }, response) => {
    response.writeHead(200, { 'content-length': 1_000_000 })
    response.write(url === '/early' ? png.subarray(0, 4) : png)
    then(response)
  })
  await expect(download(`${at}/late`, options)).rejects.toThrow()
  await expect(download(`${at}/early`, options)).rejects.toThrow('Couldn’t download the image')
})

test('a server that never responds is given up at the deadline', async () => {
  const { at } = await site(() => undefined)
  await expect(download(at, { totalMsMax: 200 })).rejects.toThrow('it took too long')
})

test('canceling the read closes the connection', async () => {
  let isClosed = false
  const { at } = await site((_request, response) => {
    response.on('close', () => {
      isClosed = true
    })
    response.write(png)
  })
  const found = await webPicture(at, { ...anywhere, silentMsMax: 600_000, totalMsMax: 600_000 })
  for await (const _ of found.value.bytes) break
  await expect.poll(() => isClosed, { timeout: 60_000 }).toBe(true)
})

test('a public server may not redirect to a private address, a private one may', async () => {
  const { at, requests } = await site(({ url }, response) => {
    if (url === '/moved') response.writeHead(302, { location: '/nas.png' }).end()
    else response.end(png)
  })
  // The mock counts as public until it has redirected: checked before the request, and read from the socket after it.
  const scopes = ['public', 'public']
  const scopeOf = () => scopes.shift() ?? 'private'
  await expect(download(`${at}/moved`, { scopeOf })).rejects.toThrow(
    'redirects to a private address',
  )
  expect(requests).toEqual(['/moved'])
  expect(await download(`${at}/moved`, { scopeOf: () => 'private' })).toBe(png.length)
})
