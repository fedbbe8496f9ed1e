/** A click, a tap or an arrow key that lands behind a line's hidden marks. ../renderer/editor/line-edges.test.ts has all constructs. */
import { expect, type Page } from '@playwright/test'
import { press, test } from './support/open-note.ts'

test.use({ hasTouch: true })

const lines = ['see [[Anna]]', '- buy **milk**', 'run `make`', 'read [this](https://example.org)']

async function blankSpaceOf(page: Page, selector: string, hasText: string) {
  const { x, y, width, height } = (await page.locator(selector, { hasText }).boundingBox())!
  return [x + width - 12, y + height / 2] as const
}

for (const way of ['click', 'tap']) {
  test(`a ${way} behind a line or in a cell types behind its marks`, async ({ page, note }) => {
    const table = (cell: string) => `| A long heading of a column |\n|---|\n| ${cell} |\n`
    const pointAt = async (selector: string, word: string) => {
      const point = await blankSpaceOf(page, selector, word)
      await (way === 'tap' ? page.touchscreen.tap(...point) : page.mouse.click(...point))
    }
    await note.open(['Plans', ...lines, table('[[Ben]]')].join('\n\n'))
    for (const word of ['Anna', 'milk', 'make', 'this']) {
      await pointAt('.cm-line', word)
      await page.keyboard.type(' x')
    }
    await pointAt('.grid-cell', 'Ben')
    await page.keyboard.type('!')
    await note.becomes(
      ['Plans', ...lines.map((line) => `${line} x`), table('[[Ben]]!')].join('\n\n'),
    )
  })
}

test('a click behind a heading types before its closing hashes', async ({ page, note }) => {
  await note.open('Plans\n\n## Roof ##\n\nTiles')
  await page.mouse.click(...(await blankSpaceOf(page, '.cm-line', 'Roof')))
  await page.keyboard.type('s')
  await note.becomes('Plans\n\n## Roofs ##\n\nTiles')
})

test('Enter and arrow keys keep a link whole, and a click on a bold word’s end continues it', async ({
  page,
  note,
}) => {
  await note.open('Plans\n\nA line that is longer\nask [[Ben]]\n\nsee [[Anna]]\n\nbuy **plum**')
  await page.mouse.click(...(await blankSpaceOf(page, '.cm-line', 'Anna')))
  await page.keyboard.type('\nsoon')
  await page.mouse.click(...(await blankSpaceOf(page, '.cm-line', 'longer')))
  await press(page, 'ArrowDown', '?')
  const bold = page.locator('.md-strong')
  await expect(bold).toHaveText('plum')
  const { width, height } = (await bold.boundingBox())!
  await bold.click({ position: { x: width - 2, y: height / 2 } })
  await press(page, 's')
  await note.becomes(
    'Plans\n\nA line that is longer\nask [[Ben]]?\n\nsee [[Anna]]\nsoon\n\nbuy **plums**',
  )
})
