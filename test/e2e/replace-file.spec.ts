/** Replace… on a file: in a note, an embedded note, a canvas, a tab and the Attachments page. */
import { expect, type Locator, type Page } from '@playwright/test'
import { canvasText, card, fileCard, nodeValues } from '../support/canvases.ts'
import { fileText } from '../support/data-notes.ts'
import { pdfOf } from '../support/sample-pdfs.ts'
import { svgPicture, test } from './support/editor-page.ts'
import { expectAccessible } from './support/open-note.ts'

const button = (within: Page | Locator, name: string) =>
  within.getByRole('button', { name, exact: true })
const widthsIn = (within: Locator) =>
  within
    .locator('img[src]')
    .evaluateAll((all: HTMLImageElement[]) => all.map(({ naturalWidth }) => naturalWidth))

async function replace(within: Locator, name: string, content: string | Uint8Array) {
  const choosing = within.page().waitForEvent('filechooser')
  await button(within, 'Replace…').click()
  await (await choosing).setFiles({ name, mimeType: '', buffer: Buffer.from(content) })
}

async function replacePicture(picture: Locator, name: string, width: number) {
  await picture.click()
  await replace(picture.page().getByRole('dialog'), name, svgPicture(width, 100))
}

test('a picture in an embedded note is replaced only there, or everywhere, each with Undo', async ({
  editor,
  page,
  device,
}) => {
  const rome = await device.add({ title: 'Rome', body: 'Forum\n\n![](map.svg)' })
  await device.add({ title: 'Old trip', body: '![[map.svg]]', trashed: true })
  await editor.open('Plans\n\n![[map.svg]]\n\n![[Rome]]\n', { 'map.svg': svgPicture(160, 100) })
  const widths = () => widthsIn(editor.content)
  const embedded = editor.content.locator('.note-embed img[src]')
  const dialog = page.getByRole('dialog', { name: 'Replace “map.svg”?' })
  await expect.poll(widths).toEqual([160, 160])

  await replacePicture(embedded, 'new.svg', 180)
  await expect(dialog.getByRole('listitem')).toHaveCount(2)
  for (const name of ['In Trash: Old trip', 'Sample']) await expect(dialog).toContainText(name)
  await expect(dialog).toContainText('changes just “Rome”')
  await expect(dialog).not.toContainText('other devices')
  await expectAccessible(page)
  await button(dialog, 'Only here').click()
  await expect.poll(widths).toEqual([160, 180])
  await expect.poll(() => device.text(rome)).toBe('Forum\n\n![](new.svg)')
  await button(page, 'Undo').last().click()
  await expect.poll(widths).toEqual([160, 160])

  await replacePicture(embedded, 'newer.svg', 200)
  await button(dialog, 'Everywhere').click()
  await expect.poll(widths).toEqual([200, 200])
  const thumbnails = page.locator('.note-row')
  await expect.poll(async () => [...new Set(await widthsIn(thumbnails))]).toEqual([200])
  await button(page, 'Undo').last().click()
  await expect.poll(widths).toEqual([160, 160])
})

test('a picture that only a canvas uses is replaced on all its cards, without a question', async ({
  page,
  device,
}) => {
  await device.attach('map.svg', svgPicture(160, 100))
  const cards = [fileCard('a', 'map.svg'), card('b', { text: '![[map.svg]]', x: 400, height: 200 })]
  await device.attach('Trip.canvas', canvasText(cards))
  await page.goto(device.open)
  await page.getByRole('option', { name: /^Canvas Trip/ }).click()
  const nodes = page.locator('.react-flow__node')
  await nodes.first().dblclick()
  await replace(page.getByRole('dialog'), '180.svg', svgPicture(180, 100))
  await expect.poll(() => widthsIn(nodes)).toEqual([180, 180])
  await replacePicture(nodes.last().locator('img'), '200.svg', 200)
  await expect.poll(() => widthsIn(nodes)).toEqual([200, 200])
  const stored = async () => nodeValues(await fileText(device.api, 'Trip.canvas'), 'file')
  await expect.poll(stored).toEqual(['200.svg', undefined])
  await button(page, 'Undo').last().click()
  await expect.poll(() => widthsIn(nodes)).toEqual([180, 180])
})

