import { clipboard, type IpcMainInvokeEvent, ipcMain, type WebContents } from 'electron'
import { z } from 'zod'
import { isNoteId, type NoteId } from '../../../src-shared/base/ids.ts'
import { fail } from '../../../src-shared/base/outcome.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { isCommandId } from '../../../src-shared/ipc/commands.ts'
import { desktopOptionNames, type Unconfirmed } from '../../../src-shared/ipc/desktop.ts'
import { chosenNotesSchema, describeIssues } from '../../../src-shared/ipc/schemas.ts'
import { localTimeOf } from '../../../src-shared/time/local-time.ts'
import { type DeviceEvent, isForWindow } from '../../app/device/device-events.ts'
import type { Device } from '../../app/device/open-device.ts'
import { handlers, isCallName } from '../operations/window-handlers.ts'
import { callChannel, channels, eventChannel } from './channels.ts'
import { offerSchema } from './context-menu.ts'
import {
  colorsSchema,
  parseLanguage,
  parseShortcuts,
  type SettingsFile,
} from './desktop-settings.ts'
import { askForFolder, type DialogOwner } from './file-dialogs.ts'
import { pickFiles, readPicked } from './files-in.ts'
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
export function serveIpc(device: Device, settings: SettingsFile, actions: ShellActions): void {
  const ownerOf = ({ sender }: IpcMainInvokeEvent): DialogOwner => ({ contents: sender, settings })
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
  guarded(channels.export, (event, ids, title) => exportTo(ownerOf(event), device, ids, title))
  guarded(channels.saveFile, (event, file) => saveFile(ownerOf(event), device.files, file))
  guarded(channels.readFile, (_event, hash) => readFile(device.files, hash))
  guarded(channels.saveHtml, (event, title, html) => saveHtml(ownerOf(event), title, html))
  guarded(channels.savePdf, (event, title) => savePdf(ownerOf(event), title))
  guarded(channels.chooseFolder, (event) => askForFolder(ownerOf(event)))
  guarded(channels.pickFiles, (event, request) => pickFiles(ownerOf(event), request))
  guarded(channels.readPicked, (event, request) => readPicked(event.sender, request))
  guarded(channels.copyText, async (_event, text) => clipboard.writeText(z.string().parse(text)))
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

/** Serves `DesktopPreferences`, the theme and the menus. */
export function servePreferences(preferences: Preferences): void {
  guarded(channels.colors, async (_event, given) => {
    const colors = colorsSchema.safeParse(given)
    if (colors.success) preferences.choose(colors.data)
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
  guarded(channels.disabledCommands, async (event, ids) =>
    preferences.menus.setDisabled(event.sender, z.string().array().parse(ids).filter(isCommandId)),
  )
  guarded(channels.contextOffer, async (event, offer) =>
    preferences.menus.showContextMenu(event.sender, offerSchema.parse(offer)),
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

async function exportTo(
  owner: DialogOwner,
  device: Device,
  ids: unknown,
  title: unknown,
): Promise<Saved> {
  const chosen = ids === null ? null : chosenNotesSchema.safeParse({ ids })
  if (chosen?.success === false) {
    return fail({ kind: 'malformed', message: describeIssues(chosen.error) })
  }
  const name = `${typeof title === 'string' ? title : 'Quire'} ${localTimeOf(new Date()).date}.zip`
  const format = { name: t('Zip archive'), ending: 'zip' }
  return saveAs(owner, { use: 'export', name, format }, device.transfer.exportZip(chosen?.data.ids))
}
