/** The real app's save dialogs, where GTK shows them without a portal. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { test } from './support/fixture.ts'
import { NativeUi } from './support/native-ui.ts'

test('saving asks before it replaces a file, and proposes a free name in the last folder', async ({
  machine,
}) => {
  const folder = join(machine.home, 'Exports')
  const mine = join(folder, 'mine.zip')
  mkdirSync(folder)
  writeFileSync(mine, 'my own file')
  const ui = await NativeUi.withNote(machine, 'Trip\n')
  const { shell } = ui

  // The ending is added, and only then is the name taken.
  await ui.choose('files.export')
  await ui.answerFileDialog('Save', join(folder, 'mine'))
  expect(await shell.answer('Cancel')).toBe('Replace “mine.zip”?')
  await ui.fileDialog('Save')
  expect(readFileSync(mine, 'utf8')).toBe('my own file')
  await ui.answerFileDialog('Save')
  await shell.answer('Replace')
  await ui.shows('Exported as mine.zip.')
  expect(readFileSync(mine, 'latin1')).toMatch(/^PK/)

  for (const command of ['files.export', 'note.export', 'note.export']) {
    const before = readdirSync(folder).length
    await ui.choose(command)
    await ui.answerFileDialog('Save')
    await shell.app.until(
      'the file',
      () => readdirSync(folder).filter((name) => name.endsWith('.zip')).length > before,
    )
  }
  const names = readdirSync(folder).map((name) => name.replace(/\d{4}-\d\d-\d\d/, 'DAY'))
  expect(names.sort()).toEqual(['Quire DAY.zip', 'Trip DAY-2.zip', 'Trip DAY.zip', 'mine.zip'])
})
