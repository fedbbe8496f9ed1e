import {
  BrowserWindow,
  type ContextMenuParams,
  Menu,
  type MenuItemConstructorOptions,
  type WebContents,
} from 'electron'
import { type CommandId, commands } from '../../../src-shared/ipc/commands.ts'
import type { ChangedShortcuts } from '../../../src-shared/ipc/desktop.ts'
import { channels } from './channels.ts'
import { contextTemplate, type Offer } from './context-menu.ts'
import { enableItems } from './menu.ts'
import { copyText, openOutside } from './outside.ts'
import { storagePlace } from './page-session.ts'

export interface WindowMenusPorts {
  /** The window in which the menu bar runs its commands. */
  front(): BrowserWindow | null
  shortcuts(): ChangedShortcuts
  /** Returns a function that turns spell checking on; null if it is on. */
  spellingSwitch(): (() => void) | null
}

const everyCommand: ReadonlySet<CommandId> = new Set(commands.map(({ id }) => id))
/** While there is no page to ask. The others open a window, or wait for its page. */
const needingPage: ReadonlySet<CommandId> = new Set(
  commands.filter(({ id, needs }) => needs !== null || id === 'app.lock').map(({ id }) => id),
)

/** Shows the menu bar as it applies to the front window, and each window's context menu. */
export class WindowMenus {
  readonly #ports: WindowMenusPorts
  readonly #disabled = new WeakMap<WebContents, ReadonlySet<CommandId>>()
  /** On macOS the menu bar stays usable while a window shows a native dialog. */
  readonly #withSheet = new WeakSet<BrowserWindow>()
  /** Right-clicks that wait for the page's offer. */
  readonly #clicks = new WeakMap<WebContents, ContextMenuParams>()
  #bar: Menu | null = null
  #cover: Menu | null = null

  constructor(ports: WindowMenusPorts) {
    this.#ports = ports
  }

  setBar(template: MenuItemConstructorOptions[]): void {
    this.#bar = Menu.buildFromTemplate(template)
    this.#enable()
    Menu.setApplicationMenu(this.#cover ?? this.#bar)
  }

  /** Shows this menu in place of the bar. Null: the bar again. */
  cover(template: MenuItemConstructorOptions[] | null): void {
    this.#cover = template && Menu.buildFromTemplate(template)
    Menu.setApplicationMenu(this.#cover ?? this.#bar)
  }

  follow(window: BrowserWindow): void {
    const { webContents } = window
    window.on('focus', () => this.#enable())
    window.on('closed', () => this.#enable())
    window.on('sheet-begin', () => {
      this.#withSheet.add(window)
      this.#enable()
    })
    window.on('sheet-end', () => {
      this.#withSheet.delete(window)
      this.#enable()
    })
    webContents.on('context-menu', (_event, params) => {
      this.#clicks.set(webContents, params)
      webContents.send(channels.contextWanted)
    })
  }

  /** A page reports the commands that it cannot run now. */
  setDisabled(contents: WebContents, ids: readonly CommandId[]): void {
    this.#disabled.set(contents, new Set(ids))
    this.#enable()
  }

  /** A page has said what was right-clicked. */
  showContextMenu(contents: WebContents, offer: Offer): void {
    const params = this.#clicks.get(contents)
    const window = BrowserWindow.fromWebContents(contents)
    this.#clicks.delete(contents)
    if (params === undefined || window === null) return
    const { x, y, frame, menuSourceType: sourceType } = params
    const template = contextTemplate(params, offer, {
      platform: process.platform,
      shortcuts: this.#ports.shortcuts(),
      run: (id) => contents.send(channels.command, id),
      choose: (id) => contents.send(channels.contextChosen, id),
      correct: (word) => contents.replaceMisspelling(word),
      learn:
        storagePlace() === 'memory'
          ? null
          : (word) => contents.session.addWordToSpellCheckerDictionary(word),
      copy: (text) => void copyText(text),
      copyImage: () => contents.copyImageAt(x, y),
      openLink: (address) => void openOutside(address),
      checkSpelling: this.#ports.spellingSwitch(),
    })
    if (template.length === 0) return
    // Without a point the menu opens at the mouse, also when a key asked for it. macOS adds its services to a frame's menu.
    Menu.buildFromTemplate(template).popup({ window, x, y, sourceType, ...(frame && { frame }) })
  }

  #enable(): void {
    const disabled = this.#disabledCommandsIn(this.#ports.front())
    // The bar's own titles stay enabled, so that each menu can be looked at.
    for (const { submenu } of this.#bar?.items ?? []) enableItems(submenu?.items ?? [], disabled)
  }

  #disabledCommandsIn(window: BrowserWindow | null): ReadonlySet<CommandId> {
    if (window === null || window.isDestroyed()) return needingPage
    if (this.#withSheet.has(window)) return everyCommand
    return this.#disabled.get(window.webContents) ?? needingPage
  }
}
