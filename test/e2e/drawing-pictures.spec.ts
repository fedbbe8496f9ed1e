/** A picture that is added to a drawing is stored as its original. */
import { createHash } from 'node:crypto'
import { expect, type Page } from '@playwright/test'
import {
  embeddedPixelsMin,
  pictureBytesMax,
} from '../../src-renderer/features/drawings/library/picture-limits.ts'
import { drawingText, shape } from '../support/drawing-samples.ts'
import { test } from './support/device-fixture.ts'

test.use({ actionTimeout: 60_000 })

/** A long screenshot whose noise keeps it above 4 MiB. */
async function screenshot(page: Page): Promise<Buffer> {
  const url = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 1080, height: 6000 })
    const noise = new ImageData(1080, 1500)
    for (let at = 0; at < noise.data.length; at++) noise.data[at] = Math.random() * 256
    canvas.getContext('2d')!.putImageData(noise, 0, 0)
    return canvas.toDataURL()
  })
  return Buffer.from(url.split(',')[1]!, 'base64')
}

/** `size` pads the file with zeros. */
async function bring(
  page: Page,
  way: 'paste' | 'drop',
  bytes: Buffer,
  type: string,
  size = bytes.length,
) {
  await page.mouse.click(1000, 500)
  await page.evaluate(
    ({ way, base64, type, size }) => {
      const bytes = Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0))
      const data = new DataTransfer()
      data.items.add(new File([bytes, new Uint8Array(size - bytes.length)], 'image', { type }))
      const place = { bubbles: true, cancelable: true, clientX: 900, clientY: 400 }
      if (way === 'paste') document.dispatchEvent(new ClipboardEvent(way, { clipboardData: data }))
      else
        document
          .querySelector('.excalidraw canvas')!
          .dispatchEvent(new DragEvent(way, { ...place, dataTransfer: data }))
    },
    { way, base64: bytes.toString('base64'), type, size },
  )
}

test('a pasted, a dropped and a chosen picture keep their bytes, and one above the limit is refused', async ({
  page,
  device,
}) => {
  test.slow()
  await device.addAll([
    { title: 'Plan', body: drawingText([shape('shape001')]), age: 2 },
    { title: 'House', body: 'Rooms\n\n![[Plan]]\n' },
  ])
  await page.goto(device.open)
  const shown = page.locator('.drawing img:visible')
  await shown.click()
  await expect(page.locator('.excalidraw')).toBeVisible()
  const stored = async () => JSON.stringify(await device.call('files/list', { dataNotes: false }))
  const isStored = (bytes: Buffer) =>
    expect
      .poll(stored, { timeout: 60_000 })
      .toContain(createHash('sha256').update(bytes).digest('hex'))

  const long = await screenshot(page)
  expect(long.length).toBeGreaterThan(4 * 2 ** 20)
  await bring(page, 'paste', long, 'image/png')
  await isStored(long)
  await expect.poll(() => device.text(0)).toMatch(/: \[\[picture-[\d-]+\.png\]\]$/m)

  const svg = Buffer.from(
    "<?xml version='1.0'?>\n<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 9 9'><circle r='4'/></svg>\n",
  )
  await bring(page, 'drop', svg, 'image/svg+xml')
  await isStored(svg)

  const other = await screenshot(page)
  const choosing = page.waitForEvent('filechooser')
  await page.locator('label:has([data-testid="toolbar-image"])').click()
  await (await choosing).setFiles({ name: 'long.png', mimeType: 'image/png', buffer: other })
  await isStored(other)
  await page.mouse.click(1100, 600)

  await page.getByRole('button', { name: 'Go back' }).click()
  const embeddedHeight = async () => {
    const drawn = Buffer.from((await shown.getAttribute('src'))!.split(',')[1]!, 'base64')
    const header = /data:image\/png;base64,([^"]{64})/.exec(drawn.toString())?.[1]
    return header && Buffer.from(header, 'base64').readUInt32BE(20)
  }
  await expect.poll(embeddedHeight, { timeout: 60_000 }).toBe(embeddedPixelsMin)

  await shown.click()
  await expect(page.locator('.excalidraw')).toBeVisible()
  await bring(page, 'paste', long, 'image/png', pictureBytesMax + 1)
  await expect(page.getByText('Maximum allowed size is 64MB')).toBeVisible()
})
