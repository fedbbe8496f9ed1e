/**
 * A stand-in for the module `electron` of the main process, over a real Chromium. What the system would show is data on
 * `stand`. It cannot show context isolation, native menus and keys, the real scheme, or what is packaged.
 */
import { EventEmitter } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { extname } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { MenuItemConstructorOptions, MessageBoxOptions, SaveDialogOptions } from 'electron'
import { app, needsReady } from './lifecycle.ts'
import { type MenuLike, stand } from './stand.ts'
import { BrowserWindow, ipcHandlers, permissions, schemes } from './window.ts'

export { app, BrowserWindow, stand }

const types: Readonly<Record<string, string>> = {
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
}

export const protocol = {
  registerSchemesAsPrivileged: (): void => {
    if (app.isReady()) throw new Error('schemes are registered before the app is ready')
  },
  handle: (scheme: string, handle: (request: Request) => Response | Promise<Response>): void => {
    needsReady('protocol.handle')
    schemes.set(scheme, handle)
  },
}

export const net = {
  fetch: async (url: string): Promise<Response> => {
    const path = fileURLToPath(url)
    return new Response(readFileSync(path), {
      headers: { 'content-type': types[extname(path)] ?? '' },
    })
  },
}

type Decide = (isGranted: boolean) => void
type OnRequest = (contents: null, name: string, decide: Decide, details: object) => void
type OnCheck = (contents: null, name: string, origin: string) => boolean
let onRequest: OnRequest = (_contents, _name, decide) => decide(true)
let onCheck: OnCheck = () => true
permissions.granted = (name, url) => {
  let isGranted = false
  onRequest(
    null,
    name,
    (response) => {
      isGranted = response
    },
    { requestingUrl: url },
  )
  return isGranted && onCheck(null, name, url)
}

export const session = {
  defaultSession: {
    setPermissionRequestHandler: (handler: OnRequest) => {
      needsReady('session')
      onRequest = handler
    },
    setPermissionCheckHandler: (handler: OnCheck) => {
      onCheck = handler
    },
    resolveProxy: async () => stand.setting.proxy ?? 'DIRECT',
    setDevicePermissionHandler: () => undefined,
    setSpellCheckerEnabled: (enabled: boolean) => Object.assign(stand.spelling, { enabled }),
    setSpellCheckerDictionaryDownloadURL: (from: string) => Object.assign(stand.spelling, { from }),
    getSpellCheckerLanguages: () => [...stand.spelling.languages],
    /** Only a change of this list makes Chromium load dictionaries. */
    setSpellCheckerLanguages: (languages: string[]) => {
      const { spelling } = stand
      if (languages.join() === spelling.languages.join()) return
      spelling.languages = languages
      spelling.loaded = spelling.from.includes('.invalid') ? [] : languages
    },
    listWordsInSpellCheckerDictionary: async () => [...stand.spelling.words],
    removeWordFromSpellCheckerDictionary: (word: string) => {
      stand.spelling.words.splice(stand.spelling.words.indexOf(word), 1)
    },
    clearCache: async () => stand.record('cache cleared'),
    clearStorageData: async () => {
      for (const page of stand.pages) await page.evaluate(() => localStorage.clear())
      stand.record('storage cleared')
    },
  },
}

export const ipcMain = {
  handle: (channel: string, response: (event: object, ...args: unknown[]) => unknown): void => {
    if (ipcHandlers.has(channel)) throw new Error(`a second handler for '${channel}'`)
    ipcHandlers.set(channel, response)
  },
}

function showMessageBox(...given: readonly unknown[]): Promise<{ response: number }> {
  needsReady('dialog')
  const options = given.at(-1) as MessageBoxOptions
  const [parent] = given.length > 1 ? (given as readonly [BrowserWindow]) : []
  if (parent?.isMinimized() || parent?.isVisible() === false) {
    stand.record(`nobody sees: ${options.message}`)
    return new Promise(() => undefined)
  }
  stand.messageBoxes.push(options)
  stand.isBlocked = parent === undefined && process.platform === 'darwin'
  return new Promise((resolve) => {
    const press = (label: string): void => {
      const response = options.buttons?.indexOf(label) ?? -1
      if (response === -1) throw new Error(`no button ${label}: ${options.buttons?.join(', ')}`)
      stand.dialogs.splice(stand.dialogs.indexOf(open), 1)
      stand.isBlocked = false
      resolve({ response })
    }
    const open = { ...options, press }
    stand.dialogs.push(open)
    options.signal?.addEventListener('abort', () => {
      if (stand.dialogs.includes(open) && !stand.isBlocked)
        press(options.buttons?.[options.cancelId ?? 0] ?? '')
    })
  })
}

