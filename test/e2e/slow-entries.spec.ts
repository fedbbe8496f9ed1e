/** On a slow device, an edit in a view or a task list goes to the entry that the user saw, and to no other note. */

import { expect, type Page } from '@playwright/test'
import { refetchLateCode } from './support/device-fixture.ts'
import { press, test } from './support/open-note.ts'
import { shelf } from './support/sample-views.ts'
import { slowDown } from './support/slow-device.ts'
import type { TestDevice } from './support/test-device.ts'

refetchLateCode()

const marker = 'paid in full'
const bill = (state: string, remark = 'none', isPaid = false) =>
  `---\ntags: [book]\nstate: ${state}\nremark: ${remark}\npaid: ${isPaid}\n---\n`
const bills = ['Gas', 'Rent', 'Water'].map((title) => ({ title, body: bill('open'), age: 60 }))
const byName = 'sort: [{property: file.name, direction: ASC}]'
const table = ['type: table', 'order: [file.name, state, remark, paid]']
const unfinished = `filters: 'state != "done"'`

const cellOf = (page: Page, name: string, column: number) =>
  page.getByRole('row').filter({ hasText: name }).getByRole('gridcell').nth(column)

/** Resolves when the window has drawn the response to a request that it made after the note had this text. */
async function shown(page: Page, device: TestDevice, id: string, text: string): Promise<void> {
  await expect.poll(() => device.text(id)).toBe(text)
  await expect(page.locator('.notice')).toBeVisible()
  await expect(page.locator('.rows [aria-busy="true"]')).toHaveCount(0)
}

async function expectTexts(device: TestDevice, texts: readonly string[]): Promise<void> {
  await expect.poll(() => Promise.all(texts.map((_, at) => device.text(at)))).toEqual(texts)
  expect(await device.notes()).toHaveLength(texts.length)
}

const movers = {
  'a filter drops': [unfinished, byName],
  'a sort moves': ['sort: [{property: state, direction: DESC}, {property: file.name}]'],
  'a group takes': ['groupBy: {property: state, direction: DESC}', byName],
}
for (const [name, keys] of Object.entries(movers)) {
  test(`a row that ${name} stays until the cursor leaves it`, async ({ page, device, note }) => {
    const [gas] = await device.addAll(bills)
    const body = shelf([...table, ...keys])
    await note.open(body)
    await cellOf(page, 'Gas', 1).click()
    const place = await cellOf(page, 'Gas', 2).boundingBox()
    const slow = slowDown(device, name)
    await press(page, 'ControlOrMeta+a')
    await page.keyboard.type('done')
    await press(page, 'Tab')
    await shown(page, device, gas, bill('done'))
    await page.keyboard.type(`${marker}\n`)
    await slow.recover()
    await expectTexts(device, [bill('done', marker), bill('open'), bill('open'), body])
    await expect(cellOf(page, 'Gas', 1)).toHaveText('done')
    expect((await cellOf(page, 'Gas', 2).boundingBox())?.y).toBe(place?.y)

    await press(page, 'ArrowDown')
    await expect(page.locator('.is-rows').first()).toContainText('Rent')
    await expect(cellOf(page, 'Rent', 2)).toHaveClass(/is-cursor/)
  })
}

test('typing goes to the cursor’s row after somebody else has taken it out of the view', async ({
  page,
  device,
  note,
}) => {
  const [gas, , water] = await device.addAll(bills)
  const body = shelf([...table, unfinished, byName])
  await note.open(body)
  await page.getByRole('grid').focus()
  await expect(cellOf(page, 'Gas', 0)).toBeVisible()
  await press(page, 'ArrowDown', 'ArrowRight', 'ArrowRight')
  const slow = slowDown(device, 'elsewhere')
  const set = (id: string, name: string, value: string) =>
    device.call('notes/set-property', { id, name, change: { kind: 'set', value } })
  await set(gas, 'state', 'done')
  await set(water, 'remark', 'late')
  await expect(cellOf(page, 'Water', 2)).toHaveText('late')
  await page.keyboard.type(`${marker}\n`)
  await slow.recover()
  await expectTexts(device, [bill('done', marker), bill('open'), bill('open', 'late'), body])
  await page.locator('.cm-content').getByText('The end.').click()
  await expect(cellOf(page, 'Gas', 0)).toHaveCount(0)
})

