import { expect } from '@playwright/test'
import { test } from './support/page-errors.ts'
import { type Device, Devices } from './support/real-members.ts'

/** The Attachments page of a device whose only other device is off. */

const devices = new Devices()
test.afterAll(() => devices.end())

async function callApi(device: Device, method: string, path: string, body?: unknown) {
  const { origin, hash } = new URL(device.open)
  const isText = typeof body === 'string'
  const response = await fetch(origin + path, {
    method,
    headers: {
      authorization: `Bearer ${hash.replace('#token=', '')}`,
      'content-type': isText ? 'image/svg+xml' : 'application/json',
    },
    ...(body === undefined ? {} : { body: isText ? body : JSON.stringify(body) }),
  })
  return response.json()
}

const picture = (color: string) =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="320" height="180"><rect width="320" height="180" fill="${color}"/></svg>`

test('files are renamed, deleted and restored at once, and the links follow at the reunion', async ({
  page,
}) => {
  const soon = (read: () => unknown) => expect.poll(read, { timeout: 120_000 })
  const [laptop, desktop] = await Promise.all([devices.start('Laptop'), devices.start('Desktop')])
  await callApi(laptop, 'POST', '/v1/devices', await callApi(desktop, 'POST', '/v1/pairing'))
  await soon(async () => (await desktop.status()).device.role).not.toBe('learner')
  await soon(async () =>
    (await laptop.status()).members.filter(({ role }) => role !== 'learner'),
  ).toHaveLength(2)
  await callApi(laptop, 'PUT', '/v1/files/map.svg?wait=60000', picture('teal'))
  await callApi(laptop, 'PUT', '/v1/files/soup.svg?wait=60000', picture('tomato'))
  const note = { title: 'Trip', body: 'The way:\n\n![Map](map.svg)\n' }
  const { id } = await callApi(laptop, 'POST', '/v1/notes?wait=60000', note)
  await desktop.kill()
  await soon(async () => (await laptop.status()).cluster.leaderId).toBe(null)

  await page.goto(laptop.open)
  const tile = (name: string) => page.locator('.file-tile', { hasText: name })
  const openPage = (name: string) =>
    page.getByRole('navigation', { name: 'Notes' }).getByRole('button', { name }).click()
  const rename = async (from: string, to: string) => {
    await tile(from).hover()
    await tile(from).getByRole('button', { name: 'Rename or move…' }).click()
    await page.getByRole('dialog').getByRole('textbox').fill(to)
    await page.keyboard.press('Enter')
    await expect(page.getByText(`Renamed to “${to}”. Links to it still work`).first()).toBeVisible()
  }
  await openPage('Attachments')
  await rename('map.svg', 'paris.svg')
  await page.getByRole('button', { name: 'Undo' }).last().click()
  await rename('map.svg', 'Maps/rome.svg')
  const pending = tile('rome.svg').getByText('Change saved here', { exact: true })
  await expect(pending).toBeVisible()
  expect(await pending.evaluate((line) => line.scrollWidth <= line.clientWidth)).toBe(true)
  await expect(tile('rome.svg').locator('.badge:not(.is-overdue) svg')).toBeVisible()
  await expect(tile('rome.svg')).toContainText('Trip')
  await tile('soup.svg').hover()
  await tile('soup.svg').getByRole('button', { name: 'Delete', exact: true }).click()
  await expect(tile('soup.svg')).toHaveCount(0)
  await expect(page.getByText('Deleted soup.svg.').first()).toBeVisible()
  await page.getByRole('button', { name: 'Undo' }).last().click()
  await rename('soup.svg', 'dinner.svg')
  await page.getByRole('button', { name: 'Device list' }).click()
  await expect(page.getByText('Your edits are saved here.').first()).toBeVisible()
  await openPage('All notes')
  await page.getByText('Trip', { exact: true }).first().click()
  const map = page.getByRole('img', { name: 'Map' })
  await soon(() => map.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(320)

  await desktop.start()
  await soon(async () => (await callApi(desktop, 'GET', `/v1/notes/${id}`)).body).toContain(
    '![Map](Maps/rome.svg)',
  )
  await soon(() => map.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(320)
  await openPage('Attachments')
  await expect(tile('dinner.svg')).not.toContainText('Change saved here')
})
