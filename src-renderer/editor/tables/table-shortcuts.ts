import type { DefaultShortcut } from '../../ui/changed-shortcuts.ts'
import { keyOn, type TableCommand } from './table-commands.ts'

/** Rows move with the shortcuts that move lines. */
const shared: Readonly<Record<string, string>> = {
  'Alt-ArrowUp': 'line.up',
  'Alt-ArrowDown': 'line.down',
}

/** A table command's default shortcut. Its id is stored with the user's changes. */
export function tableShortcut({ key }: TableCommand, isApple: boolean): DefaultShortcut | null {
  if (key === null) return null
  const parts = keyOn(key, isApple).replace('Arrow', '').split('-')
  const keys = parts.map((part) => (part.length === 1 ? part.toUpperCase() : part)).join('+')
  return { id: shared[key] ?? key.replace('Table-', 'table.'), keys }
}
