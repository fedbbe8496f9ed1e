import { expect, type Page } from '@playwright/test'
import iconv from 'iconv-lite'
import { rawZip } from '../features/export/raw-zip.ts'
import { enexNote, enexOf, enexResource, md5, zipOf } from '../features/import/exports.ts'
import { clickCommand } from './state-actions.ts'
import { AxeBuilder } from './support/axe.ts'
import { test } from './support/page-errors.ts'
import { type Device, Devices } from './support/real-members.ts'

/** The import dialog, on a real device. */

test.describe.configure({ mode: 'serial' })

const devices = new Devices()
let device: Device

test.beforeAll(async () => {
  device = await devices.start('Laptop')
})
test.afterAll(() => devices.end())
test.beforeEach(async ({ page }) => {
  await page.goto(device.open)
  await expect(page.getByText(/saved on\s+this device/).first()).toBeVisible()
})

const choose = (page: Page, name: string, data: string | Uint8Array) =>
  page
    .getByLabel('Files to import')
    .setInputFiles({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(data) })
const press = (page: Page, name: string) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true }).click()

test('shows what was found, imports it, reports, and undoes it', async ({ page }) => {
  const dialog = page.getByRole('dialog')
  const enex = enexOf(
    enexNote(
      'Rome',
      `<div>Go early</div><en-media hash="${md5('map')}"/>`,
      enexResource('map.pdf', 'map', 'application/pdf'),
    ),
    enexNote('Passwords', '<en-crypt>U0VD</en-crypt>'),
  )
  await choose(page, 'Trips.enex', enex)
  await expect(dialog.getByRole('heading', { name: 'Import from Evernote' })).toBeVisible()
  await expect(dialog.getByRole('list', { name: 'Found' }).getByRole('listitem')).toHaveText([
    '2 notes',
    '1 notebook',
    '1 attachment',
  ])
  await expect(dialog).toContainText('Part of it is encrypted')
  expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([])
  await press(page, 'Cancel')
  await expect(page.getByRole('option', { name: /Rome/ })).toHaveCount(0)

  await choose(page, 'Trips.enex', enex)
  await press(page, 'Import')
  await expect(dialog).toContainText('2 notes added')
  await press(page, 'Done')
  await expect(page.getByRole('option', { name: /Rome/ })).toBeVisible()

  await choose(page, 'Trips.enex', enex)
  await expect(dialog).toContainText('2 notes are already in Quire')
  await press(page, 'Cancel')

  await clickCommand(page, 'Undo last import…')
  await press(page, 'Undo import')
  await expect(dialog).toContainText('2 notes were moved to Trash')
  await press(page, 'Done')
  await expect(page.getByRole('option', { name: /Rome/ })).toHaveCount(0)
})

test('the report counts no base as an attachment, like the preview', async ({ page }) => {
  const dialog = page.getByRole('dialog')
  const vault = { 'Books.md': 'Read more', 'Reading.base': 'views: []', 'list.pdf': 'list' }
  await choose(page, 'Vault.zip', zipOf(vault))
  await expect(dialog.getByRole('list', { name: 'Found' }).getByRole('listitem')).toHaveText([
    '1 note',
    '0 notebooks',
    '1 attachment',
    '1 canvas or base',
  ])
  await press(page, 'Import')
  await expect(dialog.locator('summary')).toHaveText([
    '1 note added',
    '1 canvas or base',
    '1 attachment',
  ])
})

test('undoes an import of nothing but a base', async ({ page }) => {
  const row = page.getByRole('option', { name: /Shelf/ })
  await choose(page, 'Bases.zip', zipOf({ 'Shelf.base': 'views: []' }))
  await press(page, 'Import')
  await press(page, 'Done')
  await expect(row).toBeVisible()
  await clickCommand(page, 'Undo last import…')
  await expect(page.getByRole('dialog')).toContainText('1 new note will be moved to Trash')
  await press(page, 'Undo import')
  await press(page, 'Done')
  await expect(row).toHaveCount(0)
})

