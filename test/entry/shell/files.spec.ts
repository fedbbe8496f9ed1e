/** Pictures and files of notes in the desktop app: shown from a scheme of their own, saved and opened outside. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { test } from './support/fixture.ts'
import { drawing, pasteFiles, type } from './support/page.ts'
import { Shell } from './support/shell.ts'

test('a picture is shown; a document is saved, and opened as a copy that cannot be written to', async ({
  machine,
}) => {
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await type(page, 'Papers ')
  await pasteFiles(page, [
    drawing,
    { name: 'lease.pdf', type: 'application/pdf', content: '%PDF-1.7 any' },
    { name: 'tool.sh', type: 'text/plain', content: 'echo' },
  ])
  await expect(page.getByRole('img', { name: 'plan.svg' })).toHaveJSProperty('naturalWidth', 50)
  await page.getByRole('button', { name: 'Open lease.pdf' }).click()
  await page.getByRole('button', { name: 'Open outside Quire' }).click()
  await page.getByRole('button', { name: 'Go back' }).click()
  const opened = await shell.app.until('it is opened', () => machine.opened()[0])
  expect(readFileSync(opened, 'utf8')).toBe('%PDF-1.7 any')
  expect(statSync(opened).mode & 0o222).toBe(0)
  await page.getByRole('button', { name: 'Save lease.pdf' }).click()
  await machine.display.acceptFileDialog()
  const saved = join(await shell.run(({ app }) => app.getPath('downloads')), 'lease.pdf')
  await expect.poll(() => existsSync(saved)).toBe(true)
  expect(readFileSync(saved, 'utf8')).toBe('%PDF-1.7 any')
  // The copy is the user's own file, with the usual permissions; the notes stay private.
  expect(statSync(saved).mode & 0o777).toBe(0o666 & ~process.umask())
  expect(statSync(machine.notes).mode & 0o777).toBe(0o700)
  // A program is only saved.
  await expect(page.getByRole('button', { name: 'Save tool.sh' })).toHaveCount(1)
  await expect(page.getByRole('button', { name: 'Open tool.sh' })).toHaveCount(0)
  expect(await shell.quit()).toBe(0)
  expect(() => statSync(opened)).toThrow('ENOENT')
})
