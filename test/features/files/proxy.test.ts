import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import { createServer as createSecureServer } from 'node:https'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import tls from 'node:tls'
import { expect, onTestFinished, test } from 'vitest'
import { scopeOf } from '../../../src-main/features/files/web/address-scope.ts'
import { parseProxyList, systemTrust } from '../../../src-main/features/files/web/proxy.ts'
import { webPicture } from '../../../src-main/features/files/web/web-image.ts'
import { testWithOpenssl } from '../../support/skipping.ts'

const png = Buffer.concat([Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'), Buffer.alloc(5_000, 7)])

async function listen(server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return server.address().port
}

/** A proxy that answers plain requests by itself, and tunnels only to `tunnelPort`. */
async function startProxy(tunnelPort?: number) {
  const requests: string[] = []
  const server = createServer(({ url }, response) => {
    requests.push(url)
    if (url.endsWith('/moved')) response.writeHead(302, { location: '/new.png' }).end()
    else response.end(png)
  })
  server.on('connect', ({ url }, socket) => {
    requests.push(`CONNECT ${url}`)
    socket.on('error', () => undefined)
    if (tunnelPort === undefined) return void socket.end('HTTP/1.1 407 Authenticate\r\n\r\n')
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    socket.pipe(connect(tunnelPort, '127.0.0.1').on('error', () => undefined)).pipe(socket)
  })
  const port = await listen(server)
  const proxyFor = async () => ({ host: '127.0.0.1', port })
  return { port, requests, options: { proxyFor, scopeOf: () => 'public' } }
}

test.each([
  ['DIRECT', null],
  ['PROXY cache.example:3128; DIRECT', { host: 'cache.example', port: 3128 }],
  ['SOCKS5 a.example:1080;PROXY [fd00::1]:8080', { host: 'fd00::1', port: 8080 }],
  ['DIRECT; PROXY cache.example:3128', null],
  ['', null],
])('the proxy list "%s" is read', (list, proxy) => expect(parseProxyList(list)).toEqual(proxy))

test('an image comes through the proxy, and forbidden addresses stay forbidden there', async () => {
  const { port, requests, options } = await startProxy()
  const site = `http://127.0.0.1:${port}`
  const found = await webPicture(`${site}/moved`, options)
  expect(await buffer(found.value.bytes)).toEqual(png)
  expect(requests.splice(0)).toEqual([`${site}/moved`, `${site}/new.png`])

  expect((await webPicture(`${site}/a.png`, { proxyFor: options.proxyFor })).ok).toBe(false)
  const scopes = ['public', 'public']
  const turning = { ...options, scopeOf: () => scopes.shift() ?? 'private' }
  expect((await webPicture(`${site}/moved`, turning)).ok).toBe(false)
  expect(requests).toEqual([`${site}/moved`])
  expect((await webPicture(`https://127.0.0.1:${port}/`, options)).error.message).toContain('407')
})

test('a network address of this machine counts as local', () => {
  const isLocal = (ip: string) => ip === '2001:db8::7'
  expect(['2001:db8::7', '2001:db8::8'].map((ip) => scopeOf(ip, isLocal))).toEqual([
    'own',
    'public',
  ])
})

testWithOpenssl(
  'a certificate is accepted, directly and through a tunnel, only if the system trusts it',
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quire-proxy-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const request =
      'req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=test -addext subjectAltName=IP:127.0.0.1'
    spawnSync('openssl', request.split(' '), { cwd: folder })
    const [key, cert] = ['key', 'cert'].map((name) => readFileSync(join(folder, name), 'utf8'))
    const port = await listen(createSecureServer({ key, cert }, (_, response) => response.end(png)))
    const { requests, options } = await startProxy(port)
    const sizesWith = async (fetch) => {
      const sizes = []
      for (const route of [options, { scopeOf: options.scopeOf }]) {
        const found = await fetch(`https://127.0.0.1:${port}/a.png`, route)
        sizes.push(found.ok ? (await buffer(found.value.bytes)).length : null)
      }
      return sizes
    }
    expect(await sizesWith(webPicture)).toEqual([null, null])

    const { getCACertificates } = tls
    onTestFinished(() => void Object.assign(tls, { getCACertificates }))
    tls.getCACertificates = (store) => (store === 'system' ? [cert] : [])
    expect(await sizesWith(webPicture)).toEqual([png.length, png.length])
    expect(requests).toEqual(Array(2).fill(`CONNECT 127.0.0.1:${port}`))
  },
)

test('Node’s own roots are used when the system’s cannot be read', () => {
  const { getCACertificates, createSecureContext } = tls
  onTestFinished(() => void Object.assign(tls, { getCACertificates, createSecureContext }))
  tls.createSecureContext = (options) => options
  tls.getCACertificates = (store) => {
    if (store === 'system') throw new Error('X509 to PEM conversion')
    return ['a root of Node']
  }
  expect(systemTrust()).toEqual({ secureContext: { ca: ['a root of Node'] } })
})
