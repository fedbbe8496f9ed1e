/** The table of shortcuts against the editor's real keymaps, on each system. */
import { EditorState } from '@codemirror/state'
import { type KeyBinding, keymap } from '@codemirror/view'
import { describe, expect, test, vi } from 'vitest'
import { shortcutTable } from '../../../src-renderer/commands/shortcut-table.ts'
import { editorExtensions } from '../../../src-renderer/editor/editor-setup.ts'
import { writingTools } from '../../../src-renderer/editor/writing-tools.ts'
import { assignKeys } from '../../../src-renderer/features/settings/shortcut-changes.ts'
import { parseChanges } from '../../../src-renderer/ui/changed-shortcuts.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'
import { isSafeShortcut, type System } from '../../../src-shared/basics/shortcut-rules.ts'
import { commands } from '../../../src-shared/ipc/commands.ts'

// The editor's settings are read as its modules load.
vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => null }))
vi.stubGlobal('matchMedia', () => ({ matches: false }))

const tools = writingTools({ usesVimKeys: createStore(false), attach: () => {}, notify: () => {} })
const bindings = EditorState.create({ extensions: [editorExtensions(''), tools] })
  .facet(keymap)
  .flat()

/** CodeMirror's `Shift-Mod-k` as `CmdOrCtrl+Shift+K`. */
function acceleratorFor(name: string, system: System): string {
  const held = name.split(/-(?!$)/)
  const key = (held.pop() ?? '').replace('Arrow', '')
  const isMac = system === 'macos'
  return [
    (held.includes('Mod') || held.includes(isMac ? 'Cmd' : 'Ctrl')) && 'CmdOrCtrl',
    isMac && held.includes('Ctrl') && 'Ctrl',
    held.includes('Alt') && 'Alt',
    (held.includes('Shift') || /^[A-Z]$/.test(key)) && 'Shift',
    key.length === 1 ? key.toUpperCase() : key,
  ]
    .filter(Boolean)
    .join('+')
}

function boundOn(system: System) {
  const field: keyof KeyBinding = ({ macos: 'mac', windows: 'win', linux: 'linux' } as const)[
    system
  ]
  return bindings.flatMap((binding) => {
    const name = binding[field] ?? binding.key
    if (name === undefined) return []
    const plain = { keys: acceleratorFor(name, system), action: binding.run?.name ?? '' }
    if (binding.shift === undefined) return [plain]
    return [plain, { keys: acceleratorFor(`Shift-${name}`, system), action: binding.shift.name }]
  })
}

const deleting = commands.filter(({ label }) =>
  /to Trash|Delete permanently|Empty Trash|Undo last import/.test(label),
)

describe.each([
  ['linux', 'desktop'],
  ['linux', 'browser'],
  ['windows', 'desktop'],
  ['windows', 'browser'],
  ['macos', 'desktop'],
  ['macos', 'browser'],
] as const)('%s, %s', (system, shell) => {
  const table = shortcutTable(shell, system === 'macos')
  const bound = boundOn(system)
  const rowsOfDeleting = table.filter(({ id }) => deleting.some((command) => command.id === id))

  test('no two shortcuts have the same keys, except that a table duplicates a line by adding a row', () => {
    const shared = table.filter(
      ({ keys }, at) => keys !== null && table.findIndex((other) => other.keys === keys) !== at,
    )
    const inTables = system === 'macos' ? [] : ['table.ArrowUp', 'table.ArrowDown']
    expect(shared.map(({ id }) => id)).toEqual(inTables)
  })

  test('the editor takes no keys of a command of the window, except to open its find bar', () => {
    const taken = table
      .filter(({ scope }) => scope === 'everywhere' || scope === 'if-possible')
      .flatMap(({ id, keys }) =>
        bound.filter((each) => each.keys === keys).map(({ action }) => [id, action]),
      )
    expect(taken).toEqual([['find.here', 'openSearchPanel']])
  })

  test('by default, no command that deletes notes has keys that edit text', () => {
    expect(rowsOfDeleting).toHaveLength(5)
    for (const { id, keys } of rowsOfDeleting) {
      expect(isSafeShortcut(id, keys, system), id).toBe(true)
      expect(bound.map((each) => each.keys)).not.toContain(keys)
    }
  })

  test('keys that edit in the editor cannot also be given to such a command', () => {
    const isMotion = ({ keys, action }) =>
      /^(?:cursor|select|toggleTabFocus)/.test(action) || /F3$|Cmd.*\+(?:Left|Right)$/.test(keys)
    const editing = bound.filter((each) => !isMotion(each))
    expect(editing.map(({ keys }) => keys)).toContain('CmdOrCtrl+Backspace')
    for (const row of rowsOfDeleting) {
      const free = editing.filter(({ keys }) => {
        const result = assignKeys(table, {}, row, keys, system)
        return result.kind === 'possible' && result.owners.length === 0
      })
      expect(free, row.id).toEqual([])
    }
  })
})

test.each([
  ['linux', 'CmdOrCtrl+Backspace', false],
  ['linux', 'CmdOrCtrl+Shift+Backspace', false],
  ['linux', 'CmdOrCtrl+U', false],
  ['linux', 'Delete', false],
  ['linux', 'CmdOrCtrl+Alt+D', true],
  ['linux', 'Alt+D', true],
  ['windows', 'CmdOrCtrl+Alt+E', false],
  ['windows', 'Alt+Backspace', false],
  ['windows', 'CmdOrCtrl+D', true],
  ['macos', 'CmdOrCtrl+Backspace', false],
  ['macos', 'Ctrl+K', false],
  ['macos', 'Alt+D', false],
  ['macos', 'CmdOrCtrl+D', true],
  ['macos', 'F8', true],
] as const)('on %s a stored %s moves notes to Trash: %s', (system, keys, isKept) => {
  const stored = { 'note.trash': keys, 'note.pin': keys }
  expect(parseChanges(JSON.stringify(stored), system)).toEqual(
    isKept ? stored : { 'note.pin': keys },
  )
})
