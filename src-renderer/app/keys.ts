import { type CommandEntry, type CommandId, commands } from '../../src-shared/ipc/commands.ts'
import { isApple, matches, shownKeys } from '../ui/keys.ts'

/** Shortcut labels for this shell. Some differ in a browser, which reserves keys for itself. */
export function keysIn(shell: 'desktop' | 'browser'): (command: CommandId) => string | null {
  const shown = new Map<string, string>()
  for (const command of commands as readonly CommandEntry[]) {
    const accelerator = acceleratorIn(shell, command)
    if (accelerator !== null) shown.set(command.id, shownKeys(accelerator))
  }
  return (command) => shown.get(command) ?? null
}

function acceleratorIn(shell: 'desktop' | 'browser', command: CommandEntry): string | null {
  return shell === 'browser' ? (command.inBrowser ?? command.accelerator) : command.accelerator
}

/** Handles shortcuts wherever the focus is. The editor's bindings take priority by calling preventDefault. */
export function listenForKeys(
  shell: 'desktop' | 'browser',
  run: (command: CommandId) => void,
  canRun: (command: CommandId) => boolean,
): () => void {
  const listener = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || event.isComposing) return
    const command = commands.find((candidate) => isMeant(candidate, shell, event))
    if (command === undefined || (command.keys === 'if-possible' && !canRun(command.id))) return
    event.preventDefault() // even if no command runs: the browser's default action would surprise the user
    if (document.querySelector('dialog[open]') === null) run(command.id)
  }
  window.addEventListener('keydown', listener)
  return () => window.removeEventListener('keydown', listener)
}

const byButton: Readonly<Record<number, CommandId>> = { 3: 'go.back', 4: 'go.forward' }

/** The mouse's side buttons, and Alt with an arrow as in browsers. On macOS those keys move by words. */
export function listenForBackAndForward(run: (command: CommandId) => void): () => void {
  const go = (event: Event, command: CommandId | undefined): void => {
    if (command === undefined) return
    event.preventDefault() // or the browser would leave the page
    event.stopPropagation()
    if (document.querySelector('dialog[open]') === null) run(command)
  }
  const buttons = (event: MouseEvent): void => go(event, byButton[event.button])
  const keys = (event: KeyboardEvent): void => {
    if (isApple()) return
    if (matches('Alt+Left', event)) go(event, 'go.back')
    else if (matches('Alt+Right', event)) go(event, 'go.forward')
  }
  const listening = new AbortController()
  addEventListener('mouseup', buttons, { capture: true, signal: listening.signal })
  addEventListener('keydown', keys, { capture: true, signal: listening.signal })
  return () => listening.abort()
}

function isMeant(
  command: CommandEntry,
  shell: 'desktop' | 'browser',
  event: KeyboardEvent,
): boolean {
  if (command.keys === 'editor') return false
  if (command.keys === 'not-typing' && isTyping(event.target)) return false
  const accelerator = acceleratorIn(shell, command)
  return accelerator !== null && matches(accelerator, event)
}

function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable || /^(INPUT|TEXTAREA)$/.test(target.tagName))
  )
}
