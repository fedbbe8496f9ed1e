/** What a screen reader needs beyond names and roles, which axe checks. */
import { expect } from '@playwright/test'
import { test } from './support/editor-page.ts'
import { runCommand } from './support/open-note.ts'

test('the editor announces a checked task and the sync status, and no placeholder', async ({
  editor,
  page,
}) => {
  await editor.open('Plan\n\n- [ ] Call Ann')
  await editor.enter('End')
  await expect(page.getByRole('textbox', { name: 'Note', exact: true })).not.toHaveAttribute(
    'aria-placeholder',
  )
  // The editor clears an announcement after a moment.
  const heard = await page.locator('.cm-announced').evaluateHandle((region) => {
    const texts = []
    new MutationObserver(() => texts.push(region.textContent.trim())).observe(region, {
      childList: true,
    })
    return texts
  })
  await editor.press('ControlOrMeta+Enter', 'ControlOrMeta+Enter')
  await expect
    .poll(async () => (await heard.jsonValue()).filter(Boolean))
    .toEqual(['Completed', 'Not completed'])
  await editor.press('ControlOrMeta+s')
  await expect(page.locator('[aria-live] > .saved-card')).toBeVisible()
  // Orca follows the list's selection out of the editor if a landmark is the panes' parent.
  await expect(page.locator('main > div > [data-pane]')).toHaveCount(3)
})

test('the focus reaches a picker’s field, Devices and the pairing code', async ({
  editor,
  page,
}) => {
  await editor.open('Plan')
  await editor.enter('End')
  await editor.press('ControlOrMeta+k')
  const field = page.getByRole('dialog').getByRole('combobox')
  await expect(field).toBeFocused()
  await expect(field).not.toHaveAttribute('aria-activedescendant')
  await editor.press('ArrowDown')
  await expect(field).toHaveAttribute('aria-activedescendant')
  await editor.press('Escape')
  await expect(field).toBeHidden()
  await runCommand(page, 'Devices')
  await expect(page.locator('section.devices')).toBeFocused()
  await page.getByRole('button', { name: 'Show a code', exact: true }).press('Enter')
  await expect(page.locator(':focus')).toContainText(/Code: \d \d \d \d \d \d$/)
})
