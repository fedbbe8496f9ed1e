/** Matches, records and formats shortcuts written in Electron's accelerator syntax. */

import type { System } from '../../src-shared/basics/shortcut-rules.ts'
import { tIn } from '../../src-shared/i18n/translate.ts'

const platform = (): string => globalThis.navigator?.platform ?? ''

export const isApple = (): boolean => /Mac|iPhone|iPad/.test(platform())

export function currentSystem(): System {
  if (isApple()) return 'macos'
  return /Win/.test(platform()) ? 'windows' : 'linux'
}

export interface Pressed {
  readonly key: string
  readonly code: string
  readonly ctrlKey: boolean
  readonly metaKey: boolean
  readonly altKey: boolean
  readonly shiftKey: boolean
  getModifierState?(key: 'AltGraph'): boolean
}

/** The physical keys of punctuation, as on a US keyboard. */
const punctuation: Readonly<Record<string, string>> = {
  Backquote: '`',
  Minus: '-',
  Equal: '=',
  BracketLeft: '[',
  BracketRight: ']',
  Backslash: '\\',
  Semicolon: ';',
  Quote: "'",
  Comma: ',',
  Period: '.',
  Slash: '/',
}

const namedKey =
  /^(?:F(?:[1-9]|1\d|2[0-4])|Enter|Tab|Escape|Backspace|Delete|Insert|Home|End|PageUp|PageDown)$/

/** The event as an accelerator; null for a modifier alone or a key without a name. */
export function acceleratorOf(event: Pressed, apple = isApple()): string | null {
  const key = keyOf(event)
  // Windows reports AltGr, which types characters, as Ctrl and Alt.
  if (key === null || (!apple && event.getModifierState?.('AltGraph'))) return null
  const held = [
    (apple ? event.metaKey : event.ctrlKey) && 'CmdOrCtrl',
    apple ? event.ctrlKey && 'Ctrl' : event.metaKey && 'Super',
    event.altKey && 'Alt',
    event.shiftKey && 'Shift',
  ]
  return [...held.filter(Boolean), key].join('+')
}

/** Characters follow the keyboard layout. Where a modifier or a script changes the character, the physical key counts. */
function keyOf({ key, code, shiftKey }: Pressed): string | null {
  if (key.startsWith('Arrow')) return key.slice('Arrow'.length)
  if (namedKey.test(key)) return key
  if (code === 'Space') return 'Space'
  if (/^[a-z]$/i.test(key)) return key.toUpperCase()
  if (/^Digit\d$/.test(code)) return code.slice(-1)
  if (!shiftKey && /^[!-~]$/.test(key)) return key === '+' ? 'Plus' : key
  return /^Key[A-Z]$/.test(code) ? code.slice(-1) : (punctuation[code] ?? null)
}

/**
 * What else a press may mean on a layout that has a punctuation mark behind Shift or AltGr: the mark that it types, or the mark
 * that a US keyboard has at that place.
 */
export function punctuationAliases(event: Pressed, apple = isApple()): readonly string[] {
  const { key, code, shiftKey } = event
  const [isMain, isOther] = apple ? [event.metaKey, event.ctrlKey] : [event.ctrlKey, event.metaKey]
  if (!isMain || isOther || event.altKey || key === punctuation[code]) return []
  const isAltGr = event.getModifierState?.('AltGraph') === true
  // With Command held, macOS reports the character without Shift.
  const mark = shiftKey || isAltGr ? (apple ? undefined : key) : punctuation[code]
  const isPunctuation = mark !== undefined && Object.values(punctuation).includes(mark)
  return isPunctuation && !/^[a-z]$/i.test(key) ? [`CmdOrCtrl+${mark}`] : []
}

/** Whether Ctrl+Alt acted as AltGr, as it does on Windows. The plain letters of other scripts do not count. */
export function isTypedWithAltGr({ key, ctrlKey, altKey }: Pressed, apple = isApple()): boolean {
  const isTyped = key === 'Dead' || /^(?![a-z\d])[\p{Script=Latin}\p{S}\p{P}]$/iu.test(key)
  return !apple && ctrlKey && altKey && isTyped
}

