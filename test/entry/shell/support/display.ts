import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import type { Readable } from 'node:stream'
import { promisify } from 'node:util'
import { until } from './until.ts'

const run = promisify(execFile)

export const screenSize = { width: 1440, height: 900 } as const
/** Any smoothed text has more. */
const blankColorsMax = 20
/** From a file dialog's lower right corner to its last button. */
const acceptButton = { x: 40, y: 24 } as const

/** A window that the window manager knows. Dialogs are such windows; menus are not. */
export interface XWindow {
  readonly id: string
  readonly title: string
}

export interface Bounds {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** An X display with a window manager, a keyboard and a mouse. Its input reaches an app as a person's does. */
export class Display {
  /** The value of DISPLAY. */
  readonly name: string
  readonly #env: NodeJS.ProcessEnv
  readonly #processes: ChildProcess[]

  private constructor(name: string, server: ChildProcess, home: string) {
    this.name = name
    this.#env = { PATH: process.env.PATH, HOME: home, LANG: 'C.UTF-8', DISPLAY: name }
    this.#processes = [spawn('openbox', { env: this.#env, stdio: 'ignore' }), server]
  }

  static async start(home: string): Promise<Display> {
    const screen = `${screenSize.width}x${screenSize.height}x24`
    // Without -noreset, the server starts anew whenever its last client leaves.
    const args = ['-displayfd', '3', '-screen', '0', screen, '-nolisten', 'tcp', '-noreset']
    // With -r no key repeats, as it would whenever a busy machine is late to release it.
    const server = spawn('Xvfb', [...args, '-r'], { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] })
    const [number] = await once(server.stdio[3] as Readable, 'data')
    const display = new Display(`:${String(number).trim()}`, server, home)
    await until('the window manager', async () =>
      (await display.property('root', '_NET_CLIENT_LIST')).includes('window id'),
    )
    return display
  }

  /** Runs a program on this display, and returns what it printed. */
  async run(program: string, ...args: readonly string[]): Promise<string> {
    return (await run(program, args, { env: this.#env })).stdout.trim()
  }

  xdotool(...args: readonly (string | number)[]): Promise<string> {
    return this.run('xdotool', ...args.map(String))
  }

  /** As `xprop` prints it. Empty if the window is gone. */
  property(window: XWindow | 'root', name: string): Promise<string> {
    const target = window === 'root' ? ['-root'] : ['-id', window.id]
    return this.run('xprop', ...target, name).catch(() => '')
  }

  /** Oldest first, minimized ones included. */
  async windows(): Promise<XWindow[]> {
    const ids = (await this.property('root', '_NET_CLIENT_LIST')).match(/0x[0-9a-f]+/g) ?? []
    const windows: XWindow[] = []
    for (const id of ids.map((hex) => String(Number(hex)))) {
      const title = await this.xdotool('getwindowname', id).catch(() => null)
      if (title !== null) windows.push({ id, title })
    }
    return windows
  }

  /** Waits for a window with this title, and returns the newest. */
  window(title: string | RegExp): Promise<XWindow> {
    const matches = (window: XWindow) =>
      typeof title === 'string' ? window.title === title : title.test(window.title)
    return until(`a window named ${title}`, async () => (await this.windows()).findLast(matches))
  }

  /** Waits for a native dialog, whatever its title, and returns the newest. */
  dialog(): Promise<XWindow> {
    return until('a dialog', async () => {
      for (const window of (await this.windows()).reverse()) {
        if ((await this.property(window, '_NET_WM_WINDOW_TYPE')).includes('DIALOG')) return window
      }
      return null
    })
  }

  /** Waits until a window of the app shows its page: until more than a plain background is below the menu bar. */
  async drawn(window: XWindow): Promise<void> {
    const args = ['-silent', '-window', window.id, '-crop', '+0+40', '-format', '%k', 'info:']
    await until(`${window.title} to be drawn`, async () => {
      const colors = await this.run('import', ...args).catch(() => '0')
      return Number(colors) > blankColorsMax
    })
  }

  async closed(window: XWindow): Promise<void> {
    await until(`${window.title} to close`, async () =>
      (await this.windows()).every(({ id }) => id !== window.id),
    )
  }

  async focus(window: XWindow): Promise<void> {
    await until(`${window.title} to get the focus`, async () => {
      await this.xdotool('windowactivate', window.id)
      return this.hasFocus(window)
    })
  }

  async hasFocus(window: XWindow): Promise<boolean> {
    return (await this.xdotool('getwindowfocus').catch(() => '')) === window.id
  }

  /** Clicks a button of the newest question, and waits for it to close. GTK gives the buttons equal parts of the bottom edge. */
  async clickButton(index: number, count: number): Promise<void> {
    const dialog = await this.dialog()
    await this.drawn(dialog)
    await this.focus(dialog)
    const { width, height } = await this.bounds(dialog)
    await this.click(dialog, (width * (index + 0.5)) / count, height - 15)
    await this.closed(dialog)
  }

  /** Clicks Save or Open, in the corner of the newest file dialog. */
  async acceptFileDialog(): Promise<void> {
    const dialog = await this.dialog()
    await this.drawn(dialog)
    await this.focus(dialog)
    await this.clickAccept(dialog)
  }

  /** Clicks the last button of a file dialog that has the focus, until it closes. */
  async clickAccept(dialog: XWindow): Promise<void> {
    // GTK ignores the button until it has read the folder. At the screen's edge, one click too many misses the app's window.
    const { width, height } = await this.bounds(dialog)
    await this.xdotool('windowmove', dialog.id, screenSize.width - width, 0)
    const corner = await until('the dialog to move', async () => {
      const bounds = await this.bounds(dialog)
      return bounds.x + width >= screenSize.width - 2 && bounds
    })
    const button = [corner.x + width - acceptButton.x, corner.y + height - acceptButton.y]
    await until('the file dialog to close', async () => {
      if ((await this.windows()).every(({ id }) => id !== dialog.id)) return true
      await this.xdotool('mousemove', ...button, 'click', 1)
      return false
    })
  }

  /** Presses keys in turn, named as X names them: `ctrl+n`, `Return`, `alt+F4`. */
  async keys(...keys: readonly string[]): Promise<void> {
    await this.xdotool('key', ...keys)
  }

  async type(text: string): Promise<void> {
    await this.xdotool('type', '--', text)
  }

  /** `x` and `y` count from the window's corner, inside its frame. Button 3 is the right one. */
  async click(window: XWindow, x: number, y: number, button = 1): Promise<void> {
    const corner = await this.bounds(window)
    const place = [Math.round(corner.x + x), Math.round(corner.y + y)]
    await this.xdotool('mousemove', ...place, 'click', button)
  }

  /** Without the frame. xdotool's own answer counts the frame twice. */
  async bounds(window: XWindow): Promise<Bounds> {
    const info = await this.run('xwininfo', '-id', window.id)
    const field = (name: string) => Number(new RegExp(`${name}: +(-?\\d+)`).exec(info)?.[1])
    return {
      x: field('Absolute upper-left X'),
      y: field('Absolute upper-left Y'),
      width: field('Width'),
      height: field('Height'),
    }
  }

  /** Saves the whole screen as a PNG. */
  async screenshot(path: string): Promise<void> {
    await this.run('import', '-silent', '-window', 'root', path)
  }

  async close(): Promise<void> {
    for (const child of this.#processes) {
      if (child.exitCode !== null || child.signalCode !== null) continue
      child.kill()
      await once(child, 'exit')
    }
  }
}
