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
