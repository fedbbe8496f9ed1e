/** The windows of an encrypted collection: its start, its lock and its conversion. No other collection loads this. */
import { type BrowserWindow, type MenuItemConstructorOptions, safeStorage } from 'electron'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t, tIn } from '../../../src-shared/i18n/translate.ts'
import type { LockView } from '../../../src-shared/ipc/desktop.ts'
import type { ConversionProgress } from '../../../src-shared/ipc/encryption.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { DeviceLock } from '../../app/encryption/device-lock.ts'
import {
  type FolderKey,
  folderKeys,
  keyBySecret,
  keyByVault,
} from '../../app/encryption/folder-key.ts'
import { givenPassphrase } from '../serve/options.ts'
import { askChoice } from './ask-choice.ts'
import type { Flushing } from './flushing.ts'
import { keyRing } from './key-ring.ts'
import { loadDeviceCode } from './load-device.ts'
import { type Appearance, LockWindow, type LockWindowPorts } from './lock-window.ts'
import { ownName, quitLabel } from './own-collection.ts'
import { conversionQuestion } from './problem.ts'
import { cancelQuestions } from './question.ts'
import { watchScreenLock } from './screen-lock.ts'
import { editingItems } from './shell-items.ts'
import { refuseWhileLocked } from './while-locked.ts'
import type { WindowMenus } from './window-menus.ts'
import type { Windows } from './windows.ts'

export interface LockingPorts extends Omit<LockWindowPorts, 'unlock'> {
  /** The folder of the notes. */
  readonly notes: string
  readonly windows: Windows
  readonly menus: WindowMenus
  readonly flushing: Flushing
  /** For what else shows the notes' words: the tray and reminders. */
  changed(isLocked: boolean): void
}

type Keys = Parameters<typeof keyBySecret>[0]

/** So many requests for a window wait for the unlock. Earlier ones are dropped. */
const requestsMax = 16

export class Locking {
  readonly #ports: LockingPorts
  readonly #window: LockWindow
  readonly #lock = Promise.withResolvers<DeviceLock>()
  /** Until the folder has its key, a secret is tried on that, and afterwards on the device. */
  #trySecret = (secret: string) => this.#unlockDevice(secret)
  #isLocked = false
  /** What was asked of the windows while they were locked. */
  #requests: (() => void)[] = []
  #shownPermille = -1

  constructor(ports: LockingPorts) {
    this.#ports = ports
    this.#window = new LockWindow({ ...ports, unlock: (secret) => this.#trySecret(secret) })
  }

  get isLocked(): boolean {
    return this.#isLocked
  }

  get window(): BrowserWindow | null {
    return this.#window.window
  }

  show(): void {
    this.#window.show()
  }

