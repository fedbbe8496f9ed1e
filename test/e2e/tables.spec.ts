import { expect, type Page } from '@playwright/test'
import { startGroup } from '../support/headless-device.ts'
import { command } from './state-actions.ts'
import { ownWindow, shareWindow } from './support/device-fixture.ts'
import { wordKey } from './support/keys.ts'
import { expectAccessible, press, test } from './support/open-note.ts'

shareWindow()

const cell = (page: Page, text: string) => page.locator('.grid-cell', { hasText: text })
const lines = (...all: string[]) => all.join('\n')
const fruit = lines('| Fruit | Price |', '| --- | ---: |', '| Apple | 3 |', '| Pear | 12 |')

test('a table is a grid in which each key changes only its cell', async ({ page, note }) => {
  const aligned = lines(
    'Stock',
    '',
    '| Fruit   | Price |',
    '|:--------|------:|',
    '| Apple   |     3 |',
    '|Pear||',
    '',
    'End',
  )
  await note.open(aligned)
  await expect(page.getByRole('columnheader')).toHaveText(['Fruit', 'Price'])
  const [apple, three, price] = await Promise.all(
    ['Apple', '3', 'Price'].map((text) => cell(page, text).boundingBox()),
  )
  expect([three?.y, three?.x]).toEqual([apple?.y, price?.x])
  await cell(page, 'Apple').click()
  await press(page, 'End')
  await page.keyboard.type('s')
  await note.becomes(aligned.replace('Apple', 'Apples'))
  await note.insertElsewhere('Stock', 'A line above\n')
  await expect(page.locator('.cm-line', { hasText: 'A line above' })).toBeVisible()
  await page.keyboard.type(' a|b')
  await press(page, 'Shift+Enter')
  await page.keyboard.type('c')
  await page.getByRole('cell').last().click()
  await page.keyboard.type('7')
  const typed = `A line above\n${aligned.replace('Apple', 'Apples a\\|b<br>c').replace('||', '|7|')}`
  await note.becomes(typed)
  await press(
    page,
    'Home',
    'Backspace',
    'Backspace',
    'End',
    'Delete',
    `${wordKey}+Backspace`,
    `${wordKey}+Backspace`,
    '8',
  )
  await note.becomes(typed.replace('|7|', '|8|'))
  await expectAccessible(page)
})

test('Tab, Enter and the arrows move through a table and out of it', async ({ page, note }) => {
  await note.open(fruit)
  await cell(page, 'Fruit').click()
  await press(
    page,
    'End',
    'ArrowRight',
    '>',
    'ArrowDown',
    'End',
    '0',
    'Tab',
    'P',
    'Tab',
    'Tab',
    'F',
    'Enter',
    'G',
  )
  await press(page, 'Shift+Tab', '5', 'Home', 'ArrowLeft', 'i', 'Enter', 'Enter', 'Enter', 'x')
  const table = lines(
    '| Fruit | >Price |',
    '| --- | ---: |',
    '| Apple | 30 |',
    '| P | 12 |',
    '| Fi | 5 |',
    '| G |  |',
  )
  await note.becomes(`${table}\n\nx`)
  await press(page, 'ArrowUp', 'y')
  await note.becomes(`${table}\n\ny\nx`)
  await press(
    page,
    'Backspace',
    'ArrowUp',
    'ArrowUp',
    'ArrowUp',
    'ArrowUp',
    'ArrowUp',
    'ArrowUp',
    'ArrowUp',
    'z',
  )
  await note.becomes(`z\n${table}\n\n\nx`)
})

