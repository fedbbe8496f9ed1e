/** Lists, marks, brackets and the find bar, with real keys. */
import { expect } from '@playwright/test'
import { shareWindow } from './support/device-fixture.ts'
import { svgPicture, test } from './support/editor-page.ts'
import { isMac } from './support/keys.ts'

shareWindow()

const fence = '```'

test('a nested number is drawn in one piece, and a moved item is renumbered', async ({
  editor,
  page,
}) => {
  await editor.open('Steps\n\n')
  await editor.enter('End')
  await page.keyboard.type('1. a\n')
  await editor.press('Tab')
  await page.keyboard.type('b')
  await expect.poll(editor.saved).toBe('Steps\n\n1. a\n   1. b')
  await expect(editor.line(/b$/).locator('.md-marker')).toHaveText(['1.'])
  await editor.press('Shift+Tab')
  await page.keyboard.type('\nc')
  await editor.press('ArrowUp', 'Alt+ArrowUp')
  await expect.poll(editor.saved).toBe('Steps\n\n1. b\n2. a\n3. c')
  await editor.press('Alt+ArrowDown', 'Alt+ArrowDown')
  await expect.poll(editor.saved).toBe('Steps\n\n1. a\n2. c\n3. b')
  await expect(page.locator('.md-marker')).toHaveText(['1.', '2.', '3.'])
  await editor.press('Tab', 'ArrowUp', 'End', 'Tab', 'ControlOrMeta+End', 'Tab')
  await expect.poll(editor.saved).toBe('Steps\n\n1. a\n   1. c\n      1. b')
  await expect(page.locator('.md-marker')).toHaveText(['1.', '1.', '1.'])
  await expect(page.locator('.md-lead')).toHaveCount(2)
})

