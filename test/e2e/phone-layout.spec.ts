/** The window on a phone's screen. What only the phone app does is tested in `phone/`. */
import { expect, type Page } from '@playwright/test'
import { test } from './support/device-fixture.ts'
import { svgPicture } from './support/editor-page.ts'
import { manualPdf } from './support/handmade-pdfs.ts'
import { books, booksBase, fenced } from './support/sample-books.ts'
import {
  compose,
  coverByKeyboard,
  expectSteps,
  isKeyboardUp,
  longPress,
  systemBack,
} from './support/touch-input.ts'

test.use({ hasTouch: true, isMobile: true, viewport: { width: 360, height: 740 } })

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const row = (page: Page, name: string) => page.getByRole('option', { name: new RegExp(`^${name}`) })

test('Back closes what is on top, retraces links, and then leaves from the list', async ({
  page,
  device,
}) => {
  await device.addAll([
    { body: '# Quince\n\nNext to the [[Plum]].', tags: ['garden'] },
    { body: '# Plum\n\nRipe in August.' },
  ])
  await page.goto(device.open)
  const text = page.locator('.cm-content')
  const list = page.getByRole('listbox')
  for (const name of ['Plum', 'Quince', 'Plum']) {
    await row(page, name).tap()
    await expect(text).toContainText(name)
    await expectSteps(page, 1)
    await button(page, 'Back to notes').tap()
    await expectSteps(page, 0)
  }

  await button(page, 'Show the sidebar').tap()
  await button(page, 'Settings').tap()
  await systemBack(page, 2)
  await expect(page.getByRole('dialog')).toBeHidden()
  await systemBack(page, 1)
  await expect(button(page, 'Settings')).toBeHidden()

  await button(page, 'Show the sidebar').tap()
  await page.getByRole('button', { name: /^garden/ }).tap()
  await row(page, 'Quince').tap()
  await page.locator('.md-link').tap()
  await expect(text).toContainText('Ripe')
  expect(await isKeyboardUp(page)).toBe(false)
  await button(page, 'More actions').tap()
  await systemBack(page, 4)
  await expect(page.getByRole('menu')).toBeHidden()
  await systemBack(page, 3)
  await expect(text).toContainText('Next to')
  await systemBack(page, 2)
  await expect(list.getByRole('option')).toHaveCount(1)
  await systemBack(page, 1)
  await expect(list.getByRole('option')).toHaveCount(2)

  await row(page, 'Plum').tap()
  await expectSteps(page, 1)
  await page.reload()
  await expect(text).toContainText('Ripe')
  await systemBack(page, 1)
  await longPress(row(page, 'Quince'))
  await expect(page.getByRole('menuitem', { name: 'Pin note' })).toBeVisible()
  await systemBack(page, 1)
  await expect(page.getByRole('menu')).toBeHidden()
  await expect(list).toBeVisible()
  await systemBack(page, 0)
  await page.waitForURL('about:blank')
})

test('Back closes Outline and Find before it leaves the note, but not while the list covers them', async ({
  page,
  device,
}) => {
  await device.add({ body: '# Quince\n\n## Care\n\nPrune in March.' })
  await page.goto(device.open)
  const choose = async (name: RegExp) => {
    await button(page, 'More actions').tap()
    await page.getByRole('menu').getByText(name).tap()
  }
  await row(page, 'Quince').tap()
  await choose(/outline/i)
  await choose(/^Find in/)
  await expect(page.locator('.find-field').first()).toBeVisible()
  await systemBack(page, 3)
  await expect(page.locator('.find-field')).toHaveCount(0)
  await button(page, 'Back to notes').tap()
  await expectSteps(page, 0)
  await row(page, 'Quince').tap()
  await expect(page.locator('.outline')).toBeVisible()
  await systemBack(page, 2)
  await expect(page.locator('.outline')).toBeHidden()
  await expect(page.locator('.cm-content')).toBeVisible()
  await expectSteps(page, 1)
})

test('Back closes the panels of a PDF and the search of a view', async ({ page, device }) => {
  await device.attach('manual.pdf', manualPdf())
  await device.addAll([
    ...books,
    { body: '# Paper\n\n[[manual.pdf]]' },
    { body: `# Shelf\n\n${fenced(booksBase)}\n` },
  ])
  await page.goto(device.open)
  await row(page, 'Shelf').tap()
  await button(page, 'View tools').tap()
  await button(page, 'Search this view').tap()
  await systemBack(page, 2)
  await expect(page.locator('.base-search')).toBeHidden()
  await systemBack(page, 1)

  await row(page, 'Paper').tap()
  await page.locator('.cm-content').getByText('manual.pdf').tap()
  await button(page, 'Outline').tap()
  await button(page, 'Find').tap()
  await systemBack(page, 4)
  await expect(page.getByLabel('Find in this PDF')).toBeHidden()
  await systemBack(page, 3)
  await expect(page.locator('.pdf-outline')).toBeHidden()
  await expect(page.locator('.pdf-view')).toBeVisible()
})

