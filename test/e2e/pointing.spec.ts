/** What the user points at stays under the pointer, and only a pointer that moves selects. */

import { expect, type Locator, type Page } from '@playwright/test'
import { refetchLateCode } from './support/device-fixture.ts'
import { press, test } from './support/open-note.ts'
import { library, shelf } from './support/sample-views.ts'
import { slowDown } from './support/slow-device.ts'
import { never } from './support/window-proxy.ts'

refetchLateCode()

const notes = ['Garden', 'Harbor', 'Island', 'Jungle'].map((title, at) => ({
  body: `${title}\n\nA place.`,
  age: (at + 2) * 24 * 60,
}))
const option = (page: Page, name: string) => page.getByRole('dialog').getByRole('option', { name })
const selected = (page: Page) => page.getByRole('dialog').getByRole('option', { selected: true })
const text = (page: Page) => page.locator('.cm-content')
const titles = (page: Page) => page.locator('.note-row-title')

async function middleOf(locator: Locator): Promise<[number, number]> {
  await expect(locator).toBeVisible()
  const box = await locator.boundingBox()
  if (box === null) throw new Error('It is not drawn.')
  return [Math.round(box.x + box.width / 2), Math.round(box.y + box.height / 2)]
}

async function clickInPlace(page: Page): Promise<void> {
  await page.mouse.down()
  await page.mouse.up()
}

/** The system may report a resting pointer again when what is under it changes. */
async function report(page: Page, x: number, y: number): Promise<void> {
  await page.mouse.move(x, y)
  await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn))))
}

for (const keys of ['ControlOrMeta+p', 'ControlOrMeta+k']) {
  test(`a resting pointer selects nothing after ${keys}`, async ({ page, device, note }) => {
    await device.addAll([...notes, { body: 'Harbor fees', age: 9000 }])
    await note.open('Start')
    await press(page, keys)
    await page.keyboard.type('Harbor')
    const [x, y] = await middleOf(option(page, 'Harbor fees'))
    await press(page, 'Escape')
    await page.mouse.move(x, y)
    await press(page, keys)
    await page.keyboard.type('Harbor')
    await report(page, x, y)
    await press(page, 'Enter')
    await expect(text(page)).toContainText('A place.')
    expect(await device.notes()).toHaveLength(6)

    await press(page, keys)
    await page.keyboard.type('Harbor')
    await page.mouse.move(x + 2, y)
    await expect(selected(page)).toContainText('Harbor fees')
  })
}

test('a resting pointer selects nothing in a menu', async ({ page, device, note }) => {
  await device.addAll(library)
  await note.open(shelf(['type: cards']))
  await page.getByRole('grid').focus()
  await press(page, 'Shift+F10')
  const [x, y] = await middleOf(page.getByRole('menuitem', { name: 'Move to Trash' }))
  await press(page, 'Escape')
  await page.mouse.move(x, y)
  await press(page, 'Shift+F10')
  await expect(page.getByRole('menuitem').first()).toBeFocused()
  await report(page, x, y)
  await expect(page.getByRole('menuitem').first()).toBeFocused()
  await page.mouse.move(x + 2, y)
  await expect(page.getByRole('menuitem', { name: 'Move to Trash' })).toBeFocused()
})

for (const aliases of ['on time', 'late']) {
  test(`the switcher’s selection stays on its note while others are edited, with aliases ${aliases}`, async ({
    page,
    device,
    note,
  }) => {
    const [, , island, jungle] = await device.addAll(notes)
    if (aliases === 'late') device.proxy.responses['links/aliases'] = never
    await note.open('Start')
    await press(page, 'ControlOrMeta+p')
    await expect(option(page, 'Jungle')).toBeVisible()
    await device.changeElsewhere(island, 6, 6, 's')
    await expect(option(page, 'Islands')).toBeVisible()
    await expect(selected(page)).toContainText('Start')
    await press(page, 'ArrowDown')
    await device.changeElsewhere(jungle, 6, 6, 's')
    await expect(option(page, 'Jungles')).toBeVisible()
    await press(page, 'Enter')
    await expect(text(page)).toContainText('Garden')
  })
}

