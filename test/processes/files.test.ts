import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { WebSocket } from 'ws'
import {
  type Group,
  HeadlessDevice,
  leaderOf,
  pair,
  startGroup,
  until,
} from '../support/headless-device.ts'

/** Files over the local API, on devices that are processes of their own. */

let group: Group
afterAll(() => group?.close())

async function request(
  device: HeadlessDevice,
  method: string,
  path: string,
  { body, ...headers }: { readonly body?: BodyInit } & Record<string, unknown> = {},
): Promise<Response> {
  const { api, token } = device.apiFile()
  return fetch(api + path, {
    method,
    headers: { authorization: `Bearer ${token}`, ...(headers as Record<string, string>) },
    ...(body === undefined ? {} : { body, duplex: 'half' }),
  } as RequestInit)
}

const hashOf = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex')

/** Bytes that no two places have in common. */
function film(megabytes: number): Buffer {
  const bytes = Buffer.alloc(megabytes * 2 ** 20)
  for (let at = 0; at < bytes.length; at += 4) bytes.writeUInt32LE((at * 2_654_435_761) >>> 0, at)
  return bytes
}

test('a large file arrives on all, though the leader is killed on the way, and on a device that is added later', async () => {
  group = await startGroup(['One', 'Two', 'Three'])
  const leader = await leaderOf(group.devices)
  const others = group.devices.filter((each) => each !== leader)
  const [from] = others as [HeadlessDevice]
  // A dozen ranges, and several syncs of the partial file.
  const bytes = film(50)
  const hash = hashOf(bytes)
  const put = await request(from, 'PUT', '/v1/files/films/sea%20side.bin', { body: bytes as never })
  expect(put.status).toBe(201)
  expect(await put.json()).toMatchObject({ path: 'films/sea side.bin', size: bytes.length })
  await leader.end('SIGKILL')
  const arrived = (device: HeadlessDevice) =>
    until(`${device.name} to have it`, async () => {
      const response = await request(device, 'GET', '/v1/files/films/sea%20side.bin')
      if (!response.ok) return false
      return hashOf(new Uint8Array(await response.arrayBuffer())) === hash
    })
  await Promise.all(others.map(arrived))
  await leader.start()
  await arrived(leader)
  const folder = mkdtempSync(join(tmpdir(), 'quire-test-'))
  const late = new HeadlessDevice('Late', folder)
  try {
    const id = await pair(from, await late.start())
    await arrived(late)
    expect((await request(from, 'DELETE', `/v1/devices/${id}`)).ok).toBe(true)
  } finally {
    await late.end('SIGKILL')
    rmSync(folder, { recursive: true, force: true })
  }
})

test('files are served with ranges and an ETag, and never as a page', async () => {
  const [device] = group.devices as [HeadlessDevice]
  const page = '<!doctype html><script>alert(1)</script>'
  expect((await request(device, 'PUT', '/v1/files/p.html', { body: page })).status).toBe(201)
  expect((await request(device, 'PUT', '/v1/files/p.html', { body: page })).status).toBe(200)
  const whole = await request(device, 'GET', '/v1/files/p.html')
  expect(whole.headers.get('content-type')).toBe('application/octet-stream')
  expect(whole.headers.get('content-disposition')).toBe('attachment')
  expect(whole.headers.get('content-security-policy')).toContain('sandbox')
  const etag = whole.headers.get('etag') ?? ''
  expect(etag).toBe(`"${hashOf(Buffer.from(page))}"`)
  expect((await request(device, 'GET', '/v1/files/p.html', { 'if-none-match': etag })).status).toBe(
    304,
  )
  const part = async (range: string) => {
    const response = await request(device, 'GET', '/v1/files/p.html', { range })
    return [response.status, response.headers.get('content-range'), await response.text()]
  }
  expect(await part('bytes=2-8')).toEqual([206, `bytes 2-8/${page.length}`, 'doctype'])
  expect(await part('bytes=-9')).toEqual([206, `bytes 31-39/${page.length}`, '</script>'])
  expect(await part('bytes=40-')).toEqual([416, `bytes */${page.length}`, ''])
  expect(await part('bytes=9-2')).toEqual([200, null, page])
})