test('rows and columns are added, moved, deleted and aligned by key and by menu', async ({
  page,
  note,
}) => {
  await note.open(fruit)
  await cell(page, 'Apple').click()
  await press(
    page,
    'Alt+ArrowDown',
    'Alt+Shift+ArrowRight',
    'n',
    'Alt+Shift+KeyC',
    'Alt+Shift+Comma',
    'Alt+Shift+ArrowUp',
    'u',
  )
  await note.becomes(
    lines(
      '|  | Fruit | Price |',
      '| :-: | --- | ---: |',
      '|  | Pear | 12 |',
      '| u |  |  |',
      '| n | Apple | 3 |',
    ),
  )
  await press(page, 'Alt+Shift+Backspace', 'Alt+Shift+Delete')
  const swapped = lines('| Fruit | Price |', '| --- | ---: |', '| Pear | 12 |', '| Apple | 3 |')
  await note.becomes(swapped)
  await cell(page, 'Pear').click({ button: 'right' })
  await expectAccessible(page)
  await page.getByRole('menuitem', { name: 'Delete row' }).click()
  await page.getByRole('button', { name: 'Column options' }).click()
  await page.getByRole('menuitem', { name: 'Move column right' }).click()
  await page.getByRole('button', { name: 'Add column' }).click()
  await page.keyboard.type('Kg')
  await page.getByRole('button', { name: 'Add row' }).click()
  await note.becomes(
    lines('| Price | Fruit | Kg |', '| ---: | --- | --- |', '| 3 | Apple |  |', '|  |  |  |'),
  )
  await press(page, ...Array(5).fill('ControlOrMeta+z'))
  await note.becomes(swapped)
})

test('a table typed pipe by pipe is kept as typed, and a broken one says why', async ({
  page,
  note,
}) => {
  await note.open('| a | b |\n| --- |\n\nText')
  await press(page, 'ControlOrMeta+End', 'Enter', 'Enter')
  await expect(page.locator('[data-problem]')).toHaveAttribute(
    'data-problem',
    /2 columns, .* has 1/,
  )
  await page.keyboard.type(`${fruit}\n\nAfter`)
  await note.becomes(`| a | b |\n| --- |\n\nText\n\n${fruit}\n\nAfter`)
  await expect(page.getByRole('cell')).toHaveText(['Apple', '3', 'Pear', '12'])
})

test('a selection across cells empties them, and arrows follow wrapped lines', async ({
  page,
  note,
}) => {
  const long = 'Many words that wrap. '.repeat(8).trim()
  await note.open(`${fruit}\n| ${long} | 1 |\n^stock`)
  await cell(page, 'Many').click({ position: { x: 3, y: 12 } })
  await press(page, 'ArrowDown', '+')
  await expect.poll(note.text).toMatch(/\| Many[\w .]{20,} \+[\w .]+ \| 1 \|/)
  await press(page, 'Backspace')
  await cell(page, 'Apple').click({ position: { x: 3, y: 12 } })
  await cell(page, 'Pear').click({ modifiers: ['Shift'] })
  await press(page, 'Shift+End', 'x')
  const emptied = `| Fruit | Price |\n| --- | ---: |\n| x |  |\n|  | 12 |\n| ${long} | 1 |\n^stock`
  await note.becomes(emptied)
  await expect(page.getByRole('row')).toHaveCount(4)
  await press(page, 'ControlOrMeta+Shift+E')
  await expect(page.locator('.cm-line').nth(1)).toHaveText('| --- | ---: |')
  await press(page, 'ControlOrMeta+e', 'Tab', 'Alt+Shift+ArrowDown')
  await expect(page.getByRole('row')).toHaveCount(4)
  expect(await note.text()).toBe(emptied)
})

test('a table is sorted by a column in one undo step, and only a wide one leaves the text’s column', async ({
  page,
  note,
}) => {
  await page.setViewportSize({ width: 1900, height: 800 })
  const prices = (...rows: string[]) => lines('Prices', '', '| Item | Cost |', '| - | - |', ...rows)
  const wide = lines('', '', `|${' Heading |'.repeat(11)}`, `|${' - |'.repeat(11)}`)
  await note.open(prices('| tea | 10 |', '| gift |', '| jam | 9.5 |') + wide)
  await cell(page, 'Cost').click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Sort ascending' }).click()
  await note.becomes(prices('| jam | 9.5 |', '| tea | 10 |', '| gift |') + wide)
  await press(page, 'ControlOrMeta+z')
  await note.becomes(prices('| tea | 10 |', '| gift |', '| jam | 9.5 |') + wide)
  await cell(page, 'Item').click()
  await command(page, 'Sort table ascending')
  await note.becomes(prices('| gift |', '| jam | 9.5 |', '| tea | 10 |') + wide)

  const text = (await page.locator('.cm-line').first().boundingBox())!
  expect((await page.locator('.grid').first().boundingBox())?.x).toBeCloseTo(text.x, 0)
  expect((await page.locator('.grid').last().boundingBox())?.x).toBeLessThan(text.x)
  await expect(page.locator('.grid').last()).toBeInViewport({ ratio: 0.99 })
})

