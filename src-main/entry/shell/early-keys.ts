/** Holds what is typed while its page cannot take keys: between asking for a window and its arrival, and during a reload. */
import type { BrowserWindow, Event, Input, WebContents } from 'electron'

/** A window manager may refuse the focus to a new window. The old one gets its keys back after this long. */
const focusMsMax = 2_000

const editingKeys = ['Enter', 'Backspace', 'Escape']

/** Holds the keys of `from` until `to` has the focus, and then types them there. They do not belong in the note that still has the keyboard. */
export function passEarlyKeys(from: BrowserWindow, to: BrowserWindow): void {
  const release = holdKeys(from.webContents)
  to.once('closed', release)
  to.once('show', () => setTimeout(release, focusMsMax).unref())
  to.once('focus', () => {
    for (const key of release()) press(to, key)
  })
}

/** A page gets no keys before its scripts run. After that, it holds them itself. Call this when the first load has ended. */
export function holdKeysInReloads(window: BrowserWindow): void {
  const { webContents } = window
  let release: Release | null = null
  webContents.on('did-start-navigation', ({ isMainFrame, isSameDocument }) => {
    if (isMainFrame && !isSameDocument) release ??= holdKeys(webContents)
  })
  webContents.on('did-stop-loading', () => {
    // A page that dies while it loads is loaded again, and the keys wait for that.
    if (release === null || window.isDestroyed() || webContents.isCrashed()) return
    const held = release()
    release = null
    // After a key was held back, Chromium drops characters until another key goes down.
    if (held.length > 0) for (const key of ['Shift', ...held]) press(window, key)
  })
}

/** Ends the holding, and returns the keys. */
type Release = () => readonly string[]

/** Shortcuts are dropped. */
function holdKeys(contents: WebContents): Release {
  const held: string[] = []
  const hold = (event: Event, { type, key, control, meta, alt }: Input): void => {
    if (type !== 'keyDown') return
    event.preventDefault()
    // Windows reports AltGr as Ctrl+Alt.
    const isShortcut = meta || (control && !alt)
    if (!isShortcut && (isCharacter(key) || editingKeys.includes(key))) held.push(key)
  }
  contents.on('before-input-event', hold)
  return () => {
    contents.off('before-input-event', hold)
    return held
  }
}

function isCharacter(key: string): boolean {
  return [...key].length === 1
}

function press({ webContents }: BrowserWindow, keyCode: string): void {
  if (isCharacter(keyCode)) return webContents.sendInputEvent({ type: 'char', keyCode })
  webContents.sendInputEvent({ type: 'keyDown', keyCode })
  webContents.sendInputEvent({ type: 'keyUp', keyCode })
}
