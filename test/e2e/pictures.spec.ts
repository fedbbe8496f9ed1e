/** Pictures and other attachments in a note's text. */
import { expect } from '@playwright/test'
import { svgPicture, test } from './support/editor-page.ts'

test('a picture is dragged while the note changes elsewhere, taken back by one Undo, and renamed', async ({
  editor,
  page,
  device,
}) => {
  const text = 'Bread\n\n![](loaf.svg)\n\n1. Mix\n2. Bake\n'
  await editor.open(text, { 'loaf.svg': svgPicture(120, 80) })
  const picture = editor.content.getByRole('img', { name: 'loaf.svg' })
  const line = page.locator('.picture-drop-line')
  const dragBelowMix = async (): Promise<void> => {
    await expect(picture).toHaveJSProperty('naturalWidth', 120)
    await picture.hover()
    await page.mouse.down()
    const { x, y, height } = await editor.line('Mix').boundingBox()
    await page.mouse.move(x + 60, y + height - 2, { steps: 3 })
    await expect(line).toBeVisible()
  }
  await dragBelowMix()
  await editor.press('Escape')
  await page.mouse.up()
  await expect(line).toHaveCount(0)

  await dragBelowMix()
  await device.changeElsewhere(editor.id, 0, 0, 'Rye ')
  await expect(editor.content).toContainText('Rye Bread')
  await page.mouse.up()
  await expect.poll(editor.saved).toBe('Rye Bread\n\n1. Mix\n   ![](loaf.svg)\n2. Bake\n')
  await editor.press('ControlOrMeta+z')
  await expect.poll(editor.saved).toBe(`Rye ${text}`)

  await picture.click()
  await page.getByRole('button', { name: 'Rename or move…' }).click()
  await expect(page.getByRole('dialog').getByRole('textbox')).toBeFocused()
  await page.keyboard.type('rye\n')
  await expect.poll(editor.saved).toContain('![](rye.svg)')
})

test('the formatting toolbar leaves a selected picture alone', async ({ editor, page }) => {
  await editor.open('Bread\n\n![](loaf.svg)', { 'loaf.svg': svgPicture(120, 80) })
  await expect(editor.content.getByRole('img', { name: 'loaf.svg' })).toBeVisible()
  const toolbar = page.getByRole('toolbar', { name: 'Formatting' })
  await editor.content.focus()
  await page.clock.install()
  await editor.press('ControlOrMeta+End', 'Shift+Home')
  await expect(editor.content.locator('.md-selected')).toHaveCount(1)
  await page.clock.runFor(1_000)
  await expect(toolbar).toHaveCount(0)
  await editor.press('Shift+ArrowUp', 'Shift+ArrowUp')
  await expect(toolbar).toBeVisible()
})

test('a link to an attached Markdown file leads to it, unless a note has its name', async ({
  editor,
  page,
  device,
}) => {
  await device.add({ title: 'Rome', body: 'Forum' })
  await device.add({ title: 'Inner', body: '[inner](Minutes.md) [lost](Lost.md)' })
  await editor.open(
    'Plans\n\n[minutes](Minutes.md)\n\n[gone](Gone.md) [city](Rome.md)\n\n![[Inner]]',
    {
      'Minutes.md': '# Minutes',
      'Rome.md': '# Another Rome',
    },
  )
  await expect(editor.content.locator('.file-card')).toHaveText([/9 bytes/])
  await expect(editor.content.locator('.is-missing')).toHaveText(['gone', 'lost'])
  for (const words of ['minutes', 'inner']) {
    const downloading = page.waitForEvent('download')
    await editor.content.getByText(words, { exact: true }).click()
    expect((await downloading).suggestedFilename()).toBe('Minutes.md')
  }
  await editor.click('city')
  await expect(editor.content).toContainText('Forum')
})
