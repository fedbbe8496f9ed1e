import { expect, type Page, test } from '@playwright/test'
import { type FakeMain, startFakeMain } from './support/fake-main.ts'
import { groups } from './support/worlds.ts'

/** Who else is in a note: what the window tells, and what it shows. */

let main: FakeMain
const complaints: string[] = []

test.beforeEach(async ({ page }) => {
  main = await startFakeMain(groups.allHere)
  complaints.length = 0
  page.on('pageerror', (error) => complaints.push(String(error)))
})

test.afterEach(async () => {
  expect(complaints).toEqual([])
  await main.close()
})

const text = (page: Page) => page.locator('.cm-content')
const caret = (page: Page) => page.locator('.cm-other-caret')

function present(note: string, anchor: number, head = anchor) {
  const version = main.notes.open(note)
  if (!version.ok) throw new Error('there is no such note')
  const cursors = [{ anchor, head }]
  return { id: '22', name: 'Desktop', note, cursors, version: version.value.version }
}

async function leftOf(page: Page): Promise<number> {
  return (await caret(page).boundingBox())?.x ?? Number.NaN
}

test('a remote cursor shows its device name, moves with edits, and disappears', async ({
  page,
}) => {
  const id = main.notes.add({ body: 'one two three' })
  await page.goto(main.open)
  await text(page).click()
  main.setPresence({ present: [present(id, 3)] })
  await expect(caret(page)).toHaveText('Desktop')
  await expect(page.getByRole('option', { name: 'one two' })).toContainText('Open on Desktop')
  const before = await leftOf(page)
  await page.keyboard.press('Home')
  await page.keyboard.type('zero ')
  await expect.poll(() => leftOf(page)).toBeGreaterThan(before + 10)
  main.notes.changeElsewhere(id, '22', 0, 5, '')
  await expect.poll(() => leftOf(page)).toBeCloseTo(before, 0)
  main.setPresence({ present: [present(id, 4, 7)] })
  await expect(page.locator('.cm-other-selection')).toHaveCount(1)
  main.setPresence({ present: [] })
  await expect(caret(page)).toHaveCount(0)
  await expect(page.getByText('Open on Desktop')).toHaveCount(0)
})

test('the window reports its note and its cursor position in the confirmed text', async ({
  page,
}) => {
  const id = main.notes.add({ body: 'one two' })
  await page.goto(main.open)
  await text(page).click()
  await page.keyboard.press('Control+End')
  await page.keyboard.type('!')
  const tellings = () => main.received.filter(({ call }) => call === 'presence/tell')
  const length = () => [...main.notes.all.values()][0]?.text.length
  const told = () => tellings().at(-1)?.ask
  await expect.poll(length).toBe(8)
  await page.keyboard.press('ArrowLeft')
  await expect.poll(told).toMatchObject({ id, cursors: [{ anchor: 7, head: 7 }] })
  // Who types is known to stand behind what was typed: it is not said with every key.
  const before = tellings().length
  await page.keyboard.type('0123456789', { delay: 5 })
  await expect.poll(length).toBe(18)
  await page.keyboard.press('ArrowLeft')
  await expect.poll(told).toMatchObject({ id, cursors: [{ anchor: 16, head: 16 }] })
  expect(tellings().length - before).toBeLessThan(5)
})

test('one setting turns off both sending and showing cursors', async ({ page }) => {
  const id = main.notes.add({ body: 'one two' })
  await page.goto(main.open)
  await text(page).click()
  main.setPresence({ present: [present(id, 3)] })
  await expect(caret(page)).toHaveCount(1)
  await page.getByRole('button', { name: 'Settings' }).click()
  await page.getByRole('tab', { name: 'Editor' }).click()
  await page.getByLabel('Share open notes and cursors').click()
  await expect
    .poll(() => main.received)
    .toContainEqual({ call: 'presence/turn', ask: { on: false } })
  await expect(caret(page)).toHaveCount(0)
})

test('a word that is being composed is not touched by a cursor that moves beside it', async ({
  page,
}) => {
  const id = main.notes.add({ body: 'x' })
  await page.goto(main.open)
  await text(page).click()
  await page.keyboard.press('Control+End')
  const keyboard = await page.context().newCDPSession(page)
  await keyboard.send('Input.imeSetComposition', { text: 'に', selectionStart: 1, selectionEnd: 1 })
  for (let n = 0; n < 5; n++) {
    main.setPresence({ present: [present(id, n % 2)] })
    await page.waitForTimeout(30)
  }
  const composed = { text: 'にほ', selectionStart: 2, selectionEnd: 2 }
  await keyboard.send('Input.imeSetComposition', composed)
  await expect(text(page)).toHaveText('xにほ')
  await keyboard.send('Input.insertText', { text: '日本' })
  await expect(text(page)).toHaveText('x日本')
})
