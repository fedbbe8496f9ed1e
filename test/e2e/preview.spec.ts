/** Each construct of the dialect: with the cursor outside, with the cursor inside, and under a click. */
import { expect } from '@playwright/test'
import { formulaLengthMax } from '../../src-renderer/editor/preview/render-math.ts'
import { AxeBuilder } from './support/axe.ts'
import { ownWindow, shareWindow } from './support/device-fixture.ts'
import { svgPicture, test } from './support/editor-page.ts'
import { everyConstruct } from './support/sample-notes.ts'

shareWindow()

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

const fence = '```'

test('marks of headings, emphasis, escapes and comments show only at the cursor', async ({
  editor,
  page,
}) => {
  const body =
    'Start\n\n## Plan\n\nSome **bold** and *slanted* ~~gone~~ `code` here\n\nA \\*star &copy; %%aside%% <!--hint--> <u>under</u> end'
  await editor.open(body)
  await editor.expectLine('Plan', 'Plan')
  await editor.expectLine('Some', 'Some bold and slanted gone code here')
  await editor.expectLine('hint', 'A *star © aside hint under end')
  await expect(editor.content.getByText('bold')).toHaveCSS('font-weight', '680')
  await expect(page.locator('.cm-content u')).toHaveText('under')
  await editor.click('Plan')
  await editor.expectLine('Plan', '## Plan')
  await editor.click('bold')
  await editor.expectLine('Some', 'Some **bold** and slanted gone code here')
  await editor.click('code')
  await editor.expectLine('Some', 'Some bold and slanted gone `code` here')
  await editor.click('aside')
  await editor.expectLine('hint', 'A *star © %%aside%% hint under end')
  await editor.click('under')
  await editor.expectLine('hint', 'A *star © aside hint <u>under</u> end')
  await editor.press('Home', 'ArrowRight', 'ArrowRight')
  await editor.expectLine('hint', 'A \\*star © aside hint under end')
  await editor.content.blur()
  await editor.expectLine('hint', 'A *star © aside hint under end')
  expect(await editor.saved()).toBe(body)
})

test('a swatch recolors a highlight, and a button copies code', async ({ editor, page }) => {
  await editor.open(`Start ==🟢green== end\n\n> ${fence}js\n> let a = 1\n>   a += 2\n> ${fence}\n`)
  await editor.expectLine('Start', 'Start green end')
  await expect(page.locator('.md-highlight-green')).toHaveText('green')
  await editor.click('green')
  await page.getByRole('button', { name: 'Highlight color' }).click()
  await page.getByRole('button', { name: 'Red', exact: true }).click()
  await expect.poll(editor.saved).toContain('Start ==🔴green== end')
  await page.getByRole('button', { name: 'Highlight color' }).click()
  await page.getByRole('button', { name: 'Yellow' }).click()
  await expect.poll(editor.saved).toContain('Start ==green== end')

  await editor.expectLine('js', 'js')
  await expect(page.locator('.code-word')).toHaveText('let')
  const copy = page.getByRole('button', { name: 'Copy code' })
  // The button confirms only briefly, so the page records its labels.
  const labels = await copy.evaluateHandle((button) => {
    const shown: (string | null)[] = []
    new MutationObserver(() => {
      if (button.checkVisibility({ visibilityProperty: true })) shown.push(button.ariaLabel)
    }).observe(button, { attributeFilter: ['aria-label'] })
    return shown
  })
  await copy.click()
  await expect.poll(() => labels.jsonValue()).toContain('Copied')
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('let a = 1\n  a += 2')
  await editor.click('let')
  await editor.expectLine('js', `${fence}js`)
})