test('Enter waits for results that are late', async ({ page, device, note }) => {
  await device.addAll([
    ...notes,
    { body: '---\naliases: [Quay]\n---\nPier\n\nOf stone.', age: 9000 },
  ])
  await note.open('Start')
  const slow = slowDown(device, 'late results')
  await press(page, 'ControlOrMeta+p')
  await page.keyboard.type('Quay\n')
  await expect(text(page)).toContainText('Of stone.')

  await page.getByRole('searchbox').click()
  await page.keyboard.type('place')
  await expect(titles(page)).toHaveCount(4)
  await page.keyboard.type(' jungle\n')
  await expect(text(page)).toContainText('Jungle')
  await slow.recover()
  expect(await device.notes()).toHaveLength(6)
})

test('Enter takes no suggestion that was made for an earlier text', async ({
  page,
  device,
  note,
}) => {
  const [, dune] = await device.addAll([...library, { body: 'Midnight', age: 9000 }])
  await note.open(shelf(['type: table', 'order: [file.name, sequel]']))
  await page.getByRole('row', { name: 'Dune' }).getByRole('gridcell').last().click()
  await page.keyboard.type('[[Midd')
  await expect(page.getByRole('option', { name: 'Middlemarch', exact: true })).toBeVisible()
  const slow = slowDown(device, 'suggestions')
  await press(page, 'Backspace')
  await page.keyboard.type('night\n')
  await slow.recover()
  await expect.poll(() => device.text(dune)).toContain('sequel: "[[Midnight]]"')
})

test('a note stays under the pointer in the list, until the pointer leaves', async ({
  page,
  device,
}) => {
  const [, harbor, , jungle] = await device.addAll(notes)
  await page.goto(device.open)
  const island = page.locator('.note-row', { hasText: 'Island' })
  const place = await middleOf(island)
  await page.mouse.move(...place)
  await device.add({ body: 'Kitchen' })
  await device.changeElsewhere(jungle, 6, 6, 's')
  await expect(titles(page)).toHaveText(['Garden', 'Harbor', 'Island', 'Jungles'])
  expect(await middleOf(island)).toEqual(place)
  // A range is that of the rows in sight.
  await page.keyboard.down('Shift')
  await clickInPlace(page)
  await page.keyboard.up('Shift')
  await expect(page.locator('.is-picked .note-row-title')).toHaveText([
    'Garden',
    'Harbor',
    'Island',
  ])
  await text(page).hover()
  await expect(titles(page)).toHaveText(['Jungles', 'Kitchen', 'Garden', 'Harbor', 'Island'])

  await page.getByRole('searchbox').fill('place')
  await expect(titles(page)).toHaveCount(4)
  await island.hover()
  await device.trash(harbor)
  await expect(page.locator('.search-summary')).toContainText('3 notes')
  await expect(titles(page)).toHaveCount(4)
  await clickInPlace(page)
  await expect(text(page)).toContainText('Island')
  await expect(titles(page)).toHaveCount(3)
})

for (const layout of ['table', 'cards', 'list', 'board']) {
  test(`a note stays under the pointer in a ${layout} view`, async ({ page, device, note }) => {
    await page.setViewportSize({ width: 1440, height: 900 })
    await device.addAll(library)
    const order = ['order: [file.name]', 'sort: [{property: file.name}]', 'groupBy: status']
    await note.open(shelf([`type: ${layout}`, ...order]))
    const earthsea = page.locator('.rows').getByText('Earthsea')
    await page.mouse.move(...(await middleOf(earthsea)))
    await device.add({ title: 'Beloved', body: '---\ntags: [book]\nstatus: Finished\n---\n' })
    await expect(page.locator('.base')).toContainText('6 results')
    await clickInPlace(page)
    await expect(page.getByLabel('year', { exact: true })).toHaveValue('1968')
  })
}

test('“New note” in a group that is held in place gets that group’s value', async ({
  page,
  device,
  note,
}) => {
  await device.addAll(library)
  await note.open(shelf(['type: table', 'order: [file.name]', 'groupBy: status']))
  await page.locator('.rows-group', { hasText: 'Planned' }).hover()
  await page.getByRole('button', { name: 'New note in “Planned”' }).hover()
  await device.add({ title: 'Beloved', body: '---\ntags: [book]\nstatus: Abandoned\n---\n' })
  await expect(page.locator('.base')).toContainText('6 results')
  await clickInPlace(page)
  await expect(page.getByLabel('status', { exact: true })).toHaveValue('Planned')
})
