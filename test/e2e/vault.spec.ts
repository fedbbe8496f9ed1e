import { createHash } from 'node:crypto'
import { readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { crc32, deflateSync } from 'node:zlib'
import { expect, type Page } from '@playwright/test'
import { fromBufferPromise } from 'yauzl'
import { rawZip } from '../features/export/raw-zip.ts'
import { clickCommand } from './state-actions.ts'
import { test } from './support/page-errors.ts'
import { type Device, Devices } from './support/real-members.ts'

/** A vault of 60 notes and 150 pictures, on a real device. */

test.describe.configure({ mode: 'serial' })

const devices = new Devices()
let device: Device

function words(...numbers: number[]): Buffer {
  return Buffer.from(numbers.map((each) => each.toString(16).padStart(8, '0')).join(''), 'hex')
}

/** A black PNG. Each picture has a width of its own, which tells in the window whether it is the right one. */
function png(width: number, height = 8): Buffer {
  const chunk = (kind: string, ...data: Buffer[]) => {
    const body = Buffer.concat([Buffer.from(kind), ...data])
    return Buffer.concat([words(body.length - 4), body, words(crc32(body))])
  }
  return Buffer.concat([
    Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
    chunk('IHDR', words(width, height), Buffer.from([8, 0, 0, 0, 0])),
    chunk('IDAT', deflateSync(Buffer.alloc((width + 1) * height))),
    chunk('IEND'),
  ])
}

const vault = new Map<string, Buffer>()
const notes = Array.from({ length: 60 }, (_, n) => {
  const title = `Note ${100 + n}`
  const folder = `Area ${n % 4}/Täg ${n % 15}`
  const pictures: [path: string, link: string][] = [
    [`assets/${n % 7}/wiki ${n}.png`, `![[wiki ${n}.png]]`],
    [`${folder}/img/a b.png`, '![](img/a%20b.png)'],
  ]
  if (n % 2 === 0) pictures.push([`maps/${n}.png`, `![Map][map]\n\n[map]: ../../maps/${n}.png`])
  const text = [`# ${title}`, ...pictures.map(([, link]) => link), ''].join('\n\n')
  vault.set(
    `${folder}/${title}.md`,
    Buffer.from(n % 3 === 0 ? text.replaceAll('\n', '\r\n') : text),
  )
  const widths = pictures.map(([path], at) => {
    const width = 10 + 3 * n + at
    vault.set(path, png(width))
    return width
  })
  return { title, widths }
})

async function request(method: string, path: string, body: Uint8Array | string): Promise<unknown> {
  const { origin, hash } = new URL(device.open)
  const headers = {
    authorization: `Bearer ${hash.replace('#token=', '')}`,
    'content-type': typeof body === 'string' ? 'application/json' : 'application/octet-stream',
  }
  return (await fetch(origin + path, { method, headers, body: body as BodyInit })).json()
}

async function openNote(page: Page, title: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+p')
  await page.getByRole('dialog').locator('input').fill(title)
  // The whole label: until the window has heard of the note, the only choice is to create one with this title.
  await page.getByRole('dialog').getByText(title, { exact: true }).first().click()
}

test.beforeAll(async () => {
  device = await devices.start('Laptop')
  const zip = rawZip([...vault].map(([name, data]) => ({ name, data })))
  expect(vault.size).toBe(60 + 150)
  expect(await request('POST', '/v1/import?source=Vault', zip)).toMatchObject({
    imported: 60,
    refused: [],
  })
})

test.beforeEach(async ({ page }) => {
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toBeVisible()
})

test.afterAll(() => devices.end())

test('the export is the vault, byte for byte, from an address that works once', async ({
  page,
}) => {
  const downloading = page.waitForEvent('download')
  await clickCommand(page, 'Export all notes…')
  const download = await downloading
  const zip = await fromBufferPromise(await buffer(await download.createReadStream()))
  const exported = new Map<string, Buffer>()
  for await (const entry of zip.eachEntry()) {
    exported.set(entry.fileName, await buffer(await zip.openReadStreamPromise(entry)))
  }
  exported.delete('quire.json')
  expect(exported).toEqual(vault)
  expect((await fetch(download.url())).status).toBe(404)
})

test('a linked picture and a sound open in a tab of their own', async ({ page, context }) => {
  // One second at 8 kHz, 8 bits, mono.
  const head =
    '52494646641f000057415645666d74201000000001000100401f0000401f00000100080064617461401f0000'
  await request(
    'PUT',
    '/v1/files/hush.wav',
    Buffer.concat([Buffer.from(head, 'hex'), Buffer.alloc(8000, 128)]),
  )
  await request('PUT', '/v1/files/bar.png', png(300))
  await request(
    'POST',
    '/v1/notes',
    JSON.stringify({ body: 'Media\n\n[a](hush.wav)\n\n[b](bar.png)\n' }),
  )
  await openNote(page, 'Media')
  const opened = async (name: string) => {
    const opening = context.waitForEvent('page')
    await page.getByRole('button', { name: `Open ${name}` }).click()
    return opening
  }
  await expect((await opened('bar.png')).locator('img')).toHaveJSProperty('naturalWidth', 300)
  await expect((await opened('hush.wav')).locator('video')).toHaveJSProperty('duration', 1)
})

test('a link to an attachment opens it from a property, the text and an embed, and creates no note', async ({
  page,
  context,
}) => {
  await request('PUT', '/v1/files/cover.png', png(310))
  await request('PUT', '/v1/files/paper.pdf', Buffer.from('%PDF-1.4\n'))
  await request('PUT', '/v1/files/data.xyz', Buffer.from('1 2 3'))
  const properties =
    'cover: "[[cover.png]]"\nmore: ["[[data.xyz]]", "[[lost.pdf]]", "[[Unwritten]]"]'
  for (const note of [
    { title: 'Sources', body: 'See [[cover.png|the cover]] and [[paper.pdf]].' },
    { title: 'Book', body: `---\n${properties}\n---\n[[cover.png|front]]\n\n![[Sources]]\n\nEnd` },
  ]) {
    await request('POST', '/v1/notes', JSON.stringify(note))
  }
  await openNote(page, 'Book')
  const property = (name: string) => page.locator('.property-link', { hasText: name })
  await expect(page.locator('.property-link.is-missing')).toHaveText(['lost.pdf', 'Unwritten'])
  const embed = page.locator('.note-embed')
  for (const link of [
    property('cover.png'),
    page.getByRole('link', { name: 'front' }),
    embed.getByText('the cover'),
  ]) {
    const opening = context.waitForEvent('page')
    await link.click()
    const opened = await opening
    await expect(opened.locator('img')).toHaveJSProperty('naturalWidth', 310)
    await opened.close()
  }
  const downloading = page.waitForEvent('download')
  await property('data.xyz').click()
  expect((await downloading).suggestedFilename()).toBe('data.xyz')
  await embed.getByText('paper.pdf').click()
  await expect(page.getByRole('heading', { name: 'paper.pdf' })).toBeVisible()
  await page.getByRole('button', { name: 'Go back' }).click()
  await property('lost.pdf').click()
  await expect(page.getByText('Couldn’t find the attachment “lost.pdf”.')).toBeVisible()
  await expect(page.getByLabel('Title', { exact: true })).toHaveValue('Book')
  await property('Unwritten').click()
  await expect(page.getByLabel('Title', { exact: true })).toHaveValue('Unwritten')
  await expect(page.getByRole('option', { name: /^(cover|data|lost|paper)\.\w+/ })).toHaveCount(0)
})

test('a tall image keeps its proportions, and its frame is no wider than it', async ({ page }) => {
  await request('PUT', '/v1/files/tall.png', png(600, 1800))
  const body = 'Tall\n\n![[tall.png]]\n\n![[tall.png|500]]\n'
  await request('POST', '/v1/notes', JSON.stringify({ body }))
  await openNote(page, 'Tall')
  const ratios = () =>
    page
      .locator('.picture-frame, .picture-frame img')
      .evaluateAll((all) => all.map((each) => (each.clientHeight / each.clientWidth).toFixed(1)))
  await expect.poll(ratios).toEqual(['3.0', '3.0', '3.0', '3.0'])
  await page.setViewportSize({ width: 1280, height: 500 })
  await expect
    .poll(async () => (await page.locator('.picture-frame img').first().boundingBox())?.height)
    .toBeCloseTo(400, 0)
  expect(new Set(await ratios())).toEqual(new Set(['3.0']))
})

test('the notice of an export names a file that this device lacks', async ({ page }) => {
  await request('PUT', '/v1/files/gone.png', png(400))
  const hash = createHash('sha256').update(png(400)).digest('hex')
  await device.kill()
  for (const path of readdirSync(device.dir, { recursive: true, encoding: 'utf8' })) {
    if (path.endsWith(hash)) rmSync(join(device.dir, path))
  }
  await device.start()
  await page.goto('about:blank')
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toBeVisible()
  await clickCommand(page, 'Export all notes…')
  await expect(
    page.getByText(/1 attachment isn’t on this device and was left out: gone\.png\./).first(),
  ).toBeVisible()
})

test('every note shows its own pictures', async ({ page }) => {
  const visible = () =>
    page
      .locator('.embedded-picture img')
      .evaluateAll((all: HTMLImageElement[]) => all.map((each) => each.naturalWidth))
  for (const { title, widths } of notes) {
    await openNote(page, title)
    await expect.poll(visible, { message: title }).toEqual(widths)
  }
})

test('Export as Markdown says what it is, and names the embedded note that it leaves out', async ({
  page,
}) => {
  await request(
    'POST',
    '/v1/notes',
    JSON.stringify({ title: 'Terms of payment', body: 'In 30 days' }),
  )
  await request(
    'POST',
    '/v1/notes',
    JSON.stringify({ title: 'Offer for Ann', body: '![[Terms of payment]]' }),
  )
  await openNote(page, 'Offer for Ann')
  await clickCommand(page, 'Export as Markdown…')
  await expect(page.locator('.notice')).toContainText(
    '1 embedded note was left out: Terms of payment. The export holds your notes as you wrote them',
  )
})
