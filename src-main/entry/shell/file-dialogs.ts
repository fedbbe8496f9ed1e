/** The system's file dialogs. Each is modal to the window that asked for it, and opens where its kind was last used. */
import { existsSync } from 'node:fs'
import { basename, dirname, extname, join } from 'node:path'
import { app, BrowserWindow, dialog, type OpenDialogOptions, type WebContents } from 'electron'
import { numberUntilFree, portableFileName } from '../../../src-shared/files/choosing.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FolderUse, SettingsFile } from './desktop-settings.ts'
import { storagePlace } from './page-session.ts'
import { notice, type Question, showQuestion } from './question.ts'
import { mayProposeTitles, mayUseFiles } from './while-locked.ts'

export interface DialogOwner {
  readonly contents: WebContents
  readonly settings: Pick<SettingsFile, 'get' | 'change'>
}

export interface Proposal {
  readonly use: FolderUse
  /** With its ending. */
  readonly name: string
  readonly format?: { readonly name: string; readonly ending: string }
}

/** Proposes a name that is not taken. Returns the path of an existing file only if the user agreed to replace it; null: cancelled. */
export async function askWhereToSave(
  owner: DialogOwner,
  { use, name, format }: Proposal,
): Promise<string | null> {
  const folder = startFolder(owner, use)
  const proposed = mayProposeTitles(process.platform) ? name : `Quire${extname(name)}`
  const freeName = numberUntilFree(portableFileName(proposed), (each) =>
    existsSync(join(folder, each)),
  )
  for (let defaultPath = join(folder, freeName); ;) {
    const window = shownWindow(owner)
    const { canceled, filePath } = await dialog.showSaveDialog(window, {
      title: t('Save'),
      defaultPath,
      filters: format === undefined ? [] : [{ name: format.name, extensions: [format.ending] }],
      properties: ['createDirectory'],
    })
    if (canceled || filePath === '') return null
    // A lock takes the window away, also if Quire has been unlocked since.
    if (!mayUseFiles() || window.isDestroyed()) {
      await showQuestion(
        notice(t('The file wasn’t saved'), t('Its window was locked or closed. Save it again.')),
      )
      return null
    }
    const path = withEnding(filePath, format?.ending)
    // On Linux a portal asks before it replaces a file, and GTK does not, even when told to. Electron does not say which it used.
    const wasAsked = process.platform !== 'linux' && path === filePath
    const isAgreed =
      wasAsked ||
      !existsSync(path) ||
      (await showQuestion(replaceQuestion(path), window)) === 'replace'
    if (isAgreed) {
      remember(owner, use, path)
      return path
    }
    defaultPath = path
  }
}

/** Linux's dialogs return the name as it was typed. */
function withEnding(path: string, ending: string | undefined): string {
  const hasEnding = ending === undefined || path.toLowerCase().endsWith(`.${ending}`)
  return hasEnding || process.platform !== 'linux' ? path : `${path}.${ending}`
}

function replaceQuestion(path: string): Question<'replace' | 'cancel'> {
  return {
    type: 'warning',
    message: t('Replace “{name}”?', { name: basename(path) }),
    detail: t('A file with this name already exists in {folder}. Its contents will be lost.', {
      folder: dirname(path),
    }),
    choices: [
      [t('Cancel'), 'cancel'],
      [t('Replace'), 'replace'],
    ],
    usual: 'cancel',
    cancel: 'cancel',
  }
}

/** The chosen files or folders; none if the user cancels. */
export async function askWhatToOpen(
  owner: DialogOwner,
  use: FolderUse,
  options: Pick<OpenDialogOptions, 'title' | 'filters' | 'properties'>,
): Promise<readonly string[]> {
  const defaultPath = startFolder(owner, use)
  const { filePaths } = await dialog.showOpenDialog(shownWindow(owner), { ...options, defaultPath })
  if (!mayUseFiles()) return []
  if (filePaths[0] !== undefined) remember(owner, use, filePaths[0])
  return filePaths
}

/** Null if the user cancels. */
export async function askForFolder(owner: DialogOwner): Promise<string | null> {
  const [folder] = await askWhatToOpen(owner, 'choose', {
    title: t('Choose a folder'),
    properties: ['openDirectory', 'createDirectory'],
  })
  return folder ?? null
}

/** A folder's name may tell of the notes, so an encrypted collection remembers it only until Quire quits [LK7]. */
const unstoredFolders = new Map<FolderUse, string>()

/** From Electron 43 on, a dialog that is given no folder opens in Downloads every time. */
function startFolder({ settings }: DialogOwner, use: FolderUse): string {
  const last = unstoredFolders.get(use) ?? settings.get().folders[use]
  if (last !== undefined && existsSync(last)) return last
  return app.getPath(use === 'save' ? 'downloads' : 'documents')
}

function remember({ settings }: DialogOwner, use: FolderUse, chosen: string): void {
  if (storagePlace() === 'memory') unstoredFolders.set(use, dirname(chosen))
  else settings.change({ folders: { ...settings.get().folders, [use]: dirname(chosen) } })
}

/** The macOS menu also works while the window is minimized, which would hide its dialog. */
function shownWindow({ contents }: DialogOwner): BrowserWindow {
  const window = BrowserWindow.fromWebContents(contents)
  if (window === null) throw new Error('the window has closed')
  if (window.isMinimized()) window.restore()
  if (!window.isVisible()) window.show()
  return window
}
