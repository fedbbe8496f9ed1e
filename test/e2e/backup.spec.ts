import { existsSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { clickCommand } from './state-actions.ts'
import { AxeBuilder } from './support/axe.ts'
import { test } from './support/page-errors.ts'
import { Devices } from './support/real-members.ts'

const devices = new Devices()
const root = mkdtempSync(join(tmpdir(), 'quire-backup-'))

test.afterAll(async () => {
  await devices.end()
  rmSync(root, { recursive: true, force: true })
})

test('a daily backup restores a ruined note, and a mirror follows both ways; failures are shown', async ({
  page,
}, info) => {
  const expectAccessible = async (name) => {
    await page.screenshot({ path: info.outputPath(`${name}.png`) })
    expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([])
  }
  const button = (name) => page.getByRole('button', { name, exact: true })
  const text = page.locator('.cm-content').first()
  const dialog = page.getByRole('dialog')
  await page.goto((await devices.start('Laptop')).open)
  await text.click()
  await page.keyboard.type('Lentil soup')
  await expect(page.getByRole('option', { name: /Lentil soup/ })).toBeVisible()

  await clickCommand(page, 'Backups…')
  await page.getByLabel('Backup folder').fill(join(root, 'usb'))
  await button('Back up now').click()
  await expect(dialog.getByRole('listitem')).toHaveCount(1)
  await expect(dialog).toContainText('Backed up and verified')
  await page.keyboard.press('Escape')
  await clickCommand(page, 'Backups…')
  await expect(page.getByLabel('Backup folder')).toHaveValue(join(root, 'usb'))
  await page.getByLabel('Backup folder').fill(join(root, 'daily'))
  await button('Back up daily').click()
  await expect(button('Turn off daily backups')).toBeVisible()
  await expect(dialog).toContainText(/Backed up and verified today at \d\d:\d\d/)
  await expect(dialog.getByRole('listitem')).toContainText('1 note · Laptop')
  await expectAccessible('backups')
  await page.keyboard.press('Escape')

  await text.click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type('Ruined')
  await expect(page.getByRole('option', { name: /Ruined/ })).toBeVisible()
  await clickCommand(page, 'Backups…')
  await button('Restore…').click()
  await page.getByRole('checkbox', { name: 'Lentil soup' }).check()
  await expectAccessible('restore')
  await button('Restore 1 note').click()
  await expect(dialog).toContainText('1 note restored.')
  await expect(text).toHaveText('Lentil soup')

  await button('Back').click()
  await button('Verify').click()
  await expect(dialog).toContainText(/The backup from today at \d\d:\d\d.* is intact/)
  // A verification reloads the list, which is empty if the drive goes first. A new dialog shows when its list has arrived.
  await page.keyboard.press('Escape')
  await expect(dialog).toBeHidden()
  await clickCommand(page, 'Backups…')
  await expect(button('Verify')).toBeVisible()
  renameSync(join(root, 'daily'), join(root, 'unplugged'))
  await button('Verify').click()
  await expect(dialog).toContainText('isn’t a complete Quire backup')
  await button('Back up now').click()
  await expect(dialog).toContainText(/backups are missing from .*daily, so no backup was made/)
  await expect(dialog).toContainText('There are no backups in this folder.')
  await expectAccessible('unplugged')
  expect(existsSync(join(root, 'daily'))).toBe(false)
  await button('Start new backups here').click()
  await expect(dialog.getByRole('listitem')).toHaveCount(1)
  await expect(button('Start new backups here')).toBeHidden()
  await page.keyboard.press('Escape')

  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('Mirror to')
  await page.keyboard.press('Enter')
  await page.getByLabel('Mirror folder').fill(join(root, 'mirror'))
  await button('Start mirroring').click()
  await expect(dialog).toContainText('The mirror is up to date')
  await expectAccessible('mirror')
  await page.keyboard.press('Escape')
  expect(existsSync(join(root, 'mirror/Lentil soup.md'))).toBe(true)
  writeFileSync(join(root, 'mirror/Lentil soup.md'), 'Lentil soup with cumin')
  await expect(text).toHaveText('Lentil soup with cumin')
  renameSync(join(root, 'mirror'), join(root, 'gone'))
  await expect(button('The mirror is paused')).toBeVisible()
})