  /**
   * Keeps all other windows closed until the user has given a secret. Undefined: the folder has no readable keys, which opening it
   * reports.
   */
  async findKey(keyFile: string | undefined): Promise<FolderKey | undefined> {
    this.#cover()
    const keys = await folderKeys(this.#ports.notes)
    if (!keys.ok || keys.value === null) return undefined
    const stored = await storedKey(keys.value, keyFile)
    if (stored === null || typeof stored === 'string')
      return this.#askForKey(keys.value, stored ?? conversionWarning(keys.value))
    this.#window.setView(this.#askingView())
    return stored
  }

  #askForKey(keys: Keys, problem: string | null): Promise<FolderKey> {
    this.#window.setView({ ...this.#askingView(problem), isRunning: false })
    this.#window.show()
    return new Promise((resolve) => {
      this.#trySecret = async (secret) => {
        const key = await keyBySecret(keys, secret)
        if (!key.ok) return errorText(key.error)
        this.#trySecret = (again) => this.#unlockDevice(again)
        this.#window.setView({ kind: 'opening' })
        // As at any start, the notes' windows load beside the device. A maximized one would hide a conversion's progress.
        if (keys.state === 'sealed') this.#ports.windows.divert(null)
        resolve(key.value)
        return null
      }
    })
  }

  #askingView(problem: string | null = null): Extract<LockView, { kind: 'asking' }> {
    const { notes } = this.#ports
    return { kind: 'asking', collection: ownName(), folder: notes, isRunning: true, problem }
  }

  async #unlockDevice(secret: string): Promise<string | null> {
    const unlocked = await (await this.#lock.promise).unlock(secret)
    return unlocked.ok ? null : errorText(unlocked.error)
  }

  showProgress(progress: ConversionProgress): void {
    const permille = Math.floor((1000 * progress.doneBytes) / Math.max(1, progress.totalBytes))
    if (permille === this.#shownPermille) return
    this.#shownPermille = permille
    this.#window.setView({ kind: 'converting', progress })
  }

  follow(device: Device): void {
    const { lock } = device
    lock.beforeLocking = () => this.#putAway()
    const apply = (): void => {
      refuseWhileLocked(lock.status().isEncrypted ? lock.isLocked : null)
      if (lock.isLocked) this.#window.setView(this.#askingView())
      else this.#uncover()
    }
    device.subscribe(apply, ['lock'])
    apply()
    this.#lock.resolve(lock)
    if (!lock.status().isEncrypted) return
    watchScreenLock(process.platform, () => {
      // During a conversion the device is closed, and the lock window shows the progress.
      if (!this.#isLocked && lock.autoLock.isWithScreen) void lock.lock()
    })
  }

  /** Converts the folder, whose device has closed. False: that failed, and the user does not want Quire to start again. */
  async convert(key: FolderKey): Promise<boolean> {
    const { notes } = this.#ports
    const onConverting = (progress: ConversionProgress): void => this.showProgress(progress)
    const { convertFolder } = await (await loadDeviceCode()).loadConversion()
    const converted = await convertFolder(notes, { key, onConverting })
    if (converted.ok) return true
    const { error } = converted
    const details = `${error.kind}: ${error.message}`
    return (await askChoice(conversionQuestion(error), { notes, details }, this.window)) === 'again'
  }

  /** Takes the place of the other windows while the device closes. */
  showConversion(isEncrypting: boolean): void {
    this.#cover()
    this.#shownPermille = -1
    this.showProgress({ isEncrypting, doneBytes: 0, totalBytes: 0 })
    this.#window.show()
  }

  /** The device still takes the pages' calls. A window with text that it has not confirmed stays, hidden [LK9]. */
  async #putAway(): Promise<void> {
    const { windows, flushing } = this.#ports
    const { all } = windows
    const appearance = appearanceAfter(all)
    this.#cover()
    this.#window.setView(this.#askingView())
    if (all.length > 0) this.#window.show(appearance)
    await windows.putAway(async (window) => (await flushing.of([window])) === null)
  }

  #cover(): void {
    const { windows, menus, changed } = this.#ports
    this.#isLocked = true
    cancelQuestions()
    windows.divert((request, isMinimized) => {
      this.#requests = [...this.#requests, request].slice(-requestsMax)
      this.#window.show(isMinimized ? 'minimized' : 'front')
    })
    menus.cover(lockedMenu())
    changed(true)
  }

  #uncover(): void {
    const { windows, menus, changed } = this.#ports
    this.#isLocked = false
    menus.cover(null)
    windows.divert(null)
    // With no lock window the user has closed Quire's last window, and an unlock by a command opens none.
    windows.bringBack(this.window !== null)
    for (const request of this.#requests.splice(0)) request()
    changed(false)
    this.#window.setView({ kind: 'opening' })
    void windows.waitUntilShown().then(() => this.#isLocked || this.#window.close())
  }
}

function conversionWarning({ state }: Keys): string | null {
  if (state === 'sealed') return null
  return t('Converting your notes was interrupted, so some are readable. Unlock them to finish it.')
}

/** After idleness the user may be typing in another app. */
function appearanceAfter(windows: readonly BrowserWindow[]): Appearance {
  if (windows.every((window) => window.isMinimized())) return 'minimized'
  return windows.some((window) => window.isFocused()) ? 'front' : 'inactive'
}

/** The key that needs no typing, with which the device starts locked. A text says why the key file has none. */
async function storedKey(keys: Keys, keyFile?: string): Promise<FolderKey | string | null> {
  if (keys.keyring !== undefined) {
    const { vault } = await keyRing(safeStorage, process.platform)
    const key = await keyByVault(keys, vault)
    if (key !== null) return key
  }
  if (keyFile === undefined) return null
  const unusable = t('The key file {path} doesn’t open these notes.', { path: keyFile })
  try {
    const key = await keyBySecret(keys, givenPassphrase(keyFile, {}) ?? '')
    return key.ok ? { ...key.value, startsLocked: true } : unusable
  } catch (error) {
    return `${unusable} ${errorText(error)}`
  }
}

/** On macOS a field gets Paste only through the menu. */
function lockedMenu(): MenuItemConstructorOptions[] {
  const { cut, copy, paste, 'select-all': selectAll } = editingItems()
  return [
    {
      label: 'Quire',
      submenu: [
        { role: 'close', label: t('Close window') },
        { role: 'quit', label: quitLabel() },
      ],
    },
    { label: tIn('menu', 'Edit'), submenu: [cut, copy, paste, selectAll] },
  ]
}
