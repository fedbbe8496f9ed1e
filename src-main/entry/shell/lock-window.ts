/** The small window that asks for the passphrase, and shows how far a conversion is. */
import { app, type BrowserWindow, nativeTheme } from 'electron'
import { z } from 'zod'
import { passphraseLengthMax } from '../../../src-shared/ipc/backup-passphrase.ts'
import type { LockView } from '../../../src-shared/ipc/desktop.ts'
import { channels } from './channels.ts'
import { createWindow, withFacts } from './create-window.ts'
import { handleFromApp } from './ipc.ts'
import { lockAddress } from './navigation.ts'
import { bringToFront, showNew } from './window-focus.ts'
import { lockSize, windowOptions } from './window-options.ts'

export interface LockWindowPorts {
  readonly preload: string
  readonly icon: string
  /** Returns why the secret was refused; null if it was taken. */
  unlock(secret: string): Promise<string | null>
  mayClose(window: BrowserWindow): Promise<boolean>
  failed(error: unknown): void
}

export type Appearance = 'front' | 'inactive' | 'minimized'

const secretSchema = z.string().max(passphraseLengthMax)

export class LockWindow {
  readonly #ports: LockWindowPorts
  #window: BrowserWindow | null = null
  #view: LockView = { kind: 'opening' }
  /** Null once the page takes keys, and the window is shown. */
  #pending: Appearance | null = null
  #isPrompting = false

  constructor(ports: LockWindowPorts) {
    this.#ports = ports
    handleFromApp(channels.lockView, async () => this.#view)
    handleFromApp(channels.lockReady, async () => this.#reveal())
    handleFromApp(channels.unlock, (_event, secret) => ports.unlock(secretSchema.parse(secret)))
    // Its own question before closing would stop a quit that is decided.
    app.on('before-quit', (event) => event.defaultPrevented || this.close())
  }

  get window(): BrowserWindow | null {
    return this.#window
  }

  setView(view: LockView): void {
    this.#view = view
    this.#window?.webContents.send(channels.lockViewChanged, view)
  }

  show(appearance: Appearance = 'front'): void {
    if (this.#window === null) this.#open(appearance)
    else if (appearance !== 'front') return
    else if (this.#pending === null) bringToFront(this.#window)
    else this.#pending = appearance
  }

  close(): void {
    const window = this.#window
    this.#window = null
    window?.destroy()
  }

  #open(appearance: Appearance): void {
    const { preload, icon, failed } = this.#ports
    const window = createWindow({
      ...windowOptions(preload, lockSize, nativeTheme.shouldUseDarkColors),
      icon,
      autoHideMenuBar: true,
      maximizable: false,
      fullscreenable: false,
    })
    this.#window = window
    this.#pending = appearance
    window.on('close', (event) => {
      event.preventDefault()
      void this.#closeIfAllowed(window)
    })
    // Chromium aborts the app if a load starts inside this event.
    window.webContents.on('render-process-gone', () =>
      setImmediate(() => window.isDestroyed() || window.webContents.reload()),
    )
    window
      .loadURL(withFacts(lockAddress))
      .catch((error: unknown) => window.isDestroyed() || failed(error))
  }

  #reveal(): void {
    const appearance = this.#pending
    this.#pending = null
    if (this.#window === null || appearance === null) return
    if (appearance === 'inactive') this.#window.showInactive()
    else showNew(this.#window, appearance === 'minimized')
  }

  async #closeIfAllowed(window: BrowserWindow): Promise<void> {
    if (this.#isPrompting) return
    this.#isPrompting = true
    const mayClose = await this.#ports.mayClose(window)
    this.#isPrompting = false
    if (mayClose && window === this.#window) this.close()
  }
}
