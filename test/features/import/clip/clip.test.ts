/** Clips on a real device, through the API and the command line, from servers of this test. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { gzipSync } from 'node:zlib'
import { afterAll, beforeEach, expect, test } from 'vitest'
import { startNodeProcess } from '../../../../src-main/core/subprocess/parent.ts'
import { writeApiFile } from '../../../../src-main/entry/serve/api-file.ts'
import { startServer } from '../../../../src-main/entry/serve/server.ts'
import { webPicture } from '../../../../src-main/features/files/web/web-image.ts'
import { clipsAtOnceMax } from '../../../../src-main/features/import/clip/clip-api.ts'
import { pageBytesMax } from '../../../../src-shared/ipc/clips.ts'
import { Household, until, value, wait } from '../../../app/support/devices.ts'
import { quire } from '../../../entry/cli/support.ts'
import { checkResponse } from '../../../support/openapi.ts'
import { hasLoopbackAddresses, testWithLoopbackAddresses } from '../../../support/skipping.ts'
import { addressRules, pageOf, png, prose, startSite } from './site.ts'

/** Whether a reader is ended when it gets a page, as its watchdog would do. */
let endsReader = false
const start: typeof startNodeProcess = (file, args, events) => {
  const child = startNodeProcess(file, args, events)
  const send = (job) => (endsReader && job.kind === 'article' ? child.kill() : child.send(job))
  return { send, kill: child.kill }
}

const house = new Household()
const dataDir = await house.newDir()
const device = await house.start('Laptop', dataDir, { importing: { start }, web: addressRules })
const options = { device, port: 0, token: 'secret', assets: '', log: device.log }
const server = await startServer({ ...options, beforeResponse: () => undefined })
const web = await startSite('127.0.0.1')
// The tests that use these two are skipped where they cannot have addresses of their own.
const intranet = await startSite(hasLoopbackAddresses ? '127.0.0.2' : undefined)
const own = await startSite(hasLoopbackAddresses ? '127.0.0.3' : undefined)

beforeEach(() => {
  endsReader = false
  for (const site of [web, intranet, own]) site.requests.length = 0
})
afterAll(async () => {
  for (const site of [web, intranet, own]) site.close()
  await server.close()
  await house.close()
})

async function post(body: object, signal?: AbortSignal) {
  const headers = { authorization: 'Bearer secret', 'content-type': 'application/json' }
  const init = { method: 'POST', headers, body: JSON.stringify(body), signal }
  const response = await fetch(`${server.url}/v1/clips?wait=60000`, init)
  const parsed = await response.json()
  checkResponse('POST', '/v1/clips', response, parsed)
  return { ...parsed, status: response.status }
}

const noteOf = async (id: string) => value(await device.notes.read(id, { linearizable: false }))
const redirectTo = (location: string) => (_, response) =>
  response.writeHead(302, { location }).end()
const images = (...addresses: string[]) => addresses.map((src) => `<img src="${src}">`).join('')
const stored = async () => [
  await device.notes.ids(),
  (await device.files.list({ note: null, unused: null })).map(({ path }) => path),
]

test('a page becomes a note with its pictures as attachments, and nothing else is requested', async () => {
  const head = `<title>The frozen harbor</title><link rel="stylesheet" href="/a.css">
    <script src="/a.js"></script><script>fetch("${web.at}/ran")</script>`
  const content = `<p><img src="ice%20(1).png" alt="Ice">${images('ice%20(1).png', 'gone.jpg')}</p>
    <iframe src="/frame"></iframe>`
  web.routes['/short'] = redirectTo('/2024/harbor')
  web.routes['/2024/harbor'] = (_, response) =>
    response.writeHead(200, { 'content-encoding': 'gzip' }).end(gzipSync(pageOf(content, head)))
  const clipped = await post({ url: `${web.at}/short`, notebook: 'Reading' })
  const skipped = [{ address: `${web.at}/2024/gone.jpg`, reason: expect.stringContaining('404') }]
  expect(clipped).toMatchObject({ status: 201, pictures: 1, skipped })
  const { summary, body, files } = await noteOf(clipped.id)
  expect(summary).toMatchObject({ title: 'The frozen harbor', notebook: 'Reading' })
  expect(body).toContain(`source: ${web.at}/2024/harbor`)
  expect(body).toContain(
    `![Ice](ice%20%281%29.png)![](ice%20%281%29.png)[127.0.0.1](${web.at}/2024/gone.jpg)`,
  )
  expect(files).toMatchObject([{ path: 'ice (1).png' }])
  const file = value(await device.files.open('ice (1).png'))
  expect(await buffer(file.stream(0, png.length))).toEqual(png)
  expect(web.requests.sort()).toEqual([
    '/2024/gone.jpg',
    '/2024/harbor',
    '/2024/ice%20(1).png',
    '/short',
  ])
})