test('a PDF and a document are replaced in a note, and an open PDF shows its new content', async ({
  editor,
  page,
  device,
}) => {
  await device.attach('lease.pdf', Buffer.from(pdfOf(['The old rent.'])))
  await editor.open('Flat\n\n[costs](costs.csv)\n\n![[lease.pdf#page=1]]\n', { 'costs.csv': '1' })
  await replace(editor.content.locator('.file-card'), '2027.csv', '2')
  await expect.poll(editor.saved).toContain('[costs](2027.csv)')
  await replace(page.locator('.pdf-embed-bar'), 'signed.pdf', pdfOf(['The new rent.']))
  await expect(editor.content).toContainText('The new rent.')
  await expect.poll(editor.saved).toContain('![[signed.pdf#page=1]]')

  await button(page, 'Open signed.pdf').click()
  await expect(page.getByRole('heading', { name: 'signed.pdf' })).toBeVisible()
  await replace(page.locator('.page-bar'), 'third.pdf', pdfOf(['The third rent.']))
  await button(page, 'Everywhere').click()
  await expect(page.getByText('The third rent.')).toBeVisible()
  await replace(page.locator('.page-bar'), 'scan.svg', svgPicture(160, 100))
  await button(page, 'Everywhere').click()
  await expect(page.locator('.large-picture')).toHaveJSProperty('naturalWidth', 160)
  await expect.poll(editor.saved).toContain('![[signed.svg#page=1]]')
})

test('a note in Trash has only Everywhere', async ({ editor, page, device }) => {
  await editor.open('Plans\n\n![[map.svg]]\n', { 'map.svg': svgPicture(160, 100) })
  await device.trash(editor.id)
  await expect(editor.content).not.toHaveAttribute('contenteditable', 'true')
  await replacePicture(editor.content.locator('img[src]'), 'new.svg', 180)
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText(['In Trash: Sample'])
  await expect(button(page, 'Only here')).toHaveCount(0)
  await button(page, 'Everywhere').click()
  await expect.poll(() => widthsIn(editor.content)).toEqual([180])
})

test('the Attachments page names the notes, and says that devices which are off keep the old file', async ({
  page,
  device,
}) => {
  const desktop = await device.addDevice('Desktop')
  await device.attach('map.svg', svgPicture(160, 100))
  await device.addAll([...'ABCDEFGHI'].map((title) => ({ title, body: '![[map.svg]]' })))
  await desktop.stop()
  await expect.poll(async () => (await device.api.status()).cluster.leaderId).toBeNull()
  await page.goto(device.open)
  await page.getByRole('navigation').getByText('Attachments').click()
  const tile = page.locator('.file-tile')
  await tile.hover()
  await replace(tile, 'new.svg', svgPicture(180, 100))
  const dialog = page.getByRole('dialog')
  await expect(dialog.getByRole('listitem')).toHaveText([...Array(8).fill(/^[A-I]$/), 'and 1 more'])
  await expect(dialog).toContainText('Your other devices keep the old file until')
  await expect(button(dialog, 'Only here')).toHaveCount(0)
  await button(dialog, 'Everywhere').click()
  await expect(page.getByText(/^Replaced “map.svg”\. Your other devices/).first()).toBeVisible()
  await expect.poll(() => widthsIn(tile)).toEqual([180])

  await tile.hover()
  await replace(tile, 'same.svg', svgPicture(180, 100))
  await button(dialog, 'Everywhere').click()
  await expect(page.getByText('“map.svg” already has this content.').first()).toBeVisible()
})