test('lists have hanging indents, checkboxes tick, and quotes and rules show their marks at the cursor', async ({
  editor,
  page,
}) => {
  const long = `${'many words '.repeat(12)}last`
  await editor.open(
    `Start\n\n- First ${long}\n- [ ] Milk\n- [x] Eggs\n- [?] Tea\n\n1) Only\n\n> Quoted\n\n---\n\nEnd`,
  )
  await editor.expectLine('First', `First ${long}`)
  await editor.expectLine('Only', '1) Only')
  await editor.expectLine('Quoted', 'Quoted')
  const textEdge = await editor
    .line('First')
    .evaluate(
      (line) =>
        line.getBoundingClientRect().x + Number.parseFloat(getComputedStyle(line).paddingLeft),
    )
  for (const words of ['First', 'Milk', 'Only']) {
    expect(Math.abs((await editor.boxOf(words)).x - textEdge)).toBeLessThan(1)
  }
  const box = (name: string) => page.getByRole('checkbox', { name })
  await expect(box('Tea')).not.toBeChecked()
  for (const name of ['Milk', 'Eggs', 'Tea']) await box(name).click()
  await expect.poll(editor.saved).toContain('- [x] Milk\n- [ ] Eggs\n- [x] Tea')
  await expect(box('Milk')).toBeChecked()
  await editor.click('Milk')
  await expect(box('Milk')).toBeVisible()
  await editor.press('Home', 'Home')
  await editor.expectLine('Milk', '- [x] Milk')
  await editor.click('Quoted')
  await editor.expectLine('Quoted', '> Quoted')
  await page.locator('.md-rule').click()
  await editor.expectLine('---', '---')
})

test('a callout folds by its arrow and opens for the cursor, and its text stays as it is', async ({
  editor,
  page,
}) => {
  const body = 'Start\n\n> [!tip]- Folded\n> Secret\n\n> [!odd]+\n> Shown\n\nEnd'
  await editor.open(body)
  await expect(editor.content).not.toContainText('Secret')
  await editor.expectLine('Odd', 'Odd')
  await expect(editor.line('Shown')).toHaveAttribute('style', /--callout-note/)
  await page.getByRole('button', { name: 'Expand callout' }).click()
  await editor.click('Secret')
  await editor.expectLine('Secret', '> Secret')
  await expect(editor.line('Secret')).toHaveClass(/md-callout/)
  await page.getByRole('button', { name: 'Collapse callout' }).first().click()
  await expect(editor.content).not.toContainText('Secret')
  await editor.expectLine('Folded', '> [!tip]- Folded')
  await editor.press('ArrowRight')
  await expect(editor.content).toContainText('Secret')
  await editor.enter('Home')
  await page.getByRole('button', { name: 'Collapse callout' }).click()
  await page.keyboard.type('Moved ')
  await expect.poll(editor.saved).toBe(`Moved ${body}`)
  await expect(editor.content).not.toContainText('Shown')
})

test('links show their label and open by a click or by keyboard', async ({ editor, page }) => {
  await editor.open(
    'See [[Plan#Goals|the plan]], [[Plan#Goals]], [site](https://a.example/x), [ref][1], [sic], <https://c.example> and www.d.example #a/b ^id\n\n[1]: https://b.example',
  )
  const expected = (site: string) =>
    `See the plan, Plan › Goals, ${site}, ref, [sic], https://c.example and www.d.example #a/b ^id`
  await editor.expectLine('See', expected('site'))
  const expectDialog = async (address: string): Promise<void> => {
    await expect(page.getByRole('dialog', { name: 'Open this link?' })).toContainText(address)
    await editor.press('Escape')
  }
  const addresses = {
    site: 'https://a.example/x',
    ref: 'https://b.example',
    'c.example': 'https://c.example',
    'www.d': 'https://www.d.example',
  }
  for (const [name, address] of Object.entries(addresses)) {
    await editor.content.getByRole('link', { name }).click()
    await expectDialog(address)
  }
  await editor.content.getByRole('link', { name: 'site' }).click({ modifiers: ['Alt'] })
  await editor.expectLine('See', expected('[site](https://a.example/x)'))
  await editor.press('Alt+Enter')
  await expectDialog('https://a.example/x')
  await editor.content.getByRole('link', { name: 'the plan' }).click({ modifiers: ['Alt'] })
  await expect(editor.line('See')).toContainText('See [[Plan#Goals|the plan]], Plan › Goals')
  await editor.content.getByRole('link', { name: '^id' }).click()
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain('#^id]]')
  await editor.content.getByRole('link', { name: '#a/b' }).click()
  await expect(page.locator('[data-pane="list"]').getByRole('heading')).toContainText('a/b')
})

