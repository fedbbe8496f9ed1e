/** Settings, Encryption. A restart of the device stands for that of the desktop app. */
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { value } from '../app/support/devices.ts'
import { testPassphrase } from '../support/encrypted-folder.ts'
import { clickCommand } from './state-actions.ts'
import { expectAccessibleInBothThemes } from './support/axe.ts'
import { test } from './support/device-fixture.ts'
import type { TestDevice } from './support/test-device.ts'

const root = mkdtempSync(join(tmpdir(), 'quire-encryption-'))
test.afterAll(() => rmSync(root, { recursive: true, force: true }))

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

async function openPage(page: Page, device: TestDevice) {
  await page.goto(device.open)
  await clickCommand(page, 'Encryption…')
  return page.getByRole('tabpanel', { name: 'Encryption' })
}

async function typePassphrase(page: Page, first: string, second = first) {
  await page.getByLabel('New passphrase', { exact: true }).fill(first)
  await page.getByLabel('Repeat the passphrase').fill(second)
  await page.keyboard.press('Enter')
}

/** Returns the recovery code. */
async function encrypt(device: TestDevice) {
  device.canConvert = true
  await device.restart()
  const { recoveryCode } = value(await device.api.encryption.prepare(testPassphrase))
  value(await device.api.encryption.turnOn(recoveryCode))
  await device.restart()
  return recoveryCode
}

test('encryption is turned on only after the recovery code is typed while it is hidden', async ({
  page,
  device,
}) => {
  device.canConvert = true
  await device.restart()
  const id = await device.add({ body: 'Lentil soup' })
  const panel = await openPage(page, device)
  await expect(panel).toContainText('Encryption is off')
  await expect(button(page, 'Lock now')).toBeHidden()
  await expectAccessibleInBothThemes(page)
  await button(page, 'Turn on encryption…').click()
  await button(page, 'Cancel').click()
  await expect(button(page, 'Turn on encryption…')).toBeFocused()
  await page.keyboard.press('Enter')

  await typePassphrase(page, 'short')
  await expect(panel).toContainText('A passphrase is one line of 8 to')
  await typePassphrase(page, testPassphrase, 'plum harbor')
  await expect(panel).toContainText('The passphrases don’t match.')
  await typePassphrase(page, testPassphrase)
  const code = await panel.locator('code').innerText()
  await expectAccessibleInBothThemes(page)
  await button(page, 'I have written it down').click()
  await expect(panel).not.toContainText(code)
  await page.getByLabel('Recovery code').fill(testPassphrase)
  await page.keyboard.press('Enter')
  await expect(panel).toContainText('That isn’t the recovery code that was shown.')
  expect(existsSync(join(device.dataDir, 'keys.json'))).toBe(false)
  await button(page, 'Back').click()
  await expect(panel).toContainText(code)
  await page.keyboard.press('Enter')
  await page.getByLabel('Recovery code').fill(code.toLowerCase())
  await button(page, 'Encrypt and restart').click()
  await expect(page.locator(':focus')).toContainText('Restart Quire to encrypt your notes.')

  await device.restart()
  await expect(panel).toContainText('Encryption is on')
  await expectAccessibleInBothThemes(page)
  expect(await device.text(id)).toBe('Lentil soup')
})

test('the recovery code sets a new passphrase, which turns encryption off', async ({
  page,
  device,
}) => {
  const code = await encrypt(device)
  const panel = await openPage(page, device)
  const secret = page.getByLabel('Current passphrase or recovery code')
  await button(page, 'Change passphrase…').click()
  await expect(secret).toBeFocused()
  await secret.fill('a wrong guess')
  await typePassphrase(page, 'quince meadow kettle')
  await expect(panel).toContainText('That isn’t the passphrase or the recovery code.')
  await secret.fill(code)
  await page.keyboard.press('Enter')
  await expect(panel).toContainText('The passphrase was changed.')
  await expect(button(page, 'Change passphrase…')).toBeFocused()

  await button(page, 'Turn off encryption…').click()
  await secret.fill(testPassphrase)
  await page.keyboard.press('Enter')
  await expect(panel).toContainText('That isn’t the passphrase or the recovery code.')
  await secret.fill('quince meadow kettle')
  await button(page, 'Decrypt and restart').click()
  await expect(panel).toContainText('Restart Quire to decrypt your notes.')
  await device.restart()
  await expect(panel).toContainText('Encryption is off')
})

test('turning it on names what stays readable, and the code can be printed and saved', async ({
  page,
  device,
}) => {
  device.canConvert = true
  await device.restart()
  await device.addDevice('Desktop')
  const folder = mkdtempSync(join(root, 'mirror-'))
  value(await device.call('mirror/choose', { folder }))
  const panel = await openPage(page, device)
  await button(page, 'Turn on encryption…').click()
  await typePassphrase(page, testPassphrase)
  const code = await panel.locator('code').innerText()
  const downloading = page.waitForEvent('download')
  await button(page, 'Save as a file…').click()
  expect(readFileSync(await (await downloading).path(), 'utf8')).toContain(`<pre>${code}</pre>`)
  await expect(panel).toContainText('Move it off this computer.')

  await page.evaluate(() => {
    globalThis.print = () => document.body.setAttribute('data-printed', '')
  })
  await button(page, 'Print…').click()
  await expect(page.locator('body')).toHaveAttribute('data-printed')
  await page.emulateMedia({ media: 'print' })
  await expect(page.locator('.paper pre')).toHaveText(code)
  await expect(panel).toBeHidden()
  await page.emulateMedia({ media: 'screen' })
  await page.evaluate(() => dispatchEvent(new Event('afterprint')))

  await button(page, 'I have written it down').click()
  await expect(page.locator('body')).not.toContainText(code)
  await expect(panel.locator('li strong')).toHaveText([`You have: ${folder}`, 'You have: Desktop'])
})

