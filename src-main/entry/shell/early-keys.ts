/** What is typed between asking for a window and its arrival belongs there, and not in the note that still has the keyboard. */
import type { BrowserWindow, Event, Input } from 'electron'

/** A window manager may refuse the focus to a new window. The old one gets its keys back after this long. */
const focusMsMax = 2_000

const editingKeys = ['Enter', 'Backspace', 'Escape']

/** Holds the keys of `from` until `to` has the focus, and then types them there. Shortcuts are dropped. */
export function passEarlyKeys(from: BrowserWindow, to: BrowserWindow): void {
  const sender = from.webContents
  const held: string[] = []
  const hold = (event: Event, { type, key, control, meta, alt }: Input): void => {
    if (type !== 'keyDown') return
    event.preventDefault()
    // Windows reports AltGr as Ctrl+Alt.
    const isShortcut = meta || (control && !alt)
    if (!isShortcut && (isCharacter(key) || editingKeys.includes(key))) held.push(key)
  }
  const release = (): void => void sender.off('before-input-event', hold)
  sender.on('before-input-event', hold)
  to.once('closed', release)
  to.once('show', () => setTimeout(release, focusMsMax).unref())
  to.once('focus', () => {
    release()
    for (const key of held) press(to, key)
  })
}

function isCharacter(key: string): boolean {
  return [...key].length === 1
}

function press({ webContents }: BrowserWindow, keyCode: string): void {
  if (isCharacter(keyCode)) return webContents.sendInputEvent({ type: 'char', keyCode })
  webContents.sendInputEvent({ type: 'keyDown', keyCode })
  webContents.sendInputEvent({ type: 'keyUp', keyCode })
}
