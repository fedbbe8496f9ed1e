/** The rules for giving keys to a shortcut. */

import { isSafeShortcut } from '../../../src-shared/basics/shortcut-rules.ts'
import type { Shortcut } from '../../commands/shortcut-table.ts'
import { currentKeys, type ShortcutChanges } from '../../ui/changed-shortcuts.ts'
import { currentSystem } from '../../ui/keys.ts'

export type Assignment =
  /** The keys would type or move in the text. */
  | { readonly kind: 'needs-modifier' }
  /** The keys edit text, and the command deletes notes. */
  | { readonly kind: 'edits-text' }
  | { readonly kind: 'fixed'; readonly owner: Shortcut }
  /** `changes` takes the keys away from `owners`, so the user must agree unless there are none. */
  | {
      readonly kind: 'possible'
      readonly owners: readonly Shortcut[]
      readonly changes: ShortcutChanges
    }

/** Null removes the shortcut, and its default keys reset it. */
export function assignKeys(
  table: readonly Shortcut[],
  before: ShortcutChanges,
  shortcut: Shortcut,
  keys: string | null,
  system = currentSystem(),
): Assignment {
  const isDefault = keys === shortcut.keys
  if (keys !== null && !isDefault && !/(?:Ctrl|Alt|Super)\+|F\d+$/.test(keys))
    return { kind: 'needs-modifier' }
  if (!isSafeShortcut(shortcut.id, keys, system)) return { kind: 'edits-text' }
  const owners = table.filter(
    (other) =>
      keys !== null &&
      other.id !== shortcut.id &&
      currentKeys(other, before) === keys &&
      // Two shortcuts with the same default apply in different places.
      !(isDefault && other.keys === keys),
  )
  const owner = owners.find(({ group }) => group === 'fixed')
  if (owner !== undefined) return { kind: 'fixed', owner }
  const changes = { ...before, [shortcut.id]: keys }
  for (const { id } of owners) changes[id] = null
  for (const each of [shortcut, ...owners])
    if (changes[each.id] === each.keys) delete changes[each.id]
  return { kind: 'possible', owners, changes }
}
