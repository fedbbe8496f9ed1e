import { expect } from '@playwright/test'
import { command } from './state-actions.ts'
import { test } from './support/device-fixture.ts'

test('Activity updates live, unfolds to titles, and opens a note', async ({ page, device }) => {
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByRole('button', { name: 'Activity' }).click()
  const log = page.getByRole('region', { name: 'Activity' })
  await expect(log).toContainText('No activity yet.')
  const desktop = await device.addDevice('Desktop')
  await expect(log).toContainText('Desktop came online')
  const plums = await desktop.add({ body: 'Plum cake' })
  await expect(log.getByRole('button', { name: '“Plum cake” arrived from Desktop' })).toBeVisible()
  await desktop.add({ body: 'Packing list\ntent' })
  await log.getByRole('button', { name: '2 notes arrived from Desktop' }).click()
  await expect(log.getByRole('button', { name: 'Plum cake', exact: true })).toBeVisible()
  await desktop.purge(plums)
  await expect(log.getByText('Deleted note')).toBeVisible()
  await expect(log).not.toContainText('Plum cake')

  await page.reload()
  await log.getByRole('button', { name: '2 notes arrived from Desktop' }).click()
  await log.getByRole('button', { name: 'Packing list' }).click()
  await expect(page.locator('.cm-content').first()).toContainText('tent')
  await command(page, 'Show activity')
  await expect(log).toContainText('Desktop permanently deleted 1 note')
})
