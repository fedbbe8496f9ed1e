/** Restoring a whole backup in a browser, which can neither turn encryption on nor make a collection. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect } from '@playwright/test'
import { backupPassphrase, lostLaptop, restoreDialog } from '../entry/shell/support/restoring.ts'
import { clickCommand } from './state-actions.ts'
import { AxeBuilder } from './support/axe.ts'
import { test } from './support/page-errors.ts'
import { Devices } from './support/real-members.ts'

const devices = new Devices()
const root = mkdtempSync(join(tmpdir(), 'quire-restore-'))

test.afterAll(async () => {
  await devices.end()
  rmSync(root, { recursive: true, force: true })
})

test('an empty collection is restored in place, and one in use names the command', async ({
  page,
}, info) => {
  const expectAccessible = async (name: string) => {
    await page.screenshot({ path: info.outputPath(`${name}.png`) })
    expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([])
  }
  const { encrypted } = await lostLaptop(root)
  const { dialog, button, secret, choose, declineEncryption, restored } = restoreDialog(page)
  await page.setViewportSize({ width: 700, height: 640 })
  await page.goto((await devices.start('Laptop')).open)
  await page.getByRole('button', { name: 'Restore a backup…' }).click()
  await dialog.getByLabel('Backup folder').fill(join(root, 'unplugged'))
  await expect(dialog).toContainText('Is its disk connected?')
  await expectAccessible('no-folder')
  await choose(dirname(encrypted))
  await expect(dialog).toContainText('quire encryption on')
  await expect(button('Continue')).toBeDisabled()
  await expectAccessible('offer')
  await declineEncryption()
  await secret.fill(backupPassphrase)
  await expectAccessible('secret')
  await page.keyboard.press('Enter')
  await restored()
  await expectAccessible('restored')
  await button('Done').click()
  await expect(page.getByRole('option', { name: /Recipe/ })).toHaveCount(3)

  await page.setViewportSize({ width: 1200, height: 800 })
  await clickCommand(page, 'Backups…')
  await page.getByLabel('Backup folder').fill(dirname(encrypted))
  await page.getByRole('button', { name: 'Restore…' }).click()
  await expectAccessible('some-notes')
  await page.getByRole('button', { name: 'Restore everything…' }).click()
  await expect(dialog).toContainText('quire serve --data-dir NEW --restore')
  await expectAccessible('in-use')
})
