import { join } from 'node:path'
import { app, type IpcMainInvokeEvent, ipcMain, type WebContents } from 'electron'
import { isNoteId, type NoteId } from '../../../src-shared/base/ids.ts'
import { fail } from '../../../src-shared/base/outcome.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { desktopOptionNames, type Unconfirmed } from '../../../src-shared/ipc/desktop.ts'
import { chosenNotesSchema, describeIssues } from '../../../src-shared/ipc/schemas.ts'
import { type DeviceEvent, isForWindow } from '../../app/device/device-events.ts'
import type { Device } from '../../app/device/open-device.ts'
import { handlers, isCallName } from '../operations/window-handlers.ts'
import { callChannel, channels, eventChannel } from './channels.ts'
import { coloursSchema, parseLanguage, parseShortcuts } from './desktop-settings.ts'
import { askForFolder } from './file-dialogs.ts'
import { openFile, type Saved, saveAs, saveFile } from './files-out.ts'
import { parseUnconfirmed } from './flushing.ts'
import { isAppFrame } from './navigation.ts'
import { readFile, saveHtml, savePdf } from './note-out.ts'
import { openOutside } from './outside.ts'
import type { Preferences } from './preferences.ts'

type IpcHandler = (event: IpcMainInvokeEvent, ...args: unknown[]) => Promise<unknown>

/** Shell actions that a window can trigger. */
export interface ShellActions {
  openNote(note: NoteId): void
  /** The page takes keys now. */
  ready(contentsId: number): void
  /** Escape was pressed in a quick note, and the page had no use for it. */
  dismiss(contentsId: number): void
  /** A page's reply to the request to flush its edits before closing. */
  left(contentsId: number, unconfirmed: Unconfirmed): void
  /** This device was erased. */
  erased(): Promise<void>
}

/** Serves the window API over Electron's IPC. Every sender is checked here; the handlers validate the arguments. */
export function serveIpc(device: Device, actions: ShellActions): void {
  const table = handlers(device)
  const erase: (typeof table)['devices/erase'] = async (request, window) => {
    const erased = await table['devices/erase'](request, window)
    if (erased.ok) await actions.erased()
    return erased
  }
  const callHandlers = { ...table, 'devices/erase': erase }
  guarded(callChannel, async (event, name, request) => {
    if (!isCallName(name)) throw new Error('no such call')
    return callHandlers[name](request, windowName(event.sender.id))
  })
  guarded(channels.export, (event, ids) => exportTo(event.sender, device, ids))
  guarded(channels.saveFile, (event, file) => saveFile(event.sender, device.files, file))
  guarded(channels.readFile, (_event, hash) => readFile(device.files, hash))
  guarded(channels.saveHtml, (event, title, html) => saveHtml(event.sender, title, html))
  guarded(channels.savePdf, (event, title) => savePdf(event.sender, title))
  guarded(channels.chooseFolder, (event) => askForFolder(event.sender))
  guarded(channels.openFile, (_event, file) => openFile(device.files, file))
  guarded(channels.openLink, (_event, text) => openOutside(text))
  guarded(channels.openNote, async (_event, note) => {
    if (typeof note === 'string' && isNoteId(note)) actions.openNote(note)
  })
  guarded(channels.ready, async (event) => actions.ready(event.sender.id))
  guarded(channels.dismiss, async (event) => actions.dismiss(event.sender.id))
  guarded(channels.left, async (event, unconfirmed) =>
    actions.left(event.sender.id, parseUnconfirmed(unconfirmed)),
  )
}

/** Serves `DesktopPreferences` and the theme. */
export function servePreferences(preferences: Preferences): void {
  guarded(channels.colours, async (_event, given) => {
    const colours = coloursSchema.safeParse(given)
    if (colours.success) preferences.choose(colours.data)
  })
  guarded(channels.getOptions, async () => preferences.options)
  guarded(channels.setOption, async (_event, given, on) => {
    const name = desktopOptionNames.find((each) => each === given)
    if (name === undefined || typeof on !== 'boolean') throw new Error('no such option')
    if (preferences.options[name] === !on) await preferences.turn(name, on)
    return preferences.options
  })
  guarded(channels.language, (_event, setting) => preferences.setLanguage(parseLanguage(setting)))
  guarded(channels.shortcuts, async (_event, changed) =>
    preferences.setShortcuts(parseShortcuts(changed)),
  )
  guarded(channels.pauseShortcuts, async (event, isPaused) =>
    event.sender.setIgnoreMenuShortcuts(isPaused === true),
  )
}

function guarded(channel: string, handler: IpcHandler): void {
  ipcMain.handle(channel, (event, ...args: unknown[]) => {
    if (!isAppFrame(event.senderFrame)) throw new Error('this frame may not make calls')
    return handler(event, ...args)
  })
}

/** The device's name for a window. Takes the id, because the WebContents may already be destroyed. */
export function windowName(contentsId: number): string {
  return `window-${contentsId}`
}

export function sendEvent(contents: WebContents, event: DeviceEvent): void {
  if (contents.isDestroyed() || !isForWindow(event, windowName(contents.id))) return
  contents.send(eventChannel(event.name), event.event)
}

async function exportTo(sender: WebContents, device: Device, ids: unknown): Promise<Saved> {
  const chosen = ids === null ? null : chosenNotesSchema.safeParse({ ids })
  if (chosen?.success === false) {
    return fail({ kind: 'malformed', message: describeIssues(chosen.error) })
  }
  const day = new Date().toISOString().slice(0, 10)
  const defaultPath = join(app.getPath('documents'), `Quire ${day}.zip`)
  const filters = [{ name: t('Zip archive'), extensions: ['zip'] }]
  return saveAs(sender, { defaultPath, filters }, device.transfer.exportZip(chosen?.data.ids))
}
