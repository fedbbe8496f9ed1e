/** Where a view's panels and a link's preview appear at the window's edges. */

import { expect, type Locator } from '@playwright/test'
import { test } from './support/editor-page.ts'
import { books, booksBase, fenced } from './support/sample-books.ts'

const filler = 'A line\n\n'.repeat(12)
/** In CSS pixels. */
const gap = 6

/** Scrolls the anchor to an edge of the editor. */
function scrollTo(anchor: Locator, block: 'start' | 'end'): Promise<void> {
  return anchor.evaluate((element, block) => element.scrollIntoView({ block }), block)
}

async function expectBeside(popup: Locator, side: 'above' | 'below', anchor: Locator) {
  const [upper, lower] = side === 'above' ? [popup, anchor] : [anchor, popup]
  const edgesOf = (of: Locator) => of.evaluate((each) => each.getBoundingClientRect().toJSON())
  await expect
    .poll(async () => Math.abs((await edgesOf(lower)).top - (await edgesOf(upper)).bottom - gap))
    .toBeLessThan(1)
  await expect(popup).toBeInViewport({ ratio: 0.999 })
}

for (const width of [1000, 360]) {
  test.describe(`at ${width} px`, () => {
    test.beforeEach(({ device }) => device.addAll(books))

    test('a panel follows its button, and keeps its side while it shrinks', async ({
      editor,
      page,
    }) => {
      await editor.open(`${filler}${fenced(booksBase)}\n\n${filler}`)
      await page.setViewportSize({ width, height: 600 })
      await page.getByRole('option', { name: /^Sample/ }).click()
      await expect(page.locator('.base')).toContainText('Piranesi')
      const button = page.locator('.base-button.is-properties')
      if (await button.isHidden()) await page.getByRole('button', { name: 'View tools' }).click()
      await scrollTo(button, 'end')
      await button.click()
      await page.keyboard.type('a')
      const panel = page.getByRole('dialog', { name: 'Properties' })
      await expect(panel.getByRole('searchbox')).toHaveValue('a')
      await page.locator('.cm-scroller').evaluate((scroller) => scroller.scrollBy(0, 180))
      await expectBeside(panel, 'above', button)
      await page.keyboard.type('uthor')
      await expect(panel.getByRole('checkbox')).toHaveCount(1)
      await expectBeside(panel, 'above', button)
      await panel.getByRole('searchbox').clear()
      await scrollTo(button, 'start')
      await expectBeside(panel, 'below', button)
      await page.keyboard.press('Escape')
      await expect(panel).toHaveCount(0)
      await expect(button).toBeFocused()
    })

    test('a link’s preview opens on the side with room, and a key closes it', async ({
      editor,
      page,
      device,
    }) => {
      await device.add({ title: 'Shelf', body: `${fenced(booksBase)}\n\n${filler}` })
      await editor.open(`${filler}All of these stand on the [[Shelf]]\n\n${filler}`)
      await page.setViewportSize({ width, height: 600 })
      await page.getByRole('option', { name: /^Sample/ }).click()
      const link = editor.content.locator('.md-link')
      const preview = page.getByRole('tooltip')
      for (const [edge, side] of [
        ['end', 'above'],
        ['start', 'below'],
      ] as const) {
        await scrollTo(link, edge)
        await link.hover()
        await preview.getByText('Piranesi').hover()
        await expectBeside(preview, side, link)
        const views = preview.getByTitle('Views')
        await views.click()
        await expect(preview.getByRole('dialog', { name: 'Views' })).toBeInViewport()
        await page.keyboard.press('Escape')
        await expect(preview).toHaveCount(0)
      }
    })
  })
}
