import { setImmediate as nextTurn } from 'node:timers/promises'
import {
  app,
  BrowserWindow,
  dialog,
  type MessageBoxOptions,
  type MessageBoxReturnValue,
} from 'electron'
import { t } from '../../../src-shared/i18n/translate.ts'
import { appTitle } from './own-collection.ts'

/** A message box whose choices are names instead of button indices. */
export interface Question<Choice extends string> {
  readonly type?: MessageBoxOptions['type']
  readonly message: string
  readonly detail: string
  /** The buttons, in order. */
  readonly choices: readonly (readonly [label: string, choice: Choice])[]
  /** For the Enter key. */
  readonly usual: Choice
  /** For the Escape key and a dialog that is closed. */
  readonly cancel: Choice
  /** While it is checked, the button for `turns` answers `into`. */
  readonly checkbox?: { readonly label: string; readonly turns: Choice; readonly into: Choice }
}

/** A message with only an OK button. */
export function notice(message: string, detail: string): Question<'ok'> {
  return { type: 'info', message, detail, choices: [[t('OK'), 'ok']], usual: 'ok', cancel: 'ok' }
}

/**
 * On Linux the answer to a dialog is delivered only with the process's next task (electron/electron#51049), and without a window
 * there may be none. A timer supplies one at this interval.
 */
const wakeMs = 50

const openQuestions = new Set<AbortController>()

/** Closes every open question with its `cancel` choice, because it may name a note. */
export function cancelQuestions(): void {
  for (const question of openQuestions) question.abort()
}

export async function showQuestion<Choice extends string>(
  question: Question<Choice>,
  window?: BrowserWindow | null,
  /** Aborting closes the dialog with the `cancel` choice. */
  signal?: AbortSignal,
): Promise<Choice> {
  const { type = 'question', message, detail, choices, usual, cancel, checkbox } = question
  const at = (choice: Choice) => choices.findIndex(([, meant]) => meant === choice)
  const open = new AbortController()
  openQuestions.add(open)
  const options: MessageBoxOptions = {
    type,
    title: appTitle(),
    message,
    detail,
    buttons: choices.map(([label]) => label),
    defaultId: at(usual),
    cancelId: at(cancel),
    noLink: true,
    ...(checkbox && { checkboxLabel: checkbox.label }),
    signal: signal === undefined ? open.signal : AbortSignal.any([signal, open.signal]),
  }
  const awake = setInterval(() => undefined, wakeMs)
  try {
    const { response, checkboxChecked } = await showMessageBox(options, window ?? null)
    // The answer can also arrive inside a window's event, such as 'move'. Electron crashes if the caller destroys the window there.
    await nextTurn()
    const choice = choices[response]?.[1] ?? cancel
    return checkboxChecked && choice === checkbox?.turns ? checkbox.into : choice
  } finally {
    clearInterval(awake)
    openQuestions.delete(open)
  }
}

async function showMessageBox(
  options: MessageBoxOptions,
  window: BrowserWindow | null,
): Promise<MessageBoxReturnValue> {
  // A dialog attached to a hidden or minimized window would be hidden too.
  if (window?.isVisible() && !window.isMinimized()) return dialog.showMessageBox(window, options)
  if (process.platform !== 'darwin') return dialog.showMessageBox(options)
  // On macOS a dialog without a parent blocks the event loop, and with it the device.
  const parent = new BrowserWindow(dialogParent)
  app.focus({ steal: true })
  try {
    return await dialog.showMessageBox(parent, options)
  } finally {
    parent.destroy()
  }
}

const dialogParent = {
  width: 400,
  height: 360,
  title: 'Quire',
  resizable: false,
  minimizable: false,
  closable: false,
} as const
