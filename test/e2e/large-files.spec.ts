import { expect } from '@playwright/test'
import { samplePdf } from '../support/sample-pdfs.ts'
import { command } from './state-actions.ts'
import { test } from './support/page-errors.ts'
import { type Device, Devices } from './support/real-members.ts'
import { saveAsHtml } from './support/share-dialog.ts'

const devices = new Devices()
test.afterAll(() => devices.end())

async function callApi(device: Device, method: string, path: string, body?: unknown) {
  const { origin, hash } = new URL(device.open)
  const isFile = Buffer.isBuffer(body)
  const response = await fetch(origin + path, {
    method,
    headers: {
      authorization: `Bearer ${hash.replace('#token=', '')}`,
      'content-type': isFile ? 'application/octet-stream' : 'application/json',
    },
    ...(body === undefined ? {} : { body: isFile ? body : JSON.stringify(body) }),
  })
  return response.json()
}

/** One byte more than the lowest limit. */
const large = (start: string | Buffer) =>
  Buffer.concat([Buffer.from(start), Buffer.alloc(1e6, ' ')], 1e6 + 1)
const picture = (color: string) =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="320" height="180"><rect width="320" height="180" fill="${color}"/></svg>`

test('a large file says where it is, arrives when it is opened or shared, and is missed by a backup', async ({
  page,
}, info) => {
  const slow = { timeout: 120_000 }
  const [laptop, desktop] = await Promise.all([devices.start('Laptop'), devices.start('Desktop')])
  await callApi(laptop, 'POST', '/v1/devices', await callApi(desktop, 'POST', '/v1/pairing'))
  await expect.poll(async () => (await desktop.status()).device.role, slow).not.toBe('learner')
  await page.goto(laptop.open)
  await expect(page.locator('.cm-content')).toBeVisible(slow)
  await command(page, 'Large attachments')
  await expect(page.getByText('a skipped file exists only once')).toBeVisible()
  await page.getByRole('combobox', { name: 'Attachments on this device' }).selectOption('1000000')
  await expect
    .poll(() => callApi(laptop, 'GET', '/v1/attachment-limit'))
    .toEqual({ bytesMax: 1e6, skipped: 0 })

  const files = {
    'map.svg': picture('teal'),
    'soup.svg': picture('tomato'),
    'lease.pdf': samplePdf('encrypted'),
  }
  for (const [name, start] of Object.entries(files))
    await callApi(desktop, 'PUT', `/v1/files/${name}?wait=60000`, large(start))
  const note = {
    title: 'Trip',
    body: 'The way:\n\n![Map](map.svg)\n\n![Soup](soup.svg)\n\nSee [[lease.pdf]].\n',
  }
  await callApi(desktop, 'POST', '/v1/notes?wait=60000', note)
  await expect(page.getByText('3 attachments are only on other devices.')).toBeVisible(slow)
  await page.keyboard.press('Escape')
  await page.getByRole('option', { name: /Trip/ }).click()
  await expect(page.locator('.file-card', { hasText: 'map.svg' })).toContainText('On Desktop')
  await expect(page.getByText('apart from some large attachments').first()).toBeVisible(slow)
  await page.getByRole('button', { name: 'Open map.svg' }).click()
  await expect(page.getByRole('img', { name: 'Map' })).toBeVisible(slow)
  await page.getByRole('button', { name: 'Open lease.pdf' }).click()
  await expect(page.getByText('Not on this device yet')).toBeHidden(slow)
  await expect
    .poll(async () => (await callApi(laptop, 'GET', '/v1/attachment-limit')).skipped, slow)
    .toBe(1)

  await callApi(desktop, 'PUT', '/v1/files/view.svg?wait=60000', large(picture('navy')))
  await callApi(desktop, 'POST', '/v1/notes?wait=60000', {
    title: 'Sea',
    body: '![View](view.svg)',
  })
  await page.getByRole('option', { name: /Sea/ }).click()
  await expect(page.locator('.file-card', { hasText: 'view.svg' })).toContainText(
    'On Desktop',
    slow,
  )
  expect(await saveAsHtml(page)).toMatch(/<img [^>]*src="data:image\//)

  await desktop.kill()
  await page
    .getByRole('navigation', { name: 'Notes' })
    .getByRole('button', { name: 'Attachments' })
    .click()
  await page.getByRole('button', { name: 'Open soup.svg' }).click()
  await expect(page.getByText('“soup.svg” is on Desktop. Try again').first()).toBeVisible(slow)
  await callApi(laptop, 'POST', '/v1/backups', { folder: info.outputPath() })
  await expect(page.locator('.backup-line.attention')).toHaveText(
    'The last backup lacks 1 attachment',
    slow,
  )
})
