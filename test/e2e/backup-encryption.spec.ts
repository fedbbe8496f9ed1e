import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { value } from '../app/support/devices.ts'
import { testPassphrase } from '../support/encrypted-folder.ts'
import { clickCommand } from './state-actions.ts'
import { expectAccessibleInBothThemes } from './support/axe.ts'
import { test } from './support/device-fixture.ts'

const root = mkdtempSync(join(tmpdir(), 'quire-backup-'))
test.afterAll(() => rmSync(root, { recursive: true, force: true }))

test('an encrypted backup is set up, and restored in part when it is damaged', async ({
  page,
  device,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const dialog = page.getByRole('dialog')
  const folder = join(root, 'backups')
  const id = await device.add({ body: 'Lentil soup' })
  await device.add({ body: 'Roof\n\n![](roof.png)', age: 1 })
  await device.api.files.put('roof.png', [new Uint8Array(50_000)], { ms: 60_000 })
  await device.api.files.put('lease.txt', [Buffer.from('Lease')], { ms: 60_000 })
  await page.goto(device.open)
  await clickCommand(page, 'Backups…')
  await expectAccessibleInBothThemes(page)
  await button('Encrypt with a passphrase…').click()
  await page.getByLabel('New passphrase', { exact: true }).fill('correct horse battery')
  await page.getByLabel('Repeat the passphrase').fill('correct horse')
  await button('Set passphrase').click({ force: true })
  await expectAccessibleInBothThemes(page)
  await page.getByLabel('Repeat the passphrase').fill('correct horse battery')
  await button('Set passphrase').click()
  await expect(dialog).toContainText('New backups are encrypted')
  await page.getByLabel('Backup folder').fill(folder)
  await button('Back up now').click()
  await expect(dialog.getByRole('listitem')).toContainText('Encrypted')
  await expectAccessibleInBothThemes(page)

  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  const picture = files.find((file) => statSync(join(folder, file)).size > 50_000)
  writeFileSync(join(folder, picture), 'damaged')
  await device.api.notes.putText(id, { body: 'Ruined', baseRev: null }, { ms: 0 })
  await device.api.files.mark('lease.txt', 'purged')
  await button('Restore…').click()
  await button('Select all').click()
  await expectAccessibleInBothThemes(page)
  await button('Restore 2 notes').click()
  await expect(dialog).toContainText('roof.png')
  await expectAccessibleInBothThemes(page)
  await button('Restore what is intact').click()
  await expect(dialog).toContainText('2 notes restored.')
  await expect(dialog).toContainText('“lease.txt”, which no note links to')
  await expectAccessibleInBothThemes(page)
  await expect.poll(() => device.text(id)).toBe('Lentil soup')

  await button('Back').click()
  await button('Stop encrypting…').click()
  await expect(button('Cancel')).toBeFocused()
  await expectAccessibleInBothThemes(page)
  await page.keyboard.press('Escape')
  await expect(button('Stop encrypting…')).toBeFocused()
  expect((await device.api.status()).backup?.isEncrypted).toBe(true)
  await button('Stop encrypting…').click()
  await button('Stop encrypting').click()
  await expect(dialog).toContainText('New backups aren’t encrypted')
})

test('an encrypted collection’s backups are encrypted, and the plain ones can then be deleted', async ({
  page,
  device,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const panel = page.getByRole('tabpanel', { name: 'Backups' })
  await device.add({ body: 'Lentil soup' })
  await device.api.backup.backups.create(join(root, 'sealed'))
  device.canConvert = true
  await device.restart()
  const { recoveryCode } = value(await device.api.encryption.prepare(testPassphrase))
  value(await device.api.encryption.turnOn(recoveryCode))
  await device.restart()
  await page.goto(device.open)
  await clickCommand(page, 'Backups…')
  await expect(panel).toContainText('Your recovery code opens them')
  await expect(panel).toContainText('1 older backup isn’t encrypted')
  await expect(button('Delete unencrypted backups…')).toBeHidden()
  await button('Back up now').click()
  await expect(panel.getByRole('listitem')).toHaveCount(2)
  await button('Delete unencrypted backups…').click()
  await expect(button('Cancel')).toBeFocused()
  await expectAccessibleInBothThemes(page)
  await button('Delete permanently').click()
  await expect(panel.getByRole('listitem')).toHaveText([/· Encrypted/])
  await expect(panel).not.toContainText('isn’t encrypted')
  await button('Stop encrypting…').click()
  await button('Stop encrypting').click()
  await button('Encrypt backups').click()
  await expect(panel).toContainText('New backups are encrypted')
})
