import { once } from 'node:events'
import { BrowserWindow, nativeTheme, screen, type WebContents } from 'electron'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { ManualSection } from '../../../src-shared/i18n/manual-sections.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../../src-shared/ipc/commands.ts'
import { channels } from './channels.ts'
import { createWindow, withFacts } from './create-window.ts'
import { holdKeysInReloads, passEarlyKeys } from './early-keys.ts'
import { addressOf, noteAt, quickNoteAddress } from './navigation.ts'
import { bringToFront, showNew } from './window-focus.ts'
import { boundsOn, noteSize, type Placement, quickSize, windowOptions } from './window-options.ts'

export interface WindowsPorts {
  readonly preload: string
  /** For Linux; other platforms use the executable's icon. */
  readonly icon: string
  /** Called when the user closes the last window. */
  mayCloseLast(window: BrowserWindow): Promise<boolean>
  /** False keeps the window open, because its page has unsaved edits. */
  mayClose(window: BrowserWindow): Promise<boolean>
  /** The windows that were open last. */
  remembered(): readonly Placement[]
  /** Saves the placements. Never called with an empty list, so the last window's placement is kept. */
  changed(placements: readonly Placement[]): void
  opened(window: BrowserWindow): void
  closed(contentsId: number): void
  /** A page failed to load, or keeps crashing. */
  broken(text: string): void
}

/** A page that crashes more than `deathsMax` times within `deathsWithinMs` is not reloaded again. */
const deathsMax = 3
const deathsWithinMs = 60_000
/** A loaded page that has not said by then that it takes keys is shown as it is. */
const readyMsMax = 10_000
/** The windows are saved this long after one has opened another note, so that stepping through the list writes once. */
const rememberDelayMs = 500

interface Opening {
  readonly note?: NoteId | null
  /** Of the cursor in that note. */
  readonly offset?: number | undefined
  readonly isMinimized?: boolean
}

/** Takes a request for a window, to be run later. */
type Diversion = (request: () => void, isMinimized?: boolean) => void

/** A window that was put away. */
interface Away {
  readonly window: BrowserWindow
  readonly placement: Placement
  readonly isMinimized: boolean
  readonly isQuick: boolean
}

/** The app's windows. Each window's URL names its note, so a reload or restart opens the same note. */
export class Windows {
  readonly #ports: WindowsPorts
  readonly #all = new Set<BrowserWindow>()
  readonly #prompting = new Set<BrowserWindow>()
  /** Windows whose closing has been approved. */
  readonly #closing = new Set<BrowserWindow>()
  /** What shows each window that is still hidden, by the page's id. */
  readonly #unshown = new Map<number, () => void>()
  /** The pages that were ready before the device. Null: windows may be shown. */
  #heldBack: Set<number> | null = new Set()
  readonly #onAllShown: (() => void)[] = []
  #diversion: Diversion | null = null
  #away: readonly Away[] = []
  #quick: BrowserWindow | null = null
  /** Quire had no window before the quick note opened, so closing the quick note must not quit. */
  #isQuickGuest = false
  #isOver = false
  #rememberTimer: NodeJS.Timeout | undefined

  constructor(ports: WindowsPorts) {
    this.#ports = ports
  }

