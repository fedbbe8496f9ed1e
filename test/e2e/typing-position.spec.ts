/** Where typed text goes: over a long selection, in a note that opens, after Rename, and in today's note. */
import { expect, type Page } from '@playwright/test'
import { ownWindow, shareWindow } from './support/device-fixture.ts'
import { press, test } from './support/open-note.ts'

shareWindow()

const properties = '---\nauthor: Ann\n---\n'
const long = Array.from({ length: 150 }, (_, n) => `Paragraph ${n} of a *long* note.`).join('\n\n')

for (const [name, kept, text] of [
  ['properties', properties, long],
  ['properties and a hidden title', properties, `\n# Wise\n\n${long}`],
  ['a table at the start', '', `| a | b |\n|---|---|\n| 1 | 2 |\n\n${long}`],
] as const) {
  test(`Select all takes exactly the text of a long note with ${name}`, async ({ page, note }) => {
    await note.open(kept + text)
    const session = await page.context().newCDPSession(page)
    const compose = async (): Promise<void> => {
      for (const part of ['に', 'にほ']) {
        const at = { selectionStart: part.length, selectionEnd: part.length }
        await session.send('Input.imeSetComposition', { text: part, ...at })
      }
      await session.send('Input.insertText', { text: '日本' })
    }
    for (const [act, result] of [
      [() => press(page, 'ControlOrMeta+x'), ''],
      [() => page.keyboard.type('oops'), 'oops'],
      [() => press(page, 'Backspace'), ''],
      [() => press(page, 'ControlOrMeta+v'), text],
      [compose, '日本'],
    ] as const) {
      await press(page, 'ControlOrMeta+End')
      await page.keyboard.type(result === text ? ' more' : '')
      await expect(page.getByText('Paragraph 149')).toBeInViewport()
      await press(page, 'ControlOrMeta+a')
      await act()
      await note.becomes(kept + result)
      if (result === text || act === compose) continue
      await press(page, 'ControlOrMeta+a', 'ControlOrMeta+v')
      await note.becomes(kept + text)
    }
  })
}

test('the cursor stays in sight when the text above it changes twice between two frames', async ({
  page,
  note,
}) => {
  await note.open(properties + long)
  await press(page, 'ControlOrMeta+End')
  const last = page.getByText('Paragraph 149')
  await expect(last).toBeInViewport()
  const resume = await page.evaluateHandle(async () => {
    const request = window.requestAnimationFrame
    await new Promise(request)
    const held: FrameRequestCallback[] = []
    window.requestAnimationFrame = (callback) => 1e9 + held.push(callback)
    return async () => {
      window.requestAnimationFrame = request
      for (const callback of held) request(callback)
      await new Promise(request)
    }
  })
  await note.insertElsewhere('Paragraph 3 ', 'More\n\n'.repeat(10))
  await note.insertElsewhere('Paragraph 148', 'First ')
  await expect(page.getByText('First Paragraph 148')).toBeAttached()
  await note.insertElsewhere('Paragraph 149', 'Second ')
  await expect(last).toContainText('Second')
  await resume.evaluate((run) => run())
  await expect(last).toBeInViewport()
})

test('a note opens below its title, also if it has no line there', async ({
  page,
  device,
  note,
}) => {
  const anna = await device.add({ body: 'Anna\nBirthday in May.', age: 5 })
  const goTo = async (title: string): Promise<void> => {
    await press(page, 'ControlOrMeta+p')
    await page.keyboard.type(`${title}\n`)
  }
  await note.open('Ask [[Anna]]')
  await expect(page.locator('.title-line')).toHaveText('Ask Anna')
  await goTo('Anna')
  await page.keyboard.type('Call her. ')
  await expect.poll(() => device.text(anna)).toBe('Anna\nCall her. Birthday in May.')
  expect(await note.text()).toBe('Ask [[Anna]]')
  await goTo('Ask')
  await page.keyboard.type('Soon')
  await note.becomes('Ask [[Anna]]\nSoon')

  await note.open('Ben')
  await press(page, 'ArrowDown', 'ControlOrMeta+b', 'x')
  await note.becomes('Ben\n**x**')
  await note.open('Ken')
  const session = await page.context().newCDPSession(page)
  for (const text of ['に', 'にほ']) {
    const at = { selectionStart: text.length, selectionEnd: text.length }
    await session.send('Input.imeSetComposition', { text, ...at })
  }
  await session.send('Input.insertText', { text: '日本' })
  await note.becomes('Ken\n日本')
  await note.open('Cy')
  await press(page, 'Backspace', 'd')
  await note.becomes('Cyd')
})

