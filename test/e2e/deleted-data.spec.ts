import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { command } from './state-actions.ts'
import { AxeBuilder } from './support/axe.ts'
import { test } from './support/device-fixture.ts'

test('Erase now erases by keyboard, and a copy goes only after its confirmation', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Milk' })
  await device.purge(await device.add({ body: 'The PIN is 4711' }))
  const tail = join(device.dataDir, 'set-aside', 'tail')
  mkdirSync(join(device.dataDir, 'set-aside'))
  writeFileSync(tail, 'The PIN is 4711')
  await page.goto(device.open)
  await page.locator('.cm-content').click()
  await command(page, 'Erase deleted data')
  await expect(page.getByRole('tab', { name: 'Deleted data', selected: true })).toBeFocused()
  const panel = page.getByRole('tabpanel', { name: 'Deleted data' })
  const result = panel.getByRole('status').first()
  await expect(result).toHaveText('Deleted text may still be on this device.')
  await expect(panel).toContainText('Backups, exports and removed devices keep what they have.')
  await expect(panel).toContainText('an earlier title stays in the versions of other notes')

  await page.keyboard.press('Tab')
  await page.keyboard.press('Tab')
  await expect(panel.getByRole('button', { name: 'Erase now' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(result).toHaveText('Erased from this device, except in the copies below.')
  expect(await device.call('deleted-data/status', null)).toMatchObject({ isDue: false })
  await expect(panel.getByRole('listitem').first()).toContainText(
    /Unreadable parts of the sync log.*15 bytes.*may be the only copy/,
  )
  expect((await new AxeBuilder({ page }).include('.deleted-data').analyze()).violations).toEqual([])

  const confirmation = page.getByRole('dialog', { name: 'Permanently delete this copy?' })
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(confirmation.getByRole('button', { name: 'Cancel' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(panel.getByRole('button', { name: 'Delete…' })).toBeFocused()
  expect(existsSync(tail)).toBe(true)

  await page.keyboard.press('Enter')
  await expect(confirmation).toContainText('first look at set-aside/* in the data folder')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(panel).toContainText('The copy was deleted.')
  await expect(panel.getByRole('heading', { name: /^Copies/ })).toBeFocused()
  await expect(result).toHaveText('Erased from this device.')
  expect(existsSync(tail)).toBe(false)
})

test('an unsaved draft is named after Erase now, and deleting it ends its offer', async ({
  page,
  device,
}) => {
  const note = await device.add({ body: 'Milk' })
  const field = { kind: 'other', label: 'Review conflict' } as const
  const draft = { id: 'd'.repeat(32), note, field, text: 'The PIN is 4711', error: null }
  await device.call('drafts/put', draft)
  await device.restart()
  await page.goto(device.open)
  const offer = page.getByText('Unsaved draft: “The PIN is 4711”')
  await expect(offer).toBeVisible()
  await page.locator('.cm-content').click()
  await command(page, 'Erase deleted data')
  const panel = page.getByRole('tabpanel', { name: 'Deleted data' })
  await panel.getByRole('button', { name: 'Erase now' }).click()
  await expect(panel).toContainText('Erased from this device, except in the copies below.')
  await expect(panel.getByRole('listitem').first()).toContainText('The PIN is 4711')
  await panel.getByRole('button', { name: 'Delete…' }).click()
  await page.getByRole('button', { name: 'Delete permanently' }).click()
  await expect(offer).toHaveCount(0)
  await expect(panel.getByRole('status').first()).toHaveText('Erased from this device.')
})
