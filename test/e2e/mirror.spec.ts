/** What the window says when the mirror needs the user. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { Household, until, value } from '../app/support/devices.ts'
import { openSettings } from './settings-states.ts'
import { AxeBuilder } from './support/axe.ts'
import { test } from './support/device-fixture.ts'

const root = mkdtempSync(join(tmpdir(), 'quire-mirror-'))
test.afterAll(() => rmSync(root, { recursive: true, force: true }))

test('words that a stale save removed are shown as removed, and can be restored', async ({
  page,
  device,
}) => {
  const old = 'Shop\n\nmilk\n'
  const newer = 'Shop\n\nmilk\nbutter for the cake\n'
  const file = join(root, 'stale/Shop.md')
  const id = await device.add({ body: old })
  value(await device.api.mirror.choose(join(root, 'stale')))
  await until('the mirror', () => device.api.mirror.status.isUpToDate)
  for (const text of [newer, old]) {
    writeFileSync(file, text)
    await until('the save', async () => (await device.text(id)) === text)
  }
  await page.goto(device.open)
  await page.getByRole('option', { name: /Shop/ }).click()
  await expect(page.getByText('A save from another app removed text.')).toBeVisible()
  await page.getByRole('button', { name: 'Review', exact: true }).click()
  const dialog = page.getByRole('dialog')
  await expect(
    dialog.getByRole('radio', { name: /Before that save butter for the cake/ }),
  ).toBeVisible()
  await expect(dialog).not.toContainText(/both|device|offline/i)
  expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([])
  await dialog.getByRole('button', { name: 'Restore removed text' }).click()
  await until(
    'the file',
    () => device.api.mirror.status.isUpToDate && readFileSync(file, 'utf8') === newer,
  )
  expect(await device.text(id)).toBe(newer)
})

test('a skipped file’s long name fits a narrow window, and a pause has its reason below it', async ({
  page,
  device,
}) => {
  const folder = join(root, 'paused')
  const name = `${'long_name_'.repeat(12)}.md`
  mkdirSync(join(folder, '.git'), { recursive: true })
  writeFileSync(join(folder, name), Buffer.from([0x61, 0, 0x62, 0xff]))
  value(await device.api.mirror.choose(folder))
  await page.setViewportSize({ width: 420, height: 720 })
  await page.goto(device.open)
  await page.locator('.cm-content').waitFor({ state: 'attached' })
  await openSettings(page, 'mirror')
  const dialog = page.getByRole('dialog')
  await expect(dialog.getByText(name)).toBeInViewport({ ratio: 1 })
  writeFileSync(join(folder, '.git/HEAD'), `${'a'.repeat(40)}\n`)
  await expect(dialog).toContainText('The mirror is pausedGit has a detached HEAD')
})

test('a folder that a device of another group mirrors is used only after a question', async ({
  page,
  device,
}) => {
  const folder = join(root, 'shared')
  const house = new Household()
  try {
    value(await (await house.start('Office')).mirror.choose(folder))
    await page.goto(device.open)
    await page.locator('.cm-content').waitFor({ state: 'attached' })
    await openSettings(page, 'mirror')
    await page.getByLabel('Mirror folder').fill(folder)
    const question = page.getByRole('dialog', { name: 'Share this folder with another device?' })
    await page.getByRole('button', { name: 'Start mirroring' }).click()
    await expect(question).toContainText('“Office” also mirrors this folder')
    expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([])
    await question.getByRole('button', { name: 'Cancel' }).click()
    expect(device.api.mirror.status).toBeNull()
    await page.getByLabel('Mirror folder').press('Enter')
    await question.getByRole('button', { name: 'Mirror anyway' }).click()
    await expect(page.getByRole('button', { name: 'Stop mirroring' })).toBeVisible()
    // Enter only starts.
    await page.getByLabel('Mirror folder').press('Enter')
    await expect(page.getByRole('dialog')).toContainText('“Office” also mirrors this folder')
    await page.keyboard.press('Escape')
    await expect(page.getByRole('button', { name: 'The mirror folder is shared' })).toBeVisible()
  } finally {
    await house.close()
  }
})
