import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { recentChangesMax } from '../../src-shared/notes/replicated/limits.ts'
import { applied, value, wait } from '../app/support/devices.ts'
import { command } from './state-actions.ts'
import { AxeBuilder } from './support/axe.ts'
import { test } from './support/device-fixture.ts'

test('a damaged history says what is lost, and its copy is under Deleted data', async ({
  page,
  device,
}, info) => {
  const id = await device.add({ body: 'Diary' })
  for (let day = 1; day < recentChangesMax + 10; day++)
    applied(await device.api.notes.appendText(id, `Day ${day}.`, wait))
  await device.purge(await device.add({ body: 'The PIN is 4711' }))
  value(await device.call('deleted-data/erase', null))
  const file = join(device.dataDir, 'history', `${id}.hist`)
  const bytes = readFileSync(file)
  bytes[bytes.indexOf('Day 3.')] ^= 1
  writeFileSync(file, bytes)

  await page.goto(device.open)
  await page.locator('.cm-content').first().click()
  await page.keyboard.press('ControlOrMeta+Shift+h')
  const dialog = page.getByRole('dialog', { name: 'Version history' })
  await expect(dialog).toContainText(
    'no device has its whole history. Only a backup may have them, and this device has made none.',
  )
  await expect(dialog).not.toContainText(/offline|All versions are kept/)
  await page.screenshot({ path: info.outputPath('history.png') })
  expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([])
  await page.keyboard.press('Escape')
  await command(page, 'Erase deleted data')
  await expect(page.getByRole('tabpanel', { name: 'Deleted data' })).toContainText(
    /Damaged version histories.*may be the only copy/,
  )
})
