/** The system's file dialogs. Each is modal to the window that asked for it. */
import { BrowserWindow, dialog, type SaveDialogOptions, type WebContents } from 'electron'

export type Proposal = Pick<SaveDialogOptions, 'defaultPath' | 'filters'>

/** Null if the user cancels. */
export async function askWhereToSave(
  sender: WebContents,
  proposal: Proposal,
): Promise<string | null> {
  const { canceled, filePath } = await dialog.showSaveDialog(shownWindow(sender), {
    ...proposal,
    // Without the first, GTK replaces a file and does not ask.
    properties: ['showOverwriteConfirmation', 'createDirectory'],
  })
  return canceled || filePath === '' ? null : filePath
}

/** Null if the user cancels. */
export async function askForFolder(sender: WebContents): Promise<string | null> {
  const { filePaths } = await dialog.showOpenDialog(shownWindow(sender), {
    properties: ['openDirectory', 'createDirectory'],
  })
  return filePaths[0] ?? null
}

/** The macOS menu also works while the window is minimized, which would hide its dialog. */
function shownWindow(sender: WebContents): BrowserWindow {
  const window = BrowserWindow.fromWebContents(sender)
  if (window === null) throw new Error('the window has closed')
  if (window.isMinimized()) window.restore()
  if (!window.isVisible()) window.show()
  return window
}
