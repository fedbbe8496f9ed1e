/** Matches and formats shortcuts written in Electron's accelerator syntax. */

export const isApple = (): boolean => /Mac|iPhone|iPad/.test(navigator.platform)

interface Pressed {
  readonly key: string
  readonly code: string
  readonly ctrlKey: boolean
  readonly metaKey: boolean
  readonly altKey: boolean
  readonly shiftKey: boolean
}

/** Whether the event matches the accelerator. Letters are compared by character, to respect the keyboard layout. */
export function matches(accelerator: string, event: Pressed, apple = isApple()): boolean {
  const parts = accelerator.split('+')
  const key = parts.at(-1) ?? ''
  const main = parts.includes('CmdOrCtrl')
  return (
    (apple ? event.metaKey : event.ctrlKey) === main &&
    !(apple ? event.ctrlKey : event.metaKey) &&
    event.altKey === parts.includes('Alt') &&
    event.shiftKey === parts.includes('Shift') &&
    isKey(key, event)
  )
}

function isKey(key: string, event: Pressed): boolean {
  if (/^(?:Up|Down|Left|Right)$/.test(key)) return event.key === `Arrow${key}`
  if (/^\d$/.test(key)) return event.code === `Digit${key}` || event.key === key
  // With Alt, macOS types another character, so compare the physical key.
  if (/^[A-Z]$/.test(key) && event.altKey) return event.code === `Key${key}`
  return event.key.toLowerCase() === key.toLowerCase()
}

/** "Ctrl-Shift-F" or "⇧⌘F". */
export function shownKeys(accelerator: string, apple = isApple()): string {
  const parts = accelerator.split('+')
  if (!apple) {
    return parts.map((part) => (part === 'CmdOrCtrl' ? 'Ctrl' : part)).join('-')
  }
  const signs: Readonly<Record<string, string>> = {
    CmdOrCtrl: '⌘',
    Ctrl: '⌃',
    Shift: '⇧',
    Alt: '⌥',
    Up: '↑',
    Down: '↓',
    Left: '←',
    Right: '→',
    Backspace: '⌫',
  }
  const order = ['Alt', 'Shift', 'CmdOrCtrl']
  const sorted = parts.toSorted((a, b) => rank(order, a) - rank(order, b))
  return sorted.map((part) => signs[part] ?? part).join('')
}

function rank(order: readonly string[], part: string): number {
  const at = order.indexOf(part)
  return at === -1 ? order.length : at
}
