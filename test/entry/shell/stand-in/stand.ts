/** What a person would see, answer and press outside the page, as data: a test reads and drives it through `Shell.run`. */
import { EventEmitter } from 'node:events'
import type { MenuItemConstructorOptions, MessageBoxOptions } from 'electron'
import type { Page } from 'playwright-core'

export interface OpenDialog extends MessageBoxOptions {
  /** Presses the button of this label. */
  press(label: string): void
}

export interface MenuLike {
  readonly items: readonly MenuItemConstructorOptions[]
}

/** Given at the start, in the environment. */
export interface Setting {
  /** The system's key ring: a secret service with the key of this number, or none. */
  readonly ring: number | null
  readonly languages?: readonly string[]
  /** Under Wayland a hidden window never gets `ready-to-show`. */
  readonly isWayland?: boolean
  /** The system's proxy, as Chromium reports it. */
  readonly proxy?: string
  /** The system refuses this. */
  readonly refuses?: 'tray'
  /** The desktop shows icons in a tray; plain GNOME does not. */
  readonly hasTray?: boolean
}

class Stand extends EventEmitter {
  readonly setting: Setting = JSON.parse(process.env.STAND_IN ?? '{"ring":1}')
  readonly log: string[] = []
  /** Not answered yet, and all that ever were. */
  readonly dialogs: OpenDialog[] = []
  readonly messageBoxes: MessageBoxOptions[] = []
  /** Opened outside: addresses and folders. */
  readonly opened: string[] = []
  readonly copied: string[] = []
  readonly shortcuts = new Map<string, () => void>()
  /** `loaded`: the languages whose dictionaries have been downloaded. */
  readonly spelling = {
    enabled: true,
    from: 'the default',
    words: [] as string[],
    languages: ['en-GB'],
    loaded: [] as string[],
  }
  /** The key ring as it is now; a running app keeps what it got first. */
  ring = this.setting.ring
  /** Windows: the command line that runs at login. */
  loginCommand: string | null = null
  readonly userDefaults = new Map<string, unknown>()
  /** macOS: a dialog without a parent has stopped the event loop. */
  isBlocked = false
  /** Another app has the keys that we ask for. */
  areKeysTaken = false
  isDark = false
  /** All file dialogs that were shown. `parent` is the id of their window's contents. */
  readonly fileDialogs: { parent: number | null; properties: readonly string[] }[] = []
  /** A file dialog stays open until this resolves. */
  fileChosen: Promise<unknown> = Promise.resolve()
  /** The application's, the tray's and the last one that popped up. */
  readonly menus: { app: MenuLike | null; tray: MenuLike | null; popup: MenuLike | null } = {
    app: null,
    tray: null,
    popup: null,
  }
  /** Of the open windows, in the order in which they were opened. */
  readonly pages: Page[] = []

  record(what: string): void {
    this.log.push(what)
  }

  /** Chooses an item by its label or id. */
  choose(which: keyof Stand['menus'], item: string): void {
    const found = find(this.menus[which]?.items ?? [], item)
    if (found === undefined) throw new Error(`the menu has no item ${item}`)
    if (found.type === 'checkbox') found.checked = found.checked !== true
    found.click?.(found as never, undefined, {} as never)
  }
}

function find(
  items: readonly MenuItemConstructorOptions[],
  name: string,
): MenuItemConstructorOptions | undefined {
  for (const item of items) {
    if (item.id === name || item.label === name || item.role === name) return item
    const deep = Array.isArray(item.submenu) ? find(item.submenu, name) : undefined
    if (deep !== undefined) return deep
  }
  return undefined
}

export const stand = new Stand()
