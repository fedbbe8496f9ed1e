import { join } from 'node:path'
import { Menu, type MenuItemConstructorOptions, Tray } from 'electron'
import { fieldText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { isTrayVisible } from './linux-session.ts'
import { appTitle, openLabel, quickNoteLabel, quitLabel } from './own-collection.ts'

export interface TrayActions {
  open(): void
  quickNote(): void
  /** Absent: the notes are not encrypted. */
  readonly lock?: (() => void) | undefined
  quit(): void
}

/** The tray menu. Its first line is the status sentence, which is null while Quire is locked. */
function trayTemplate(sentence: string | null, actions: TrayActions): MenuItemConstructorOptions[] {
  const { lock } = actions
  return [
    { label: sentence ?? t('Quire is locked'), enabled: false },
    { type: 'separator' },
    { label: openLabel(), click: () => actions.open() },
    { label: quickNoteLabel(), click: () => actions.quickNote() },
    ...(lock && sentence !== null ? [{ label: t('Lock'), click: () => lock() }] : []),
    { type: 'separator' },
    { label: quitLabel(), click: () => actions.quit() },
  ]
}

/** At login the panel may start after Quire. These are the pauses between the looks for it, in ms. */
export const panelWaitsMs = [1_000, 2_000, 4_000, 8_000, 15_000, 30_000] as const

export class TrayIcon {
  readonly #image: string
  readonly #platform: string
  readonly #actions: TrayActions
  #tray: Tray | null = null
  /** A panel was there when the icon was made. Otherwise Electron never offers it to one. Null: not known yet. */
  #isHosted: boolean | null = null
  #isRemoved = false
  #status: Status | null = null
  #isLocked = false

  constructor(built: string, platform: string, actions: TrayActions) {
    this.#image = join(built, 'icons', platform === 'darwin' ? 'trayTemplate.png' : 'tray.png')
    this.#platform = platform
    this.#actions = actions
    this.#create()
    void this.#waitForPanel(0)
  }

  async #waitForPanel(looks: number): Promise<void> {
    if (this.#isRemoved || (await this.show())) return
    const ms = panelWaitsMs[looks]
    if (ms !== undefined) setTimeout(() => void this.#waitForPanel(looks + 1), ms).unref()
  }

  /** False: no panel is known to show the icon. An older kind of tray still may. */
  async show(): Promise<boolean> {
    const hasPanel = await isTrayVisible(this.#platform)
    if (this.#isRemoved) return false
    this.#isHosted ??= hasPanel
    if (hasPanel && !this.#isHosted) {
      this.#isHosted = true
      this.#create()
    }
    return hasPanel
  }

  #create(): void {
    this.#tray?.destroy()
    this.#tray = new Tray(this.#image)
    this.#tray.setToolTip(appTitle())
    // Some Linux desktops never send 'click', so the menu has the same action.
    if (this.#platform !== 'darwin') this.#tray.on('click', () => this.#actions.open())
    this.#tray.on('balloon-click', () => this.#actions.open())
    this.redraw()
  }

  /** Only Windows has balloons. Unlike its notifications, they need no entry in the Start menu. */
  showBalloon(title: string, content: string): void {
    if (this.#platform === 'win32') this.#tray?.displayBalloon({ title, content })
  }

  setStatus(status: Status): void {
    const isChanged = status.sentence !== this.#status?.sentence
    this.#status = status
    if (isChanged) this.redraw()
  }

  setLocked(isLocked: boolean): void {
    this.#isLocked = isLocked
    if (isLocked && this.#platform === 'win32') this.#tray?.removeBalloon()
    this.redraw()
  }

  /** Linux shows a changed menu only when it is set again. */
  redraw(): void {
    if (this.#status === null || this.#tray === null) return
    this.#tray.setToolTip(appTitle())
    const sentence = this.#isLocked ? null : fieldText(this.#status, 'sentence')
    const template = trayTemplate(sentence, this.#actions)
    this.#tray.setContextMenu(Menu.buildFromTemplate(template))
  }

  remove(): void {
    this.#isRemoved = true
    this.#tray?.destroy()
    this.#tray = null
  }
}
