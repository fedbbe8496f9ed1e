import { expect } from '@playwright/test'
import { command } from './state-actions.ts'
import { expectAccessibleInBothThemes } from './support/axe.ts'
import { test } from './support/device-fixture.ts'

test('Replace beside the search previews its matches, replaces the checked ones, and has one Undo', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Acme contract\n\nSigned by <b>ACME</b> in May.', notebook: 'Work' })
  await device.add({ body: 'Zenith list' })
  await device.add({ body: 'Acme list' })
  await device.add({
    body: 'Plan\n\nCall Acme today.\n\nPay Acme, see [[Acme contract]].\n\n`acme` #acme https://acme.test',
  })
  await page.goto(device.open)
  const editor = page.locator('.cm-content')
  await expect(editor).toContainText('Call Acme')
  await page.locator('.search-field').fill('acme')
  await page.getByRole('button', { name: 'Replace in all notes…' }).click()
  const dialog = page.getByRole('dialog', { name: 'Replace in all notes' })
  const status = dialog.getByRole('status')
  const replace = dialog.getByRole('button', { name: 'Replace', exact: true })
  await expect(dialog.getByLabel('Replace with')).toBeFocused()
  await page.keyboard.type('Zenit')
  await expect(dialog.locator('ins').first()).toHaveText('Zenit')
  await expect(status).toHaveText('5 of 9 matches in 3 notes checked')
  await dialog.getByRole('checkbox', { name: /^Call Acme/ }).uncheck()
  await dialog.getByLabel('Replace with').fill('Zenith')
  await expect(status).toHaveText('3 of 9 matches in 3 notes checked')
  await expect(dialog.getByRole('checkbox', { name: /title is taken/ })).not.toBeChecked()
  await expect(dialog).toContainText('Signed by <b>')
  await expectAccessibleInBothThemes(page, 'dialog')

  await dialog.getByRole('button', { name: 'Regular expression' }).click()
  await dialog.getByLabel('Find').fill('acme(')
  await expect(dialog.getByRole('alert')).toContainText('valid regular expression')
  await expect(replace).toBeDisabled()
  await dialog.getByLabel('Find').fill('Acme')
  await dialog.getByRole('button', { name: 'Match case' }).click()
  await expect(status).toHaveText('2 of 5 matches in 3 notes checked')
  await replace.click()
  await expect(page.getByText('Replaced 2 matches in 2 notes.')).toBeVisible()
  await expect(editor).toContainText('Call Acme today.')
  await expect(editor).toContainText(/Pay Zenith, see \W*Zenith contract/)
  await expect(page.locator('.note-row', { hasText: 'Plan' })).toContainText('Pay Zenith')

  await page.getByRole('button', { name: 'Undo', exact: true }).click()
  await expect(editor).toContainText(/Pay Acme, see \W*Acme contract/)
  await command(page, 'Show activity')
  await page.getByText('Text was replaced in 2 notes').click()
  await expect(page.getByRole('dialog', { name: 'Replaced text' })).toContainText(
    '2 of 2 notes undone.',
  )
})