test('a row that has left the view stays while keys wait in its cell', async ({
  page,
  device,
  note,
}) => {
  const [gas] = await device.addAll(bills)
  const body = shelf([...table, unfinished, byName])
  await note.open(body)
  await cellOf(page, 'Gas', 1).click()
  await press(page, 'ControlOrMeta+a')
  await page.keyboard.type('done')
  await press(page, 'Tab')
  await shown(page, device, gas, bill('done'))
  let release = (): void => {}
  const released = new Promise<undefined>((resolve) => {
    release = () => resolve(undefined)
  })
  device.proxy.responses['links/names'] = () => released
  await page.mouse.move(0, 0)
  await page.keyboard.type('[[Wat\n')
  await expect(page.getByLabel('Typed text')).toBeFocused()
  release()
  await expectTexts(device, [bill('done', '"[[Water]]"'), bill('open'), bill('open'), body])
  await expect(cellOf(page, 'Gas', 2)).toHaveClass(/is-cursor/)
})

test('a card that is moved to another time keeps its zone', async ({ page, device, note }) => {
  const call = (time: string) => `---\ntags: [book]\nat: ${time}\n---\n`
  const [early] = await device.addAll([
    { title: 'Early', body: call('2025-06-10T09:30:00-07:00'), age: 60 },
    { title: 'Late', body: call('2025-06-11T12:00:00Z'), age: 60 },
  ])
  await note.open(shelf(['type: board', 'groupBy: at']))
  await page.getByRole('article', { name: 'Early' }).focus()
  await press(page, 'Shift+ArrowRight')
  await expect.poll(() => device.text(early)).toBe(call('2025-06-11T05:00:00-07:00'))
})

test('a second click on a row’s checkbox reverts the first', async ({ page, device, note }) => {
  const [gas] = await device.addAll(bills)
  const body = shelf([...table, `filters: 'paid != true'`, byName])
  await note.open(body)
  await cellOf(page, 'Gas', 3).locator('.cell-checkbox').hover()
  const slow = slowDown(device, 'checkbox')
  await clickInPlace(page)
  await shown(page, device, gas, bill('open', 'none', true))
  await clickInPlace(page)
  await slow.recover()
  await expectTexts(device, [bill('open'), bill('open'), bill('open'), body])
})

test('a card that is moved out of its board keeps the keyboard focus', async ({
  page,
  device,
  note,
}) => {
  const [gas] = await device.addAll(bills)
  const lanes = ['groupBy: state', 'groupOrder: [open, done, late]']
  const body = shelf(['type: board', ...lanes, unfinished, byName])
  await note.open(body)
  await page.getByRole('article', { name: 'Gas' }).focus()
  const slow = slowDown(device, 'board')
  await press(page, 'Shift+ArrowRight')
  await expect.poll(() => device.text(gas)).toBe(bill('done'))
  await expect(page.locator('.base')).toContainText('2 results')
  await press(page, 'Space')
  await page.getByRole('menuitem', { name: 'New value…' }).click()
  await page.keyboard.type(`${marker}\n`)
  await slow.recover()
  await expectTexts(device, [bill(marker), bill('open'), bill('open'), body])
  await expect(page.getByRole('group', { name: marker }).getByRole('article')).toBeFocused()
})

test('a task stays under the pointer and keeps the focus, while other tasks are added and removed', async ({
  page,
  device,
}) => {
  const chores = (milk: string, sweep: string) =>
    `Chores\n\n- [ ] Call\n- [${milk}] Buy milk\n- [${sweep}] Sweep\n- [ ] Call\n`
  const [id] = await device.addAll([{ body: chores(' ', ' ') }])
  await page.goto(device.open)
  await page.getByRole('button', { name: /^Tasks/ }).click()
  await page.getByRole('checkbox', { name: 'Buy milk' }).hover()
  const slow = slowDown(device, 'tasks')
  await clickInPlace(page)
  const trip = 'Trip\n\n- [ ] Pack\n- [ ] Book\n'
  await device.add({ body: trip })
  await expect(page.getByText('5 open tasks')).toBeVisible()
  await clickInPlace(page)
  await expectTexts(device, [chores(' ', ' '), trip])
  await expect(page.getByText('6 open tasks')).toBeVisible()

  await press(page, 'ArrowDown')
  await expect(page.getByRole('checkbox', { name: 'Pack' })).toBeVisible()
  const at = (await device.text(id)).indexOf('[ ] Sweep') + 1
  await device.changeElsewhere(id, at, at + 1, 'x')
  await expect(page.getByText('5 open tasks')).toBeVisible()
  await press(page, 'Space')
  await slow.recover()
  await expectTexts(device, [chores(' ', ' '), trip])
})

async function clickInPlace(page: Page): Promise<void> {
  await page.mouse.down()
  await page.mouse.up()
}
