import { expect, onTestFinished, test } from 'vitest'
import { parseShortcuts } from '../../../src-main/entry/shell/desktop-settings.ts'
import { menuTemplate } from '../../../src-main/entry/shell/menu.ts'
import { quickNoteShortcut } from '../../../src-main/entry/shell/quick-note-shortcut.ts'
import { setLanguage } from '../../../src-shared/i18n/translate.ts'
import { commands } from '../../../src-shared/ipc/commands.ts'

const options = {
  quickNoteKeysLabel: 'Super+Alt+N',
  keepsRunning: true,
  atLogin: false,
  quickNoteKeys: false,
  reminders: true,
  spelling: false,
}

const rowsBelow = ({ submenu = [] }) => submenu.flatMap((row) => [row, ...rowsBelow(row)])

function items(platform: string, shortcuts = {}) {
  const did: unknown[] = []
  const note =
    (what: string) =>
    (...how: unknown[]) =>
      void did.push([what, ...how])
  const menus = menuTemplate(
    platform,
    { options, shortcuts },
    {
      run: note('run'),
      turn: note('turn'),
      quickNote: note('quick note'),
      about: note('about'),
      licenses: note('licenses'),
      notesFolder: note('folder'),
    },
  )
  const all = menus.flatMap(rowsBelow)
  return { menus, all, did }
}

test('every command of the window is in the native menu once, with the same name and keys', () => {
  const { all } = items('linux')
  for (const command of commands) {
    const found = all.filter((item) => item.id === command.id)
    expect(found).toHaveLength(1)
    expect(found[0]?.label.replace('&', '')).toBe(command.label)
    expect(found[0]?.accelerator ?? null).toBe(command.accelerator)
  }
})

test('choosing an item runs its command or toggles its switch', () => {
  const { all, did } = items('linux')
  const choose = (id: string, checked = false) =>
    all.find((item) => item.id === id)?.click?.({ checked } as never, undefined, undefined as never)
  choose('note.new')
  choose('switch.keepsRunning')
  choose('switch.atLogin', true)
  expect(did).toEqual([
    ['run', 'note.new'],
    ['turn', 'keepsRunning', false],
    ['turn', 'atLogin', true],
  ])
  expect(all.find(({ id }) => id === 'switch.keepsRunning')?.checked).toBe(true)
})

test('text-editing shortcuts are shown in the menu and left to the page', () => {
  const { all } = items('linux')
  expect(all.find(({ id }) => id === 'format.bold')?.registerAccelerator).toBe(false)
  expect(all.find(({ id }) => id === 'note.new')?.registerAccelerator).toBe(true)
})

test.each(['linux', 'win32', 'darwin'])(
  'no menu trashes a note by keys that edit text (%s)',
  (platform) => {
    const keysOf = (changed) =>
      items(platform, changed).all.find(({ id }) => id === 'note.trash')?.accelerator
    expect(keysOf({})).toBeUndefined()
    for (const keys of ['CmdOrCtrl+Backspace', 'Alt+Backspace', 'CmdOrCtrl+Delete', 'CmdOrCtrl+X'])
      expect(keysOf({ 'note.trash': keys }), keys).toBeUndefined()
    expect(keysOf({ 'note.trash': 'F8' })).toBe('F8')
  },
)

test.each(['linux', 'win32', 'darwin'])('no two menu items have the same keys (%s)', (platform) => {
  const keys = items(platform).all.flatMap(({ accelerator }) => accelerator ?? [])
  expect(keys).toContain('CmdOrCtrl+K')
  expect(keys.filter((each, at) => keys.indexOf(each) !== at)).toEqual([])
})

test('on macOS text-editing shortcuts are left out of the menu, which would capture them', () => {
  const { all } = items('darwin')
  for (const command of commands) {
    const accelerator = all.find(({ id }) => id === command.id)?.accelerator ?? null
    const isVisible = command.keys === 'everywhere' || /^edit\.(un|re)do$/.test(command.id)
    expect(accelerator, command.id).toBe(isVisible ? command.accelerator : null)
  }
})

