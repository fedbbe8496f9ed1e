import { connect } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import type { Page } from '@playwright/test'
import type * as Electron from 'electron'
import type { App } from './app.ts'
import type { Machine, StartOptions } from './machine.ts'
import { root, runtime } from './runtime.ts'

export interface SeenQuestion {
  readonly message: string
  readonly detail: string
  readonly buttons: readonly string[]
  /** The button that was pressed. Null while the question is open. */
  readonly answer: string | null
}

/** What `probe.cjs` gives to a function that runs in the main process. */
interface Tools {
  readonly electron: typeof Electron
  readonly app: Electron.App
  readonly seen: {
    readonly questions: readonly SeenQuestion[]
    readonly trayMenu: Electron.Menu | null
    readonly popupMenu: Electron.Menu | null
  }
  observe(owner: object, method: string, listener: (...resultAndArgs: never[]) => void): void
  /** By id or label, at any depth. */
  findItem(menu: Electron.Menu | null, name: string): Electron.MenuItem | null
  /** In the order of opening. */
  windows(): Electron.BrowserWindow[]
}

/** It is sent as text, so it can use nothing from around it. */
type Action<T, A> = (tools: Tools, argument: A) => T | Promise<T>

export interface ShellOptions<A> extends StartOptions {
  /** Runs in the main process before the app does. */
  readonly prepare?: Action<unknown, A>
  readonly argument?: A
}

/**
 * The real app, with its pages and its main process open to the test. Both hide faults: requests wake the event loop, and Playwright
 * counts as a user's gesture. Where that matters, use `Machine.start`.
 */
export class Shell {
  readonly app: App
  readonly #machine: Machine
  readonly #socket: string

  private constructor(machine: Machine, app: App, socket: string) {
    this.app = app
    this.#machine = machine
    this.#socket = socket
  }

  static start<A>(
    machine: Machine,
    args: readonly string[] = [],
    { prepare, argument, ...options }: ShellOptions<A> = {},
  ): Shell {
    const socket = join(machine.home, `probe-${machine.apps.length}`)
    const probe = JSON.stringify({ socket, prepare: prepare?.toString(), argument })
    const app = machine.start(args, {
      ...options,
      command: [runtime ?? '', '-r', join(import.meta.dirname, 'probe.cjs'), root],
      env: { ...options.env, QUIRE_TEST_PROBE: probe },
      showsPages: true,
    })
    return new Shell(machine, app, socket)
  }

  /** Runs a function in the main process. */
  async run<T, A = undefined>(action: Action<T, A>, argument?: A): Promise<T> {
    const link = connect(this.#socket)
    link.end(JSON.stringify({ source: action.toString(), argument }))
    const response = JSON.parse(await text(link))
    if (response.error !== undefined) throw new Error(response.error)
    return response.value
  }

  /** Runs a function in the main process until it returns something. */
  until<T, A = undefined>(
    what: string,
    action: Action<T | null | undefined | false, A>,
    argument?: A,
  ): Promise<T> {
    return this.app.until(what, () => this.run(action, argument).catch(() => null))
  }

  /** Waits until a window shows the app, and returns its page. */
  async opened(index = 0): Promise<Page> {
    const page = await this.app.page(index)
    await page.getByRole('textbox').first().waitFor()
    await this.until(
      'the window',
      ({ windows }, at) => windows()[at]?.isVisible() || windows()[at]?.isMinimized(),
      index,
    )
    return page
  }

  /** Clicks an item, found by its id or label, as soon as it is enabled. */
  async choose(menu: 'app' | 'tray' | 'popup', item: string): Promise<void> {
    await this.until(
      `the menu item ${item}`,
      ({ electron, seen, findItem }, [which, name]) => {
        const app = electron.Menu.getApplicationMenu()
        const found = findItem({ app, tray: seen.trayMenu, popup: seen.popupMenu }[which], name)
        if (!found?.enabled) return false
        if (which === 'popup') seen.popupMenu?.closePopup()
        // The answer goes out first, because the click may end the app.
        setImmediate(() => found.click())
        return true
      },
      [menu, item] as const,
    )
  }

  /** Waits for a native question. */
  question(): Promise<SeenQuestion> {
    return this.until('a question', ({ seen }) =>
      seen.questions.find(({ answer }) => answer === null),
    )
  }

  /** Waits for a native question with this button, and clicks it with the mouse. Returns the question's message. */
  async answer(button: string): Promise<string> {
    const { message, buttons } = await this.until(
      `a question with ${button}`,
      ({ seen }, label) =>
        seen.questions.find(({ answer, buttons }) => answer === null && buttons.includes(label)),
      button,
    )
    await this.#machine.display.clickButton(buttons.indexOf(button), buttons.length)
    return message
  }

  /** Creates a note with tasks that are due, and makes the app look at them before the next minute. */
  async remind(body: string): Promise<void> {
    await (await this.app.api()).call('POST /v1/notes', {}, { title: 'Home', body })
    await this.run(({ electron }) => void electron.powerMonitor.emit('resume'))
  }

  /** Closes the oldest window, as its close button does. */
  closeWindow(): Promise<void> {
    return this.run(({ windows }) => void setImmediate(() => windows()[0]?.close()))
  }

  /** Quits in order, and returns the exit code. If a busy page causes a question, the page's answer closes it. */
  async quit(): Promise<number | string> {
    await this.run(({ app }) => void setImmediate(() => app.quit()))
    return this.app.ended
  }
}