test('a row’s menu is whole wherever the row stands', async ({ page, device }) => {
  const names = ['Ash', 'Beech', 'Cedar', 'Elm', 'Fir', 'Hazel']
  await device.addAll(names.map((body, age) => ({ body, age })))
  await page.goto(device.open)
  for (const name of names) {
    await longPress(row(page, name))
    for (const item of await page.getByRole('menuitem').all())
      await expect(item).toBeInViewport({ ratio: 0.99 })
    await expect(page.getByRole('menuitem', { name: 'Move to Trash' })).toBeVisible()
    await systemBack(page, 1)
    await expect(page.getByRole('menu')).toBeHidden()
  }
})

test('a note with only photos is not called empty', async ({ page, device }) => {
  await device.attach('lake.svg', svgPicture(120, 80))
  await device.add({ body: '![](lake.svg)\n' })
  await page.goto(device.open)
  await expect(page.locator('.note-row-title')).toHaveText('Untitled')
  await expect(page.locator('.note-row-thumbnail')).toBeVisible()
})

test('one tap starts a note, and the bar formats it above the keyboard without taking the focus', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Market', age: 60 })
  await page.goto(device.open)
  await row(page, 'Market').waitFor()
  // iOS raises its keyboard only for a focus that moves while the tap is being handled.
  await page.evaluate(() =>
    addEventListener('click', () => {
      document.body.dataset.focusAtTap = document.activeElement?.className
    }),
  )
  await button(page, 'New note').tap()
  await expect(page.locator('body')).toHaveAttribute('data-focus-at-tap', /cm-content/)

  const bar = page.getByRole('toolbar', { name: 'Formatting' })
  const tool = (name: string) => bar.getByRole('button', { name, exact: true }).tap()
  const becomes = (text: string) => expect.poll(() => device.text(1)).toBe(text)
  await page.keyboard.type('Shopping\n')
  await coverByKeyboard(page, 320)
  await tool('Checklist')
  await page.keyboard.type('milk\n')
  await compose(page, 'eggs')
  await tool('Increase indent')
  await tool('Link to a note')
  await compose(page, 'Mar')
  await page.getByRole('option', { name: /^Market/ }).tap()
  await becomes('Shopping\n- [ ] milk\n  - [ ] eggs[[Market]]')
  // Links are drawn only after the word has ended.
  await expect(page.locator('.md-link')).toContainText('Market')
  await tool('Decrease indent')
  await becomes('Shopping\n- [ ] milk\n- [ ] eggs[[Market]]')
  await tool('Undo')
  await becomes('Shopping\n- [ ] milk\n  - [ ] eggs[[Market]]')
  await expect(page.locator('.cm-content')).toBeFocused()
  expect(await bar.evaluate((box) => box.getBoundingClientRect().bottom)).toBe(320)

  const choosing = page.waitForEvent('filechooser')
  await tool('Take a photo')
  const buffer = Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="90" height="60"/>')
  await (await choosing).setFiles({ name: 'stall.svg', mimeType: 'image/svg+xml', buffer })
  await expect.poll(() => device.text(1)).toMatch(/!\[.*stall\.svg/)

  await button(page, 'Back to notes').tap()
  await row(page, 'Market').tap()
  await expect(page.locator('.cm-content')).toHaveText('Market')
  await expect(bar).toBeHidden()
  expect(await isKeyboardUp(page)).toBe(false)
})

test('the cursor stays in sight when the keyboard covers its line', async ({ page, device }) => {
  const lines = Array.from({ length: 16 }, (_, at) => `Line ${at}`)
  await device.add({ body: lines.join('\n') })
  await page.goto(device.open)
  await row(page, 'Line 0').tap()
  await page.getByText('Line 14', { exact: true }).tap()
  await coverByKeyboard(page, 320)
  await expect(page.getByText('Line 14', { exact: true })).toBeInViewport({ ratio: 0.8 })
})

test('the first tap places the cursor, although the note was left with it in a link', async ({
  page,
  device,
}) => {
  await device.addAll([{ body: '# Quince\n\nNeeds water\nNext to the [[Plum]]' }])
  await page.goto(device.open)
  const line = (text: string) => page.locator('.cm-line').filter({ hasText: text })
  await row(page, 'Quince').tap()
  await line('Needs water').tap()
  await page.keyboard.press('ControlOrMeta+End')
  await expect(line('Next to')).toHaveText('Next to the [[Plum]]')
  await button(page, 'Back to notes').tap()
  await row(page, 'Quince').tap()
  await expect(line('Next to')).toHaveText('Next to the Plum')
  await line('Needs water').tap()
  await page.keyboard.type(' daily')
  await expect(line('Needs water')).toHaveText('Needs water daily')
})
