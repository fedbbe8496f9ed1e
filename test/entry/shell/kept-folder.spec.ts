/** A vault that stays in use, and Markdown files that the system opens with Quire. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect } from '@playwright/test'
import { test } from './support/fixture.ts'
import { inEditor } from './support/page.ts'
import { Shell } from './support/shell.ts'

const vault = {
  'Home.md': 'Welcome home\n',
  'Food/Leek soup.md': 'Simmer for an hour\n',
  'Board.md': '---\nkanban-plugin: board\n---\n\n## To do\n',
  '.obsidian/app.json': '{"attachmentFolderPath":"Attachments"}',
}

test('the first screen opens a vault, and a file that Quire is given opens its note or is offered', async ({
  machine,
}) => {
  const folder = join(machine.home, 'My vault')
  for (const [path, text] of Object.entries({ ...vault, '../Loose.md': 'A loose leaf\n' })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await shell.run(({ electron }, picked) => {
    electron.dialog.showOpenDialog = async () => ({ canceled: false, filePaths: [picked] })
  }, folder)
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  await button('Open a folder of Markdown…').click()
  await expect(page.getByLabel('Keep using this folder with other apps')).toBeChecked()
  await button('Import').click()
  await expect(button('Mirroring is on')).toBeVisible()
  await page.getByText('1 note has parts that won’t work in Quire').click()
  await expect(page.getByRole('dialog')).toContainText('Board.md Quire shows this Kanban board')
  await button('Use this folder').click()
  await expect(button('Folder in use')).toBeVisible()
  await button('Done').click()

  expect(await machine.start([pathToFileURL(join(folder, 'Food/Leek soup.md')).href]).ended).toBe(0)
  await inEditor(page, 'Simmer for an hour')
  await shell.run(
    ({ app }, path) => void app.emit('open-file', { preventDefault: () => undefined }, path),
    join(machine.home, 'Loose.md'),
  )
  await expect(page.getByRole('dialog', { name: 'Import Markdown' })).toContainText('1 note')
  await button('Cancel').click()
  expect(await shell.app.texts()).toHaveLength(3)
  expect(await shell.quit()).toBe(0)

  // This file is new to the mirror.
  writeFileSync(join(folder, 'Later.md'), 'Written meanwhile\n')
  const again = Shell.start(machine, [join(folder, 'Later.md'), join(machine.home, 'Loose.md')])
  const reopened = await again.opened()
  await reopened.getByRole('button', { name: 'Import', exact: true }).click()
  await reopened.getByRole('button', { name: 'Done' }).click()
  await inEditor(reopened, 'Written meanwhile')
  expect(await again.app.texts()).toHaveLength(5)
  for (const [path, text] of Object.entries(vault))
    expect(readFileSync(join(folder, path), 'utf8')).toBe(text)
  expect(await again.quit()).toBe(0)
})