test('a picture is selected by the arrow keys and shows its source on Enter; other files are cards', async ({
  editor,
  page,
}) => {
  const files = {
    'icon.svg': svgPicture(16, 16),
    'big one.svg': svgPicture(600, 200),
    'a.pdf': '%PDF-',
    'a.canvas': '{}',
  }
  const body =
    'Press ![[icon.svg]] then go\n\n[[a.pdf#page=3]]\n![[a.canvas]]\n<p align="center"><img src="icon.svg" alt="inner"></p>\n\n![Big|300](big one.svg)'
  await editor.open(body, files)
  const icon = page.getByRole('img', { name: 'icon.svg' })
  const big = page.getByRole('img', { name: 'Big' })
  await expect(icon).toHaveJSProperty('naturalWidth', 16)
  await expect(big).toHaveJSProperty('width', 300)
  await expect(page.getByRole('img', { name: 'inner' })).toHaveJSProperty('naturalWidth', 16)
  expect((await editor.boxOf('then')).y).toBe((await editor.boxOf('Press')).y)
  await expect(editor.line('a.pdf')).toHaveText('a.pdf › page 3')
  await expect(editor.line('a.pdf').getByRole('button', { name: 'Save a.pdf' })).toBeVisible()
  const saving = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save a.canvas' }).click()
  expect((await saving).suggestedFilename()).toBe('a.canvas')
  await page.emulateMedia({ colorScheme: 'dark' })
  await expect(big).toHaveCSS('background-color', 'rgb(233, 229, 220)')

  await editor.enter('End')
  await expect(editor.content).not.toContainText('![Big')
  await editor.press('ArrowLeft')
  await expect(big).toHaveCSS('outline-style', 'solid')
  await editor.press('Enter')
  await expect(editor.content).toContainText('![Big|300](big one.svg)')
  await expect(big).toBeVisible()
  await page.getByRole('slider').last().press('ArrowRight')
  await expect.poll(editor.saved).toContain('![Big|320](big one.svg)')
  await editor.enter('End')
  await editor.press('Backspace')
  await expect(big).toHaveCSS('outline-style', 'solid')
  await editor.press('Backspace')
  await expect.poll(editor.saved).toBe(body.replace('![Big|300](big one.svg)', ''))
})

test(
  'formulas and diagrams load on first use, and show source and preview under the cursor',
  ownWindow,
  async ({ editor, page }) => {
    const loaded: string[] = []
    page.on('request', (request) => loaded.push(request.url()))
    await editor.open('It costs $5 or $6.\n\n')
    expect(loaded.filter((address) => /katex|mermaid|diagram|purify/i.test(address))).toEqual([])
    await editor.enter('End')
    await page.keyboard.insertText(
      `Sum $\\vec{a}+b$ here\n\n$$\nx^2\n$$\n\n${fence}mermaid\npie\n"Rye": 1\n${fence}\n\nEnd`,
    )
    await expect(page.locator('.katex')).toHaveCount(2)
    await editor.expectLine('costs', 'It costs $5 or $6.')
    await expect(editor.content).not.toContainText('$$')
    const diagram = page.getByRole('img', { name: /^Diagram/ })
    await expect
      .poll(() => diagram.evaluate((picture: HTMLImageElement) => picture.naturalWidth))
      .toBeGreaterThan(50)
    await page.locator('.md-formula').first().click()
    await expect(editor.line('Sum')).toContainText('$\\vec{a}+b$')
    await expect(page.locator('.md-preview .katex')).toBeVisible()
    await page.locator('.md-formula.md-block').click()
    await page.keyboard.type('+y')
    await expect.poll(editor.saved).toContain('$$\nx^2+y\n$$')
    await expect(page.locator('.md-preview annotation')).toHaveText('x^2+y')
    await diagram.click()
    await page.keyboard.type(' title Flour')
    await expect.poll(editor.saved).toContain('pie title Flour\n')
    await expect(diagram).toHaveAttribute('src', /Flour/)
  },
)

