/** Photos for other places than an open note that stays as it is. */
import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { cachedSessionsMax } from '../../../src-renderer/session/sessions.ts'
import { pluginFile, shape } from '../../shared/drawings/scenes.ts'
import { canvasText, card, nodeValues } from '../../support/canvases.ts'
import { fileText } from '../../support/data-notes.ts'
import { svgPicture } from '../support/editor-page.ts'
import { test } from './support/phone-fixture.ts'
import {
  adviceOf,
  expectArrivedOrNamed,
  holdBack,
  pick,
  takePhotos,
  whenHeld,
} from './support/photos.ts'

test('photos of one name reach a new note in their order, though it is left at once [V57]', async ({
  host,
  phone,
}) => {
  const photos = takePhotos(3)
  await host.add({ body: 'Shopping' })
  await phone.pair()
  await phone.page.getByRole('button', { name: 'New note' }).tap()
  await expect(phone.text).toBeVisible()
  await phone.page.getByLabel('Files to attach').setInputFiles(
    photos.map(({ path }) => ({
      name: 'image.png',
      mimeType: 'image/png',
      buffer: readFileSync(path),
    })),
  )
  await phone.openNote('Shopping')
  await phone.showList()
  await expect(phone.page.locator('.note-row')).toHaveCount(2)
  await expect(phone.syncLine).toContainText('No unsent notes', { timeout: 240_000 })
  const id = await phone.page
    .locator('.note-row')
    .filter({ hasNotText: 'Shopping' })
    .getAttribute('data-entry')
  expect(await expectArrivedOrNamed(phone, host, id, photos)).toEqual([])
})

test('a second pick and a visit to many other notes do not disturb the first pick [V57]', async ({
  host,
  phone,
}) => {
  const titles = Array.from({ length: cachedSessionsMax + 2 }, (_, at) => `Day ${at + 10}`)
  await host.addAll(titles.map((body) => ({ body })))
  const trip = await host.add({ body: 'Trip\n\n' })
  const lake = await host.add({ body: 'Lake\n\n' })
  const first = takePhotos(2)
  const second = takePhotos(1, 'DSC')
  await phone.page.setViewportSize({ width: 390, height: 1_800 })
  await phone.pair()
  await phone.openNote('Trip')
  const release = await holdBack(phone, 'IMG-1.png')
  await pick(phone, first)
  await whenHeld(phone)
  await phone.openNote('Lake')
  await pick(phone, second)
  for (const title of titles) await phone.openNote(title)
  await release()
  expect(await expectArrivedOrNamed(phone, host, trip, first)).toEqual([])
  expect(await expectArrivedOrNamed(phone, host, lake, second)).toEqual([])
})

test('a photo that was cut off reaches its note, which has gone to Trash meanwhile [V57]', async ({
  host,
  phone,
}) => {
  const id = await host.add({ body: 'Trip\n\n' })
  const photos = takePhotos(1)
  await phone.pair()
  await phone.openNote('Trip')
  await holdBack(phone, 'IMG-1.png')
  await pick(phone, photos)
  await whenHeld(phone)
  await phone.showList()
  await host.trash(id)
  await expect(phone.row('Trip')).toBeHidden()
  await phone.reopen()
  expect(await expectArrivedOrNamed(phone, host, id, photos)).toEqual([])
})

test('a canvas is not saved while photos are added, and those that were cut off are named [V57]', async ({
  host,
  phone,
}) => {
  await host.attach('Ideas.canvas', canvasText([card('Tent')]))
  await phone.pair()
  await phone.row('Ideas').tap()
  await holdBack(phone, 'IMG-2.png')
  await pick(phone, takePhotos(3), 'Files for the canvas')
  await expect(phone.badge).toContainText('Not saved yet')
  await whenHeld(phone)
  const files = async () => nodeValues((await fileText(host.api, 'Ideas.canvas')) ?? '', 'file')
  await expect.poll(files).toEqual([undefined, expect.stringContaining('IMG-1')])
  await phone.showList()
  await expect(phone.syncLine).toContainText('1 note only on this phone')

  await phone.reopen()
  await phone.showList()
  await expect(
    adviceOf(phone, 'Not saved: “IMG-2.png”, “IMG-3.png”. Pick them again.'),
  ).toBeVisible()
  await expect(phone.syncLine).toContainText('No unsent notes')
  expect(await files()).toHaveLength(2)
})

test('a drawing is not saved while a photo is added, and one that was cut off is named [V57]', async ({
  host,
  phone,
}) => {
  await host.add({ title: 'Floor plan', tags: ['excalidraw'], body: pluginFile([shape('box')]) })
  await phone.pair()
  await phone.row('Floor plan').tap()
  const [{ path }] = takePhotos(1)
  await holdBack(phone, 'picture-')
  await phone.page.evaluate('delete globalThis.showOpenFilePicker')
  const [chooser] = await Promise.all([
    phone.page.waitForEvent('filechooser'),
    phone.page.getByTestId('toolbar-image').locator('..').tap(),
  ])
  await chooser.setFiles(path)
  await whenHeld(phone)
  await expect(phone.badge).toContainText('Not saved yet')

  await phone.reopen()
  await phone.showList()
  await expect(adviceOf(phone, /Not saved: “picture-.*”. Pick it again./)).toBeVisible()
})

test('a phone replaces a picture only in its note', async ({ host, phone }) => {
  await host.attach('map.svg', svgPicture(160, 100))
  const rome = await host.add({ body: 'Rome\n\n![](map.svg)' })
  await host.add({ body: 'Milan\n\n![](map.svg)' })
  await phone.pair()
  await phone.openNote('Rome')
  await phone.text.getByRole('img', { name: 'map.svg' }).tap()
  const choosing = phone.page.waitForEvent('filechooser')
  await phone.page.getByRole('button', { name: 'Replace…' }).tap()
  const buffer = Buffer.from(svgPicture(180, 100))
  await (await choosing).setFiles({ name: 'new.svg', mimeType: 'image/svg+xml', buffer })
  const dialog = phone.page.getByRole('dialog', { name: 'Replace “map.svg”?' })
  await expect(dialog.getByRole('listitem')).toHaveText(['Milan'])
  await expect(dialog.getByRole('button', { name: 'Everywhere' })).toHaveCount(0)
  await dialog.getByRole('button', { name: 'Only here' }).tap()
  await expect.poll(() => host.text(rome)).toMatch(/^Rome\n\n!\[\]\(new[-\da-f]*\.svg\)$/)
})
