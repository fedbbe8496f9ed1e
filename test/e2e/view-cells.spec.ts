import { expect, type Page } from '@playwright/test'
import { expectAccessible, press, test } from './support/open-note.ts'
import { addLateConflict } from './support/sample-history.ts'
import { shelf } from './support/sample-views.ts'

const rowOf = (page: Page, name: string) => page.getByRole('row').filter({ hasText: name })
const cellOf = (page: Page, name: string, column: number) =>
  rowOf(page, name).getByRole('gridcell').nth(column)
const notice = (page: Page) => page.locator('.notice')
const front = (properties: string) => `---\ntags: [book]\n${properties}\n---\n`
const books = [
  { title: 'Dune', body: front('price: 3.5\nzip: "01234"\nwho: [Ann, Bob, Cy, Dorothea]') },
  { title: 'Emma', body: front('price: 8') },
]
const table = shelf([
  'type: table',
  'order: [file.name, price, zip, who, remark]',
  'columnSize: {note.who: 140, note.zip: 120, note.price: 120}',
  'sort: [{property: file.name, direction: ASC}]',
])

test('a refused text stays in its cell, a block fills its neighbors, and the menu acts on the row’s note', async ({
  page,
  device,
  note,
}) => {
  const [dune, emma] = await device.addAll(books)
  await note.open(table)
  await expect(cellOf(page, 'Dune', 3).locator('.cell-more')).toHaveAttribute('data-count', '2')
  await cellOf(page, 'Dune', 1).click()
  await page.locator('.cell-editor textarea').fill('five')
  await cellOf(page, 'Emma', 2).click()
  await expect(notice(page)).toContainText('Couldn’t save “five” in “Dune”. Enter a number')
  await expect(cellOf(page, 'Dune', 1)).toHaveAttribute('aria-invalid', 'true')
  await expect(cellOf(page, 'Dune', 1)).toHaveText('five')
  await page.keyboard.type('12345\n')
  await expect.poll(() => device.text(emma)).toBe(front('price: 8\nzip: "12345"'))
  await expectAccessible(page)
  await press(page, 'ArrowUp', 'ArrowLeft', 'Enter')
  await expect(page.locator('.cell-editor textarea')).toHaveValue('five')
  await press(page, 'Escape')
  await expect(cellOf(page, 'Dune', 1)).toHaveText('3.5')

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.evaluate(() => navigator.clipboard.writeText('1\ttrue\r\n2\t00777\r\n'))
  await cellOf(page, 'Dune', 1).click()
  await press(page, 'ControlOrMeta+v')
  await expect(notice(page)).toContainText('Changed 4 cells.')
  expect(await device.text(dune)).toContain('price: 1\nzip: "true"\n')
  expect(await device.text(emma)).toBe(front('price: 2\nzip: "00777"'))
  await press(page, 'ControlOrMeta+z')
  await expect.poll(() => device.text(dune)).toBe(books[0]?.body)
  await expect.poll(() => device.text(emma)).toBe(front('price: 8\nzip: "12345"'))
  await expect(cellOf(page, 'Emma', 1)).toHaveText('8')
  await press(page, 'ArrowDown', 'ControlOrMeta+v')
  await expect(notice(page)).toContainText('2 × 2 cells don’t fit here.')
  await page.evaluate(() => navigator.clipboard.writeText('six\t66'))
  await press(page, 'ControlOrMeta+v')
  await expect(notice(page)).toContainText('1 cell wasn’t saved')
  await press(page, 'Escape', 'ControlOrMeta+z')
  await expect.poll(() => device.text(emma)).toBe(front('price: 8\nzip: "12345"'))

  const choose = async (name: string) => {
    await cellOf(page, 'Emma', 1).click({ button: 'right' })
    await page.getByRole('menuitem', { name }).click()
  }
  await choose('Rename…')
  await page.keyboard.type('Emma II\n')
  await expect(cellOf(page, 'Emma', 0)).toHaveText('Emma II')
  await expect(page.getByRole('grid')).toBeFocused()
  await choose('Move to a notebook…')
  await page.keyboard.type('Novels\n')
  await expect(notice(page)).toContainText('Novels')
  await choose('Move to Trash')
  await expect(rowOf(page, 'Emma')).toHaveCount(0)
  expect(await note.text()).toBe(table)
})

test('a card’s Rename selects the title in a note that has it as its first line', async ({
  page,
  device,
  note,
}) => {
  const [id] = await device.addAll([{ body: 'Kindred\n\nA #book', age: 60 }])
  await note.open(shelf(['type: cards']))
  await page.getByRole('gridcell', { name: 'Kindred' }).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Rename…' }).click()
  await expect.poll(() => page.evaluate(() => String(getSelection()))).toBe('Kindred')
  await page.keyboard.type('Dawn')
  await page.keyboard.press('Enter')
  await expect.poll(() => device.text(id)).toBe('Dawn\n\nA #book')
})

test('a note with conflicts is marked in each layout', async ({ page, device, note }) => {
  await device.addDevice('Desktop')
  await addLateConflict(device)
  await device.addAll(books)
  const base = (type: string) =>
    `\`\`\`base\nfilters: who || travelers\nviews:\n  - {type: ${type}, name: All, order: [file.name, who]}\n\`\`\`\n\n`
  await note.open(`Notes\n\n${['table', 'cards', 'list'].map(base).join('')}`)
  const mark = page.getByRole('img', { name: 'Has conflicts' })
  await expect(page.getByRole('gridcell').filter({ has: mark })).toHaveText(
    Array(3).fill(/Trip to the coast/),
  )
})

test.describe('in German', () => {
  test.use({ locale: 'de-DE' })

  test('cells and properties take a decimal comma, and 1.200 is not read as 1.2', async ({
    page,
    device,
  }) => {
    const [dune] = await device.addAll(books.map((book) => ({ ...book, age: 60 })))
    await device.add({ body: table })
    await page.goto(device.open)
    const field = page.locator('.cell-editor textarea')
    await cellOf(page, 'Dune', 1).click()
    await expect(field).toHaveValue('3,5')
    await field.fill('1.200')
    await press(page, 'Enter')
    await expect(page.locator('.cell-editor-error')).toContainText('kann 1200 oder 1,2 bedeuten')
    await field.fill('4,25')
    await press(page, 'Enter')
    await expect(notice(page)).toContainText('„price“ in „Dune“')
    expect(await device.text(dune)).toContain('price: 4.25\n')

    await cellOf(page, 'Dune', 0).getByRole('link').click()
    const price = page.getByLabel('price', { exact: true })
    await expect(price).toHaveValue('4,25')
    await price.selectText()
    await page.keyboard.type('1.200')
    await price.blur()
    await expect.poll(() => device.text(dune)).toContain('price: "1.200"\n')
    await price.selectText()
    await page.keyboard.type('7,50')
    await expect(price).toHaveValue('7,50')
    await price.blur()
    await expect.poll(() => device.text(dune)).toContain('price: 7.50\n')
  })
})