  get all(): readonly BrowserWindow[] {
    return [...this.#all]
  }

  /** The focused window, or else the newest. */
  get front(): BrowserWindow | null {
    const focused = BrowserWindow.getFocusedWindow()
    return focused !== null && this.#all.has(focused) ? focused : (this.all.at(-1) ?? null)
  }

  /** All windows except the quick note, which is never restored. */
  get lasting(): readonly BrowserWindow[] {
    return this.all.filter((window) => window !== this.#quick)
  }

  get #main(): BrowserWindow | null {
    const { front } = this
    return front === this.#quick ? (this.lasting.at(-1) ?? null) : front
  }

  #remember(): void {
    // During closeAll, each closing window would overwrite the saved list with a shorter one.
    if (this.#isOver || this.#away.length > 0) return
    const placements = this.lasting.filter((window) => !window.isDestroyed()).map(placementOf)
    if (placements.length > 0) this.#ports.changed(placements)
  }

  /** A kill gives no chance to save, and the next start opens the saved notes. */
  #rememberSoon(): void {
    clearTimeout(this.#rememberTimer)
    this.#rememberTimer = setTimeout(() => this.#remember(), rememberDelayMs).unref()
  }

  /** Restores the saved windows. The front window opens `note`, if given. */
  open(opening: Opening = {}): void {
    const { note = null, offset, isMinimized = false } = opening
    if (this.#diversion) return this.#diversion(() => this.open(opening), isMinimized)
    const remembered = this.#ports.remembered()
    for (const placement of remembered.length > 0 ? remembered : [null]) {
      const isFront = placement === (remembered.at(-1) ?? null)
      const address =
        isFront && note !== null ? addressOf(note, offset) : addressOf(placement?.note ?? null)
      this.#restore(placement, address, isMinimized)
    }
  }

  #restore(placement: Placement | null, address: string, isMinimized: boolean): void {
    const screens = screen.getAllDisplays().map((display) => display.workArea)
    const bounds = placement && boundsOn(screens, placement.bounds)
    const window = this.#make(bounds, address, isMinimized)
    if (isMinimized) return // maximising would show the window
    if (placement?.maximised) window.maximize()
    if (placement?.fullScreen) window.setFullScreen(true)
  }

  /** While there is a diversion, no window opens or shows. */
  divert(diversion: Diversion | null): void {
    this.#diversion = diversion
  }

  /** Hides all windows at once, and then destroys those that may go. */
  async putAway(mayGo: (window: BrowserWindow) => Promise<boolean>): Promise<void> {
    const { all, front } = this
    this.#remember()
    this.#away = all
      .toSorted((one, other) => Number(one === front) - Number(other === front))
      .map((window) => ({
        window,
        placement: placementOf(window),
        isMinimized: window.isMinimized(),
        isQuick: window === this.#quick,
      }))
    for (const window of all) {
      this.#stopWaitingFor(window.webContents.id)
      window.hide()
      window.setTitle('Quire')
    }
    await Promise.all(
      all.map(async (window) => {
        if ((await mayGo(window)) && !window.isDestroyed()) window.destroy()
      }),
    )
  }

  /** Shows the windows that were put away, as they were. Those that were destroyed open again only if `opensAgain`. */
  bringBack(opensAgain: boolean): void {
    for (const { window, placement, isMinimized, isQuick } of this.#away) {
      if (!window.isDestroyed()) {
        window.setTitle(window.webContents.getTitle())
        bringToFront(window)
      } else if (opensAgain && !isQuick)
        this.#restore(placement, addressOf(placement.note), isMinimized)
    }
    // Its text is a note by now. Without another window, Quire would seem to have quit.
    const wasOnlyQuick = this.#away.length === 1 && this.#all.size === 0 && !this.#isQuickGuest
    this.#away = []
    if (opensAgain && wasOnlyQuick) this.open()
  }

  /** Focuses another window that already shows the note, or else opens a new window. */
  openNote(note: NoteId): void {
    if (this.#diversion) return this.#diversion(() => this.openNote(note))
    const { front } = this
    const others = this.all.filter((window) => window !== front)
    const showing = others.find((window) => noteAt(window.webContents.getURL()) === note)
    if (showing !== undefined) return bringToFront(showing)
    const window = this.#make(noteSize, addressOf(note))
    if (front !== null) passEarlyKeys(front, window)
  }

  /** Opens the note in the front window. */
  showNote(note: NoteId, offset?: number): void {
    if (this.#diversion) return this.#diversion(() => this.showNote(note, offset))
    const window = this.#main
    if (window === null) return this.open({ note, offset })
    // Only the fragment changes, which Electron may report as a failed load.
    window.webContents.loadURL(withFacts(addressOf(note, offset))).catch(() => undefined)
    bringToFront(window)
  }

  /** Opens a small window with a tentative note. Escape closes it; any typed text is kept as a note. */
  openQuick({ isStart = false } = {}): void {
    if (this.#diversion) return this.#diversion(() => this.openQuick({ isStart }))
    if (this.#quick !== null) {
      if (!this.#unshown.has(this.#quick.webContents.id)) bringToFront(this.#quick)
      return
    }
    this.#isQuickGuest = this.#all.size === 0 && !isStart
    const { front } = this
    const window = this.#make(quickSize, quickNoteAddress)
    if (front !== null) passEarlyKeys(front, window)
    this.#quick = window
    window.setAlwaysOnTop(true)
    window.once('closed', () => {
      this.#quick = null
    })
  }

  /** The page decides about Escape, because only it knows whether a list or a dialog is open. */
  closeQuick(contentsId: number): void {
    if (this.#quick?.webContents.id === contentsId) this.#quick.close()
  }

  /** Shows the page's window, if it is new. A window that is shown earlier takes the keyboard, and drops what is typed. */
  pageReady(contentsId: number): void {
    if (this.#heldBack !== null) return void this.#heldBack.add(contentsId)
    this.#unshown.get(contentsId)?.()
    this.#stopWaitingFor(contentsId)
  }

  /** Until now no window is shown, because nothing could save what is typed there. */
  allowShowing(): void {
    const ready = this.#heldBack ?? []
    this.#heldBack = null
    for (const id of ready) this.pageReady(id)
  }

  /** Shows the windows as soon as their pages hold keys, and returns the front one. */
  async showEarly(): Promise<BrowserWindow | null> {
    const showLoaded = async ({ webContents }: BrowserWindow): Promise<void> => {
      if (webContents.isLoading()) await once(webContents, 'did-stop-loading')
      this.pageReady(webContents.id)
    }
    this.allowShowing()
    await Promise.all(this.all.map(showLoaded))
    return this.front
  }

  /** Resolves when no window waits for its page. */
  waitUntilShown(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#unshown.size === 0) resolve()
      else this.#onAllShown.push(resolve)
    })
  }

  #stopWaitingFor(contentsId: number): void {
    this.#unshown.delete(contentsId)
    if (this.#unshown.size === 0) for (const resolve of this.#onAllShown.splice(0)) resolve()
  }

  bringToFront(): void {
    if (this.#diversion) return this.#diversion(() => this.bringToFront())
    const window = this.#main
    if (window === null) this.open()
    else if (!this.#unshown.has(window.webContents.id)) bringToFront(window)
    else this.#unshown.set(window.webContents.id, () => bringToFront(window))
  }

  /** Runs a menu command. On macOS the menu exists without a window, so one may have to open first. */
  run(id: CommandId): void {
    if (this.#diversion) return this.#diversion(() => this.run(id))
    if (this.#all.size === 0) this.open()
    const contents = this.front?.webContents
    const send = (): void => contents?.send(channels.command, id)
    if (contents?.getURL() === '') contents.once('did-finish-load', send)
    else send()
  }

  /** Calls back with the page of a lasting window, once that has its preload script. */
  withPage(use: (contents: WebContents) => void): void {
    if (this.#diversion) return this.#diversion(() => this.withPage(use))
    if (this.#isOver) return
    this.bringToFront()
    const contents = this.#main?.webContents
    if (contents?.getURL() === '') contents.once('did-finish-load', () => use(contents))
    else if (contents !== undefined) use(contents)
  }

  /** A page that has yet to load takes only commands, so there the manual opens at its start. */
  openManual(section: ManualSection | null): void {
    if (this.#diversion) return this.#diversion(() => this.openManual(section))
    const window = this.#main
    if (window === null) return this.run('help.manual')
    window.webContents.send(channels.manual, section)
    bringToFront(window)
  }

  /** Closes all windows without asking the user. */
  closeAll(): void {
    this.#remember()
    this.#isOver = true
    for (const window of this.all) window.destroy()
  }

  #make(
    bounds: Partial<Electron.Rectangle> | null,
    address: string,
    isMinimized = false,
  ): BrowserWindow {
    const dark = nativeTheme.shouldUseDarkColors
    const window = createWindow({
      ...windowOptions(this.#ports.preload, bounds, dark),
      icon: this.#ports.icon,
      // Removing the menu would remove its shortcuts too.
      autoHideMenuBar: address === quickNoteAddress,
    })
    const { id } = window.webContents
    this.#all.add(window)
    this.#reopenAfterDeath(window)
    this.#unshown.set(id, () => showNew(window, isMinimized))
    window.webContents.once('did-finish-load', () => {
      setTimeout(() => this.pageReady(id), readyMsMax).unref()
      holdKeysInReloads(window)
    })
    window.on('close', (event) => {
      this.#remember()
      if (this.#closing.has(window)) return
      event.preventDefault()
      void this.#close(window)
    })
    window.on('blur', () => this.#remember())
    window.webContents.on('did-navigate-in-page', () => this.#rememberSoon())
    window.on('closed', () => {
      this.#all.delete(window)
      this.#closing.delete(window)
      this.#stopWaitingFor(id)
      this.#remember()
      this.#ports.closed(id)
    })
    this.#ports.opened(window)
    window.loadURL(withFacts(address)).catch((error: Error) => {
      // Closing the window or opening a note also aborts a load; that is not a failure.
      const isReplaced = error.message.includes('ERR_ABORTED')
      if (!isReplaced && !window.isDestroyed()) {
        this.#ports.broken(t('The window couldn’t load ({reason}).', { reason: error.message }))
      }
    })
    return window
  }

  /** Asks while the window is still open, so that cancelling loses nothing. */
  async #close(window: BrowserWindow): Promise<void> {
    if (this.#prompting.has(window)) return
    this.#prompting.add(window)
    const { mayClose: isReady, mayCloseLast } = this.#ports
    const mayClose =
      (!this.#isLast(window) || (await mayCloseLast(window))) && (await isReady(window))
    this.#prompting.delete(window)
    if (!mayClose || window.isDestroyed()) return
    this.#closing.add(window)
    window.close()
  }

  /** A quick note that was opened from the background does not count as the last window. */
  #isLast(window: BrowserWindow): boolean {
    if (window === this.#quick) return this.#all.size === 1 && !this.#isQuickGuest
    return this.lasting.length === 1
  }

  /** Reloads a crashed page. The main process owns the text, so all edits that the old page had sent are kept. */
  #reopenAfterDeath(window: BrowserWindow): void {
    const deaths: number[] = []
    const reopen = (reason: string): void => {
      if (reason === 'clean-exit' || window.isDestroyed()) return
      const now = performance.now()
      deaths.push(now)
      const recent = deaths.filter((at) => now - at < deathsWithinMs)
      if (recent.length > deathsMax)
        this.#ports.broken(t('The window keeps crashing ({reason}).', { reason }))
      else window.webContents.reload()
    }
    // Chromium is still clearing the dead page away during this event, and aborts the whole app if a load starts inside it.
    window.webContents.on('render-process-gone', (_event, { reason }) => {
      setImmediate(reopen, reason)
    })
  }
}

function placementOf(window: BrowserWindow): Placement {
  return {
    bounds: window.getNormalBounds(),
    maximised: window.isMaximized(),
    fullScreen: window.isFullScreen(),
    note: noteAt(window.webContents.getURL()),
  }
}
