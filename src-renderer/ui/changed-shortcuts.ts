/** The shortcuts that the user changed. They are kept on this device and shared by its windows. */
import { formatShortcut, isAccelerator } from './keys.ts'
import { tryToStore } from './storage.ts'
import { createStore, type Readable } from './store.ts'

/** An accelerator for each changed shortcut; null if it was removed. */
export type ShortcutChanges = Readonly<Record<string, string | null>>

const key = 'quire.shortcuts'
const store = createStore(parseChanges(globalThis.localStorage?.getItem(key) ?? null))

globalThis.addEventListener?.('storage', (event) => {
  if (event.key === key) store.set(parseChanges(event.newValue))
})

export const changedShortcuts: Readable<ShortcutChanges> = store

export function setChangedShortcuts(changes: ShortcutChanges): void {
  store.set(changes)
  tryToStore(localStorage, key, JSON.stringify(changes))
}

export interface DefaultShortcut {
  readonly id: string
  /** The default accelerator. */
  readonly keys: string | null
}

export function currentKeys({ id, keys }: DefaultShortcut, changes = store.get()): string | null {
  return Object.hasOwn(changes, id) ? (changes[id] ?? null) : keys
}

/** The current keys as a menu or a tooltip shows them. */
export function currentShortcutLabel(shortcut: DefaultShortcut | null): string | null {
  const keys = shortcut && currentKeys(shortcut)
  return keys === null ? null : formatShortcut(keys)
}

/** Entries that are not valid are left out, so their defaults apply. */
export function parseChanges(stored: string | null): ShortcutChanges {
  try {
    const entries = Object.entries(JSON.parse(stored ?? '{}') as ShortcutChanges)
    return Object.fromEntries(
      entries.filter(
        ([, keys]) => keys === null || (typeof keys === 'string' && isAccelerator(keys)),
      ),
    )
  } catch {
    return {}
  }
}
