/** Shows windows, and gets them the keyboard. */
import type { BrowserWindow } from 'electron'
import { isWayland } from './linux-session.ts'

/** A Wayland compositor that has not given the focus by then has refused it. */
export const activationMsMax = 500

/** The windows that wait for the compositor's answer. */
const activating = new WeakSet<BrowserWindow>()

export function showNew(window: BrowserWindow, isMinimized: boolean): void {
  if (window.isVisible() || window.isMinimized()) return
  if (!isMinimized) return window.show()
  window.showInactive() // a window must be shown before it can be minimised
  window.minimize()
}

/** Only for a window that the user has asked for. */
export function bringToFront(window: BrowserWindow): void {
  if (isWayland() && !window.isFocused()) showAgainUnlessFocused(window)
  if (window.isMinimized()) window.restore()
  window.show()
  window.focus()
}

/** Wayland grants the focus for a token, which a tray or a key binding may not pass on. A window that appears needs none, but loses its place. */
function showAgainUnlessFocused(window: BrowserWindow): void {
  if (activating.has(window)) return
  activating.add(window)
  const settle = (): void => {
    clearTimeout(timer)
    activating.delete(window)
    window.off('focus', settle).off('closed', settle)
  }
  const timer = setTimeout(() => {
    settle()
    window.hide()
    window.show()
  }, activationMsMax)
  window.on('focus', settle).on('closed', settle)
}

/** On X11, Electron misses the focus of a window that the window manager restores, and drops keys until a click. */
export function focusWhenRestored(window: BrowserWindow): void {
  if (process.platform !== 'linux' || isWayland()) return
  const focus = (): void => {
    if (!window.isDestroyed() && !window.isMinimized()) window.webContents.focus()
  }
  // Not within the event, during which the window may be closing.
  window.on('restore', () => setImmediate(focus))
}
