/** [LK7] in the real app: no word in the data folder, Chromium's profile or the temporary folder. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { encryptFolder, testPassphrase } from '../../support/encrypted-folder.ts'
import {
  expectArranged,
  marker,
  markersOn,
  prepareMachine,
  useEveryFeature,
} from './support/every-feature.ts'
import { test } from './support/fixture.ts'
import { lockPage, unlock } from './support/locked.ts'
import type { Machine } from './support/machine.ts'
import { Shell } from './support/shell.ts'

test.describe.configure({ timeout: 900_000 })

async function unlocked(machine: Machine, shell: Shell): Promise<Page> {
  const asking = await lockPage(shell.app)
  await unlock(machine, shell.app)
  await shell.app.until('the lock window to close', () => asking.isClosed())
  return shell.opened()
}

test('an encrypted collection leaves no word but in the copies for other programs, which go when it locks', async ({
  machine,
}) => {
  prepareMachine(machine)
  await encryptFolder(machine.notes)
  const shell = Shell.start(machine)
  await useEveryFeature({ machine, shell, page: await unlocked(machine, shell) })
  expect(Object.keys(markersOn(machine))).toEqual(expect.arrayContaining(['title', 'pdftext']))
  expect.soft(markersOn(machine, machine.opened())).toEqual({})

  await (await shell.app.api()).call('POST /v1/lock')
  expect.soft(markersOn(machine)).toEqual({})
  await expectArranged(await unlocked(machine, shell))
  expect(await shell.quit()).toBe(0)
  expect.soft(markersOn(machine)).toEqual({})

  const next = Shell.start(machine)
  const page = await unlocked(machine, next)
  await expectArranged(page)
  await page.evaluate(() => {
    localStorage.setItem('quire.language', 'de')
    return globalThis.quire.preferences.setLanguage('de')
  })
  expect(await next.quit()).toBe(0)
  // The lock window comes before the stored settings.
  await (await lockPage(Shell.start(machine).app))
    .getByRole('button', { name: 'Entsperren' })
    .waitFor()
})

test('turning it on takes the words out of a used profile, and turning it off gives the settings back', async ({
  machine,
}) => {
  prepareMachine(machine)
  const plain = Shell.start(machine)
  const page = await plain.opened()
  await useEveryFeature({ machine, shell: plain, page })
  // The search must see what it is to miss later. A query that is not saved may be stored nowhere.
  const stored = Object.keys(marker).filter((kind) => kind !== 'search')
  await expect.poll(() => Object.keys(markersOn(machine))).toEqual(expect.arrayContaining(stored))
  await plain.choose('app', 'encryption.open')
  await page.getByRole('button', { name: 'Turn on encryption…' }).click()
  await page.getByLabel('New passphrase', { exact: true }).fill(testPassphrase)
  await page.getByLabel('Repeat the passphrase').fill(testPassphrase)
  await page.keyboard.press('Enter')
  const code = await page.locator('.recovery-code').innerText()
  await page.keyboard.press('Enter')
  await page.getByLabel('Recovery code').fill(code)
  await page.keyboard.press('Enter')
  expect(await plain.app.ended).toBe(0)
  // Quire has started itself again. It is killed before it has the key.
  await machine.display.window('Quire')
  await machine.killAll()
  expect.soft(markersOn(machine)).toEqual({})

  const first = Shell.start(machine)
  const encrypted = await unlocked(machine, first)
  await expectArranged(encrypted)
  expect.soft(markersOn(machine)).toEqual({})
  await machine.killAll()
  expect.soft(markersOn(machine)).toEqual({})

  const second = Shell.start(machine)
  const last = await unlocked(machine, second)
  await expectArranged(last)
  await second.choose('app', 'encryption.open')
  const withScreen = last.getByRole('switch', { name: 'Lock with the screen' })
  await withScreen.click()
  await expect(withScreen).not.toBeChecked()
  await expect(last.getByText('this system has none that Quire can use')).toBeVisible()
  await last.getByRole('button', { name: 'Turn off encryption…' }).click()
  await last.getByLabel('Current passphrase or recovery code').fill(code)
  await last.keyboard.press('Enter')
  expect(await second.app.ended).toBe(0)
  await machine.display.window(/Quire$/)
  await machine.killAll()

  // The first orderly quit hands the storage back, and the start after it is like any other.
  for (const isKept of [true, false]) {
    expect(existsSync(join(machine.notes, 'window-storage.json'))).toBe(isKept)
    const shell = Shell.start(machine)
    await expectArranged(await shell.opened())
    expect(await shell.quit()).toBe(0)
  }
  const words = readFileSync(join(machine.profile, 'Custom Dictionary.txt'), 'utf8')
  expect(words).toContain(marker.dictionary)
})