testWithLoopbackAddresses(
  'the pictures of a public page, or of given HTML, never come from private addresses',
  async () => {
    web.routes['/hop.png'] = redirectTo(`${intranet.at}/a.png`)
    const others = [intranet.at, intranet.byName, own.at, own.byName].map((at) => `${at}/a.png`)
    const html = pageOf(images(...others, `${web.at}/hop.png`, `${web.byName}/a.png`))
    web.routes['/page'] = html
    intranet.routes['/out'] = redirectTo(`${web.at}/page`)
    const requests = [
      { url: `${web.at}/page` },
      { url: `${intranet.at}/out` },
      { html },
      { html, url: `${intranet.at}/page` },
    ]
    for (const request of requests) {
      const { id, pictures, skipped } = await post(request)
      expect(pictures).toBe(1)
      const reasons = skipped.map(({ reason }) => /private address|this computer/.exec(reason)?.[0])
      expect(reasons.join()).toBe(
        'private address,private address,this computer,this computer,private address',
      )
      expect((await noteOf(id)).body.match(/!\[.*?\)/g)).toEqual(['![](a.png)'])
    }
    expect(intranet.requests).toEqual(['/out'])
    expect(own.requests).toEqual([])
    expect(web.requests.filter((path) => path === '/page')).toHaveLength(2)
  },
)

testWithLoopbackAddresses(
  'a private page has its private pictures, but none from this computer',
  async () => {
    intranet.routes['/wiki'] = pageOf(images('plan.png', `${own.at}/a.png`))
    const clipped = await post({ url: `${intranet.byName}/wiki` })
    expect(clipped).toMatchObject({ pictures: 1, skipped: [{ address: `${own.at}/a.png` }] })
    expect(own.requests).toEqual([])
  },
)

test('a proxy is asked for a page’s picture only if its address is known to be public', async () => {
  const proxyFor = async () => ({ host: '127.0.0.1', port: web.port })
  const through = { ...addressRules, proxyFor, isPublicOnly: true }
  const reasonFor = async (at: string) => (await webPicture(`${at}/a.png`, through)).error?.message
  expect(await reasonFor('http://127-0-0-2.invalid')).toContain('it is a private address')
  expect(await reasonFor('http://unknown.invalid')).toContain('only the proxy knows')
  expect(await reasonFor(web.byName)).toBeUndefined()
  expect(web.requests).toEqual([`${web.byName}/a.png`])
})

testWithLoopbackAddresses(
  'a page on this computer, or a redirect to a private one, is refused',
  async () => {
    const before = await stored()
    web.routes['/in'] = redirectTo(`${intranet.at}/wiki`)
    const cases = [
      [own.at, 'this computer'],
      [own.byName, 'this computer'],
      [`${web.at}/in`, 'redirects to a private address'],
    ] as const
    for (const [url, reason] of cases)
      expect(await post({ url })).toMatchObject({
        status: 409,
        detail: expect.stringContaining(reason),
      })
    expect([...intranet.requests, ...own.requests]).toEqual([])
    expect(await stored()).toEqual(before)
  },
)