/** Returns the proposed path. */
async function showFileDialog(given: readonly unknown[]): Promise<string> {
  needsReady('dialog')
  const { defaultPath = app.getPath('documents'), properties = [] } = given.at(
    -1,
  ) as SaveDialogOptions
  const [parent] = given.length > 1 ? (given as readonly [BrowserWindow]) : []
  if (parent?.isMinimized() || parent?.isVisible() === false)
    throw new Error('nobody sees the dialog')
  stand.fileDialogs.push({ parent: parent?.webContents.id ?? null, properties })
  await stand.fileChosen
  return defaultPath
}

export const dialog = {
  showMessageBox,
  /** The person takes what is proposed. */
  showSaveDialog: async (...given: readonly unknown[]) => {
    const filePath = await showFileDialog(given)
    stand.record(`saved as ${filePath}`)
    return { canceled: false, filePath }
  },
  showOpenDialog: async (...given: readonly unknown[]) => ({
    canceled: false,
    filePaths: [await showFileDialog(given)],
  }),
  showErrorBox: (message: string, detail: string) =>
    void stand.messageBoxes.push({ message, detail }),
}

export const Menu = {
  buildFromTemplate: (items: readonly MenuItemConstructorOptions[]) => {
    const menu = {
      items,
      popup: () => {
        stand.menus.popup = menu
      },
    }
    return menu
  },
  setApplicationMenu: (menu: MenuLike) => {
    stand.menus.app = menu
  },
}

export class Tray extends EventEmitter {
  constructor(file: string) {
    super()
    needsReady('Tray')
    if (stand.setting.refuses === 'tray') throw new Error('the system refuses a tray icon')
    if (!existsSync(file)) throw new Error(`Failed to load image from path '${file}'`)
  }
  #isDestroyed = false
  isDestroyed = (): boolean => this.#isDestroyed
  setToolTip = (): void => undefined
  setContextMenu = (menu: MenuLike): void => {
    if (this.#isDestroyed) throw new Error('Tray is destroyed')
    stand.menus.tray = menu
  }
  destroy = (): void => {
    this.#isDestroyed = true
    stand.menus.tray = null
  }
}

export const globalShortcut = {
  register: (keys: string, action: () => void): boolean => {
    needsReady('globalShortcut')
    if (!stand.areKeysTaken) stand.shortcuts.set(keys, action)
    return !stand.areKeysTaken
  },
  unregister: (keys: string) => void stand.shortcuts.delete(keys),
  unregisterAll: () => stand.shortcuts.clear(),
}

export const nativeTheme = {
  get shouldUseDarkColors() {
    return stand.isDark
  },
  set themeSource(source: string) {
    stand.record(`theme ${source}`)
    stand.isDark = source === 'dark'
    for (const page of stand.pages) {
      // Electron's setter cannot fail, even for a page that has crashed or is closing.
      page.emulateMedia({ colorScheme: stand.isDark ? 'dark' : 'light' }).catch(() => undefined)
    }
  },
}

export const clipboard = { writeText: (text: string) => void stand.copied.push(text) }
const open = async (what: string): Promise<string> => {
  stand.opened.push(what)
  return ''
}
export const shell = { openExternal: open, openPath: open }
export const systemPreferences = {
  setUserDefault: (key: string, _type: string, value: unknown) =>
    void stand.userDefaults.set(key, value),
}
export const powerMonitor = new EventEmitter()
export const screen = {
  getAllDisplays: () => {
    needsReady('screen')
    return [{ workArea: { x: 0, y: 0, width: 1920, height: 1040 } }]
  },
}

// As in Electron, the key ring is asked once in a process, and "available" says nothing about it. On Linux something always
// seals: v11 is a secret service's key, v10 one that everybody knows. Elsewhere encrypting fails without a key.
let dialFirstAvailable: { readonly ring: number | null } | null = null
function ring(): number | null {
  dialFirstAvailable ??= { ring: stand.ring }
  return dialFirstAvailable.ring
}
export const safeStorage = {
  isAsyncEncryptionAvailable: async () => app.isReady(),
  encryptStringAsync: async (text: string) => {
    if (ring() === null && process.platform !== 'linux') throw new Error('Error while encrypting')
    const by = ring() === null ? 'v10' : `v11${ring()}`
    return Buffer.from(`${by}:${Buffer.from(text).toString('hex')}`)
  },
  decryptStringAsync: async (sealed: Buffer) => {
    const [by, hex = ''] = sealed.toString().split(':')
    if (by !== 'v10' && by !== `v11${ring()}`) throw new Error('Error while decrypting')
    return { shouldReEncrypt: false, result: Buffer.from(hex, 'hex').toString() }
  },
}
