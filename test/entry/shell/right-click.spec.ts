/** The real app's context menus, worked with the mouse and the keyboard. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { test } from './support/fixture.ts'
import { NativeUi } from './support/native-ui.ts'
import { pasteFiles } from './support/page.ts'
import { root } from './support/runtime.ts'
import { hangMs } from './support/until.ts'

const patiently = expect.configure({ timeout: hangMs })

test('a picture is copied, saved and cut from its menu', async ({ machine }) => {
  const ui = await NativeUi.withNote(machine, 'Trip\n\n')
  const { shell } = ui
  const page = await shell.opened()
  const content = readFileSync(join(root, 'src-main/entry/shell/resources/icons/128x128.png'))
  await page.locator('.cm-content').press('Control+End')
  await pasteFiles(page, [{ name: 'map.png', type: 'image/png', content }])
  const picture = page.getByRole('img', { name: 'map.png' })
  await patiently(picture).toHaveJSProperty('naturalWidth', 128)

  expect(await ui.rightClick(picture)).toEqual([
    'Copy image',
    'Copy text',
    'Enlarge',
    'Open outside Quire',
    'Save…',
    'Rename or move…',
    'Replace…',
    'Cut',
    'Copy',
  ])
  await ui.chooseInContext('Copy image')
  // Newer versions of Electron have no `readImage`.
  const hasImage = () =>
    shell.run(({ electron: { clipboard } }) =>
      'readImage' in clipboard ? !clipboard.readImage().isEmpty() : clipboard.has('image/png'),
    )
  await patiently.poll(hasImage).toBe(true)

  const copy = join(machine.home, 'copy.png')
  await ui.rightClick(picture)
  await ui.chooseInContext('Save…')
  await ui.answerFileDialog('Save', copy)
  await patiently(() => expect(readFileSync(copy)).toEqual(content)).toPass()

  await ui.rightClick(picture)
  await ui.chooseInContext('Cut')
  await patiently.poll(async () => (await shell.app.texts())[0]?.trim()).toBe('Trip')
  expect(await ui.clipboard()).toMatch(/^!\[\]\(.*map\.png\)$/)
})

test('links are opened and copied, and text is formatted, from their menus', async ({
  machine,
}) => {
  const { display } = machine
  const text =
    'Trip\n\nSee [the map](https://example.org/map) first.\n\nwww.example.com\n\nAlso [[Packing]].\n\nPassport'
  const ui = await NativeUi.withNote(machine, text)
  const { shell } = ui
  await (await shell.app.api()).call('POST /v1/notes', {}, { body: 'Packing\n\nSocks' })
  const page = await shell.opened()
  const link = (words: string) => page.locator('.md-link', { hasText: words }).first()
  const editing = ['Cut', 'Copy', 'Paste', 'Paste as plain text', 'Select all']
  const ofText = [
    ...editing,
    'Format',
    'Paragraph',
    'Insert',
    'Extract selection to a new note…',
    'Check spelling…',
  ]

  expect(await ui.rightClick(link('the map'))).toEqual(['Open link', 'Copy link', ...ofText])
  await ui.chooseInContext('Copy link')
  await patiently.poll(() => ui.clipboard()).toBe('https://example.org/map')

  await ui.rightClick(link('www.example.com'))
  await ui.chooseInContext('Open link')
  await page.getByRole('dialog').getByRole('button', { name: /^Open/ }).click()
  await patiently.poll(() => machine.opened()).toEqual(['https://www.example.com/'])

  // The key opens the menu at the cursor, wherever the mouse is.
  await page.locator('.cm-content').press('Control+End')
  await display.keys('shift+Home')
  await display.xdotool('mousemove', 0, 0)
  await display.keys('Menu')
  expect(await ui.contextLabels()).toEqual(ofText)
  const [menu] = await ui.menus()
  expect((await display.bounds(menu)).x).toBeGreaterThan(500)
  await ui.chooseInContext('format.bold')
  await patiently.poll(() => shell.app.texts()).toContain(text.replace('Passport', '**Passport**'))

  await display.keys('End')
  await patiently(page.getByRole('button', { name: 'Bold' })).toBeHidden()
  await ui.rightClick(link('Packing'))
  await ui.chooseInContext('Open in a new tab')
  await patiently(page.getByRole('tab')).toHaveCount(2)

  // A field has no formats, also in a dialog.
  await display.keys('ctrl+p')
  const field = page.getByRole('dialog').getByRole('combobox')
  expect(await ui.rightClick(field)).toEqual([...editing, 'Check spelling…'])
  await ui.chooseInContext('Paste')
  await patiently(field).toHaveValue('https://example.org/map')
})
