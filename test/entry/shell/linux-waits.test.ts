/** How long the shell waits for a compositor and for a panel. */
import { EventEmitter } from 'node:events'
import { beforeEach, expect, test, vi } from 'vitest'
import { panelWaitsMs, TrayIcon } from '../../../src-main/entry/shell/tray.ts'
import { activationMsMax, bringToFront } from '../../../src-main/entry/shell/window-focus.ts'

const { icons, isTrayVisible } = vi.hoisted(() => ({ icons: new Set(), isTrayVisible: vi.fn() }))
vi.mock('../../../src-main/entry/shell/linux-session.ts', () => ({
  isWayland: () => true,
  isTrayVisible,
}))
vi.mock('electron', () => ({
  Tray: class {
    constructor() {
      icons.add(this)
    }
    destroy = () => icons.delete(this)
    setToolTip = vi.fn()
    on = vi.fn()
  },
}))

beforeEach(() => {
  vi.useFakeTimers()
  return () => vi.useRealTimers()
})

test.each([
  ['focus', 0],
  ['closed', 0],
  ['nothing', 1],
])('after "%s" a Wayland window is hidden and shown %i times', (event, times) => {
  const window = Object.assign(new EventEmitter(), {
    isFocused: () => false,
    isMinimized: () => false,
    show: vi.fn(),
    hide: vi.fn(),
    focus: vi.fn(),
  })
  bringToFront(window)
  bringToFront(window)
  vi.advanceTimersByTime(activationMsMax - 1)
  window.emit(event)
  vi.advanceTimersByTime(1)
  expect(window.hide).toHaveBeenCalledTimes(times)
})

test('the looks for a panel end, and a later panel gets a new icon on request', async () => {
  isTrayVisible.mockResolvedValue(false)
  const tray = new TrayIcon('dist', 'linux', {})
  await vi.runAllTimersAsync()
  expect(isTrayVisible).toHaveBeenCalledTimes(panelWaitsMs.length + 1)
  const [unseen] = icons
  isTrayVisible.mockResolvedValue(true)
  expect(await tray.show()).toBe(true)
  expect([icons.size, icons.has(unseen)]).toEqual([1, false])
  tray.remove()
  expect([await tray.show(), icons.size]).toEqual([false, 0])
})