test('unlocking with the recovery code offers a new passphrase, and with the passphrase does not', async ({
  page,
  device,
}) => {
  const code = await encrypt(device)
  const unlockWith = async (secret: string) => {
    await page.goto('about:blank')
    value(await device.api.lock.lock())
    await page.goto(device.open)
    await page.getByLabel('Passphrase or recovery code').fill(secret)
    await page.keyboard.press('Enter')
    await expect.poll(() => device.api.lock.isLocked).toBe(false)
  }
  const offer = page.getByRole('dialog', { name: 'Forgot your passphrase?' })
  await unlockWith(code)
  await expect(offer.getByLabel('Current passphrase or recovery code')).toBeFocused()
  await expectAccessibleInBothThemes(page)
  await offer.getByLabel('Current passphrase or recovery code').fill(code)
  await typePassphrase(page, 'quince meadow kettle')
  await expect(page.getByText('The passphrase was changed.')).toBeVisible()

  await unlockWith('quince meadow kettle')
  await clickCommand(page, 'Encryption…')
  await expect(page.getByText('Encryption is on')).toBeVisible()
  await expect(offer).toBeHidden()
})

test('the device stores when it locks, and locks at a click', async ({ page, device }) => {
  await encrypt(device)
  value(await device.api.lock.configure({ idleMinutes: 7, isWithScreen: true }))
  const panel = await openPage(page, device)
  const idle = page.getByLabel('Lock when idle')
  await expect(idle).toHaveValue('7')
  await idle.selectOption({ label: 'After 15 minutes' })
  await expect.poll(() => device.api.lock.autoLock).toEqual({ idleMinutes: 15, isWithScreen: true })
  await idle.selectOption({ label: 'Never' })
  await expect.poll(() => device.api.lock.autoLock.idleMinutes).toBe(null)
  await expect(panel).toContainText('This needs the desktop app')
  await expect(panel.getByRole('switch')).toHaveCount(0)
  await button(page, 'Lock now').click()
  await expect.poll(() => device.api.lock.isLocked).toBe(true)
})

test('a keyring is given the key only while its switch is on', async ({ page, device }) => {
  const reverse = async (bytes: Uint8Array) => bytes.toReversed()
  device.vault = {
    name: 'reversing',
    seal: reverse,
    open: async (bytes, by) => (by === 'reversing' ? reverse(bytes) : bytes),
  }
  await encrypt(device)
  await openPage(page, device)
  const toggle = page.getByRole('switch', { name: 'Start without the passphrase' })
  await toggle.click()
  await expect(toggle).toBeChecked()
  expect(device.api.encryption.status().keyring).toBe('used')
  await toggle.click()
  await expect(toggle).not.toBeChecked()
  expect(device.api.encryption.status().keyring).toBe('unused')
})

test('a headless device names its commands, and the readable copies that it has', async ({
  page,
  device,
}) => {
  await device.addDevice('Desktop')
  const folder = join(root, 'backups')
  value(await device.call('backups/schedule', { folder }))
  const panel = await openPage(page, device)
  await expect(panel.locator('code')).toHaveText('quire encryption on')
  await expect(panel.getByRole('button')).toHaveCount(0)
  await expect(panel.locator('li strong')).toHaveText([`You have: ${folder}`, 'You have: Desktop'])

  await encrypt(device)
  device.canConvert = false
  await device.restart()
  await expect(panel.locator('code')).toHaveText('quire encryption off')
  await expect(panel.getByRole('button')).toHaveText(['Lock now', 'Change passphrase…'])
})

test('no client may store an attachment of an encrypted device', async ({ page, device }) => {
  const [origin, token] = device.open.split('/#token=')
  const caching = async () => {
    const headers = { authorization: `Bearer ${token}` }
    const response = await page.request.get(`${origin}/v1/files/lease.txt`, { headers })
    return [await response.text(), response.headers()['cache-control']]
  }
  value(await device.api.files.put('lease.txt', [Buffer.from('Lease')], { ms: 60_000 }))
  expect(await caching()).toEqual(['Lease', 'private, no-cache'])
  await encrypt(device)
  expect(await caching()).toEqual(['Lease', 'no-store'])
})

for (const isEncrypted of [false, true]) {
  test(`adding a device says that the notes are readable there only if they are encrypted here (${isEncrypted})`, async ({
    page,
    device,
  }, info) => {
    if (isEncrypted) await encrypt(device)
    const { address } = value(await (await device.startStranger('Desktop')).pairing.open())
    await page.goto(device.open)
    await button(page, 'Manage devices').click()
    await page.getByLabel('Not in the list? Enter its address:').fill(address)
    await page.keyboard.press('Enter')
    await expect(page.getByLabel('Pairing code')).toBeVisible()
    const hint = page.getByRole('dialog').getByText('Your notes are readable on that device')
    await expect(hint).toBeVisible({ visible: isEncrypted })
    await page.screenshot({ path: info.outputPath('add.png') })
  })
}
