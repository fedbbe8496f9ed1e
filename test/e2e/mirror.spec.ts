/** What the window says when the mirror needs the user. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { fail } from '../../src-shared/basics/outcome.ts'
import { Household, until, value } from '../app/support/devices.ts'
import { openSettings } from './settings-states.ts'
import { AxeBuilder } from './support/axe.ts'
import { test } from './support/device-fixture.ts'
import { nearbyPi } from './support/group-statuses.ts'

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

test('a vault gets other notes only after a question, and a deleted file’s note can go to Trash', async ({
  page,
  device,
}) => {
  const folder = join(root, 'vault')
  mkdirSync(folder)
  writeFileSync(join(folder, 'Home.md'), 'Welcome home\n')
  await device.add({ body: 'Diary\n' })
  await page.goto(device.open)
  await page.locator('.cm-content').waitFor({ state: 'attached' })
  await openSettings(page, 'mirror')
  await page.getByLabel('Mirror folder').fill(folder)
  await page.getByRole('button', { name: 'Start mirroring' }).click()
  const question = page.getByRole('dialog', { name: 'Write all your notes to this folder?' })
  await expect(question).toContainText('That adds 1 note that the folder')
  expect(device.api.mirror.status).toBeNull()
  await question.getByRole('button', { name: 'Mirror anyway' }).click()
  await until('the mirror', () => device.api.mirror.status?.isUpToDate)
  await page.keyboard.press('Escape')
  for (const name of ['Home.md', 'Diary.md']) rmSync(join(folder, name))
  await page.getByRole('button', { name: '2 deleted files are back in the mirror' }).click()
  const rows = page.getByRole('region', { name: 'Deleted files' }).getByRole('listitem')
  await expect(rows).toHaveCount(2)
  expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([])
  await rows.filter({ hasText: 'Diary.md' }).getByRole('button', { name: 'Move to Trash' }).click()
  await rows.filter({ hasText: 'Home.md' }).getByRole('button', { name: 'Keep' }).click()
  await expect(rows).toHaveCount(0)
  await until(
    'the files',
    () => existsSync(join(folder, 'Home.md')) && !existsSync(join(folder, 'Diary.md')),
  )
})

test('the folder for new attachments is stored as it is typed, unless its name is invalid', async ({
  page,
  device,
}) => {
  await page.goto(device.open)
  await page.locator('.cm-content').waitFor({ state: 'attached' })
  await openSettings(page, 'editor')
  await page.getByRole('tab', { name: 'Attachments' }).click()
  const field = page.getByLabel('Folder for new attachments')
  await field.fill('Attachments')
  await expect.poll(() => device.api.files.folder.get()).toBe('Attachments')
  await field.fill('../Out')
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('can’t have this name')
  expect(device.api.files.folder.get()).toBe('Attachments')
})

test('a device with a mirror names its folder before it shows a code, and before it merges notes', async ({
  page,
  device,
}) => {
  const folder = join(root, 'own vault')
  await device.add({ body: 'Diary\n' })
  value(await device.api.mirror.choose(folder))
  device.proxy.responses['devices/nearby'] = () => [nearbyPi]
  device.proxy.responses['devices/add'] = () =>
    fail({ kind: 'newcomer-has-notes', message: 'It has notes.' })
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  const showCode = page.getByRole('button', { name: 'Show a code' })
  const question = page.getByRole('dialog', { name: 'Write the other device’s notes' })
  const invitation = page.getByText('Enter this code on a device that has your notes.')
  await showCode.click()
  await expect(question).toContainText('own vault')
  await question.getByRole('button', { name: 'Cancel' }).click()
  await expect(invitation).toBeHidden()

  await page.getByRole('button', { name: 'Add…' }).click()
  await page.keyboard.type('123 456')
  await page.keyboard.press('Enter')
  const merging = page.getByRole('dialog', { name: 'The new device already has notes' })
  await expect(merging).toContainText('own vault')
  await merging.getByRole('button', { name: 'Cancel' }).click()

  await showCode.click()
  await question.getByRole('button', { name: 'Show a code' }).click()
  await expect(invitation).toBeVisible()
})
