import { currentKeys, type ShortcutChanges } from '../ui/changed-shortcuts.ts'
import { acceleratorOf, isTypedWithAltGr, type Pressed, punctuationAliases } from '../ui/keys.ts'
import type { Shortcut } from './shortcut-table.ts'

/**
 * The shortcuts that a key press means. The user's own match as they were recorded. Defaults are written for a US keyboard, so
 * they yield to a typed character, and their punctuation is also found where another layout has it.
 */
export function pressedShortcuts(
  table: readonly Shortcut[],
  changes: ShortcutChanges,
  event: Pressed,
  isApple: boolean,
): readonly Shortcut[] {
  const pressed = acceleratorOf(event, isApple)
  const isDefault = (each: Shortcut): boolean => currentKeys(each, changes) === each.keys
  const exact = table.filter((each) => pressed !== null && currentKeys(each, changes) === pressed)
  // The user may have chosen keys before they became another command's default.
  const own = exact.filter((each) => !isDefault(each))
  if (own.length > 0 || isTypedWithAltGr(event, isApple)) return own
  if (exact.length > 0) return exact
  const aliases = punctuationAliases(event, isApple)
  return table.filter((each) => aliases.includes(each.keys ?? '') && isDefault(each))
}
