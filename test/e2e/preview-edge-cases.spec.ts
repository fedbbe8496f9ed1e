/** Mistakes that other editors with a live preview have made. */
import { expect, type Page } from '@playwright/test'
import { shareWindow } from './support/device-fixture.ts'
import { svgPicture, test } from './support/editor-page.ts'

shareWindow()

const fence = '```'
const selected = (page: Page) => page.evaluate(() => getSelection()?.toString())
const nextFrames = (page: Page) =>
  page.evaluate(
    () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
  )

test('marks show when the mouse is released, so a click stays a click', async ({
  editor,
  page,
}) => {
  await editor.open('Start\n\nA ***~~==`ab`==~~*** and ***~~==one two three==~~***')
  await editor.pointAt('ab')
  await page.mouse.down()
  const { x, y, width, height } = await editor.boxOf('ab')
  await page.mouse.move(x + width / 2 + 1, y + height / 2)
  await nextFrames(page)
  await editor.expectLine('ab', 'A ab and one two three')
  await page.mouse.up()
  await expect(editor.line('ab')).toContainText('***~~==`ab`')
  await editor.expectCursor('a|b')

  await editor.click('Start')
  await editor.pointAt('two')
  for (const clickCount of [1, 2]) {
    await page.mouse.down({ clickCount })
    await page.mouse.up({ clickCount })
    await nextFrames(page)
  }
  expect(await selected(page)).toBe('two')
})

test('a drag that covers only hidden marks selects nothing', async ({ editor, page }) => {
  await editor.open('Start\n\nMMM**WWW** end')
  const { x, y, height } = await editor.boxOf('WWW')
  await page.mouse.move(x - 3, y + height / 2)
  await page.mouse.down()
  await page.mouse.move(x + 3, y + height / 2)
  await page.mouse.up()
  await page.keyboard.type('x')
  await expect.poll(editor.saved).toMatch(/MMM(x\*\*|\*\*x)WWW\*\* end/)
})

test('text that scrolls in while the mouse is down is drawn, and so is the end of a long note', async ({
  editor,
  page,
}) => {
  const paragraph = (at: number) =>
    `Part ${at} has **bold** words. ${'And *more* of them. '.repeat(10)}`
  await editor.open(
    `${Array.from({ length: 3_000 }, (_, at) => paragraph(at)).join('\n\n')}\n\n$$\nx^2\n$$\n\nThe **end**.`,
  )
  await editor.pointAt('Part 1 ')
  await page.mouse.down()
  await page.mouse.wheel(0, 6_000)
  await expect(editor.content).not.toContainText('Part 9 ')
  await expect(editor.content).not.toContainText('**')
  await page.mouse.up()
  // No key and no click from here on: only the parser's progress can cause the drawing.
  await expect(async () => {
    await page.locator('.cm-scroller').evaluate((each) => each.scrollTo(0, each.scrollHeight))
    await expect(editor.line(/^The /)).toBeInViewport({ timeout: 500 })
  }).toPass()
  await editor.expectLine('end', 'The end.')
  await expect(page.locator('.katex-display')).toBeVisible()
})

test('no line moves or changes its height when its marks show', async ({ editor, page }) => {
  const words = ['Heading', 'Small', 'Bullet', 'Task', 'Quote', 'Body', 'code']
  await page.setViewportSize({ width: 1280, height: 1000 })
  await editor.open(
    `Start\n# Heading\n#### Small\n- Bullet\n- [ ] Task\n\n> Quote\n\n> [!tip] Title\n> Body\n\n${fence}\ncode\n${fence}\n---\nA **b** \`c\` ==d== #e [[f]] g[^1] ^h\n\nEnd`,
  )
  await editor.enter('Home')
  await page.evaluate(() => document.fonts.ready)
  const boxes = () => Promise.all([...words, 'End'].map((each) => editor.boxOf(each)))
  const before = await boxes()
  const keys = [...Array(15).fill('ArrowDown'), ...Array(30).fill('ArrowRight')]
  for (const [step, key] of keys.entries()) {
    await editor.press(key)
    const now =
      key === 'ArrowDown' ? await boxes() : [...before.slice(0, -1), await editor.boxOf('End')]
    for (const [at, { x, y }] of now.entries()) {
      expect(
        Math.abs(y - (before[at]?.y ?? 0)),
        `${words[at] ?? 'End'} moved down at step ${step}`,
      ).toBeLessThan(0.6)
      expect(Math.abs(x - (before[at]?.x ?? 0)), `${words[at]} moved sideways`).toBeLessThan(1.5)
    }
  }
})

