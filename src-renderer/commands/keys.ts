import { EditorView, runScopeHandlers } from '@codemirror/view'
import { type CommandId, isCommandId, needsOf } from '../../src-shared/ipc/commands.ts'
import type { Shell, WindowBridge } from '../bridge/bridge.ts'
import { activeCell } from '../editor/tables/find-table.ts'
import { changedShortcuts, currentKeys, type ShortcutChanges } from '../ui/changed-shortcuts.ts'
import { isComposingKey } from '../ui/composing-keys.ts'
import { letOvertake } from '../ui/held-keys/capture.ts'
import { inTurn } from '../ui/held-keys/held-keys.ts'
import { acceleratorOf, formatShortcut, isApple, matches, pressOf } from '../ui/keys.ts'
import { isBehindDialog } from './behind-dialog.ts'
import type { Commands } from './commands.ts'
import { pressedShortcuts } from './pressed-shortcuts.ts'
import { type Shortcut, shortcutTable } from './shortcut-table.ts'

/** The shortcut of each command, as menus and tooltips show it. */
export function keysIn(
  shell: Shell,
  changes: ShortcutChanges,
): (command: CommandId) => string | null {
  const labels = new Map<string, string>()
  for (const shortcut of shortcutTable(shell, isApple())) {
    const keys = currentKeys(shortcut, changes)
    if (keys !== null) labels.set(shortcut.id, formatShortcut(keys))
  }
  return (command) => labels.get(command) ?? null
}

/** Runs the commands that come from the keyboard, the mouse's side buttons and the native menu. Returns a function that stops. */
export function listenForCommands(
  bridge: Pick<WindowBridge, 'shell' | 'onCommand'>,
  { run, disabledReason, isEarly }: Commands,
): () => void {
  const canRun = (command: CommandId): boolean =>
    disabledReason(command) === null || isEarly(command)
  const listening = new AbortController()
  const { signal } = listening
  listenForKeys(bridge.shell, run, canRun, signal)
  listenForBackAndForward((command) => canRun(command) && run(command), signal)
  signal.addEventListener(
    'abort',
    bridge.onCommand((command) =>
      inTurn(() => isBehindDialog(command) || run(command), leadsElsewhere(command)),
    ),
  )
  return () => listening.abort()
}

/**
 * Handles shortcuts wherever the focus is. The editor's keymaps know only the default keys, and take priority for those by calling
 * preventDefault. Keys that the user has changed are handled before the editor sees them.
 */
function listenForKeys(
  shell: Shell,
  run: (command: CommandId) => void,
  canRun: (command: CommandId) => boolean,
  signal: AbortSignal,
): void {
  const table = shortcutTable(shell, isApple())
  const isChanged = (shortcut: Shortcut): boolean => currentKeys(shortcut) !== shortcut.keys

  const runCommand = (event: KeyboardEvent): void => {
    if (isComposingKey(event)) return
    const pressed = pressedShortcuts(table, changedShortcuts.get(), event, isApple())
    const shortcut = pressed.find((each) => !isOfEditor(each))
    if (shortcut === undefined || !isCommandId(shortcut.id)) return
    if (shortcut.scope === 'if-possible' && !canRun(shortcut.id)) return
    event.preventDefault() // even if no command runs: the browser's default action would surprise the user
    if (!isBehindDialog(shortcut.id)) run(shortcut.id)
  }

  const runInEditor = ({ id, keys, runInTable }: Shortcut, view: EditorView): void => {
    if (runInTable !== undefined) return void runInTable(view)
    // As if the default keys were pressed, so that tables and properties keep their own meaning for them.
    const isHandled = runScopeHandlers(
      view,
      new KeyboardEvent('keydown', pressOf(keys ?? '')),
      'editor',
    )
    if (!isHandled && isCommandId(id)) run(id)
  }

  const beforeEditor = (event: KeyboardEvent): void => {
    if (Object.keys(changedShortcuts.get()).length === 0 || isComposingKey(event)) return
    const view = editorOf(event.target)
    const pressed = acceleratorOf(event)
    if (view === null || pressed === null) return
    const here = table.filter(({ scope }) => scope !== 'table' || activeCell(view.state) !== null)
    const active = here.filter((each) => currentKeys(each) === pressed)
    const assigned = active.find(isChanged)
    const isGivenUp = here.some(
      (each) => each.keys === pressed && isChanged(each) && isBoundInEditor(each),
    )
    if (assigned === undefined && !isGivenUp) return
    event.preventDefault()
    event.stopPropagation()
    const shortcut = assigned ?? active.find(({ scope }) => scope === 'table')
    if (shortcut !== undefined && isOfEditor(shortcut)) runInEditor(shortcut, view)
    else runCommand(event)
  }

  const isLeaving = (event: KeyboardEvent): boolean =>
    pressedShortcuts(table, changedShortcuts.get(), event, isApple()).some(
      ({ id, scope }) => scope === 'everywhere' && isCommandId(id) && leadsElsewhere(id),
    )

  // Vim would take Ctrl-P for a motion, and the title that follows for commands.
  const beforeVim = (event: KeyboardEvent): void => {
    if (!editorOf(event.target)?.scrollDOM.classList.contains('cm-vimMode')) return
    if (event.defaultPrevented || !isLeaving(event)) return
    event.stopPropagation()
    runCommand(event)
  }

  letOvertake(isLeaving)
  addEventListener('keydown', beforeEditor, { capture: true, signal })
  addEventListener('keydown', beforeVim, { capture: true, signal })
  addEventListener('keydown', (event) => event.defaultPrevented || runCommand(event), { signal })
}

/** Such a command has no use for the open note. */
function leadsElsewhere(command: CommandId): boolean {
  return needsOf(command) === null
}

function isOfEditor({ scope }: Shortcut): boolean {
  return scope === 'editor' || scope === 'table'
}

function isBoundInEditor(shortcut: Shortcut): boolean {
  return isOfEditor(shortcut) || shortcut.id === 'find.here'
}

/** Null also for a field inside the editor, such as a property's. */
function editorOf(target: EventTarget | null): EditorView | null {
  const isText = target instanceof HTMLElement && target.classList.contains('cm-content')
  return isText ? EditorView.findFromDOM(target) : null
}

const byButton: Readonly<Record<number, CommandId>> = { 3: 'go.back', 4: 'go.forward' }

/** The mouse's side buttons, and Alt with an arrow as in browsers. On macOS those keys move by words. */
function listenForBackAndForward(run: (command: CommandId) => void, signal: AbortSignal): void {
  const go = (event: Event, command: CommandId | undefined): void => {
    if (command === undefined) return
    event.preventDefault() // or the browser would leave the page
    if (isBehindDialog(command)) return
    event.stopPropagation()
    run(command)
  }
  const buttons = (event: MouseEvent): void => go(event, byButton[event.button])
  const keys = (event: KeyboardEvent): void => {
    if (!event.altKey || isApple()) return
    if (matches('Alt+Left', event)) go(event, 'go.back')
    else if (matches('Alt+Right', event)) go(event, 'go.forward')
  }
  addEventListener('mouseup', buttons, { capture: true, signal })
  addEventListener('keydown', keys, { capture: true, signal })
}
