import { expect, type Page } from '@playwright/test'
import { value } from '../app/support/devices.ts'
import { notesOn } from '../app/support/operations.ts'
import { AxeBuilder } from './support/axe.ts'
import { refetchLateCode, test } from './support/device-fixture.ts'
import type { TestDevice } from './support/test-device.ts'

refetchLateCode()

const atOnce = { ms: 0 }
const banner = (page: Page) =>
  page.locator('[data-pane="list"] .banner').filter({ hasText: 'to Trash' })

/** This device edits the notes while another one moves them to Trash. "Old plan" is in Trash without an edit. */
async function editedInTrash(device: TestDevice, titles: readonly string[]): Promise<string[]> {
  const ids = await device.addAll(titles.map((title) => ({ body: `${title}\n`, age: 10 })))
  const old = await device.add({ body: 'Old plan\n', age: 5 })
  await device.add({ body: 'Diary\n' })
  const desktop = await device.addDevice('Desktop')
  await device.synced()
  await desktop.stop()
  for (const id of ids) await device.changeElsewhere(id, 0, 0, 'My ')
  await device.stop()
  await desktop.restart()
  for (const id of [...ids, old]) value(await notesOn(desktop.api).trash(id, atOnce))
  await device.restart()
  for (const each of [device, desktop]) {
    await expect
      .poll(async () => (await each.notes()).filter((note) => note.editedInTrash && !note.pending))
      .toHaveLength(ids.length)
  }
  await expect.poll(async () => (await device.note(old))?.trashed).toBe(true)
  return ids
}

test('the window says that a note was edited while it was moved to Trash, and restores it', async ({
  page,
  device,
}) => {
  const [id] = await editedInTrash(device, ['letter'])
  await page.goto(device.open)
  await expect(banner(page)).toContainText(
    '“My letter” was edited on one device and moved to Trash on another.',
  )
  expect((await new AxeBuilder({ page }).include('.edited-banner').analyze()).violations).toEqual(
    [],
  )
  await expect(page.locator('[data-pane="main"]')).not.toContainText('My letter')
  await page.getByRole('button', { name: /^Trash/ }).click()
  const row = (name: string) => page.getByRole('option', { name })
  await expect(row('My letter')).toContainText('New edits')
  await expect(row('Old plan')).not.toContainText('New edits')
  await row('My letter').click()
  await expect(page.locator('.note-strip')).toContainText(
    'This note is in Trash. It was edited on one device and moved there on another.',
  )
  await expect(banner(page)).toHaveCount(0)
  await row('Old plan').click()
  await expect(page.locator('.note-strip p')).toHaveText('This note is in Trash.')
  await banner(page).getByRole('button', { name: 'Restore' }).click()
  await expect(banner(page)).toHaveCount(0)
  await expect.poll(async () => (await device.member('Desktop').note(id))?.trashed).toBe(false)
  expect(await device.text(id)).toBe('My letter\n')
})

test('a narrow window also warns of the open note while the list hides it', async ({
  page,
  device,
}) => {
  await editedInTrash(device, ['letter'])
  await page.goto(device.open)
  await page.getByRole('button', { name: /^Trash/ }).click()
  await page.setViewportSize({ width: 360, height: 720 })
  await page.getByRole('option', { name: 'My letter' }).click()
  await page.getByRole('button', { name: 'Back to notes' }).click()
  await expect(banner(page)).toContainText('“My letter” was edited')
})

test('every permanent deletion names such notes first, also after they were kept in Trash and a restart', async ({
  page,
  device,
}) => {
  const ids = await editedInTrash(device, ['letter', 'list'])
  await page.goto(device.open)
  await banner(page).getByRole('button', { name: 'Keep in Trash' }).click()
  await expect(banner(page)).toHaveCount(0)
  await device.restart()
  await page.reload()
  await page.getByRole('button', { name: /^Trash/ }).click()
  const dialog = page.getByRole('dialog')
  const askToDelete = async (name: string): Promise<void> => {
    await page.getByRole('option', { name }).click()
    await page.getByRole('button', { name: 'Delete permanently…' }).click()
    await expect(dialog).toContainText(`“${name}” will be deleted`)
  }
  await askToDelete('Old plan')
  await expect(dialog).not.toContainText('was edited')
  await expect(banner(page)).toHaveCount(0)
  await page.keyboard.press('Escape')
  await askToDelete('My list')
  await expect(dialog.locator('p').first()).toHaveText(
    '“My list” was edited on one device and moved to Trash on another. Those edits will be deleted too.',
  )
  await page.keyboard.press('Escape')

  await page.getByRole('button', { name: /Empty Trash/ }).click()
  await expect(dialog.locator('p')).toHaveText([
    /^“My l\w+” and “My l\w+” were edited on one device and moved to Trash on another\./,
    '3 notes will be deleted from all your devices. This can’t be undone.',
  ])
  await expect(dialog.getByRole('button', { name: 'Cancel' })).toBeFocused()
  await dialog.getByRole('button', { name: 'Restore these 2 notes' }).click()
  await expect(page.getByRole('option')).toHaveCount(1)
  await page.getByRole('button', { name: /Empty Trash/ }).click()
  await dialog.getByRole('button', { name: 'Delete 1 note permanently' }).click()
  await expect.poll(async () => (await device.notes()).length).toBe(3)
  for (const id of ids) expect(await device.note(id)).toMatchObject({ trashed: false })
})
