import { clipboard, type IpcMainInvokeEvent, ipcMain } from 'electron'
import { z } from 'zod'
import { isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import { isCommandId } from '../../../src-shared/ipc/commands.ts'
import { desktopOptionNames, type Unconfirmed } from '../../../src-shared/ipc/desktop.ts'
import { callChannel, channels, deviceChannels } from './channels.ts'
import { offerSchema } from './context-menu.ts'
import { colorsSchema, parseLanguage, parseShortcuts } from './desktop-settings.ts'
import { parseUnconfirmed } from './flushing.ts'
import { isAppFrame } from './navigation.ts'
import { openOutside } from './outside.ts'
import type { Preferences } from './preferences.ts'
import { isRefused } from './while-locked.ts'

type IpcHandler = (event: IpcMainInvokeEvent, ...args: unknown[]) => Promise<unknown>

const waitingChannels = [callChannel, ...Object.values(deviceChannels)] as const

export type DeviceHandlers = Readonly<Record<(typeof waitingChannels)[number], IpcHandler>>

/** Shell actions that a window can trigger. */
export interface ShellActions {
  openNote(note: NoteId): void
  /** The page takes keys now. */
  ready(contentsId: number): void
  /** Escape was pressed in a quick note, and the page had no use for it. */
  dismiss(contentsId: number): void
  answerReminder(id: number, button: number | null): void
  /** A page's reply to the request to flush its edits before closing. */
  left(contentsId: number, unconfirmed: Unconfirmed): void
}

/** Serves the window API over Electron's IPC. Every sender is checked here. Requests to the device wait for it, in their order. */
export function serveIpc(device: Promise<DeviceHandlers>, actions: ShellActions): void {
  for (const channel of waitingChannels) {
    handleFromApp(channel, async (event, ...args) => (await device)[channel](event, ...args))
  }
  handleFromApp(channels.ping, async () => undefined)
  handleFromApp(channels.copyText, async (_event, text) =>
    clipboard.writeText(z.string().parse(text)),
  )
  handleFromApp(channels.openLink, (_event, text) => openOutside(text))
  handleFromApp(channels.openNote, async (_event, note) => {
    if (typeof note === 'string' && isNoteId(note)) actions.openNote(note)
  })
  handleFromApp(channels.ready, async (event) => actions.ready(event.sender.id))
  handleFromApp(channels.dismiss, async (event) => actions.dismiss(event.sender.id))
  handleFromApp(channels.answerReminder, async (_event, id, button) =>
    actions.answerReminder(z.int().parse(id), z.int().nullable().parse(button)),
  )
  handleFromApp(channels.left, async (event, unconfirmed) =>
    actions.left(event.sender.id, parseUnconfirmed(unconfirmed)),
  )
}

/** Serves `DesktopPreferences`, the theme and the menus. */
export function servePreferences(preferences: Preferences): void {
  handleFromApp(channels.colors, async (_event, given) => {
    const colors = colorsSchema.safeParse(given)
    if (colors.success) preferences.choose(colors.data)
  })
  handleFromApp(channels.getOptions, async () => preferences.options)
  handleFromApp(channels.setOption, async (_event, given, on) => {
    const name = desktopOptionNames.find((each) => each === given)
    if (name === undefined || typeof on !== 'boolean') throw new Error('no such option')
    if (preferences.options[name] === !on) await preferences.turn(name, on)
    return preferences.options
  })
  handleFromApp(channels.language, (_event, setting) =>
    preferences.setLanguage(parseLanguage(setting)),
  )
  handleFromApp(channels.shortcuts, async (_event, changed) =>
    preferences.setShortcuts(parseShortcuts(changed)),
  )
  handleFromApp(channels.pauseShortcuts, async (event, isPaused) =>
    event.sender.setIgnoreMenuShortcuts(isPaused === true),
  )
  handleFromApp(channels.disabledCommands, async (event, ids) =>
    preferences.menus.setDisabled(event.sender, z.string().array().parse(ids).filter(isCommandId)),
  )
  handleFromApp(channels.contextOffer, async (event, offer) =>
    preferences.menus.showContextMenu(event.sender, offerSchema.parse(offer)),
  )
}

export function handleFromApp(channel: string, handler: IpcHandler): void {
  ipcMain.handle(channel, (event, ...args: unknown[]) => {
    if (!isAppFrame(event.senderFrame)) throw new Error('this frame may not make calls')
    if (isRefused(channel)) throw new Error('Quire is locked')
    return handler(event, ...args)
  })
}

/** The device's name for a window. Takes the id, because the WebContents may already be destroyed. */
export function windowName(contentsId: number): string {
  return `window-${contentsId}`
}
