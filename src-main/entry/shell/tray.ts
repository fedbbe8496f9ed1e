import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { Menu, type MenuItemConstructorOptions, Tray } from 'electron'
import { fieldText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'

export interface TrayActions {
  open(): void
  quickNote(): void
  quit(): void
}

/** The tray menu. Its first line is the status sentence. */
function trayTemplate(sentence: string, actions: TrayActions): MenuItemConstructorOptions[] {
  return [
    { label: sentence, enabled: false },
    { type: 'separator' },
    { label: t('Open Quire'), click: () => actions.open() },
    { label: t('Quick note'), click: () => actions.quickNote() },
    { type: 'separator' },
    { label: t('Quit Quire'), click: () => actions.quit() },
  ]
}

export class TrayIcon {
  readonly #tray: Tray
  readonly #actions: TrayActions
  #status: Status | null = null

  constructor(built: string, platform: string, actions: TrayActions) {
    const file = platform === 'darwin' ? 'trayTemplate.png' : 'tray.png'
    this.#tray = new Tray(join(built, 'icons', file))
    this.#tray.setToolTip('Quire')
    this.#actions = actions
    // Some Linux desktops never send 'click', so the menu has the same action.
    if (platform !== 'darwin') this.#tray.on('click', () => actions.open())
  }

  setStatus(status: Status): void {
    const isChanged = status.sentence !== this.#status?.sentence
    this.#status = status
    if (isChanged) this.redraw()
  }

  /** Linux shows a changed menu only when it is set again. */
  redraw(): void {
    if (this.#status === null || this.#tray.isDestroyed()) return
    const template = trayTemplate(fieldText(this.#status, 'sentence'), this.#actions)
    this.#tray.setContextMenu(Menu.buildFromTemplate(template))
  }

  remove(): void {
    this.#tray.destroy()
  }
}

const watcher = 'org.kde.StatusNotifierWatcher'
const property = 'IsStatusNotifierHostRegistered'
const requestTimeoutMs = 1_000

/**
 * Whether tray icons are visible. Windows and macOS always show them; plain GNOME never does, and Electron does not report that.
 * So on Linux this asks the D-Bus session bus, and assumes no tray if it gets no answer.
 */
export async function isTrayVisible(platform: string): Promise<boolean> {
  if (platform !== 'linux') return true
  const path = '/StatusNotifierWatcher'
  const get = 'org.freedesktop.DBus.Properties.Get'
  const responses = [
    await output('gdbus', [
      'call',
      '--session',
      '--dest',
      watcher,
      '--object-path',
      path,
      '--method',
      get,
      watcher,
      property,
    ]),
    await output('dbus-send', [
      '--session',
      '--print-reply',
      `--dest=${watcher}`,
      path,
      get,
      `string:${watcher}`,
      `string:${property}`,
    ]),
  ]
  return responses.some((response) => /\btrue\b/.test(response))
}

/** Empty if the command is missing or fails. */
function output(command: string, args: readonly string[]): Promise<string> {
  return new Promise((resolve) => {
    execFile(command, args, { timeout: requestTimeoutMs }, (error, stdout) => {
      resolve(error === null ? stdout : '')
    })
  })
}