test('a wide table scrolls to the cursor, and a long one is a grid to its end', async ({
  page,
  note,
}) => {
  const row = (text: (n: number) => string) =>
    `| ${Array.from({ length: 14 }, (_, n) => text(n)).join(' | ')} |`
  const body = Array.from({ length: 80 }, (_, r) => row((n) => `cell ${r}.${n}`))
  await note.open(
    lines(
      row((n) => `Column ${n}`),
      row(() => '---'),
      ...body,
    ),
  )
  await press(page, 'ControlOrMeta+End', '!')
  await expect(cell(page, 'cell 79.13!')).toBeInViewport({ ratio: 0.9 })
  expect(
    await page.locator('.cm-scroller').evaluate((box) => box.scrollWidth - box.clientWidth),
  ).toBe(0)
})

test('tables with CR LF, in a quote and with short rows are edited in place', async ({
  page,
  note,
}) => {
  await note.open('a | b\r\n--- | ---\r\none\r\n')
  await page.getByRole('cell').last().click()
  await press(page, 'x', 'Tab', 'y')
  await note.becomes('a | b\r\n--- | ---\r\n| one | x |\r\n| y |  |\r\n')
  await note.open('> | a | b |\n> | - | - |\n> | one | two |')
  await cell(page, 'two').click()
  await press(page, 'Enter', 'x')
  await note.becomes('> | a | b |\n> | - | - |\n> | one | two |\n> |  | x |')
})

test('a word is composed in an empty cell while another device types in the table', async ({
  page,
  note,
}) => {
  await note.open(fruit.replace('12', ''))
  await page.getByRole('cell').last().click()
  const keyboard = await page.context().newCDPSession(page)
  for (const text of ['に', 'にほ', 'にほん']) {
    await keyboard.send('Input.imeSetComposition', {
      text,
      selectionStart: text.length,
      selectionEnd: text.length,
    })
    await expect(page.getByRole('cell').last()).toContainText(text)
    await note.insertElsewhere('Pear', '+')
  }
  await keyboard.send('Input.insertText', { text: '日本' })
  await note.becomes(fruit.replace('12', '日本').replace('Pear', '+++Pear'))
})

test('two devices type in one table at once and lose nothing', ownWindow, async ({ browser }) => {
  const group = await startGroup(['Laptop', 'Desktop'])
  try {
    const { body } = await group.devices[0]!.call<{ id: string }>('POST', '/v1/notes', {
      body: `# Stock\n\n${fruit}\n`,
    })
    const pages = await Promise.all(
      group.devices.map(async (device) => {
        const page = await (await browser.newContext()).newPage()
        await page.goto(device.ready.open)
        await page.getByRole('option', { name: 'Stock' }).click()
        return page
      }),
    )
    const [one, two] = pages as [Page, Page]
    await cell(one, 'Apple').click()
    await cell(two, '3').click()
    await Promise.all(pages.map((page) => press(page, 'End')))
    await Promise.all([
      one.keyboard.type(' from the old orchard', { delay: 60 }),
      two.keyboard
        .type('.50 for each kilo', { delay: 60 })
        .then(() => press(two, 'Alt+Shift+ArrowDown', '9')),
    ])
    const both = fruit.replace(
      'Apple | 3 |',
      'Apple from the old orchard | 3.50 for each kilo |\n|  | 9 |',
    )
    for (const device of group.devices) {
      const read = async () => (await device.call('GET', `/v1/notes/${body.id}`)).body.body
      await expect.poll(read, { timeout: 90_000 }).toBe(`# Stock\n\n${both}\n`)
    }
    for (const page of pages) {
      await expect(page.getByRole('cell')).toHaveText([
        'Apple from the old orchard',
        '3.50 for each kilo',
        '',
        '9',
        'Pear',
        '12',
      ])
      await page.context().close()
    }
  } finally {
    await group.close()
  }
})