test('lets the user choose the code page of a zip’s names', async ({ page }) => {
  await choose(
    page,
    'notes.zip',
    rawZip([{ name: iconv.encode('회의록.md', 'cp949'), data: 'text', flags: 0, system: 0 }]),
  )
  await page
    .getByRole('dialog')
    .getByRole('combobox', { name: /file names/ })
    .selectOption({ label: 'Korean (cp949): 회의록.md' })
  await expect(page.getByRole('dialog')).toContainText('1 note')
  await press(page, 'Import')
  await press(page, 'Done')
  await expect(page.getByRole('option', { name: /회의록/ })).toBeVisible()
})

test('asks for the encoding of a text that is not UTF-8', async ({ page }) => {
  await choose(page, 'Zakupy.txt', iconv.encode('Kupić mąkę', 'windows-1250'))
  const dialog = page.getByRole('dialog')
  await expect(dialog).toContainText('It is not text in UTF-8')
  await expect(dialog.getByRole('button', { name: 'Import', exact: true })).toHaveCount(0)
  await dialog
    .getByRole('combobox', { name: /aren’t UTF-8/ })
    .selectOption({ label: 'Central European (windows-1250): Kupić mąkę' })
  await press(page, 'Import')
  await press(page, 'Done')
  await expect(page.getByRole('option', { name: /Kupić mąkę/ })).toBeVisible()
})

test('imports into a notebook', async ({ page }) => {
  await choose(page, 'Cities.enex', enexOf(enexNote('Oslo', '<div>Fjord</div>')))
  const notebook = page.getByLabel('Import into notebook')
  await notebook.fill('Old//')
  await expect(
    page.getByRole('dialog').getByRole('button', { name: 'Import', exact: true }),
  ).toBeDisabled()
  await notebook.fill('Elsewhere')
  await press(page, 'Import')
  await expect(page.getByText('Elsewhere').first()).toBeVisible()
})

test('shows progress, and Cancel keeps what has arrived until it is undone', async ({ page }) => {
  // Each attachment waits for the disk, which leaves time to cancel.
  const notes = Array.from({ length: 1_000 }, (_, at) =>
    enexNote(`Scan ${at}`, '', enexResource('f.txt', `${at}`, 'text/plain')),
  )
  // With the time of an earlier test's note, each could be that note, and would wait for the end.
  await choose(page, 'Scans.enex', enexOf(...notes).replaceAll('>20200304T', '>20210304T'))
  await press(page, 'Import')
  await expect(page.getByRole('dialog').getByRole('status')).toHaveText(
    /^[\d,]{2,} of 2,000 items$/,
  )
  await press(page, 'Cancel')
  await expect(page.getByRole('heading', { name: 'Import canceled' })).toBeVisible()
  await press(page, 'Undo import')
  await expect(page.getByRole('dialog')).toContainText('moved to Trash')
})

test('an import that was canceled goes on in its notebook, also after a reload', async ({
  page,
}) => {
  const dialog = page.getByRole('dialog')
  const notebook = page.getByLabel('Import into notebook')
  const count = 400
  const files = Array.from({ length: count }, (_, at) => [
    [`Bills/Bill ${at}.md`, `Paid [receipt](${at}.bin)`],
    [`Bills/${at}.bin`, `${at}`],
  ])
  const vault = zipOf(Object.fromEntries(files.flat()))
  const { origin, hash } = new URL(device.open)
  const headers = { authorization: `Bearer ${hash.replace('#token=', '')}` }
  const bills = async () =>
    (await (await fetch(`${origin}/v1/notes?query=receipt&limit=1000`, { headers })).json()).notes
  await choose(page, 'Office.zip', vault)
  await notebook.fill('Old office')
  await press(page, 'Import')
  // The attachments may all come first, and only notes have a notebook.
  await expect.poll(bills, { intervals: [20] }).not.toEqual([])
  await press(page, 'Cancel')
  await expect(page.getByRole('heading', { name: 'Import canceled' })).toBeVisible()

  await page.reload()
  await expect(page.getByText(/saved on\s+this device/).first()).toBeVisible()
  await choose(page, 'Office.zip', vault)
  await expect(notebook).toHaveValue('Old office')
  await press(page, 'Import')
  await expect(page.getByRole('heading', { name: 'Import complete' })).toBeVisible()
  await press(page, 'Done')
  await choose(page, 'Office.zip', vault)
  await expect(dialog).toContainText(`${count} notes are already in Quire`)
  await press(page, 'Cancel')
  const notes = await bills()
  expect(notes.map((note) => note.notebook)).toEqual(Array(count).fill('Old office/Bills'))
})
