/** Ordering a board's cards by hand. */
import { expect, type Locator, type Page } from '@playwright/test'
import { numberedCardsMax } from '../../src-renderer/features/views/layouts/lanes.ts'
import { expectAccessible, press, test } from './support/open-note.ts'
import { shelf } from './support/sample-views.ts'

const book = (title: string, status: string, more = '') => ({
  title,
  body: `---\ntags: [book]\nstatus: ${status}\n${more}---\n`,
  age: 60,
})
const books = [...['A', 'B', 'C', 'D'].map((name) => book(`${name}1`, 'open')), book('E1', 'read')]
const board = shelf(['type: board', 'order: [file.name]', 'groupBy: status'])
const card = (page: Page, name: string) => page.getByRole('article', { name: `${name}1` })
const expectLane = (page: Page, name: string, cards: string) =>
  expect(page.getByRole('group', { name, exact: true }).getByRole('article')).toHaveText(
    [...cards].map((each) => new RegExp(`${each}1`)),
  )
const dragAbove = (moved: Locator, other: Locator) =>
  moved.dragTo(other, { targetPosition: { x: 40, y: 4 } })

test('a drag within a column offers the order by hand, and then mouse, keys and menu write one number', async ({
  page,
  device,
  note,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  const ids = await device.addAll(books)
  const writes = () => device.proxy.requests('notes/set-property')
  await note.open(board)
  await dragAbove(card(page, 'D'), card(page, 'B'))
  expect(writes()).toEqual([])
  await page.getByRole('button', { name: 'Order by hand' }).click()
  await expect(page.locator('.notice')).toContainText('Numbered the cards in the property “order”.')
  await expectLane(page, 'open', 'ADBC')
  expect(writes()).toMatchObject(Array(5).fill({ name: 'order', keepsDate: true }))

  await dragAbove(card(page, 'C'), card(page, 'D'))
  await expect(page.locator('.notice')).toContainText('Moved “C1” up.')
  await expectLane(page, 'open', 'ACDB')
  expect(writes().slice(5)).toMatchObject([{ id: ids[2], change: { value: 1.5 }, keepsDate: true }])
  await expect(card(page, 'C')).toBeFocused()
  await press(page, 'Shift+ArrowDown', 'Shift+ArrowDown', 'Shift+ArrowDown')
  await expectLane(page, 'open', 'ADBC')
  await expect(card(page, 'C')).toBeFocused()
  await expect.poll(() => writes().slice(6)).toMatchObject([{ id: ids[2] }, { id: ids[2] }])
  await press(page, 'Space')
  await page.getByRole('menuitem', { name: 'Move up' }).click()
  await expectLane(page, 'open', 'ADCB')
  await expectAccessible(page)

  await dragAbove(card(page, 'E'), card(page, 'D'))
  await expect(page.locator('.notice')).toContainText('Moved “E1” to “open”.')
  await expectLane(page, 'open', 'AEDCB')
  await page.mouse.move(0, 0)
  await press(page, 'ControlOrMeta+z')
  await expectLane(page, 'read', 'E')
  expect(await device.text(ids[4])).toContain('status: read\norder: 5\n')

  await page.getByRole('button', { name: 'New note in “open”' }).click()
  await page.keyboard.type('Z1\n')
  await expectLane(page, 'open', 'ADCBZ')
})

test('numbering leaves a property alone that notes have, and can be undone', async ({
  page,
  device,
  note,
}) => {
  const ids = await device.addAll([...books, book('F1', 'read', 'Order: "#4711"\n')])
  const before = await Promise.all(ids.map((id) => device.text(id)))
  await note.open(board)
  await card(page, 'B').click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Order by hand' }).click()
  await expect.poll(() => device.text(ids[5])).toContain('Order: "#4711"\norder 2: 6\n')
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
  await expect.poll(() => Promise.all(ids.map((id) => device.text(id)))).toEqual(before)
  await expectLane(page, 'open', 'ABCD')
})

test('a board beyond the limit is not numbered', async ({ page, device, note }) => {
  await device.addAll(books)
  await note.open(board)
  await expectLane(page, 'open', 'ABCD')
  const source = 'views: [{type: board, groupBy: status, filters: file.hasTag("book")}]'
  const result = await device.call('views/query', { source, offset: 0, limit: 9 })
  const orderByHand = async (total: number) => {
    device.proxy.responses['views/query'] = () => ({ ...result, total })
    await card(page, 'B').click({ button: 'right' })
    await page.getByRole('menuitem', { name: 'Order by hand' }).click()
  }
  await orderByHand(numberedCardsMax + 1)
  await expect(page.locator('.notice')).toContainText('more than 2,000 cards')
  expect(await note.text()).toBe(board)
  await orderByHand(numberedCardsMax)
  await expect(page.locator('.notice')).toContainText('Numbered the cards')
})
