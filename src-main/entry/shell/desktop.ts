import { join } from 'node:path'
import { setImmediate as nextTurn, setTimeout as wait } from 'node:timers/promises'
import { app, type BrowserWindow, globalShortcut, powerMonitor } from 'electron'
import type { FolderKey } from '../../app/encryption/folder-key.ts'
import { argumentsFor, parseStartRequest, type StartRequest } from './arguments.ts'
import { closingOf, type GroupState, quitQuestion, shouldAskToKeepRunning } from './closing.ts'
import { Collections } from './collections.ts'
import type { SettingsFile } from './desktop-settings.ts'
import type { DeviceLink } from './device-link.ts'
import { Flushing, lossQuestion } from './flushing.ts'
import { serveIpc, servePreferences, windowName } from './ipc.ts'
import { canMinimize, isTrayVisible } from './linux-session.ts'
import { loadDeviceCode } from './load-device.ts'
import type { Locking } from './locking.ts'
import { isOpenedAtLogin } from './login-item.ts'
import type { OpeningPorts } from './opening.ts'
import { prepareSession } from './pages.ts'
import { Preferences } from './preferences.ts'
import { showQuestion } from './question.ts'
import { startAgain } from './relaunch.ts'
import { ReminderNotices } from './reminder-notices.ts'
import type { Reminders } from './reminders.ts'
import { TrayIcon } from './tray.ts'
import { Windows } from './windows.ts'