test('Enter ends Rename in the first line, and changes no text', async ({ page, note }) => {
  await note.open('Pasta\n- lemons')
  await press(page, 'F2', 'Enter', '2', 'Space')
  await note.becomes('Pasta\n- 2 lemons')
  await press(page, 'F2')
  await page.keyboard.type('Rice\n1')
  await note.becomes('Rice\n- 12 lemons')
  await press(page, 'ControlOrMeta+Home', 'End', 'Enter')
  await note.becomes('Rice\n\n- 12 lemons')
  await press(page, 'ControlOrMeta+a', 'A', 'F2', 'Enter', 'b')
  await note.becomes('A\nb')
})

test('Rename in the first line keeps every key to the title', async ({ page, note }) => {
  await note.open('# Pasta\n\nlemons')
  await press(page, 'F2', 'ControlOrMeta+a')
  await page.keyboard.type('Rice\n')
  await note.becomes('# Rice\n\nlemons')
  await press(page, 'F2', 'End', 'Delete', 'Delete', 'Home', 'Backspace', 'Backspace')
  await press(page, 'ControlOrMeta+Shift+End')
  await page.keyboard.insertText('Pea\nsoup')
  await press(page, 'Enter')
  await note.becomes('# Pea soup\n\nlemons')
  await press(page, 'ControlOrMeta+End', 'F2', 'x', 'Escape', '!')
  await note.becomes('# Pea soup\n\nlemons!')
  await press(page, 'F2', 'Backspace', 'Enter', 'a')
  await note.becomes('# Pea soup\na\nlemons!')
})

test('Enter ends Rename below the underline of a heading', async ({ page, note }) => {
  await note.open('Pasta\n=====\nlemons')
  await press(page, 'F2', 'Enter', '2', 'Space')
  await note.becomes('Pasta\n=====\n2 lemons')
})

test('words never go in front of a code fence that follows the title', async ({ page, note }) => {
  const code = '```js\nrun()\n```\n'
  for (const head of ['Pasta\n', `${properties}# Pasta\n`]) {
    await note.open(head + code)
    await press(page, 'F2')
    await page.keyboard.type('Rice\nBoil')
    await note.becomes(`${head.replace('Pasta', 'Rice')}Boil\n${code}`)
  }
  await note.open(`${properties}# Soup\n${code}`)
  await page.keyboard.type('Stir')
  await note.becomes(`${properties}# Soup\nStir\n${code}`)
})

test('back in a note that has only a title and properties, words go below the title', async ({
  page,
  note,
}) => {
  await note.open(`${properties}Tile`)
  await press(page, 'End', 's')
  await note.becomes(`${properties}Tiles`)
  await press(page, 'Alt+n')
  await expect(page.getByRole('button', { name: 'Add property' })).toHaveCount(0)
  await press(page, 'ControlOrMeta+p')
  await page.keyboard.type('Tiles\n')
  await expect(page.getByLabel('Title', { exact: true })).toHaveValue('Tiles')
  await page.keyboard.type('Open')
  await note.becomes(`${properties}Tiles\nOpen`)
})

/** From the cursor to the editor's bottom edge, in pixels. */
function roomBelowCursor(page: Page): Promise<number> {
  return page.locator('.cm-scroller').evaluate((scroller) => {
    const cursor = scroller.querySelector('.cm-cursor')?.getBoundingClientRect()
    return scroller.getBoundingClientRect().bottom - (cursor?.bottom ?? Number.POSITIVE_INFINITY)
  })
}

test('going to the start of a long note shows its title above the properties', async ({
  page,
  note,
}) => {
  await note.open(`${properties}Wise\n${long}`)
  const title = page.getByLabel('Title', { exact: true })
  await press(page, 'ControlOrMeta+End')
  await expect(title).not.toBeInViewport()
  await press(page, 'ControlOrMeta+Home')
  await expect(title).toBeInViewport()
})

test('the line being typed keeps room below it', async ({ page, note }) => {
  await note.open(long)
  await press(page, 'ControlOrMeta+End')
  await page.keyboard.type('\n\n\n\nMore')
  await note.becomes(`${long}\n\n\n\nMore`)
  await expect.poll(() => roomBelowCursor(page)).toBeGreaterThan(60)
})

test('the cursor stays in sight below an embed that was just typed, until the user scrolls', async ({
  page,
  device,
  note,
}) => {
  await device.add({ title: 'Chapter', body: long })
  await note.open('Book\n\n![[Chapter]]')
  await press(page, 'ControlOrMeta+End', 'Enter')
  await note.becomes('Book\n\n![[Chapter]]\n')
  await expect(page.locator('.note-embed')).toContainText('Paragraph 149')
  await expect(page.locator('.cm-cursor')).toBeInViewport()
  // As when a diagram within it has been drawn.
  const grow = (height: string) =>
    page.locator('.note-embed .linked-body').evaluate((body, height) => {
      body.style.paddingBottom = height
      return new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))
    }, height)
  await grow('2000px')
  await expect(page.locator('.cm-cursor')).toBeInViewport()
  const first = page.locator('.note-embed').getByText('Paragraph 0 ')
  await page.locator('.cm-scroller').hover()
  await page.mouse.wheel(0, -100_000)
  await expect(first).toBeInViewport()
  await grow('4000px')
  await expect(first).toBeInViewport()
})