test('Japanese is composed beside marks and widgets, and a dead key too, while another device writes', async ({
  editor,
  page,
}) => {
  await editor.open('Top\n\n- [ ] \n\n- \n\n> \n\n## \n\n$x$\n\n**bold**\n\n==a==')
  const keyboard = await page.context().newCDPSession(page)
  const compose = async (parts: readonly string[], text: string): Promise<void> => {
    for (const part of parts) {
      const end = part.length
      await keyboard.send('Input.imeSetComposition', {
        text: part,
        selectionStart: end,
        selectionEnd: end,
      })
      await expect(editor.content).toContainText(part)
      if (part === parts[0]) await editor.device.changeElsewhere(editor.id, 0, 0, '*a* ')
    }
    await keyboard.send('Input.insertText', { text })
    await nextFrames(page)
  }
  await editor.enter('End')
  await editor.press('ArrowLeft', 'ArrowLeft')
  await compose(['´'], 'é')
  for (let line = 0; line < 6; line++) {
    await editor.press('ArrowUp', 'ArrowUp', 'End')
    await compose(['に', 'にほ', 'にほん'], '日本')
  }
  await expect
    .poll(editor.saved)
    .toBe(
      `${'*a* '.repeat(7)}Top\n\n- [ ] 日本\n\n- 日本\n\n> 日本\n\n## 日本\n\n$x$日本\n\n**bold**日本\n\n==aé==`,
    )
  await editor.expectLine('Top', `${'a '.repeat(7)}Top`)
})

test('Arabic lines run from right to left whatever marks precede them, also beside a remote writer', async ({
  editor,
  page,
}) => {
  await editor.open('Top\n\n> [!note] ملاحظة\n\n- [x] مهمة **مع** Quire هنا\n- [ ] ')
  for (const words of ['ملاحظة', 'مهمة'])
    await expect(editor.line(words)).toHaveCSS('direction', 'rtl')
  const box = await page.getByRole('checkbox').first().boundingBox()
  expect(box?.x).toBeGreaterThan((await editor.boxOf('مهمة')).x)
  await editor.enter('End')
  for (const letter of 'خبز') {
    await page.keyboard.insertText(letter)
    await editor.device.changeElsewhere(editor.id, 0, 0, 'و')
  }
  await expect.poll(editor.saved).toMatch(/^وووTop\n[\s\S]*- \[ \] خبز$/)
  await editor.click('Quire')
  await editor.press('End')
  await editor.expectCursor('هنا|\n')
  await editor.press('Home')
  await editor.expectCursor('\n- [x] |')
  await editor.press('Home')
  await editor.expectCursor('\n|- [x]')
})

test('arrow keys enter a block at its near edge, and walk through a label', async ({
  editor,
  page,
}) => {
  await editor.open(
    `Above\n$$\nx^2\n$$\nBetween\n${fence}mermaid\npie\n${fence}\nBelow [[Note|label]]`,
  )
  await expect(page.locator('.katex')).toBeVisible()
  await editor.enter('Home')
  await editor.press('ArrowDown', 'ArrowDown')
  await editor.expectCursor('$$\n|x^2')
  await editor.enter('End')
  await editor.press('ArrowLeft', 'ArrowLeft', 'ArrowLeft')
  await editor.expectCursor('labe|l]]')
  await editor.press('Home', 'ArrowUp', 'ArrowUp')
  await editor.expectCursor('pie|\n')
  await editor.click('Between')
  await editor.press('ArrowUp', 'ArrowUp', 'End')
  await editor.expectCursor('x^2|\n')
})