test('different content gets the next free name, and a file is trashed, restored and purged', async () => {
  const [device] = group.devices as [HeadlessDevice]
  const other = await request(device, 'PUT', '/v1/files/p.html', { body: 'other' })
  expect(await other.json()).toMatchObject({ path: 'p-2.html', size: 5 })
  const note = await device.call<{ id: string }>('POST', '/v1/notes', { body: '![](p-2.html)' })
  const read = await device.call('GET', `/v1/notes/${note.body.id}`)
  expect(read.body).toMatchObject({ files: [{ path: 'p-2.html', size: 5, members: 3 }] })
  const list = await device.call('GET', '/v1/notes')
  expect(list.body).toMatchObject({ notes: [{ files: [{ path: 'p-2.html', size: 5 }] }] })
  const paths = async (query: string) => {
    const { body } = await device.call<{ files: { path: string }[] }>('GET', `/v1/files${query}`)
    return body.files.map(({ path }) => path)
  }
  expect(await paths('?unused=true')).toEqual(['films/sea side.bin', 'p.html'])
  expect(await paths(`?note=${note.body.id}`)).toEqual(['p-2.html'])
  expect((await device.call('DELETE', '/v1/files/p.html')).body).toMatchObject({ trashed: true })
  expect((await device.call('POST', '/v1/files/p.html/restore')).body).toMatchObject({
    trashed: false,
  })
  expect((await device.call('DELETE', '/v1/files/p.html?purge=true')).status).toBe(200)
  expect((await request(device, 'GET', '/v1/files/p.html')).status).toBe(404)
  for (const path of [
    '/v1/files/a%5Cb',
    '/v1/files/%E0%A4%A',
    '/v1/files/a//b',
    '/v1/files/a%3Ab%3F.png',
    '/v1/files/CON',
    '/v1/files?unused=x',
  ]) {
    expect(
      (
        await request(
          device,
          path.includes('?') ? 'GET' : 'PUT',
          path,
          path.includes('?') ? {} : { body: 'x' },
        )
      ).status,
      path,
    ).toBe(400)
  }
})

test('a page reads files with its own key, which is valid while it is open', async () => {
  const [device] = group.devices as [HeadlessDevice]
  const drawing = '<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>'
  expect((await request(device, 'PUT', '/v1/files/drawing.svg', { body: drawing })).status).toBe(
    201,
  )
  const { api, token } = device.apiFile()
  const key = 'a1'.repeat(16)
  const at = `${api}/files/${key}/${hashOf(Buffer.from(drawing))}`
  expect((await fetch(at)).status).toBe(404)
  const protocols = ['quire.window.v1', `quire.token.${token}`, `quire.files.${key}`]
  const page = new WebSocket(`${api.replace('http', 'ws')}/v1/window`, protocols)
  await once(page, 'open')
  const response = await fetch(at, { headers: { range: 'bytes=0-3' } })
  expect(response.status).toBe(206)
  expect(await response.text()).toBe('<svg')
  expect(response.headers.get('content-type')).toBe('image/svg+xml')
  expect(response.headers.get('content-security-policy')).toContain("sandbox; default-src 'none'")
  const foreign = await fetch(at, { headers: { origin: 'http://elsewhere.example' } })
  expect(foreign.status).toBe(403)
  const write = await fetch(at, { method: 'DELETE' })
  expect(write.status).toBe(405)
  const web = await fetch(`${api}/files/${key}/web?address=http://127.0.0.1:9/a.png`)
  expect([web.status, await web.text()]).toEqual([
    404,
    expect.stringContaining('no window has requested'),
  ])
  page.close()
  await until('the key to be worth nothing', async () => (await fetch(at)).status === 404)
})
