import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { app, type BrowserWindow, globalShortcut, powerMonitor } from 'electron'
import { translateText } from '../../../src-shared/i18n/fields.ts'
import type { Device } from '../../app/device/open-device.ts'
import { leavingDetail } from '../../core/cluster/quit-warning.ts'
import { onlyHere } from '../../core/cluster/status-sentence.ts'
import { importInbox } from '../serve/inbox.ts'
import { publishChannel } from '../serve/private-channel.ts'
import type { StartRequest } from './arguments.ts'
import { closingOf, quitQuestion, shouldAskToKeepRunning, type Unsent } from './closing.ts'
import type { SettingsFile } from './desktop-settings.ts'
import { Flushing, lossQuestion } from './flushing.ts'
import { sendEvent, serveIpc, servePreferences, windowName } from './ipc.ts'
import { isOpenedAtLogin } from './login-item.ts'
import { forgetPages, prepareSession } from './pages.ts'
import { Preferences } from './preferences.ts'
import { showQuestion } from './question.ts'
import { isTrayVisible, TrayIcon } from './tray.ts'
import { Windows } from './windows.ts'

export interface DesktopPorts {
  readonly device: Device
  readonly settings: SettingsFile
  /** The folder of the notes. */
  readonly notes: string
  /** The folder of the built files. */
  readonly built: string
  /** Reports an unexpected error. */
  failed(error: unknown): void
}

const { platform } = process
/** How long a device may take to hand leadership over and to close its files, in ms. */
const closeMsMax = 20_000
/** Linux gives an app five seconds before it shuts down, of which the device needs most. */
const shutdownMsMax = 1_000
const quitSignals = ['SIGTERM', 'SIGINT', 'SIGHUP'] as const

/** The running app: one device, its windows, menus and tray icon. */
export class DesktopApp {
  readonly #ports: DesktopPorts
  readonly #windows: Windows
  readonly #preferences: Preferences
  readonly #tray: TrayIcon
  readonly #flushing = new Flushing()
  /** Aborted by a signal to quit. */
  readonly #signaled = new AbortController()
  /** Quitting waits for an answer from the user or from the windows. */
  #isLeaving = false
  #ending: Promise<void> | null = null
  #shuttingDown: Promise<void> | null = null
  #hasLeft = false
  #closeChannel: (() => Promise<void>) | null = null