test('a click below widgets lands in its line, and a box ticks its own task after edits above', async ({
  editor,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 1200 })
  const widgets = `$$\n\\sum_1^n x\n$$\n\n<div><h2>Head</h2><p>Text</p></div>\n\n![](a.svg)\n\n> [!note]- Folded\n> x\n\n`
  await editor.open(`Start\n\n${widgets.repeat(2)}one\nabcd\ntwo\n\n- [ ] Same\n- [ ] Same`, {
    'a.svg': svgPicture(200, 80),
  })
  await expect(page.locator('.katex-display')).toHaveCount(2)
  await expect(page.locator('.md-html h2')).toHaveCount(2)
  await expect(page.getByRole('img', { name: 'a.svg' }).last()).toHaveJSProperty(
    'naturalWidth',
    200,
  )
  await editor.click('bc')
  await editor.expectCursor('ab|cd')
  await editor.enter('Home')
  await page.keyboard.type('Mine ')
  await expect.poll(editor.saved).toContain('Mine Start')
  await editor.device.changeElsewhere(editor.id, 0, 0, 'Theirs ')
  await expect(editor.content).toContainText('Theirs')
  const before = await editor.saved()
  await page.getByRole('checkbox').last().click()
  await expect.poll(editor.saved).toBe(before.replace(/\[ \] Same$/, '[x] Same'))
})

test('scrolling up past pictures and formulas moves the text by just the distance scrolled', async ({
  editor,
  page,
}) => {
  const parts = Array.from(
    { length: 24 },
    (_, at) => `Part ${at}.\n\n![](${at}.svg)\n\n$$\n\\frac{${at}}{\\frac12}\n$$`,
  )
  const files = Object.fromEntries(
    parts.map((_, at) => [`${at}.svg`, svgPicture(300, 120 + 9 * at)]),
  )
  await editor.open(`${parts.join('\n\n')}\n\nEnd`, files)
  await editor.enter('End')
  await expect(page.getByRole('img', { name: '23.svg' })).toHaveJSProperty('naturalWidth', 300)
  await page.mouse.move(900, 400)
  const settled = async (): Promise<void> => {
    await page.waitForFunction(
      () =>
        !document.querySelector('.file-pending') &&
        [...document.images].every((each) => each.complete),
    )
    await nextFrames(page)
  }
  // One notch of a wheel.
  const step = 120
  for (let turn = 0; turn < 24; turn++) {
    await settled()
    const topmost = await page
      .locator('.cm-line', { hasText: /^Part/ })
      .evaluateAll(
        (lines) => lines.find((line) => line.getBoundingClientRect().y > 80)?.textContent ?? '',
      )
    const { y } = await editor.boxOf(topmost)
    await page.mouse.wheel(0, -step)
    await expect
      .poll(async () => {
        await settled()
        return Math.abs((await editor.boxOf(topmost)).y - y - step)
      })
      .toBeLessThan(3)
  }
})

test('a comment over several paragraphs is dimmed while it has both signs', async ({
  editor,
  page,
}) => {
  await editor.open('Kept. %% Ask her.\n\nShe is slow. ')
  const dimmed = editor.content.locator('.md-comment')
  await editor.click('slow')
  await page.keyboard.press('End')
  await expect(dimmed).toHaveCount(0)
  await page.keyboard.type('%%')
  await expect(dimmed).toHaveText(['%% Ask her.', 'She is slow. %%'])
  await page.keyboard.press('ControlOrMeta+/')
  await expect(dimmed).toHaveCount(0)
  await expect.poll(editor.saved).toContain('Kept. Ask her.\n\nShe is slow.')
})