test('on macOS the menu has the keys of Undo and Redo, which text fields get in no other way', () => {
  const { all } = items('darwin')
  expect(all.find(({ id }) => id === 'edit.undo')?.accelerator).toBe('CmdOrCtrl+Z')
  expect(all.find(({ id }) => id === 'edit.redo')?.accelerator).toBe('CmdOrCtrl+Shift+Z')
})

test('changed shortcuts replace the default ones, and invalid ones leave the item without keys', () => {
  const changed = parseShortcuts({
    'note.new': 'CmdOrCtrl+Shift+9',
    'note.switch': null,
    'note.pin': 'CmdOrCtrl+Ö',
    'go.graph': 'F7',
    'find.all': 7,
    'no.such': 'F8',
  })
  const { all } = items('linux', changed)
  const ids = ['note.new', 'note.switch', 'note.pin', 'go.graph', 'find.all', 'tab.new']
  expect(ids.map((id) => all.find((item) => item.id === id)?.accelerator ?? null)).toEqual([
    'CmdOrCtrl+Shift+9',
    null,
    null,
    'F7',
    null,
    'CmdOrCtrl+T',
  ])
  expect(changed).not.toHaveProperty(['no.such'])
})

test('every label of the menus comes from the catalog, also those of roles', () => {
  setLanguage('en-XA', {})
  onTestFinished(() => setLanguage('en', {}))
  for (const platform of ['darwin', 'linux', 'win32']) {
    const { menus, all } = items(platform)
    const named = [...menus, ...all].filter(
      ({ type, role }) => type !== 'separator' && role !== 'appMenu',
    )
    expect(named.filter(({ label }) => !label?.startsWith('⟦'))).toEqual([])
  }
})

test('the quick note shortcut avoids those of OneNote and Finder', () => {
  expect(['win32', 'darwin', 'linux'].map((each) => quickNoteShortcut(each).accelerator)).toEqual([
    'Super+Alt+Q',
    'Control+Alt+Command+N',
    'Super+Alt+N',
  ])
})

test('macOS has its app menu and closes a window from File, the others quit from there', () => {
  const roles = (platform: string) => items(platform).all.map(({ role }) => role)
  expect(items('darwin').menus[0]?.role).toBe('appMenu')
  expect(roles('darwin')).toContain('close')
  expect(items('darwin').menus[1]?.submenu).not.toContainEqual(
    expect.objectContaining({ role: 'quit' }),
  )
  expect(roles('linux')).toContain('quit')
  for (const platform of ['darwin', 'linux', 'win32']) {
    expect(roles(platform)).toEqual(expect.arrayContaining(['zoomIn', 'zoomOut', 'resetZoom']))
  }
})

test.each(['linux', 'win32', 'darwin'])(
  'File has Lock, and one verb for its formats (%s)',
  (platform) => {
    const { menus, all } = items(platform)
    const below = (name: string) =>
      [...menus, ...all].find(({ id }) => id === `menu.${name}`).submenu
    expect(below('file').map(({ id }) => id)).toContain('app.lock')
    const labels = below('export').flatMap(({ label }) => label?.replace('&', '') ?? [])
    expect(labels.filter((label) => / as /.test(label))).toEqual(
      ['PDF', 'Word', 'HTML', 'Markdown'].map((format) => `Export as ${format}…`),
    )
  },
)

test('on macOS “Paste as plain text” has the documented keys', () => {
  const item = items('darwin').all.find(({ role }) => role === 'pasteAndMatchStyle')
  expect(item?.accelerator).toBe('CmdOrCtrl+Shift+V')
})

test('on Windows the menu leaves keys that AltGr may type to the page', () => {
  const { all } = items('win32', { 'note.pin': 'CmdOrCtrl+Alt+Shift+E' })
  const isRegistered = (id: string) => all.find((item) => item.id === id)?.registerAccelerator
  expect(['note.print', 'note.pin', 'go.back'].map(isRegistered)).toEqual([false, false, true])
})
