import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import type * as electron from './stand-in/electron.ts'
import type { Setting } from './stand-in/stand.ts'

export const root = resolve(import.meta.dirname, '../../..')
const pollMs = 50
/** Nothing of a test is said to the network. */
const quiet = ['--no-discovery', '--peer-host=127.0.0.1']

type StandIn = typeof electron

/** A machine with a home of its own, on which the app is started, again and again. */
export class Machine {
  readonly home = mkdtempSync(join(tmpdir(), 'quire-shell-'))
  readonly #shells: Shell[] = []
  #starts = 0

  /** Where the app keeps its notes, and where Chromium keeps its own. */
  readonly notes = join(this.home, 'config/Quire')
  readonly profile = join(this.home, 'config/Quire-window')

  /** An executable that behaves like Electron's. */
  readonly #runtime = join(this.home, 'electron')

  /** A session's bus that knows of a tray. */
  readonly #tools = join(this.home, 'tools')

  constructor() {
    const runtime = join(import.meta.dirname, 'stand-in/runtime.ts')
    const tsx = join(root, 'node_modules/tsx/dist/loader.mjs')
    const command = `exec "${process.execPath}" --import "${tsx}" "${runtime}" "$@"`
    mkdirSync(this.#tools)
    writeFileSync(join(this.#tools, 'gdbus'), "#!/bin/sh\necho '(<true>,)'\n", { mode: 0o755 })
    writeFileSync(this.#runtime, `#!/bin/sh\n${command}\n`, { mode: 0o755 })
  }

  start(args: readonly string[] = [], setting?: Setting): Shell {
    return this.#spawn(this.#runtime, [root, ...quiet, ...args], setting)
  }

  /** As `npm start` does it, with this machine's runtime, in a process group like a terminal's. */
  startFromSource(): Shell {
    const start = join(root, 'src-main/entry/launch/start.ts')
    return this.#spawn(process.execPath, ['--import', 'tsx', start, ...quiet])
  }

  #spawn(command: string, args: readonly string[], setting: Setting = { ring: 1 }): Shell {
    const socket = join(this.home, `control-${++this.#starts}`)
    const env = {
      ...process.env,
      ...(setting.hasTray ? { PATH: `${this.#tools}${delimiter}${process.env.PATH}` } : {}),
      HOME: this.home,
      XDG_CONFIG_HOME: join(this.home, 'config'),
      ELECTRON_OVERRIDE_DIST_PATH: this.home,
      STAND_IN: JSON.stringify(setting),
      STAND_IN_SOCKET: socket,
    }
    const child = spawn(command, args, { env, stdio: ['ignore', 'pipe', 'pipe'], detached: true })
    const shell = new Shell(child, socket)
    this.#shells.push(shell)
    return shell
  }

  async close(): Promise<void> {
    await Promise.all(this.#shells.map((shell) => shell.kill()))
    rmSync(this.home, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 })
    const thrown = this.#shells.flatMap((shell) => shell.pageErrors)
    if (thrown.length > 0) throw new Error(thrown.join('\n'))
  }
}

export class Shell {
  readonly #socket: string
  readonly child: ChildProcess
  readonly ended: Promise<number | null>
  readonly output: Promise<string>
  #errors = ''

  constructor(child: ChildProcess, socket: string) {
    this.child = child
    this.#socket = socket
    this.ended = once(child, 'exit').then(([code]) => code)
    this.output = child.stdout === null ? Promise.resolve('') : text(child.stdout)
    child.stderr?.on('data', (bytes) => {
      this.#errors += bytes
    })
  }

  get pageErrors(): string[] {
    return this.#errors.match(/^page error: .*/gm) ?? []
  }

  /** Runs a function in the main process, with the module `electron` as the app has it. It must be whole in itself. */
  async run<T, A = undefined>(
    action: (electron: StandIn, argument: A) => T | Promise<T>,
    argument?: A,
  ): Promise<T> {
    const link = connect(this.#socket)
    link.end(JSON.stringify({ act: action.toString(), argument }))
    const response = JSON.parse(await text(link))
    if (response.error !== undefined) throw new Error(response.error)
    return response.value
  }

  /** Looks until the function answers something, while the app runs. */
  async until<T, A = undefined>(
    what: string,
    action: (electron: StandIn, argument: A) => T | Promise<T>,
    argument?: A,
  ): Promise<NonNullable<T>> {
    for (;;) {
      const seen = await this.run(action, argument).catch(() => null)
      if (seen !== null && seen !== undefined && seen !== false) return seen as NonNullable<T>
      if (this.child.exitCode !== null) throw new Error(`it ended before: ${what}\n${this.#errors}`)
      await new Promise((resume) => setTimeout(resume, pollMs))
    }
  }

  /** The first window shows the app. */
  async opened(): Promise<void> {
    await this.until('the window shows the app', ({ stand }) =>
      stand.pages[0]?.getByRole('textbox').first().isVisible(),
    )
  }

  /** Waits for a question and presses a button of it; answers what was asked. */
  async answer(button: string): Promise<string> {
    return this.until(
      `a question with ${button}`,
      ({ stand }, label) => {
        const open = stand.dialogs[0]
        open?.press(label)
        return open?.message
      },
      button,
    )
  }

  /** Quits in order, and answers how it ended. A busy machine may be slow to save: then it is waited for. */
  async quit(): Promise<number | null> {
    await this.run(({ app }) => app.quit())
    const wait = setInterval(() => {
      this.run(({ stand }) => {
        const open = stand.dialogs[0]
        if (open?.buttons?.includes('Wait')) open.press('Wait')
      }).catch(() => undefined) // it has ended
    }, 500)
    return this.ended.finally(() => clearInterval(wait))
  }

  async kill(): Promise<void> {
    if (this.child.exitCode !== null || this.child.signalCode !== null) return
    // The browser would outlive it.
    await this.run(({ app }) => app.ended()).catch(() => undefined)
    this.child.kill('SIGKILL')
    await this.ended
  }
}
