/** A mock of `electron` for tests of single modules, mainly for macOS and Windows. It only records its calls. */

import { EventEmitter } from 'node:events'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import type { MessageBoxOptions, SaveDialogOptions } from 'electron'
import { vi } from 'vitest'
import { appId } from '../../../../src-main/entry/shell/channels.ts'

/** The system around the app, which a test sets and reads. */
export const system = {
  /** Holds the folders that `app.getPath` names. */
  home: '',
  languages: ['en-GB'],
  /** As Chromium reports it. */
  proxy: 'DIRECT',
  /** The formats on macOS and Windows. */
  locale: 'en-GB',
  /** Windows: the command lines that run at login, by name. */
  loginCommands: new Map<string, string>(),
  /** The open questions. `parent` is null for one without a window. */
  questions: [] as { parent: BrowserWindow | null }[],
  /** All file dialogs that were shown. `parent` is the id of their window's contents. */
  fileDialogs: [] as { parent: number; properties: readonly string[] }[],
}

export const app = Object.assign(new EventEmitter(), {
  isPackaged: false,
  commandLine: { appendSwitch: vi.fn(), hasSwitch: () => false, getSwitchValue: () => '' },
  quit: vi.fn(),
  focus: vi.fn(),
  setAppUserModelId: vi.fn(),
  setAboutPanelOptions: vi.fn(),
  getPreferredSystemLanguages: () => system.languages,
  getSystemLocale: () => system.locale,
  getLocaleCountryCode: () => 'GB',
  getPath(name: string): string {
    const path = join(system.home, name)
    mkdirSync(path, { recursive: true })
    return path
  },
  setLoginItemSettings({ openAtLogin, name = appId, ...item }: LoginItem): void {
    if (openAtLogin) system.loginCommands.set(name, loginCommand(item))
    else system.loginCommands.delete(name)
  },
  /** As `GetLoginItemSettings` and its helper in shell/browser/browser_win.cc: only `launchItems` parses the path as a command line. */
  getLoginItemSettings: (item: LoginItem = {}) => ({
    openAtLogin: system.loginCommands.get(appId) === loginCommand(item),
    launchItems: [...system.loginCommands]
      .filter(([, command]) => programOf(command) === programOf(item.path ?? process.execPath))
      .map(([name]) => ({ name, enabled: true })),
  }),
})

interface LoginItem {
  readonly openAtLogin?: boolean
  readonly name?: string
  readonly path?: string
  readonly args?: readonly string[]
}

function loginCommand({ path = process.execPath, args = [] }: LoginItem): string {
  return commandLine([path.replace(/^"(.*)"$/, '$1'), ...args])
}

function programOf(command: string): string | undefined {
  return command.startsWith('"') ? command.split('"')[1] : command.split(' ')[0]
}

/** Electron quotes and escapes each argument for Windows (shell/browser/browser_win.cc). */
function commandLine(args: readonly string[]): string {
  const quoted = (arg: string) =>
    `"${arg.replace(/(\\*)("|$)/g, (_all, slashes, quote) => `${slashes}${slashes}${quote && '\\"'}`)}"`
  return args.map((arg) => (/[ \\"]/.test(arg) ? quoted(arg) : arg)).join(' ')
}

const windows = new Set<BrowserWindow>()
let lastId = 0

export class BrowserWindow {
  static getAllWindows = (): BrowserWindow[] => [...windows]
  static fromWebContents = (contents: unknown): BrowserWindow | null =>
    [...windows].find(({ webContents }) => webContents === contents) ?? null

  readonly webContents = { id: ++lastId }
  #isMinimized = false

  constructor() {
    windows.add(this)
  }

  isVisible = (): boolean => true
  isDestroyed = (): boolean => !windows.has(this)
  isMinimized = (): boolean => this.#isMinimized
  destroy = (): void => void windows.delete(this)
  minimize(): void {
    this.#isMinimized = true
  }
  restore(): void {
    this.#isMinimized = false
  }
}

/** A dialog is hidden together with its window. */
function assertVisible(parent: BrowserWindow | null): void {
  if (parent?.isMinimized()) throw new Error('nobody sees the dialog')
}

/** Returns the proposed path. */
function showFileDialog(parent: BrowserWindow, options: SaveDialogOptions): string {
  assertVisible(parent)
  system.fileDialogs.push({ parent: parent.webContents.id, properties: options.properties ?? [] })
  return options.defaultPath ?? app.getPath('documents')
}

export const dialog = {
  /** Stays open until its signal closes it. */
  showMessageBox(...args: [MessageBoxOptions] | [BrowserWindow, MessageBoxOptions]) {
    const [parent, options] = args.length === 1 ? [null, args[0]] : args
    assertVisible(parent)
    const question = { parent }
    system.questions.push(question)
    return new Promise((resolve) => {
      options.signal?.addEventListener('abort', () => {
        system.questions.splice(system.questions.indexOf(question), 1)
        resolve({ response: options.cancelId })
      })
    })
  },
  showSaveDialog: async (parent: BrowserWindow, options: SaveDialogOptions) => ({
    canceled: false,
    filePath: showFileDialog(parent, options),
  }),
  showOpenDialog: async (parent: BrowserWindow, options: SaveDialogOptions) => ({
    canceled: false,
    filePaths: [showFileDialog(parent, options)],
  }),
}

/** A keychain to which the user denies access. "Available" says nothing about that. */
export const safeStorage = {
  isAsyncEncryptionAvailable: async () => true,
  encryptStringAsync: () => Promise.reject(new Error('Error while encrypting')),
}

export const session = {
  defaultSession: {
    resolveProxy: async () => system.proxy,
    setPermissionRequestHandler: vi.fn(),
    setPermissionCheckHandler: vi.fn(),
    setDevicePermissionHandler: vi.fn(),
    setSpellCheckerEnabled: vi.fn(),
    setSpellCheckerDictionaryDownloadURL: vi.fn(),
  },
}

export const Menu = { buildFromTemplate: vi.fn(), setApplicationMenu: vi.fn() }
export const nativeTheme = {}
export const protocol = { handle: vi.fn() }
export const systemPreferences = { setUserDefault: vi.fn() }

export const shell = { showItemInFolder: (_path: string): void => {} }

/** As on Wayland, by Electron's page on globalShortcut: `register` only asks the desktop, whose answer is `registration-resolved`. */
export const globalShortcut = Object.assign(new EventEmitter(), {
  register: vi.fn(() => true),
  unregister: vi.fn(),
})