test('Enter leaves a list with a blank line, and keeps bold text whole', async ({
  editor,
  page,
}) => {
  await editor.open('List\n\n')
  await editor.enter('End')
  await page.keyboard.type('- **ab**')
  await editor.press('ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'Enter')
  await expect.poll(editor.saved).toBe('List\n\n- **a**\n- **b**')
  await editor.press('ControlOrMeta+z')
  await expect.poll(editor.saved).toBe('List\n\n- **ab**')
  await editor.press('End')
  await page.keyboard.type('\n\nParagraph')
  await expect.poll(editor.saved).toBe('List\n\n- **ab**\n\nParagraph')
  await page.keyboard.type('\n> a\n\n- [ ] b')
  await editor.press('Shift+Home')
  await page.keyboard.type('c\n')
  await editor.press('Backspace')
  await expect.poll(editor.saved).toMatch(/Paragraph\n> a\n\n- \[ \] c\n$/)
})

test('a mark wraps the selection, and brackets and fences close until that is turned off', async ({
  editor,
  page,
}) => {
  await editor.open('Pairs\n\n')
  await editor.enter('End')
  for (const typed of ['[[', '*', '(', '"', '`']) {
    await page.keyboard.type('word')
    await editor.press('Shift+Home')
    await page.keyboard.type(typed)
    await editor.press('Escape', 'ControlOrMeta+End', 'Enter')
  }
  const wrapped = 'Pairs\n\n[[word]]\n*word*\n(word)\n"word"\n`word`\n'
  await expect.poll(editor.saved).toBe(wrapped)
  await page.keyboard.type('(a')
  await expect.poll(editor.saved).toBe(`${wrapped}(a)`)
  await page.keyboard.type(`) [`)
  await editor.press('Backspace')
  await page.keyboard.type(`b\n${fence}py\ndef f`)
  await expect.poll(editor.saved).toBe(`${wrapped}(a) b\n${fence}py\ndef f\n${fence}\n`)
  await expect(editor.line('def f').locator('span', { hasText: /^def$/ })).toBeVisible()
  await page.keyboard.type(`\n${fence}`)
  const closed = `${wrapped}(a) b\n${fence}py\ndef f\n${fence}\n`
  await expect.poll(editor.saved).toBe(closed)

  await editor.press('ControlOrMeta+,')
  await page.getByRole('tab', { name: 'Editor' }).click()
  await page.getByRole('dialog').getByLabel('Close brackets').click()
  await editor.press('Escape')
  await editor.enter('End')
  await page.keyboard.type(`(\n${fence}`)
  await expect.poll(editor.saved).toBe(`${closed}(\n${fence}`)
})

test('a fence stays in its quote or list item, and Down leaves it', async ({ editor, page }) => {
  await editor.open('Code\n\n')
  await editor.enter('End')
  for (const lead of ['> ', '- ']) {
    await page.keyboard.type(`${lead}${fence}js\none\ntwo`)
    await editor.press('ArrowDown', 'ArrowDown', 'Enter')
  }
  await page.keyboard.type('a\nb')
  await editor.press('Shift+ArrowUp', 'Shift+Home')
  await page.keyboard.type(fence)
  const blocks = [
    `> ${fence}js\n> one\n> two\n> ${fence}`,
    `- ${fence}js\n  one\n  two\n  ${fence}`,
    `${fence}\na\nb\n${fence}`,
  ]
  await expect.poll(editor.saved).toBe(`Code\n\n${blocks.join('\n\n')}`)
})

test('a bracket replaces the cell that Tab selected, and wraps one that the user selected', async ({
  editor,
  page,
}) => {
  await editor.open('Table\n\n| a | b |\n| - | - |\n| pear | plum |')
  await editor.click('pear')
  await editor.press('ControlOrMeta+a')
  await page.keyboard.type('((')
  await editor.press('Tab')
  await page.keyboard.type('(n/a)')
  await expect.poll(editor.saved).toMatch(/\| \(\(pear\)\) \| \(n\/a\) +\|$/)
})

test('Find shows the first match while one types, finds whole words, and replaces from the palette', async ({
  editor,
  page,
}) => {
  await editor.open(`Top\n\n${'Filler\n\n'.repeat(120)}catalog\n\ncat`)
  await editor.enter('Home')
  await editor.press('ControlOrMeta+f')
  await page.keyboard.type('cat')
  await expect(editor.line('catalog')).toBeInViewport()
  await expect(page.locator('.find-count')).toHaveText('1 of 2')
  await page.getByRole('button', { name: 'Whole words' }).click()
  await expect(page.locator('.find-count')).toHaveText('1 of 1')
  await editor.press('Escape', 'ControlOrMeta+Home', 'ControlOrMeta+k')
  await page.getByRole('combobox').fill('Replace in this')
  await editor.press('Enter')
  await page.getByLabel('Replace with').fill('dog')
  await page.getByRole('button', { name: 'Replace all' }).click()
  await expect.poll(editor.saved).toMatch(/catalog\n\ndog$/)
  await expect(page.locator('.find-count')).toHaveText('1 replaced')
  // A Mac has no shortcut for it, because ⌘H hides the app.
  if (isMac) return
  await editor.press('Escape', 'Control+h')
  await expect(page.getByLabel('Find in this note')).toBeFocused()
  await editor.press('Control+h')
  await expect(page.getByLabel('Replace with')).toBeFocused()
})

test('the cursor stays in sight below a picture that is added at the bottom', async ({
  editor,
  page,
}) => {
  await editor.open(`Top\n\n${'Filler\n\n'.repeat(40)}`)
  await editor.enter('End')
  await editor.content.evaluate(
    (content, svg) => {
      const clipboardData = new DataTransfer()
      clipboardData.items.add(new File([svg], 'tall.svg', { type: 'image/svg+xml' }))
      content.dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true }))
    },
    svgPicture(300, 500),
  )
  await expect(page.locator('.embedded-picture img')).toHaveJSProperty('naturalHeight', 500)
  await expect(page.locator('.cm-cursor-primary')).toBeInViewport()
})

test('a date property is written out, so that day and month cannot be confused', async ({
  editor,
  page,
}) => {
  await editor.open('---\nread: 2023-09-12\n---\nText')
  await expect(page.locator('.property-date')).toHaveText(/^12 Sept? 2023$/)
  await page.getByLabel('read', { exact: true }).focus()
  await expect(page.locator('.property-date')).toBeHidden()
})

test('dates keep their days, and Enter on a folded task starts one below its subtasks', async ({
  editor,
  page,
}) => {
  const dates = 'Dates\n\n5. April\n12. Mai\n24. Juni\n'
  await editor.open(`${dates}\n`)
  await editor.enter('End')
  await editor.press('Backspace')
  await expect.poll(editor.saved).toBe(dates)
  await editor.press('ArrowUp', 'Alt+ArrowUp')
  await expect.poll(editor.saved).toBe('Dates\n\n5. April\n24. Juni\n12. Mai\n')

  await editor.open('Tasks\n\n- [ ] Pack\n  - [ ] tent\n- [ ] Leave')
  await editor.click('Pack')
  await editor.line(/Pack/).hover()
  await page.locator('.fold-arrow').click()
  await editor.press('End', 'Enter')
  await page.keyboard.type('Shop')
  await expect.poll(editor.saved).toBe('Tasks\n\n- [ ] Pack\n  - [ ] tent\n- [ ] Shop\n- [ ] Leave')
  await expect(page.locator('.fold-placeholder')).toHaveCount(1)
})
