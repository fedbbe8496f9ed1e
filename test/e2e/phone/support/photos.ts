/** Photos of a camera's size, and what must become of them. */
import { createHash, randomBytes } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, type Locator, test } from '@playwright/test'
import { Resvg } from '@resvg/resvg-js'
import { svgPicture } from '../../support/editor-page.ts'
import type { TestDevice } from '../../support/test-device.ts'
import type { BrowserPhone } from './browser-phone.ts'

const photoBytes = 4_000_000
const picture = new Resvg(svgPicture(120, 80)).render().asPng()

interface Photo {
  readonly name: string
  readonly path: string
  readonly hash: string
}

/** A small picture, followed by noise that a decoder ignores. */
export function takePhotos(count: number, series = 'IMG'): Photo[] {
  return Array.from({ length: count }, (_, at) => {
    const name = `${series}-${at + 1}.png`
    const path = test.info().outputPath(name)
    const bytes = Buffer.concat([picture, randomBytes(photoBytes - picture.length)])
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, bytes)
    return { name, path, hash: createHash('sha256').update(bytes).digest('hex') }
  })
}

export function pick(
  phone: BrowserPhone,
  photos: readonly Photo[],
  input = 'Files to attach',
): Promise<void> {
  return phone.page.getByLabel(input).setInputFiles(photos.map(({ path }) => path))
}

/** The engine gets only the first piece of a file whose name starts so, until the page ends or the returned function is called. */
export async function holdBack({ page }: BrowserPhone, name: string): Promise<() => Promise<void>> {
  const held = await page.evaluateHandle((start) => {
    const post = Worker.prototype.postMessage
    const waiting: (() => void)[] = []
    Worker.prototype.postMessage = function (frame: string) {
      if (!frame.includes(`"name":"${start}`) || frame.includes('"from":0,'))
        return post.call(this, frame)
      document.body.dataset.isHeld = 'true'
      waiting.push(() => post.call(this, frame))
    }
    return () => {
      Worker.prototype.postMessage = post
      for (const send of waiting) send()
    }
  }, name)
  return () => held.evaluate((release) => release())
}

export function whenHeld({ page }: BrowserPhone): Promise<void> {
  return expect(page.locator('body')).toHaveAttribute('data-is-held')
}

/** Resolves when the open note waits for at most this many files. */
export async function whenLeft(phone: BrowserPhone, count: number): Promise<void> {
  await phone.page.waitForFunction(
    (most) => {
      const label = document.querySelector('.file-waiting')?.textContent
      return (label ? Number(/(\d+) files/.exec(label)?.[1] ?? 1) : 0) <= most
    },
    count,
    { timeout: 0 },
  )
}

/** Below the list. */
export function adviceOf(phone: BrowserPhone, text: string | RegExp): Locator {
  return phone.page.locator('.phone-advice').filter({ hasText: text })
}

/** The hashes of the files that the note embeds, in their order; null for one whose bytes the host lacks. */
async function photosOnHost(host: TestDevice, id: string): Promise<(string | null)[]> {
  const links = [...(await host.text(id)).matchAll(/!\[\]\((.*?)\)/g)].map(([, link]) => link)
  const { files } = host.api
  return Promise.all(
    (await files.resolveLinks(id, links)).map(async (file) =>
      file !== null && (await files.content(file.hash)) !== null ? file.hash : null,
    ),
  )
}

/** Waits until the phone calls all sent. Then the host must have each photo once, but for those that the phone names. Returns these. */
export async function expectArrivedOrNamed(
  phone: BrowserPhone,
  host: TestDevice,
  id: string,
  photos: readonly Photo[],
): Promise<Photo[]> {
  await phone.showList()
  await expect(phone.syncLine).toContainText('No unsent notes', { timeout: 240_000 })
  const { attachments } = await host.api.member()
  const hashesHere = [...attachments.records()]
    .filter((file) => attachments.info(file).isHere)
    .map(({ hash }) => hash)
  const said = (await adviceOf(phone, 'Not saved:').allTextContents()).join()
  const lost = photos.filter(({ name }) => said.includes(name))
  const arrived = photos.filter((photo) => !lost.includes(photo)).map(({ hash }) => hash)
  expect(hashesHere).toEqual(expect.arrayContaining(arrived))
  await expect.poll(() => photosOnHost(host, id)).toEqual(arrived)
  await expect(phone.page.getByText('Quire stopped while adding')).toHaveCount(0)
  return lost
}