test('a page that cannot be clipped is refused with the reason, and nothing is stored', async () => {
  const before = await stored()
  web.routes['/login'] = `<form>Sign in<input></form>${images('logo.png')}`
  web.routes['/paper'] = (_, response) =>
    response.writeHead(200, { 'content-type': 'application/pdf' }).end('%PDF-')
  web.routes['/cut'] = (_, response) =>
    response.writeHead(200, { 'content-length': 9999 }).write('<p>', () => response.socket.end())
  web.routes['/huge'] = (_, response) =>
    response
      .writeHead(200, { 'content-encoding': 'gzip' })
      .end(gzipSync(Buffer.alloc(pageBytesMax + 1, ' ')))
  const cases = [
    [{}, 400, 'url or html'],
    [{ url: 'file:///page.html' }, 400, 'isn’t the address'],
    [{ url: web.at.replace('//', '//ada:secret@') }, 400, 'isn’t the address'],
    [{ url: `${web.at}/gone` }, 409, 'status 404'],
    [{ url: `${web.at}/cut` }, 409, 'connection was lost'],
    [{ url: `${web.at}/huge` }, 413, 'larger than 16 MiB'],
    [{ html: ' '.repeat(pageBytesMax + 1) }, 413, 'larger than 16 MiB'],
    [{ url: `${web.at}/paper` }, 422, 'a file (application/pdf)'],
    [{ url: `${web.at}/login` }, 422, 'no article'],
  ] as const
  for (const [request, status, reason] of cases)
    expect(await post(request)).toMatchObject({ status, detail: expect.stringContaining(reason) })
  expect(web.requests).not.toContain('/logo.png')
  expect(await stored()).toEqual(before)
})

test('a page of the largest size is downloaded', async () => {
  web.routes['/largest'] = ' '.repeat(pageBytesMax)
  const page = await device.files.pageFromWeb(`${web.at}/largest`, new AbortController().signal)
  expect(value(page).html.length).toBe(pageBytesMax)
})

test('closing the connection cancels a clip and its downloads', async () => {
  const before = await stored()
  const caller = new AbortController()
  const isClosed = new Promise((resolve) => {
    web.routes['/slow.png'] = (_, response) => {
      response.on('close', resolve)
      caller.abort()
    }
  })
  const html = pageOf(images(`${web.at}/first.png`, `${web.at}/slow.png`))
  await expect(post({ html }, caller.signal)).rejects.toThrow()
  await isClosed
  const next = await post({ html: pageOf('') })
  expect(await stored()).toEqual([[next.id, ...before[0]], before[1]])
})

test('only so many clips run at once, and a window that closes cancels its own', async () => {
  web.routes['/silent'] = () => undefined
  const clip = () => device.clips.clip({ url: `${web.at}/silent` }, wait, 'window')
  const running = Array.from({ length: clipsAtOnceMax }, clip)
  expect((await clip()).error.message).toContain('Too many pages')
  await until('all are waiting', () => web.requests.length === clipsAtOnceMax)
  device.windowClosed('window')
  for (const { error } of await Promise.all(running)) expect(error.message).toContain('canceled')
})

test('quire clip prints the note’s id, and names the pictures that it lacks', async () => {
  const identity = { peer: device.peerAddress, deviceId: device.id, pid: process.pid }
  await writeApiFile(dataDir, { api: server.url, token: 'secret', ...identity })
  const run = (args: string[], more = {}) => quire(['clip', ...args, '--data-dir', dataDir], more)
  web.routes['/story'] = pageOf(images('gone.jpg'))
  const { code, lines, stderr } = await run([`${web.at}/story`, '--notebook', 'Reading'])
  expect(code).toBe(0)
  expect((await noteOf(lines[0])).summary.notebook).toBe('Reading')
  expect(stderr).toContain(`Not saved: ${web.at}/gone.jpg`)

  const cwd = await house.newDir()
  await writeFile(join(cwd, 'saved.html'), pageOf(''))
  const saved = await run(['--html', 'saved.html'], { cwd, isTerminal: true })
  expect(saved.stdout).toContain('Clipped “The frozen harbor”')
  const piped = await run(['--html', '-', '--json'], { stdin: pageOf('') })
  expect((await noteOf(JSON.parse(piped.stdout).id)).body).toContain(prose)

  const refused = await run(['--html', '-'], { stdin: '<p>Sign in</p>' })
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('no article') })
  expect((await run(['--html', 'missing.html'], { cwd })).code).toBe(1)
  expect((await run([])).code).toBe(2)
  expect((await run(['two words'])).code).toBe(2)
})

test('a page is parsed in the reader, whose end refuses the page and leaves the device running', async () => {
  endsReader = true
  const refused = await post({ html: pageOf('') })
  expect(refused).toMatchObject({ status: 422, detail: expect.stringContaining('time or memory') })
  expect((await device.notes.create({ body: 'Milk' }, wait)).ok).toBe(true)
})