export interface DesktopPorts {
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
/** How long the device's code waits for the first page to ask for its scripts, in ms. */
const pageMsMax = 200
/** A window that has just appeared gets this long to draw its note, before the rest of the start takes the processor. */
const firstScreenMs = 200
const quitSignals = ['SIGTERM', 'SIGINT', 'SIGHUP'] as const

/** Before the device is attached, nothing can have been edited. */
const noDevice: GroupState = { others: 0, unsent: 0, unsentDetail: '' }

/** The running app: its windows, menus and tray icon, and the device, which is attached while the first page starts. */
export class DesktopApp {
  readonly #ports: DesktopPorts
  readonly #windows: Windows
  readonly #preferences: Preferences
  readonly #collections: Collections
  readonly #nextScript: () => Promise<void>
  #tray: TrayIcon | null = null
  #reminders: Reminders | null = null
  /** Null: the notes are not encrypted. */
  #locking: Locking | null = null
  readonly #notices = new ReminderNotices({
    windows: () => this.#windows.lasting,
    showBalloon: (title, content) => this.#tray?.showBalloon(title, content),
  })
  #link: DeviceLink | null = null
  readonly #linked = Promise.withResolvers<DeviceLink>()
  readonly #flushing = new Flushing()
  /** Aborted by a signal to quit. */
  readonly #signaled = new AbortController()
  /** Quitting waits for an answer from the user or from the windows. */
  #isLeaving = false
  #ending: Promise<void> | null = null
  #shuttingDown: Promise<void> | null = null
  #hasLeft = false

  constructor(ports: DesktopPorts) {
    this.#ports = ports
    const { settings, built, notes } = ports
    const link = this.#linked.promise
    this.#nextScript = prepareSession(join(built, 'renderer'), async (request) =>
      (await link).serveFile(request),
    )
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
      closed: (contentsId) => this.#link?.device.windowClosed(windowName(contentsId)),
      broken: (text) => ports.failed(new Error(text)),
    })
    this.#collections = new Collections({
      windows: this.#windows,
      hasNote: async (id) => (await (await link).device.notes.read(id, { linearizable: false })).ok,
      changed: (before) => {
        void this.#preferences.followCollections(before)
        this.#tray?.redraw()
      },
      quit: () => app.quit(),
    })
    this.#preferences = new Preferences({
      settings,
      windows: this.#windows,
      notes,
      built,
      languageChanged: () => this.#tray?.redraw(),
      openQuickNote: () => void this.#collections.openQuickNote(),
    })
    servePreferences(this.#preferences)
    const handlers = link.then((attached) => attached.handlers)
    serveIpc(handlers, {
      openNote: (note) => this.#windows.openNote(note),
      ready: (contentsId) => {
        this.#preferences.apply()
        this.#windows.pageReady(contentsId)
        this.#notices.publish()
      },
      answerReminder: (id, button) => this.#notices.answer(id, button),
      dismiss: (contentsId) => this.#windows.closeQuick(contentsId),
      left: (contentsId, unconfirmed) => this.#flushing.left(contentsId, unconfirmed),
    })
    powerMonitor.on('shutdown', (event?: Electron.Event) => this.#shutDown(event))
    // These replace Electron's handlers, which quit as the menu does. A second signal of a kind ends the process at once.
    for (const signal of quitSignals) process.once(signal, () => this.#quitOnSignal())
  }

  /** For an encrypted folder, before `openFirst`. It may wait for the user. */
  async findKey(keyFile: string | undefined): Promise<FolderKey | undefined> {
    const locking = await this.#loadLocking()
    // The device's code loads while the user types.
    void this.#letPageStart().then(loadDeviceCode)
    return locking.findKey(keyFile)
  }

  /** Shows the lock window, if the start waits there. */
  showLock(): void {
    if (this.#link === null && this.#locking?.window) this.#locking.show()
  }

  get encryptionPorts(): Pick<OpeningPorts, 'onConverting' | 'onEncryptionTurned'> {
    return {
      onConverting: (progress) => this.#locking?.showProgress(progress),
      onEncryptionTurned: (key) => void this.#convert(key),
    }
  }

  async #loadLocking(): Promise<Locking> {
    const { Locking } = await import('./locking.ts')
    const { built, notes, failed } = this.#ports
    this.#locking ??= new Locking({
      preload: join(built, 'preload.cjs'),
      icon: join(built, 'icons/icon.png'),
      notes,
      failed,
      windows: this.#windows,
      menus: this.#preferences.menus,
      flushing: this.#flushing,
      mayClose: async (window) => {
        if (this.#link !== null && this.#ending === null) return this.#mayCloseLast(window)
        app.quit() // without a device there is nothing to keep running
        return false
      },
      changed: (isLocked) => {
        this.#tray?.setLocked(isLocked)
        this.#reminders?.setLocked(isLocked)
      },
    })
    return this.#locking
  }

  /** The keys say that the folder is to be converted. If the user stays for unsaved text, the next start does that. */
  async #convert(key: FolderKey): Promise<void> {
    const locking = await this.#loadLocking()
    await nextTurn() // the page's call is answered first
    if (!(await this.#flushEdits(this.#windows.all)) || this.#ending !== null) return
    const isEncrypting = this.#link?.device.encryption.isEncrypted === false
    this.#ending = this.#closeDevice(async () => {
      locking.showConversion(isEncrypting)
      if (isEncrypting) await this.#link?.emptyProfile()
    })
    await this.#ending
    // From here on Quire may quit at any moment.
    if (await locking.convert(key))
      startAgain(argumentsFor(parseStartRequest([]), process.argv.slice(1)))
    app.quit()
  }

  /** Opens the windows, which stay hidden until the device is attached. */
  async openFirst(request: StartRequest): Promise<void> {
    await this.#openWindows(request)
    if (this.#windows.all.length > 0) await this.#letPageStart()
  }

  /** Chromium needs many turns of this thread until a new page asks for its scripts. Other work in between would hold it up. */
  #letPageStart(): Promise<void> {
    return Promise.race([this.#nextScript(), wait(pageMsMax)])
  }

  /** Shows the windows before their device is there, so that a question about it has one. */
  async windowForQuestion(): Promise<BrowserWindow | null> {
    if (this.#locking?.isLocked) return this.#locking.window
    this.#preferences.apply()
    return this.#windows.showEarly()
  }

  /** The device may still be reading its log, and may still fail. The pages' calls wait for that. */
  attach(link: DeviceLink): void {
    const { device } = link
    this.#link = link
    device.subscribe((event) => {
      for (const { webContents } of this.#windows.all) link.sendEvent(webContents, event)
      if (event.name === 'status') this.#tray?.setStatus(event.event)
    })
    powerMonitor.on('suspend', () => device.sleeping())
    powerMonitor.on('resume', () => device.woke())
    // On Linux Electron does not know the battery, and the device looks by itself.
    if (platform !== 'linux') {
      powerMonitor.on('on-battery', () => device.pictures.setOnBattery(true))
      powerMonitor.on('on-ac', () => device.pictures.setOnBattery(false))
      device.pictures.setOnBattery(powerMonitor.isOnBatteryPower())
    }
    this.#linked.resolve(link)
    this.#windows.allowShowing()
    this.#locking?.follow(device)
  }

  /** Starts what the first screen does not need. Call when the device is open. */
  async finishStart(): Promise<void> {
    const link = this.#link
    await nextTurn() // the calls that waited for the device are answered first
    if (this.#ending === null) this.#preferences.apply()
    await this.#windows.waitUntilShown()
    if (this.#windows.all.length > 0) await wait(firstScreenMs)
    if (link === null || this.#ending !== null) return
    await link.publish()
    await nextTurn()
    if (this.#ending !== null) return
    const { lock } = link.device
    this.#tray = new TrayIcon(this.#ports.built, platform, {
      open: () => this.#windows.bringToFront(),
      quickNote: () => void this.#collections.openQuickNote(),
      lock: lock.status().isEncrypted ? () => void lock.lock() : undefined,
      quit: () => app.quit(),
    })
    this.#tray.setLocked(this.#locking?.isLocked === true)
    this.#tray.setStatus(await link.device.status())
    this.#collections.watch()
    await link.importInbox()
    await link.settleRestores()
    const { startReminders } = await import('./reminders.ts')
    if (this.#ending !== null) return
    this.#reminders = startReminders({
      device: link.device,
      windows: this.#windows,
      notices: this.#notices,
      isOn: () => this.#ports.settings.get().reminders,
      profile: this.#ports.settings.folder,
      icon: join(this.#ports.built, 'icons/icon.png'),
    })
    this.#reminders.setLocked(this.#locking?.isLocked === true)
  }

  async #openWindows(request: StartRequest): Promise<void> {
    if (request.isQuickNote) return this.#windows.openQuick({ isStart: true })
    const isBackground = request.isBackground || isOpenedAtLogin(platform)
    if (isBackground && (!canMinimize() || (await isTrayVisible(platform)))) return
    this.#windows.open({ note: request.note, isMinimized: isBackground })
  }

  /** Handles the request of a second instance or a link. False: this instance is quitting, so the next must handle it. */
  async handleStartRequest(request: StartRequest): Promise<boolean> {
    await this.#link?.importInbox()
    if (request.isAdding || request.isBackground) return true
    if (request.note !== null && (await this.#collections.openElsewhere(request.note))) return true
    if (this.#ending !== null) return false
    if (request.note !== null) this.#windows.showNote(request.note)
    else if (request.isQuickNote) this.#windows.openQuick()
    else this.#windows.bringToFront()
    await this.#link?.openFiles(request.files, this.#windows)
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
    const parent = this.#locking?.window ?? this.#windows.front
    const choice = await showQuestion(quitQuestion(state), parent, signal)
    if (choice === 'manual') this.#windows.openManual(state.unsentRemedy ?? null)
    if (choice === 'quit-unasked') await this.#preferences.turn('asksBeforeQuitting', false)
    return choice === 'quit' || choice === 'quit-unasked' || signal.aborted
  }

  /** Edits that wait for other devices are on disk, so a signal asks only about text that would be lost. */
  #quitOnSignal(): void {
    this.#signaled.abort()
    if (this.#hasLeft) app.quit()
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
      const stop = this.#flushing.whenSaved(windows, () => question.abort())
      const choice = await showQuestion(lossQuestion(left), windows[0], question.signal)
      stop()
      if (choice !== 'wait' && !question.signal.aborted) return choice === 'lose'
    }
  }

  #end(): Promise<void> {
    this.#ending ??= this.#closeDevice(() => this.#locking?.window?.hide())
    return this.#ending.then(() => app.quit())
  }

  async #closeDevice(windowsClosed: () => void | Promise<void>): Promise<void> {
    globalShortcut.unregisterAll()
    this.#reminders?.stop()
    this.#windows.closeAll()
    await windowsClosed()
    // A hung disk must not keep a windowless process alive. All edits shown as saved are already durable.
    await Promise.race([this.#link?.close(), wait(closeMsMax, null, { ref: false })])
    this.#tray?.remove()
    this.#hasLeft = true
  }

  async #groupState(): Promise<GroupState> {
    return this.#link?.groupState() ?? noDevice
  }

  async #mayCloseLast(window: BrowserWindow): Promise<boolean> {
    if (platform === 'darwin') return true
    const { keepsRunning } = this.#ports.settings.get()
    const hasKeys = this.#preferences.options.quickNoteKeys === true
    const hasTray = await (this.#tray?.show() ?? isTrayVisible(platform))
    const hasReminders = keepsRunning === 'ask' && (await this.#reminders?.hasUpcoming()) === true
    const state = {
      ...(await this.#groupState()),
      keepsRunning,
      hasKeys,
      hasTray,
      hasReminders,
      canMinimize: canMinimize(),
    }
    const closing = closingOf(state)
    const choice = typeof closing === 'string' ? closing : await showQuestion(closing, window)
    if (choice === 'manual') this.#windows.openManual(state.unsentRemedy ?? null)
    if (choice === 'stay' || choice === 'manual') return false
    if (shouldAskToKeepRunning(state))
      await this.#preferences.turn('keepsRunning', choice !== 'quit')
    if (choice === 'quit-unasked') await this.#preferences.turn('asksBeforeQuitting', false)
    if (choice === 'quit' || choice === 'quit-unasked') void this.#leave({ isConfirmed: true })
    // To the user this closes the window, so its drafts are saved.
    if (choice === 'minimise') {
      window.minimize()
      if (window !== this.#locking?.window) await this.#flushing.of([window])
    }
    return choice === 'hide'
  }
}
