/** The menu bar of the real app, worked with real keys and clicks. */
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { expect } from '@playwright/test'
import { screenSize } from './support/display.ts'
import { test } from './support/fixture.ts'
import { NativeUi } from './support/native-ui.ts'
import { hangMs } from './support/until.ts'

const patiently = expect.configure({ timeout: hangMs })

function write(path: string, content: string | Buffer): string {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, content)
  return path
}

test('commands that copy or pick files work although the page got no click or key', async ({
  machine,
}) => {
  const { home } = machine
  const ui = await NativeUi.withNote(machine, 'Trip\n')
  const api = await ui.shell.app.api()
  await ui.choose('note.link')
  await patiently.poll(() => ui.clipboard()).toBe(`quire-note:${ui.noteId}`)

  // It is sent in three parts.
  const ticket = Buffer.alloc(2_500_000, 'Seat 12, coach 7. ')
  await ui.choose('note.attach')
  await ui.answerFileDialog('Files to attach', write(join(home, 'ticket.bin'), ticket))
  await patiently
    .poll(() => ui.shell.app.texts())
    .toEqual([expect.stringContaining('[ticket.bin](')])
  const [file] = (await api.call('GET /v1/files')).files
  const stored = await buffer(await api.stream('GET', `/v1/files/${file?.path}`, {}))
  expect(stored.equals(ticket)).toBe(true)

  const finishImport = async (report: string): Promise<void> => {
    const pressMainButton = `document.querySelector('dialog [data-first]').click()`
    await ui.shows('Import Markdown')
    await ui.inPage(pressMainButton)
    await ui.shows('Import complete')
    await ui.shows(report)
    await ui.inPage(pressMainButton)
  }
  await ui.choose('files.import-files')
  await ui.answerFileDialog('Files to import', write(join(home, 'Packing.md'), 'Socks'))
  await finishImport('1 note added')

  write(join(home, 'vault/Recipes/Soup.md'), 'Leeks')
  write(join(home, 'vault/.git/Hidden.md'), 'Of another program')
  symlinkSync(join(home, 'Packing.md'), join(home, 'vault/Linked.md'))
  await ui.choose('files.import-folder')
  await ui.answerFileDialog('Folder to import', join(home, 'vault/'))
  await finishImport('Linked.md')
  const { notes } = await api.call('GET /v1/notes')
  expect(notes.map(({ title, notebook }) => `${notebook ?? ''}/${title}`).sort()).toEqual([
    '/Packing',
    '/Trip',
    'Recipes/Soup',
  ])
  expect(await ui.inPage('navigator.userActivation.hasBeenActive')).toBe(false)
})

test('Alt with a letter opens each menu, which fits the screen, and letters choose in it', async ({
  machine,
}) => {
  const { display } = machine
  const ui = await NativeUi.withNote(machine, 'Trip\n')
  const lefts: number[] = []
  for (const letter of 'fenovgdwh') {
    await display.keys(`alt+${letter}`)
    const [menu] = await ui.menusOpen(1)
    const { x, height } = await display.bounds(menu)
    expect(height, letter).toBeLessThan(screenSize.height * (2 / 3))
    lefts.push(x)
    await ui.closeMenu()
  }
  expect(lefts).toEqual([...new Set(lefts)].sort((a, b) => a - b))
  await display.keys('alt+n')
  await ui.menusOpen(1)
  await display.keys('d')
  await patiently.poll(() => ui.shell.app.texts()).toHaveLength(2)
})

test('Alt leaves the focus in the text unless it was pressed alone', async ({ machine }) => {
  const { display } = machine
  const ui = await NativeUi.withNote(machine, 'Trip\n\nSocks\nMaps')
  await (await ui.shell.opened()).locator('.cm-content').press('Control+End')
  // Switching the keyboard layout, and moving a line with Alt let go first.
  const chords = [
    'keydown Shift_L keydown Alt_L keyup Alt_L keyup Shift_L',
    'keydown Alt_L keydown Up keyup Alt_L keyup Up',
  ]
  for (const [index, chord] of chords.entries()) {
    await display.xdotool(...chord.split(' '))
    await display.type(`${index}`)
    await ui.shows(index === 0 ? 'Maps0' : 'Maps01')
  }
  await display.type('!')
  await patiently.poll(() => ui.shell.app.texts()).toEqual(['Trip\n\nMaps01!\nSocks'])
  expect(await ui.inPage('document.hasFocus()')).toBe(true)
})

test('items are disabled behind a dialog, and while they cannot act in the front window', async ({
  machine,
}) => {
  const { display } = machine
  const ui = await NativeUi.withNote(machine, 'Trip\n')
  const ids = ['note.new', 'note.trash', 'note.restore', 'format.bold', 'menu.insert', 'tab.close']
  const enabledAre = (...expected: string[]) =>
    patiently
      .poll(async () => {
        const states = await Promise.all(ids.map((id) => ui.isEnabled(id)))
        return ids.filter((_id, at) => states[at])
      })
      .toEqual(expected)
  const whileWriting = ['note.new', 'note.trash', 'format.bold', 'menu.insert']
  await enabledAre(...whileWriting)
  await ui.choose('view.reading')
  await enabledAre('note.new', 'note.trash')
  await ui.choose('view.reading')

  await ui.choose('settings.open')
  await enabledAre()
  // As from a menu that was open before the dialog was.
  await ui.shell.run(({ windows }) =>
    windows()[0]?.webContents.send('desktop/command', 'note.trash'),
  )
  await ui.shows('Accent color')
  await display.keys('Escape')
  await enabledAre(...whileWriting)
  const { notes } = await (await ui.shell.app.api()).call('GET /v1/notes')
  expect(notes.map(({ title }) => title)).toEqual(['Trip'])

  await ui.choose('note.window')
  const second = await ui.shell.app.until('the second window', async () =>
    (await display.windows()).find(
      ({ id, title }) => id !== ui.window.id && title.includes('Trip'),
    ),
  )
  await ui.choose('settings.open')
  await enabledAre()
  await display.focus(second)
  await enabledAre(...whileWriting)
  await display.focus(ui.window)
  await enabledAre()
})
