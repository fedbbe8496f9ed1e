import type { CommandId } from '../../src-shared/ipc/commands.ts'

/** Whether the command would act on what a dialog covers. Undo and Redo act in the dialog's own field, the manual opens above it, and locking hides it too. */
export function isBehindDialog(command: CommandId): boolean {
  if (command === 'help.manual' || command === 'app.lock') return false
  const isOfField = (command === 'edit.undo' || command === 'edit.redo') && isInField()
  return !isOfField && [...document.getElementsByTagName('dialog')].some(({ open }) => open)
}

export function isInField(): boolean {
  const focused = document.activeElement
  return focused instanceof HTMLInputElement || focused instanceof HTMLTextAreaElement
}
