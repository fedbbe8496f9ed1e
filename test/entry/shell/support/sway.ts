import { spawn } from 'node:child_process'
import { chmodSync, chownSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Bounds, screenSize, type XWindow } from './display.ts'
import type { Machine } from './machine.ts'
import { until } from './until.ts'

/** As `swaymsg -t get_tree` prints it. */
export interface SwayNode {
  readonly id: number
  readonly name: string
  /** Only windows have it. */
  readonly app_id?: string
  readonly focused: boolean
  readonly rect: Bounds
  readonly nodes: readonly SwayNode[]
  readonly floating_nodes: readonly SwayNode[]
}

const nobody = 65_534
const config = `
xwayland disable
swaybg_command -
focus_follows_mouse no
for_window [app_id=".*"] floating enable
`

/**
 * A Wayland compositor that fills a machine's X display, which gives it its keyboard and mouse. What the machine starts from
 * then on sees only Wayland.
 */
export class Sway {
  readonly #machine: Machine
  readonly #screen: XWindow

  private constructor(machine: Machine, screen: XWindow) {
    this.#screen = screen
    this.#machine = machine
  }

  static async start(machine: Machine): Promise<Sway> {
    const { home, env, display } = machine
    const folder = join(home, 'sway')
    mkdirSync(folder)
    writeFileSync(join(folder, 'config'), config)
    // sway does not run as root.
    const isRoot = process.getuid?.() === 0
    if (isRoot) {
      chmodSync(home, 0o711)
      for (const path of [folder, join(folder, 'config')]) chownSync(path, nobody, nobody)
    }
    spawn('sway', ['--config', join(folder, 'config')], {
      cwd: home,
      env: { ...env, HOME: folder, XDG_RUNTIME_DIR: folder, WLR_RENDERER: 'pixman' },
      stdio: 'ignore',
      ...(isRoot && { uid: nobody, gid: nobody }),
    })
    const socket = async (name: RegExp) =>
      join(folder, await until('sway', () => readdirSync(folder).find((file) => name.test(file))))
    env.WAYLAND_DISPLAY = await socket(/^wayland-\d+$/)
    env.SWAYSOCK = await socket(/^sway-ipc/)
    env.XDG_SESSION_TYPE = 'wayland'
    delete env.DISPLAY

    const screen = await display.window(/^wlroots/)
    const sway = new Sway(machine, screen)
    await display.focus(screen)
    await display.xdotool('windowsize', screen.id, screenSize.width, screenSize.height)
    await until(
      'the screen’s size',
      async () => (await sway.#tree()).rect.width === screenSize.width,
    )
    return sway
  }

  async #tree(): Promise<SwayNode> {
    return JSON.parse(await this.#machine.run('swaymsg', '-t', 'get_tree'))
  }

  /** Oldest first. Dialogs are windows; menus are not. */
  async windows(): Promise<SwayNode[]> {
    const within = (node: SwayNode): SwayNode[] =>
      node.app_id === undefined ? [...node.nodes, ...node.floating_nodes].flatMap(within) : [node]
    return within(await this.#tree()).sort((a, b) => a.id - b.id)
  }

  /** Waits until a window with this title has the keyboard. */
  focused(title: string): Promise<SwayNode> {
    return until(`${title} to have the focus`, async () =>
      (await this.windows()).find(({ name, focused }) => focused && name === title),
    )
  }

  async windowCountIs(count: number): Promise<void> {
    await until(`${count} windows`, async () => (await this.windows()).length === count)
  }

  click(x: number, y: number, button = 1): Promise<void> {
    return this.#machine.display.click(this.#screen, x, y, button)
  }

  /** How many colors a part of the screen has. Neither sway nor a panel reports its menus and icons. */
  async colorsIn({ x, y, width, height }: Bounds): Promise<number> {
    const part = ['-window', this.#screen.id, '-crop', `${width}x${height}+${x}+${y}`]
    return Number(
      await this.#machine.display.run('import', '-silent', ...part, '-format', '%k', 'info:'),
    )
  }

  /** As its close button does. */
  async close({ id }: SwayNode): Promise<void> {
    await this.#machine.run('swaymsg', `[con_id=${id}] kill`)
  }
}