  constructor(ports: DesktopPorts) {
    this.#ports = ports
    const { device, settings, built, notes } = ports
    prepareSession(join(built, 'renderer'), device.files)
    this.#windows = new Windows({
      preload: join(built, 'preload.cjs'),
      icon: join(built, 'icons/icon.png'),
      mayCloseLast: (window) => this.#mayCloseLast(window),
      mayClose: (window) => this.#flushEdits([window]),
      remembered: () => settings.get().windows,
      changed: (placements) => settings.change({ windows: placements }),
      opened: (window) => {
        this.#preferences.menus.follow(window)
        // A dead page has nothing left to save. A signal to all of the app's processes ends the pages too.
        const { id } = window.webContents
        window.webContents.on('render-process-gone', () => this.#flushing.left(id, null))
        // Windows tells each window of a shutdown; the other systems tell `powerMonitor`.
        window.on('query-session-end', (event) => this.#shutDown(event))
      },
      closed: (contentsId) => device.windowClosed(windowName(contentsId)),
      broken: (text) => ports.failed(new Error(text)),
    })
    this.#preferences = new Preferences({
      settings,
      windows: this.#windows,
      notes,
      built,
      languageChanged: () => this.#tray.redraw(),
    })
    servePreferences(this.#preferences)
    this.#tray = new TrayIcon(built, platform, {
      open: () => this.#windows.bringToFront(),
      quickNote: () => this.#windows.openQuick(),
      quit: () => app.quit(),
    })
    serveIpc(device, settings, {
      openNote: (note) => this.#windows.openNote(note),
      ready: (contentsId) => this.#windows.pageReady(contentsId),
      dismiss: (contentsId) => this.#windows.closeQuick(contentsId),
      left: (contentsId, unconfirmed) => this.#flushing.left(contentsId, unconfirmed),
      erased: () => forgetPages(),
    })
    device.subscribe((event) => {
      for (const { webContents } of this.#windows.all) sendEvent(webContents, event)
      if (event.name === 'status') this.#tray.setStatus(event.event)
    })
    powerMonitor.on('suspend', () => device.sleeping())
    powerMonitor.on('resume', () => device.woke())
    powerMonitor.on('shutdown', (event?: Electron.Event) => this.#shutDown(event))
    // These replace Electron's handlers, which quit as the menu does. A second signal of a kind ends the process at once.
    for (const signal of quitSignals) process.once(signal, () => this.#quitOnSignal())
  }

  async begin(request: StartRequest): Promise<void> {
    const { device, notes } = this.#ports
    await this.#openFirst(request)
    if (this.#ending === null) this.#closeChannel = publishChannel(device, notes)
    // The device may still be reading its log; a window shows the list meanwhile.
    this.#tray.setStatus(await device.status())
    await importInbox(notes, device)
  }

  async #openFirst(request: StartRequest): Promise<void> {
    if (request.isQuickNote) return this.#windows.openQuick({ isStart: true })
    const isBackground = request.isBackground || isOpenedAtLogin(platform)
    if (isBackground && (await isTrayVisible(platform))) return
    this.#windows.open({ note: request.note, isMinimized: isBackground })
  }

  /** Handles the request of a second instance or a link. False: this instance is quitting, so the next must handle it. */
  async handleStartRequest(request: StartRequest): Promise<boolean> {
    const { device, notes } = this.#ports
    if (this.#ending === null) await importInbox(notes, device)
    if (request.isAdding || request.isBackground) return true
    if (this.#ending !== null) return false
    if (request.note !== null) this.#windows.showNote(request.note)
    else if (request.isQuickNote) this.#windows.openQuick()
    else this.#windows.bringToFront()
    return true
  }

  /** Whether Electron may quit now. If not, starts the shutdown, which calls `app.quit` again when it is done. */
  mayQuit(): boolean {
    if (!this.#hasLeft) void this.#leave({ isConfirmed: false })
    return this.#hasLeft
  }

  /** `isConfirmed`: the user was already warned about edits that only this device has. */
  async #leave({ isConfirmed }: { readonly isConfirmed: boolean }): Promise<void> {
    if (this.#isLeaving || this.#ending !== null) return
    this.#isLeaving = true
    const mayLeave = isConfirmed || (await this.#confirmUnsent())
    if (mayLeave && (await this.#flushEdits(this.#windows.all))) await this.#end()
    this.#isLeaving = false
  }

  /** Warns of edits that only this device has. False: the user chose to stay. */
  async #confirmUnsent(): Promise<boolean> {
    const { signal } = this.#signaled
    const state = await this.#groupState()
    if (state.unsent === 0 || signal.aborted) return true
    const choice = await showQuestion(quitQuestion(state), this.#windows.front, signal)
    return choice === 'quit' || signal.aborted
  }

  /** Edits that wait for other devices are on disk, so a signal asks only about text that would be lost. */
  #quitOnSignal(): void {
    this.#signaled.abort()
    void this.#leave({ isConfirmed: true })
  }

  /** During system shutdown the user cannot be asked. Pages get `shutdownMsMax` to flush their edits. */
  #shutDown(event?: Electron.Event): void {
    event?.preventDefault() // the system then waits a few seconds for us
    this.#shuttingDown ??= Promise.race([
      this.#flushing.of(this.#windows.all),
      wait(shutdownMsMax, null, { ref: false }),
    ]).then(() => this.#end())
  }

  /** Flushes the windows' edits. False: some are still unsaved and the user chose to stay. */
  async #flushEdits(windows: readonly BrowserWindow[]): Promise<boolean> {
    for (;;) {
      const left = await this.#flushing.of(windows)
      if (left === null) return true
      const question = new AbortController()
      this.#flushing.onLateReply = () => question.abort()
      const choice = await showQuestion(lossQuestion(left), windows[0], question.signal)
      if (choice !== 'wait' && !question.signal.aborted) return choice === 'lose'
    }
  }

  #end(): Promise<void> {
    this.#ending ??= this.#endOnce()
    return this.#ending
  }

  async #endOnce(): Promise<void> {
    globalShortcut.unregisterAll()
    this.#windows.closeAll()
    // A hung disk must not keep a windowless process alive. All edits shown as saved are already durable.
    await Promise.race([this.#closeDevice(), wait(closeMsMax, null, { ref: false })])
    this.#tray.remove()
    this.#hasLeft = true
    app.quit()
  }

  async #closeDevice(): Promise<void> {
    const { device } = this.#ports
    await this.#closeChannel?.()
    await device.close().catch((error: Error) => device.log.error(`shell: ${error.message}`))
  }

  async #groupState(): Promise<Unsent & { readonly others: number }> {
    const status = await this.#ports.device.status()
    const { outbox, members } = status
    const count = members.filter(({ removed }) => !removed).length
    const unsentDetail = translateText(leavingDetail(status))
    return { others: count - 1, unsent: count > 1 ? onlyHere(outbox) : 0, unsentDetail }
  }

  async #mayCloseLast(window: BrowserWindow): Promise<boolean> {
    if (platform === 'darwin') return true
    const { keepsRunning, quickNoteKeys: hasKeys } = this.#ports.settings.get()
    const hasTray = await isTrayVisible(platform)
    const state = { ...(await this.#groupState()), keepsRunning, hasKeys, hasTray }
    const closing = closingOf(state)
    const choice = typeof closing === 'string' ? closing : await showQuestion(closing, window)
    if (choice === 'stay') return false
    if (shouldAskToKeepRunning(state))
      await this.#preferences.turn('keepsRunning', choice !== 'quit')
    if (choice === 'quit') void this.#leave({ isConfirmed: true })
    if (choice === 'minimise') window.minimize()
    return choice === 'hide'
  }
}
