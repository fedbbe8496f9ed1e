import { type ChildProcess, execFile, spawn } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { readText } from '../../../../src-main/entry/launch/read-text.ts'
import {
  type DesktopSettings,
  SettingsFile,
} from '../../../../src-main/entry/shell/desktop-settings.ts'
import { App } from './app.ts'
import { Display } from './display.ts'
import { noRuntime, root, runtime } from './runtime.ts'
import { until } from './until.ts'

export interface StartOptions {
  /** The program and its first arguments. Default: Electron with the built project. */
  readonly command?: readonly string[]
  readonly env?: NodeJS.ProcessEnv
  /** Leaves the question about a key file to be asked. By default it is answered beforehand. */
  readonly asksForKey?: boolean
  /** Opens Chromium's debugger for `App.pages`. The main process gets none. */
  readonly showsPages?: boolean
  /** The app runs in this network namespace, and only then uses mDNS and addresses other than loopback. */
  readonly namespace?: string
}

export const loopbackOnly = ['--no-discovery', '--peer-host=127.0.0.1']
export const chromiumFlags = [
  // Chromium looks up no name, so nothing is fetched, not even a dictionary.
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
  // Xvfb has no graphics card.
  '--disable-gpu',
  // Chromium refuses to use its sandbox as root.
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
]

/** A computer with its own home folder and display, and without a keyring or a tray. The app can be started on it many times. */
export class Machine {
  readonly home: string
  readonly display: Display
  /** The app's data directory. */
  readonly notes: string
  /** Chromium's profile. */
  readonly profile: string
  /** The whole environment of what is started here, so that nothing reaches the developer's own desktop. */
  readonly env: NodeJS.ProcessEnv
  readonly apps: App[] = []

  private constructor(home: string, display: Display) {
    this.home = home
    this.display = display
    this.notes = join(home, '.config/Quire')
    this.profile = `${this.notes}-window`
    const temporary = join(home, 'tmp')
    mkdirSync(temporary, { mode: 0o700 })
    mkdirSync(join(home, 'bin'))
    this.#install('xdg-open', 'echo "$1" >> "$HOME/opened"')
    this.env = {
      PATH: `${join(home, 'bin')}:${process.env.PATH}`,
      HOME: home,
      TMPDIR: temporary,
      XDG_RUNTIME_DIR: temporary,
      DISPLAY: display.name,
      LANG: 'C.UTF-8',
      LANGUAGE: 'en_GB',
      DBUS_SESSION_BUS_ADDRESS: `unix:path=${temporary}/bus`,
      DBUS_SYSTEM_BUS_ADDRESS: `unix:path=${temporary}/system-bus`,
      NO_AT_BRIDGE: '1',
      QUIRE_POWER_SUPPLY_DIR: join(home, 'power-supply'),
    }
  }

  static async create(): Promise<Machine> {
    const home = realpathSync(mkdtempSync(join(tmpdir(), 'quire-shell-')))
    // openbox works in its home folder, and must not count among `processes`.
    const displayHome = join(home, '.display')
    mkdirSync(displayHome)
    return new Machine(home, await Display.start(displayHome))
  }

  #install(program: string, script: string): void {
    writeFileSync(join(this.home, 'bin', program), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  }

  /** From now on, the app is told that the desktop has a tray. */
  addTray(): void {
    this.#install('gdbus', "echo '(<true>,)'")
  }

  /** The files and addresses that were handed to other programs. */
  opened(): string[] {
    return (readText(join(this.home, 'opened')) ?? '').split('\n').slice(0, -1)
  }

  /** Changes the desktop's options for the next start. */
  configure(settings: Partial<DesktopSettings>): void {
    mkdirSync(this.profile, { recursive: true })
    new SettingsFile(this.profile).change(settings)
  }

  /** Starts the app, by default without a debugger. */
  start(args: readonly string[] = [], options: StartOptions = {}): App {
    if (runtime === null) throw new Error(noRuntime)
    const { command = [runtime, root], namespace, asksForKey = false } = options
    if (!asksForKey && !new SettingsFile(this.profile).get().isOpenKeyAgreed)
      this.configure({ isOpenKeyAgreed: true })
    const line =
      namespace === undefined
        ? [...command, ...loopbackOnly]
        : ['ip', 'netns', 'exec', namespace, ...command]
    if (options.showsPages) line.push('--remote-debugging-port=0')
    const child = this.spawn([...line, ...chromiumFlags, ...args], options.env)
    const app = new App(child, this.notes, async (address) =>
      namespace === undefined ? address : this.#forward(namespace, address),
    )
    this.apps.push(app)
    return app
  }

  /** A namespace has a loopback of its own, which the test reaches through a socket file. */
  async #forward(namespace: string, address: string): Promise<string> {
    const { port, pathname } = new URL(address)
    const socket = join(this.home, `port-${port}`)
    const forwarder = [process.execPath, join(root, 'test/lan/port-forward.ts'), socket, port]
    this.spawn(['ip', 'netns', 'exec', namespace, ...forwarder])
    await until('the forwarded port', () => existsSync(socket))
    return `ws+unix://${socket}:${pathname}`
  }

  /** Starts any program, in a process group of its own as a terminal does. It ends with the machine. */
  spawn([program = '', ...args]: readonly string[], env: NodeJS.ProcessEnv = {}): ChildProcess {
    return spawn(program, args, {
      cwd: this.home,
      env: { ...this.env, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    })
  }

  /** Runs a program to its end, and returns what it printed. */
  async run(program: string, ...args: readonly string[]): Promise<string> {
    return (await promisify(execFile)(program, args, { env: this.env })).stdout.trim()
  }

  /** What was started here and still runs, relaunched apps included: all of it has the home as its working directory. */
  processes(): number[] {
    const isOurs = (pid: string): boolean => {
      try {
        return readlinkSync(`/proc/${pid}/cwd`) === this.home
      } catch {
        return false // it has ended, or is another user's
      }
    }
    return readdirSync('/proc')
      .filter((name) => /^\d+$/.test(name) && isOurs(name))
      .map(Number)
  }

  /** `kill -9` for all of its processes at once, so that none can flush anything. */
  async killAll(): Promise<void> {
    this.processes().forEach(kill)
    await Promise.all(this.apps.map((app) => app.end('SIGKILL')))
    await until('all processes to end', () => {
      const left = this.processes()
      left.forEach(kill)
      return left.length === 0
    })
  }

  /** Waits for every exit before it removes the home folder, which Chromium writes to until its end. */
  async close(): Promise<void> {
    await this.killAll()
    await this.display.close()
    rmSync(this.home, { recursive: true, force: true })
  }
}

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL')
  } catch {
    // It has ended by itself.
  }
}