test(
  'today’s note opens with its cursor in view below queries',
  ownWindow,
  async ({ page, device }) => {
    const query = '```dataview\nLIST\n```\n\n'
    await device.addAll(Array.from({ length: 15 }, (_, n) => ({ body: `Errand ${n}` })))
    await device.add({ title: 'Daily', notebook: 'Templates', body: `${query}${query}## Notes\n` })
    await page.goto(device.open)
    await expect(page.locator('.cm-content')).toBeVisible()
    await press(page, 'ControlOrMeta+Shift+d')
    await expect(page.getByLabel('Title', { exact: true })).toHaveValue(/^\d{4}-/)
    const scroller = page.locator('.cm-scroller')
    await expect.poll(() => scroller.evaluate((each) => each.scrollTop)).toBeGreaterThan(300)
    await expect.poll(() => roomBelowCursor(page)).toBeGreaterThan(60)
    await expect(page.locator('.cm-cursor')).toBeInViewport()
    await scroller.evaluate((each) => each.scrollTo(0, 0))
    await expect(page.getByLabel('Title', { exact: true })).toBeInViewport()
  },
)

test('Enter breaks the first line again after a click has ended Rename', async ({ page, note }) => {
  await note.open('Pasta\nlemons')
  await press(page, 'F2', 'A')
  await page.getByText('lemons', { exact: true }).last().click()
  await note.becomes('A\nlemons')
  await page.locator('.title-line').click()
  await press(page, 'End', 'Enter', 'b')
  await note.becomes('A\nb\nlemons')
})

test('Rename edits the first line of a note that takes its title from it', async ({
  page,
  note,
}) => {
  await note.open('# Lemon pasta\n\nServes 2')
  await press(page, 'ControlOrMeta+End', 'F2')
  await page.keyboard.type('Lime rice\n')
  await note.becomes('# Lime rice\n\nServes 2')
  await page.getByRole('option', { name: /^Lime/ }).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Rename this note' }).click()
  await expect(page.getByLabel('Title', { exact: true })).toBeFocused()
  await page.keyboard.type('Stew\n')
  await note.becomes('# Stew\n\nServes 2')
  await page.getByRole('button', { name: 'Reading view' }).click()
  await press(page, 'F2')
  await expect(page.getByLabel('Title', { exact: true })).toBeFocused()
  await page.keyboard.type('Soup\n')
  await note.becomes('# Soup\n\nServes 2')
  await note.insertElsewhere('Soup', '[Pea](https://example.org) ')
  await expect(page.getByLabel('Title', { exact: true })).toHaveValue(/Pea/)
  await press(page, 'F2')
  await expect(page.getByLabel('Title', { exact: true })).toBeFocused()
  await press(page, 'ControlOrMeta+End', 's', 'Enter')
  await note.becomes('# [Pea](https://example.org) Soups\n\nServes 2')
})

test(
  'typing in today’s note starts below the template’s embed',
  ownWindow,
  async ({ page, device }) => {
    const template = '## Notes\n\n![[Daily.base]]'
    await device.add({ title: 'Daily', notebook: 'Templates', body: template })
    await page.goto(device.open)
    await expect(page.locator('.cm-content')).toBeVisible()
    await press(page, 'ControlOrMeta+Shift+d')
    await expect(page.getByLabel('Title', { exact: true })).toHaveValue(/^\d{4}-/)
    await expect(page.locator('.cm-content')).toBeFocused()
    const id = /note=([^&]+)/.exec(page.url())?.[1] ?? ''
    expect(await device.text(id)).toBe(template)
    await page.keyboard.type('Long day. Yes')
    await expect.poll(() => device.text(id)).toBe(`${template}\nLong day. Yes`)
  },
)

test('the fold arrow is not drawn over a heading’s marks', async ({ page, note }) => {
  await page.setViewportSize({ width: 1280, height: 800 })
  await note.open('Plan\n\n## Actions\nSend the deck')
  const arrow = page.getByRole('button', { name: 'Fold', exact: true })
  await page.getByText('Actions', { exact: true }).hover()
  await expect(arrow).toHaveCSS('opacity', '1')
  await page.getByText('Actions', { exact: true }).click()
  await expect(arrow).toHaveCSS('opacity', '0')
  await arrow.hover()
  await expect(arrow).toHaveCSS('opacity', '1')
  await arrow.click()
  await expect(page.locator('.cm-content')).not.toContainText('Send the deck')
})
