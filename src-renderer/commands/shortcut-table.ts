/** Every shortcut of the window with its default keys: the commands, and the keys that only the editor knows. */

import type { EditorView } from '@codemirror/view'
import { t, tIn } from '../../src-shared/i18n/translate.ts'
import { type CommandEntry, commands } from '../../src-shared/ipc/commands.ts'
import type { Shell } from '../bridge/bridge.ts'
import { tableCommands } from '../editor/tables/table-commands.ts'
import { tableShortcut } from '../editor/tables/table-shortcuts.ts'
import type { DefaultShortcut } from '../ui/changed-shortcuts.ts'

export interface Shortcut extends DefaultShortcut {
  readonly label: string
  readonly group: keyof typeof groupTitles
  /** Where the default keys work. Those of `editor` and `table` are bound in the editor's own keymaps. */
  readonly scope: CommandEntry['keys'] | 'table'
  readonly runInTable?: (view: EditorView) => unknown
}

export const groupTitles = {
  file: t('File'),
  edit: tIn('menu', 'Edit'),
  note: t('Note'),
  format: tIn('menu', 'Format'),
  view: tIn('menu', 'View'),
  devices: t('Devices'),
  editor: t('Editor'),
  table: t('Tables'),
  fixed: t('Standard keys'),
}

type Row = readonly [id: string, label: string, keys: string]

function editorRows(isApple: boolean): readonly Row[] {
  return [
    ['find-next', t('Find next'), 'CmdOrCtrl+G'],
    ['find-previous', t('Find previous'), 'CmdOrCtrl+Shift+G'],
    ['select-line', t('Select line'), isApple ? 'Ctrl+L' : 'Alt+L'],
    ['copy-line-up', t('Duplicate line above'), 'Alt+Shift+Up'],
    ['copy-line-down', t('Duplicate line below'), 'Alt+Shift+Down'],
    ['indent', t('Increase indent'), 'CmdOrCtrl+]'],
    ['outdent', t('Decrease indent'), 'CmdOrCtrl+['],
    ['cursor-above', t('Add cursor above'), 'CmdOrCtrl+Alt+Up'],
    ['cursor-below', t('Add cursor below'), 'CmdOrCtrl+Alt+Down'],
    ['comment', t('Toggle comment'), 'CmdOrCtrl+/'],
  ]
}

/** Keys that mean the same in every app. They cannot be changed or given to a command. */
function fixedRows(isApple: boolean): readonly Row[] {
  const word = isApple ? 'Alt' : 'CmdOrCtrl'
  const elsewhere: readonly Row[] = [
    ['back', t('Go back'), 'Alt+Left'],
    ['forward', t('Go forward'), 'Alt+Right'],
  ]
  return [
    ['cut', t('Cut'), 'CmdOrCtrl+X'],
    ['copy', t('Copy'), 'CmdOrCtrl+C'],
    ['paste', t('Paste'), 'CmdOrCtrl+V'],
    ['paste-plain', t('Paste as plain text'), 'CmdOrCtrl+Shift+V'],
    ['select-all', t('Select all'), 'CmdOrCtrl+A'],
    ['redo', t('Redo'), 'CmdOrCtrl+Y'],
    ['word-left', t('Move to the previous word'), `${word}+Left`],
    ['word-right', t('Move to the next word'), `${word}+Right`],
    ['nest', t('Indent a list item, or go to the next cell'), 'Tab'],
    ['unnest', t('Outdent a list item, or go to the previous cell'), 'Shift+Tab'],
    ['cell-break', t('New line in a table cell'), 'Shift+Enter'],
    ['zoom-in', t('Zoom in'), 'CmdOrCtrl+='],
    ['zoom-out', t('Zoom out'), 'CmdOrCtrl+-'],
    ['zoom-reset', t('Actual size'), 'CmdOrCtrl+0'],
    ...(isApple ? [] : elsewhere),
  ]
}

/** On macOS, Option with a letter types a character, unless Control is held too. */
function withoutTyping(keys: string | null, isApple: boolean): string | null {
  return isApple && /^Alt\+(?:Shift\+)?.$/.test(keys ?? '') ? `Ctrl+${keys}` : keys
}

/** On macOS, Command with H hides the app. */
function unlessReserved(keys: string | null, isApple: boolean): string | null {
  return isApple && keys === 'CmdOrCtrl+H' ? null : keys
}

/** Some defaults differ in a browser, which reserves keys for itself. */
export function shortcutTable(shell: Shell, isApple: boolean): readonly Shortcut[] {
  const ofCommands = commands.map(
    ({ id, label, group, accelerator, inBrowser, keys }): Shortcut => ({
      id,
      label: t(label),
      group,
      keys:
        (shell === 'desktop' ? null : withoutTyping(inBrowser, isApple)) ??
        unlessReserved(accelerator, isApple),
      scope: keys,
    }),
  )
  const ofTables = tableCommands.flatMap((command): Shortcut[] => {
    const shortcut = tableShortcut(command, isApple)
    if (!shortcut?.id.startsWith('table.')) return []
    return [
      {
        ...shortcut,
        label: command.label,
        group: 'table',
        scope: 'table',
        runInTable: command.run,
      },
    ]
  })
  const inGroup = (group: 'editor' | 'fixed', rows: readonly Row[]) =>
    rows.map(
      ([id, label, keys]): Shortcut => ({
        id: `${group}.${id}`,
        label,
        keys,
        group,
        scope: 'editor',
      }),
    )
  return [
    ...ofCommands,
    ...inGroup('editor', editorRows(isApple)),
    ...ofTables,
    ...inGroup('fixed', fixedRows(isApple)),
  ]
}
