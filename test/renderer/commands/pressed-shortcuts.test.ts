import { expect, test } from 'vitest'
import { pressedShortcuts } from '../../../src-renderer/commands/pressed-shortcuts.ts'
import { shortcutTable } from '../../../src-renderer/commands/shortcut-table.ts'

function meaning(system: string, held: string, key: string, code: string, changes = {}) {
  const has = (name: string) => held.split('+').includes(name)
  const event = {
    key,
    code,
    ctrlKey: has('Ctrl'),
    metaKey: has('Cmd'),
    altKey: has('Alt'),
    shiftKey: has('Shift'),
    getModifierState: () => has('AltGr'),
  }
  const isApple = system === 'Mac'
  const found = pressedShortcuts(shortcutTable('browser', isApple), changes, event, isApple)
  return found.map(({ id }) => id).join()
}

test.each([
  ['Polish', 'Mac', 'Alt', 'ń', 'KeyN', ''],
  ['Spanish', 'Mac', 'Alt', 'Dead', 'KeyN', ''],
  ['US', 'Mac', 'Alt', '†', 'KeyT', ''],
  ['US', 'Mac', 'Ctrl+Alt', 'Dead', 'KeyN', 'note.new'],
  ['US', 'Mac', 'Cmd+Alt', 'π', 'KeyP', 'note.print'],
  ['US', 'Mac', 'Cmd+Shift', '.', 'Period', ''],
  ['German', 'Mac', 'Cmd', '#', 'Backslash', 'tab.split'],
  ['US', 'PC', 'Alt', 'n', 'KeyN', 'note.new'],
  ['US', 'PC', 'Ctrl+Alt', 'p', 'KeyP', 'note.print'],
  ['US', 'PC', 'Ctrl+Shift', '>', 'Period', ''],
  ['Russian', 'PC', 'Ctrl+Alt', 'з', 'KeyP', 'note.print'],
  ['US International', 'PC', 'Ctrl+Alt', 'ö', 'KeyP', ''],
  ['US International', 'PC', 'Ctrl+Alt+AltGr', 'ö', 'KeyP', ''],
  ['German', 'PC', 'Ctrl+Alt+AltGr', '\\', 'Minus', ''],
  ['German', 'PC', 'Ctrl+AltGr', '\\', 'Minus', 'tab.split'],
  ['German', 'PC', 'Ctrl', '#', 'Backslash', 'tab.split'],
  ['German', 'PC', 'Ctrl+Shift', ';', 'Comma', 'note.property'],
  ['French', 'PC', 'Ctrl+Shift', '.', 'Comma', 'fold.toggle'],
  ['French', 'PC', 'Ctrl', ';', 'Comma', 'note.property'],
  ['French', 'PC', 'Shift', '.', 'Comma', ''],
  ['French', 'PC', 'Ctrl', 'm', 'Semicolon', ''],
])('%s layout, %s: %s+%s (%s) means “%s”', (_layout, system, held, key, code, id) => {
  expect(meaning(system, held, key, code)).toBe(id)
})

test.each([
  ['Mac', 'Alt', 'Dead', 'KeyN', 'Alt+N'],
  ['Mac', 'Ctrl+Alt', 'Dead', 'KeyN', 'Ctrl+Alt+N'],
  ['PC', 'Ctrl+Alt', '€', 'KeyE', 'CmdOrCtrl+Alt+E'],
  ['PC', 'Ctrl', '#', 'Backslash', 'CmdOrCtrl+#'],
])('a stored shortcut keeps its keys (%s: %s+%s)', (system, held, key, code, stored) => {
  expect(meaning(system, held, key, code, { 'go.graph': stored })).toBe('go.graph')
})

test.each(['desktop', 'browser'] as const)(
  'on macOS no default is Option with a character (%s)',
  (shell) => {
    const typing = shortcutTable(shell, true).filter(({ keys }) =>
      /^Alt\+(Shift\+)?.$/.test(keys ?? ''),
    )
    expect(typing).toEqual([])
  },
)

test('keys that the user gave to a command win over another command’s default', () => {
  expect(meaning('PC', '', 'F2', 'F2')).toBe('note.title')
  expect(meaning('PC', '', 'F2', 'F2', { 'go.graph': 'F2' })).toBe('go.graph')
})
