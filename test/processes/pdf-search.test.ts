/** Words in PDFs are found through the built programs: over the API, on a second device, and by the command line. */
import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { bomb, hashOf } from '../features/attachment-text/support.ts'
import {
  type Group,
  type HeadlessDevice,
  leaderOf,
  startGroup,
  until,
} from '../support/headless-device.ts'
import { pdfOf, type SamplePdf, samplePdf } from '../support/sample-pdfs.ts'

interface Found {
  notes: { title: string; files: { path: string; page: number; excerpt: string }[] }[]
  pendingFiles: number
}

const readable = ['chromium', 'ghostscript', 'reportlab-chinese'] as const
let group: Group
afterAll(() => group?.close())

async function attach(
  name: string,
  bytes = samplePdf(name as SamplePdf),
  device = group.device(0),
): Promise<void> {
  await device.call('PUT', `/v1/files/${name}.pdf`, undefined, { body: bytes as never })
  await device.call('POST', '/v1/notes', { body: `${name}\n![[${name}.pdf]]` })
}

async function search(device: HeadlessDevice, query: string): Promise<Found> {
  const path = `/v1/search?files=true&wait=60000&query=${encodeURIComponent(query)}`
  const { body } = await device.call<Found>('GET', path)
  // Only a very busy machine needs longer.
  return body.pendingFiles > 0 ? search(device, query) : body
}

const pagesOf = ({ notes }: Found) =>
  Object.fromEntries(notes.map(({ title, files }) => [title, files[0]?.page]))

async function quire(device: HeadlessDevice, ...args: string[]) {
  const program = resolve(import.meta.dirname, '../../dist/quire.cjs')
  return promisify(execFile)(process.execPath, [program, ...args, '--data-dir', device.dataDir])
}

beforeAll(async () => {
  group = await startGroup(['Laptop', 'Desktop', 'Server'])
  for (const name of [...readable, 'damaged', 'encrypted', 'scanned']) await attach(name)
  await attach('bomb', pdfOf(['A marmot.', bomb(200 * 2 ** 20)]))
})

test.each([0, 1])('device %i finds the right page of each PDF', async (at) => {
  const device = group.device(at)
  await until('all notes', async () => (await search(device, 'bomb')).notes.length > 0)
  const onPage = (page: number) => ({ chromium: page, ghostscript: page })
  const expected = {
    'certificate workflow': onPage(1),
    certiﬁcate: onPage(1),
    zurich: onPage(1),
    '"until the landlord returns"': onPage(2),
    responsibility: onPage(2),
    '"three months"': onPage(3),
    每月五日: { chromium: 4, 'reportlab-chinese': 2 },
    marmot: { bomb: 1 },
  }
  for (const [query, pages] of Object.entries(expected))
    expect(pagesOf(await search(device, query)), query).toEqual(pages)
  expect((await search(device, '房租')).notes[0]?.files[0]?.excerpt).toBe(
    '租赁合同规定每月五日之前支付房租。',
  )
})

test('the right page is found in PDFs of 1,000 pages', async ({ onTestFinished }) => {
  // In the group, each of the three would read them.
  const alone = await startGroup(['Laptop'])
  onTestFinished(alone.close)
  const device = alone.device(0)
  for (const name of ['chromium-1000', 'ghostscript-1000'] as const)
    await attach(name, samplePdf(name), device)
  await until('both notes', async () => (await search(device, 'ghostscript')).notes.length > 0)
  const onPage = (page: number) => ({ 'chromium-1000': page, 'ghostscript-1000': page })
  expect(pagesOf(await search(device, 'zeppelin'))).toEqual(onPage(777))
  expect(pagesOf(await search(device, '"entry 1000 of"'))).toEqual(onPage(1000))
})

test('the list of files says which PDFs are not searchable, and why', async () => {
  const { body } = await group
    .device(0)
    .call<{ files: { path: string; search: unknown }[] }>('GET', '/v1/files')
  expect(Object.fromEntries(body.files.map(({ path, search }) => [path, search]))).toMatchObject({
    'chromium.pdf': { state: 'searchable' },
    'bomb.pdf': { state: 'partial', reason: 'too-large' },
    'damaged.pdf': { state: 'not-searchable', reason: 'damaged' },
    'encrypted.pdf': { state: 'not-searchable', reason: 'encrypted' },
    'scanned.pdf': { state: 'not-searchable', reason: 'scanned' },
  })
})

test('a purge removes the text, also from a device that was off', async () => {
  const text = ({ dataDir }: HeadlessDevice) =>
    join(dataDir, 'files/text', hashOf(samplePdf('chromium')))
  const laptop = group.device(0)
  const desktop = group.device(1)
  expect([laptop, desktop].map((device) => existsSync(text(device)))).toEqual([true, true])
  await desktop.end('SIGTERM')
  await leaderOf([laptop, group.device(2)])
  expect((await laptop.call('DELETE', '/v1/files/chromium.pdf?purge=true')).status).toBe(200)
  await desktop.start()
  await until(
    'the texts to be gone',
    () => !group.devices.some((device) => existsSync(text(device))),
  )
})

test('the command line reads PDFs with its own engine, and doctor accepts the cache', async () => {
  const device = group.device(0)
  await attach('late', pdfOf(['Nothing.', 'A pelican.']))
  await device.end('SIGTERM')
  const { stdout, stderr } = await quire(device, 'search', '--files', 'pelican')
  expect([stdout.trim().split('\t').slice(3), stderr]).toEqual([
    ['late', 'A pelican.', 'late.pdf', '2'],
    '',
  ])
  expect((await quire(device, 'search', 'pelican')).stdout).toBe('')
  expect((await quire(device, 'doctor')).stdout).not.toContain('files/')
})
