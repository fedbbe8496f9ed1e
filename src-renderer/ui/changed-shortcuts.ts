/** The shortcuts that the user changed. They are kept on this device and shared by its windows. */
import { isSafeShortcut } from '../../src-shared/basics/shortcut-rules.ts'
import { currentSystem, formatShortcut, isAccelerator } from './keys.ts'
import { fieldsOf, parseJson } from './storage.ts'
import { createStored } from './stored.ts'

/** An accelerator for each changed shortcut; null if it was removed. */
export type ShortcutChanges = Readonly<Record<string, string | null>>

const key = 'quire.shortcuts'

export const changedShortcuts = createStored(key, {
  read: () => parseChanges(globalThis.localStorage?.getItem(key) ?? null),
  isShared: true,
})

export interface DefaultShortcut {
  readonly id: string
  /** The default accelerator. */
  readonly keys: string | null
}

export function currentKeys(
  { id, keys }: DefaultShortcut,
  changes = changedShortcuts.get(),
): string | null {
  if (Object.hasOwn(changes, id)) return changes[id] ?? null
  // A default that came with an update yields to a command that the user had given those keys.
  return Object.values(changes).includes(keys) ? null : keys
}

/** The current keys as a menu or a tooltip shows them. */
export function currentShortcutLabel(shortcut: DefaultShortcut | null): string | null {
  const keys = shortcut && currentKeys(shortcut)
  return keys === null ? null : formatShortcut(keys)
}

/** Entries that are not valid or not safe are left out, so their defaults apply. */
export function parseChanges(stored: string | null, system = currentSystem()): ShortcutChanges {
  // Up to 0.4.0 a selection had a shortcut of its own for making a link. Keys that the user gave it go on making one.
  const { 'editor.link-selection': linkKeys, ...others } = fieldsOf(parseJson(stored))
  const all = linkKeys ? { ...others, 'format.link': others['format.link'] ?? linkKeys } : others
  const entries = Object.entries(all).filter(
    ([id, keys]) =>
      keys === null ||
      (typeof keys === 'string' && isAccelerator(keys) && isSafeShortcut(id, keys, system)),
  )
  return Object.fromEntries(entries) as ShortcutChanges
}
