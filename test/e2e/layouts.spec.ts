import { expect } from '@playwright/test'
import { test } from './support/open-note.ts'

test('on a Mac, Option types its characters, and Control+Option+N starts a note', async ({
  page,
  note,
}) => {
  await page.addInitScript(() =>
    Object.defineProperty(navigator, 'platform', { value: 'MacIntel' }),
  )
  await note.open('Gda')
  const editor = page.locator('.cm-content')
  const typed = { KeyN: 'ń', KeyT: '†', KeyW: '∑', Backslash: '`' }
  for (const [code, key] of Object.entries(typed)) {
    const press = { key, code, altKey: true, bubbles: true, cancelable: true }
    const isLeftToType = await editor.evaluate(
      (target, init) => target.dispatchEvent(new KeyboardEvent('keydown', init)),
      press,
    )
    expect(isLeftToType, key).toBe(true)
  }
  await expect(editor).toHaveText('Gda')
  await page.keyboard.press('Control+Alt+n')
  await expect(editor).not.toContainText('Gda')
})