export function matches(accelerator: string, event: Pressed, apple = isApple()): boolean {
  return acceleratorOf(event, apple) === accelerator
}

/** Whether `acceleratorOf` can return this text. */
export function isAccelerator(text: string): boolean {
  const key = text.replace(/^(?:CmdOrCtrl\+)?(?:Ctrl\+|Super\+)?(?:Alt\+)?(?:Shift\+)?/, '')
  return namedKey.test(key) || /^(?:Up|Down|Left|Right|Space|Plus|[!-*,-`{-~])$/.test(key)
}

/** The key press that an accelerator stands for. */
export function pressOf(accelerator: string, apple = isApple()): KeyboardEventInit {
  const parts = accelerator.split('+')
  const name = parts.at(-1) ?? ''
  const isMain = parts.includes('CmdOrCtrl')
  const isLetter = /^[A-Z]$/.test(name)
  const character = isLetter && !parts.includes('Shift') ? name.toLowerCase() : name
  return {
    key: /^(?:Up|Down|Left|Right)$/.test(name) ? `Arrow${name}` : character,
    // The editor finds a shifted letter by its key code.
    keyCode: isLetter ? name.charCodeAt(0) : 0,
    ctrlKey: apple ? parts.includes('Ctrl') : isMain,
    metaKey: apple ? isMain : parts.includes('Super'),
    altKey: parts.includes('Alt'),
    shiftKey: parts.includes('Shift'),
  }
}

const signs: Readonly<Record<string, string>> = {
  Up: '↑',
  Down: '↓',
  Left: '←',
  Right: '→',
  Plus: '+',
}

const appleSigns: Readonly<Record<string, string>> = {
  Ctrl: '⌃',
  Alt: '⌥',
  Shift: '⇧',
  CmdOrCtrl: '⌘',
  Backspace: '⌫',
  Delete: '⌦',
  Enter: '↩',
  Tab: '⇥',
}

/** What keyboards print on these keys differs by language. */
function keyName(part: string): string {
  const names: Readonly<Record<string, () => string>> = {
    CmdOrCtrl: () => tIn('key', 'Ctrl'),
    Alt: () => tIn('key', 'Alt'),
    Shift: () => tIn('key', 'Shift'),
    Super: () => (currentSystem() === 'windows' ? 'Win' : tIn('key', 'Super')),
    Enter: () => tIn('key', 'Enter'),
    Tab: () => tIn('key', 'Tab'),
    Escape: () => tIn('key', 'Esc'),
    Space: () => tIn('key', 'Space'),
    Backspace: () => tIn('key', 'Backspace'),
    Delete: () => tIn('key', 'Delete'),
    Insert: () => tIn('key', 'Insert'),
    Home: () => tIn('key', 'Home'),
    End: () => tIn('key', 'End'),
    PageUp: () => tIn('key', 'Page Up'),
    PageDown: () => tIn('key', 'Page Down'),
  }
  return signs[part] ?? names[part]?.() ?? part
}

/** "Ctrl+Shift+F" or "⇧⌘F". */
export function formatShortcut(accelerator: string, apple = isApple()): string {
  const parts = accelerator.split('+')
  if (!apple) return parts.map(keyName).join('+')
  const key = parts.pop() ?? ''
  const held = Object.keys(appleSigns).filter((modifier) => parts.includes(modifier))
  return [...held, key].map((part) => appleSigns[part] ?? keyName(part)).join('')
}

/** The row of a list that a key moves to, from row `at`; undefined for other keys. Page keys need `pageRows`. */
export function rowForKey(
  key: string,
  at: number,
  rows: number,
  pageRows?: number,
): number | undefined {
  const steps: Readonly<Record<string, number | undefined>> = {
    ArrowDown: 1,
    ArrowUp: -1,
    PageDown: pageRows,
    PageUp: pageRows && -pageRows,
  }
  const step = steps[key]
  if (step !== undefined) return Math.max(0, Math.min(rows - 1, at + step))
  return { Home: 0, End: rows - 1 }[key]
}
