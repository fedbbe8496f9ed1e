/** What the tests of the editor's state cannot show: where the browser puts a selection, and what it makes of input. */
import { expect, type Page } from '@playwright/test'
import { press, test } from './support/open-note.ts'

const chapter = '# Birds\n\nIntro\n\n## Owls\n\nThey hunt.\n\nAt night.\n\n## Bats\n\nThey listen.'

const line = (page: Page, text: string) => page.locator('.cm-line', { hasText: text })

async function fold(page: Page, text: string): Promise<void> {
  await line(page, text).click()
  await press(page, 'ControlOrMeta+.')
  await expect(line(page, text).locator('.fold-placeholder')).toBeVisible()
}

test('keys and clicks on a folded heading change only the heading', async ({ page, note }) => {
  await note.open(chapter)
  await fold(page, 'Owls')
  await press(page, 'Home', 'Shift+End')
  await page.keyboard.type('Hawks')
  await press(page, 'End', 'Backspace')
  await note.becomes(chapter.replace('Owls', 'Hawk'))
  await line(page, 'Hawk').click()
  await press(page, 'y', 'Alt+ArrowDown')
  await note.becomes(
    '# Birds\n\nIntro\n\n## Bats\n\nThey listen.\n\n## Hawky\n\nThey hunt.\n\nAt night.',
  )
  await press(page, 'Alt+ArrowUp')
  await expect(line(page, 'hunt')).toHaveCount(0)
  await line(page, 'Hawk').click({ clickCount: 3, position: { x: 60, y: 30 } })
  await page.keyboard.type('## Kites')
  await note.becomes(chapter.replace('Owls', 'Kites'))
  await press(page, 'Home', 'Shift+ArrowDown')
  await expect(line(page, 'hunt')).toBeVisible()
})

test('an input method writes over a folded heading, and at its end', async ({ page, note }) => {
  await note.open(chapter)
  await fold(page, 'Owls')
  const session = await page.context().newCDPSession(page)
  const compose = async (word: string): Promise<void> => {
    for (const text of ['に', 'にほ']) {
      const at = { selectionStart: text.length, selectionEnd: text.length }
      await session.send('Input.imeSetComposition', { text, ...at })
    }
    await session.send('Input.insertText', { text: word })
  }
  await press(page, 'Home', 'Shift+End')
  await compose('日本')
  await note.becomes(chapter.replace('Owls', '日本'))
  await press(page, 'End')
  await compose('語')
  await note.becomes(chapter.replace('Owls', '日本語'))
  await expect(line(page, 'hunt')).toHaveCount(0)
})

test('words that are dropped behind a fold open it', async ({ page, device }) => {
  const id = await device.add({ body: chapter })
  await page.goto(device.open)
  await fold(page, 'Owls')
  await line(page, 'Intro').click()
  await press(page, 'Shift+Home')
  const words = await page.locator('.cm-selectionBackground').boundingBox()
  const dots = await page.locator('.fold-placeholder').boundingBox()
  await page.mouse.move(words!.x + 10, words!.y + 10)
  await page.mouse.down()
  // A longer first step would select, and not drag.
  await page.mouse.move(words!.x + 16, words!.y + 10)
  await page.mouse.move(dots!.x + 150, dots!.y + 8, { steps: 5 })
  await page.mouse.up()
  await expect
    .poll(() => device.text(id))
    .toBe(chapter.replace('Intro', '').replace('night.', 'night.Intro'))
  await expect(line(page, 'night')).toBeVisible()
})

test('Vim’s dj opens a fold, and its substitution reaches into one', async ({ page, note }) => {
  await page.addInitScript(() => localStorage.setItem('quire.vim', 'true'))
  await note.open(chapter)
  await page.reload()
  await expect(page.locator('.cm-vimMode')).toBeVisible()
  await fold(page, 'Owls')
  await page.keyboard.type('dj')
  await expect(line(page, 'hunt')).toBeVisible()
  await fold(page, 'Owls')
  await page.keyboard.type(':%s/They/We/\n')
  await note.becomes(chapter.replaceAll('They', 'We'))
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 780 }, hasTouch: true, isMobile: true })

  test('a tap behind a folded callout writes in its title', async ({ page, device }) => {
    const id = await device.add({ body: 'Birds\n\n> [!tip]- Hint\n> Look up.\n\nEnd' })
    await page.goto(device.open)
    await page.getByRole('option', { name: /^Birds/ }).tap()
    await line(page, 'Hint').tap()
    await press(page, 'Backspace', 'd')
    await expect.poll(() => device.text(id)).toBe('Birds\n\n> [!tip]- Hind\n> Look up.\n\nEnd')
    await page.getByRole('button', { name: 'More actions' }).tap()
    await page.getByRole('menuitem', { name: 'Rename this note' }).tap()
    await expect(page.getByLabel('Title', { exact: true })).toBeFocused()
    await press(page, 'ControlOrMeta+a', 'A', 'Enter')
    await expect.poll(() => device.text(id)).toBe('A\n\n> [!tip]- Hind\n> Look up.\n\nEnd')
  })
})
