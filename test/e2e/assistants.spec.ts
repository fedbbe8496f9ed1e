import { expect } from '@playwright/test'
import { addAssistantChanges } from './activity-states.ts'
import { command } from './state-actions.ts'
import { expectAccessibleInBothThemes } from './support/axe.ts'
import { test } from './support/device-fixture.ts'

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

test('Settings composes and copies the lines for a client, by keyboard', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Plan', notebook: 'Work/Big plans' })
  const loaded: string[] = []
  page.on('request', (request) => loaded.push(request.url()))
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toBeVisible()
  await command(page, 'Mirror')
  await expect(page.getByText('Mirroring is off')).toBeVisible()
  expect(loaded.join()).not.toMatch(/assistants-page|changes-dialog/)
  for (const _ of ['Encryption', 'Assistants']) await page.keyboard.press('ArrowDown')
  const lines = page.locator('.assistants pre')
  const shown = async () => JSON.parse(await lines.innerText()).mcpServers.quire
  const reading = ['mcp', `--data-dir=${device.dataDir}`]
  expect(await shown()).toEqual({ command: '/opt/My Apps/quire', args: reading })
  expect(loaded.join()).toContain('assistants-page')

  await page.getByRole('switch', { name: 'Allow changes' }).press('Space')
  const add = page.getByRole('button', { name: 'Add notebook…' })
  await add.press('Enter')
  await page.getByRole('combobox', { name: 'Limit to notebooks' }).fill('big')
  await page.keyboard.press('Enter')
  await expect(add).toBeFocused()
  expect((await shown()).args).toEqual([...reading, '--write', '--notebook=Work/Big plans'])
  const client = page.getByRole('combobox', { name: 'Assistant', exact: true })
  await client.selectOption('Codex')
  await expect(lines).toContainText('[mcp_servers.quire]')
  await expect(page.getByText('~/.codex/config.toml')).toBeVisible()
  await client.press('End')
  await expect(lines).toContainText('"/opt/My Apps/quire" mcp')
  await page.getByRole('button', { name: 'Copy', exact: true }).press('Enter')
  await expect(page.getByText('Copied')).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(await lines.innerText())
  await expectAccessibleInBothThemes(page, 'dialog')

  await page.getByRole('button', { name: 'Remove Work/Big plans' }).press('Enter')
  await expect(add).toBeFocused()
  await expect(lines).not.toContainText('--notebook')
  await expect(page.getByText('Copied')).toBeHidden()
})

test('Activity opens an assistant’s changes, and undoes one note and then all', async ({
  page,
  device,
}) => {
  const client = '<b>Claude</b> {count}'
  const { api, packing, cake, summary, ideas } = await addAssistantChanges(device, client)
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toBeVisible()
  await command(page, 'Show activity')
  const row = page.getByRole('button', { name: `${client} changed 4 notes` })
  await row.press('Enter')
  const dialog = page.getByRole('dialog', { name: `Changes by ${client}` })
  const button = (name: string) => dialog.getByRole('button', { name, exact: true })
  const added = dialog.locator('.cm-changedText')
  await expect(dialog.getByRole('listbox')).toBeFocused()
  await expect(added).toHaveText(['lantern'])
  await expect(dialog).toContainText('Put into the notebook “Trips”')
  await api.call('POST /v1/notes/{id}/append', { id: packing }, { text: 'map' })
  await expect(added).toHaveText(['lantern', 'map'])
  await expect(dialog.locator('.cm-deletedLine', { hasText: 'stove' })).toHaveCount(0)
  await api.call('DELETE /v1/notes/{id}', { id: packing })
  await expect(dialog.getByRole('option').first()).toHaveText(/Packing list.*In Trash/)

  await button('Undo for this note').press('Enter')
  await expect(dialog.getByRole('status')).toHaveText('1 of 4 notes undone.')
  await expect(button('Undo for this note')).toBeDisabled()
  await expect(dialog.locator('.version-text')).not.toContainText('lantern')
  expect(await device.text(packing)).toBe('Packing list\n\nbig tent\nstove')
  expect((await device.note(summary))?.trashed).toBe(false)

  await button('Undo all…').press('Enter')
  await expect(page.getByRole('dialog', { name: 'Undo the changes to 3 notes?' })).toBeVisible()
  await button('Undo all').press('Enter')
  await expect(dialog.getByRole('status')).toHaveText(
    '2 of 4 notes undone. 1 new note was kept. 1 note has a conflict.',
  )
  await expect(dialog.getByRole('option', { selected: true })).toHaveText(/Plum cake.*Conflict/)
  await expect(dialog.locator('.version-text')).toContainText('62')
  expect(await device.text(cake)).toContain('62')
  expect((await device.note(summary))?.trashed).toBe(true)
  expect((await device.note(ideas))?.trashed).toBe(false)
  await button('Assistant’s changes').press('Enter')
  await expect(added).toHaveText(['55'])
  await expectAccessibleInBothThemes(page, 'dialog')

  await page.keyboard.press('Escape')
  await expect(row).toBeFocused()
  await row.press('Enter')
  await dialog.getByRole('listbox').press('End')
  await expect(dialog).toContainText('It was kept because it has been edited since.')
  await button('Open note').press('Enter')
  await expect(dialog).toBeHidden()
  await expect(page.locator('.cm-content')).toContainText('A long walk.')
})