test('formulas below the screen are drawn without scrolling, and a wide one scrolls sideways', async ({
  editor,
  page,
}) => {
  // In a taller window, the part of the note that the editor draws may end at the screen's edge.
  await page.setViewportSize({ width: 1280, height: 450 })
  const sums = Array.from({ length: 14 }, (_, at) => `$$\n\\sum_{i=0}^{${at}} i\n$$\n\n`).join('')
  await editor.open(`Top\n\n$$\n${'a+'.repeat(90)}z\n$$\n\n${sums}End`)
  const formulas = page.locator('.md-formula')
  await expect(formulas.last()).not.toBeInViewport()
  await expect(page.locator('.md-formula:not(:has(.katex))')).toHaveCount(0)
  await expect(formulas.first()).toHaveAttribute('tabindex', '0')
  expect(
    await formulas.first().evaluate((box) => box.scrollWidth / box.clientWidth),
  ).toBeGreaterThan(2)
  await editor.content.press('ControlOrMeta+End')
  await expect(editor.line('End')).toBeInViewport()
})

test('bad math, a bad diagram and unsafe HTML show their source and leave the note whole', async ({
  editor,
  page,
}) => {
  const formula = (length: number) =>
    `$$\n${`${' '.repeat(999)}%\n`.repeat(8).padEnd(length, 'x')}\n$$`
  const html =
    '<div style="position:fixed;color:teal" onclick="document.title=1">Kept<script>document.title=1</script><style>*{display:none}</style><img src="https://pictures.invalid/a.png"><a href="javascript:document.title=1">Bad link</a></div>'
  await editor.open(
    `$\\frac{1$ after\n\n${fence}mermaid\nnonsense\n${fence}\n\n${html}\n\n<iframe src="https://frames.invalid"></iframe>\n\n<iframe src="page.html"></iframe>\n\n<details><summary>More</summary>Inside</details>\n\n${formula(formulaLengthMax)}\n\n${formula(formulaLengthMax + 1)}\n\nEnd`,
  )
  await expect(editor.line('after')).toContainText(/\$\\frac\{1\$Invalid formula: .* after/)
  await expect(page.locator('.md-diagram')).toContainText(/nonsenseInvalid diagram/)
  const htmlBlock = page.locator('.md-html > div')
  await expect(htmlBlock).toHaveCSS('color', 'rgb(0, 128, 128)')
  await expect(htmlBlock).toHaveCSS('position', 'static')
  await expect(htmlBlock).toContainText('connects to pictures.invalid')
  await expect(editor.content.locator('script, style, iframe, [onclick], [href]')).toHaveCount(0)
  await expect(editor.content.getByRole('link', { name: 'https://frames.invalid' })).toBeVisible()
  await expect(editor.content).toContainText('<iframe src="page.html"></iframe>')
  await expect(htmlBlock).toContainText('Bad link')
  await expect(htmlBlock.getByRole('link')).toHaveCount(0)
  await expect(page.locator('.md-html details')).toHaveJSProperty('open', false)
  await editor.content.getByText('More').click()
  await editor.content.getByText('Inside').click()
  await expect(editor.content).toContainText('<details><summary>')
  await page.locator('.katex-display').scrollIntoViewIfNeeded()
  await expect(page.getByText('This formula is too long to show.')).toHaveCount(1)
})

test('a bad diagram in an embedded note shows its source above the message', async ({
  editor,
  device,
  page,
}) => {
  await device.add({ title: 'Flow', body: `${fence}mermaid\nflowchart LR\nA --> -->[\n${fence}` })
  await editor.open('Start\n\n![[Flow]]\n\nEnd')
  const message = page.locator('.note-embed .md-error')
  await expect(message).toContainText('Invalid diagram')
  await expect(message).toHaveCSS('font-variant-ligatures', 'none')
  for (const part of [message, page.locator('.note-embed .md-error-source')]) {
    await expect(part).toHaveCSS('display', 'block')
    await expect(part).toHaveCSS('text-align', 'start')
  }
})

test('footnotes are numbered in order, show their text on hover, and jump both ways', async ({
  editor,
  page,
}) => {
  await editor.open(
    `Rye[^z] and wheat^[In *passing*.] and oats[^a].\n${'\nFiller\n'.repeat(60)}\n[^a]: About oats.\n[^z]: About **rye**.`,
  )
  await editor.expectLine('wheat', 'Rye1 and wheat2 and oats3.')
  const footnote = (name: string) => page.getByRole('link', { name, exact: true })
  await footnote('Footnote 2').hover()
  await expect(page.getByRole('tooltip')).toHaveText('In passing.')
  await footnote('Footnote 1').hover()
  await expect(page.getByRole('tooltip')).toHaveText('About rye.')
  await footnote('Footnote 1').click()
  await expect(editor.line('About rye')).toBeInViewport()
  await footnote('Back to footnote 3').click()
  await editor.expectLine('wheat', 'Rye1 and wheat2 and oats[^a].')
})

test('source mode and the reading view are one key away, and are remembered', async ({
  editor,
  page,
}) => {
  const body =
    '# Title\n\nSome **bold** %%private%% $x$ ^id\n\n%%\nlong secret\n%%\n\n- [ ] Milk\n\n[site](https://a.example)'
  await editor.device.add({ title: 'Other', body: 'An *other* note', age: 9 })
  await editor.open(body)
  await editor.enter('End')
  await editor.press('ControlOrMeta+Shift+E')
  await expect
    .poll(async () => (await page.locator('.cm-line').allTextContents()).join('\n'))
    .toBe(body)
  await editor.press('ControlOrMeta+e')
  await expect(page.getByRole('button', { name: 'Reading view' })).toHaveAttribute(
    'aria-pressed',
    'true',
  )
  await editor.click('bold')
  await expect(editor.content).not.toContainText(/private|secret|\^id|\*/)
  await page.keyboard.type('typed')
  await editor.press('Enter', 'Backspace', 'ControlOrMeta+b')
  await page.getByRole('checkbox', { name: 'Milk' }).press('Space')
  await expect.poll(editor.saved).toBe(body.replace('[ ]', '[x]'))
  await expect(page.getByRole('checkbox', { name: 'Milk' })).toBeFocused()
  await editor.press('Tab')
  await expect(page.getByRole('link', { name: 'site' })).toBeFocused()
  await editor.press('Enter')
  await expect(page.getByRole('dialog')).toContainText('a.example')
  await editor.press('Escape')
  await page.getByRole('option', { name: 'Other' }).click()
  await editor.expectLine('note', 'An other note')
  await expect(editor.content).toHaveAttribute('aria-readonly', 'true')
  await page.getByRole('button', { name: 'Reading view' }).click()
  await editor.expectLine('note', 'An *other* note')
  await editor.press('ControlOrMeta+Shift+E', 'ControlOrMeta+End')
  await page.keyboard.type('!')
  await editor.expectLine('note', 'An other note!')
})

test('a box in the trash does not tick', async ({ editor, page }) => {
  await editor.open('- [ ] Milk')
  await editor.device.trash(editor.id)
  await page
    .getByRole('navigation')
    .getByRole('button', { name: /^Trash/ })
    .click()
  await page.getByRole('option', { name: 'Sample' }).click()
  await expect(page.getByText('This note is in Trash.')).toBeVisible()
  await page.getByRole('checkbox').click()
  await expect(page.getByRole('checkbox')).not.toBeChecked()
  expect(await editor.saved()).toBe('- [ ] Milk')
})

test('axe finds no violation in any mode, light or dark', async ({ editor, page }) => {
  await page.setViewportSize({ width: 1440, height: 2600 })
  await editor.open(everyConstruct.replace('color: teal', 'font-style: italic'))
  await expect(page.getByRole('img', { name: /^Diagram/ })).toBeVisible()
  const rules = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']
  await editor.enter('End')
  for (const key of ['ControlOrMeta+e', 'ControlOrMeta+Shift+E', 'ControlOrMeta+Shift+E']) {
    await editor.press(key)
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
      const axe = new AxeBuilder({ page }).include('.editor')
      const { violations } = await (colorScheme === 'light'
        ? axe.withTags(rules)
        : axe.withRules('color-contrast')
      ).analyze()
      expect(violations.map(({ id, nodes }) => [id, nodes.map(({ html }) => html)])).toEqual([])
    }
  }
})
