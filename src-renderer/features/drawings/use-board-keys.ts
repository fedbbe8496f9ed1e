/** Shares the keyboard between the window and Excalidraw. */
import { type KeyboardEvent as ReactKeyboardEvent, type RefObject, useEffect, useMemo } from 'react'
import { type CommandId, isCommandId, needsOf } from '../../../src-shared/ipc/commands.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { useCommands } from '../../commands/commands.ts'
import { pressedShortcuts } from '../../commands/pressed-shortcuts.ts'
import { shortcutTable } from '../../commands/shortcut-table.ts'
import { changedShortcuts } from '../../ui/changed-shortcuts.ts'
import { isApple, pressOf } from '../../ui/keys.ts'
import { useStore } from '../../ui/store.ts'
import { usePane } from '../../workspace/workspace.ts'

/** The commands that Excalidraw carries out, with its keys for them. */
const ofBoard: Partial<Record<CommandId, string>> = {
  'edit.undo': 'CmdOrCtrl+Z',
  'edit.redo': 'CmdOrCtrl+Shift+Z',
  'find.here': 'CmdOrCtrl+F',
}

/** Returns the handler that takes the window's shortcuts before Excalidraw does. */
export function useBoardKeys(box: RefObject<HTMLElement | null>) {
  const { shell } = useBridge()
  const { run, has } = useCommands()
  const { request } = usePane()
  const requested = useStore(request)
  const table = useMemo(() => shortcutTable(shell, isApple()), [shell])
  useEffect(() => {
    const keys = requested === null ? undefined : ofBoard[requested]
    const board = box.current?.querySelector<HTMLElement>('.excalidraw')
    if (keys === undefined || !board) return
    request.set(null)
    board.focus()
    const press = { ...pressOf(keys), bubbles: true, cancelable: true }
    // Not during React's own update.
    queueMicrotask(() => board.dispatchEvent(new KeyboardEvent('keydown', press)))
  }, [requested, request, box])
  return (event: ReactKeyboardEvent): void => {
    const id = pressedShortcuts(table, changedShortcuts.get(), event.nativeEvent, isApple()).find(
      ({ scope }) => scope === 'everywhere',
    )?.id
    if (id === undefined || !isCommandId(id) || !has(id)) return
    // The keys that pin a note duplicate an element here.
    if (id in ofBoard || id === 'note.pin' || needsOf(id) === 'text') return
    event.preventDefault()
    event.stopPropagation()
    run(id)
  }
}
