import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { finished } from 'node:stream/promises'
import { type Browser, chromium, type Page } from '@playwright/test'
import { type ApiClient, findRunningDevice } from '../../../../src-main/entry/serve/api-client.ts'
import { actAfterKeys } from '../../../e2e/support/after-keys.ts'
import { hangMs, until } from './until.ts'

/** Turns the debugger's address, as the app prints it, into one that the test can connect to. */
type Reach = (address: string) => Promise<string>

/** A process of the desktop app. */
export class App {
  readonly child: ChildProcess
  /** The exit code, or the signal's name. */
  readonly ended: Promise<number | string>
  /** What it has printed so far. */
  stdout = ''
  stderr = ''
  /** What its pages have thrown since `pages` was first called. */
  readonly pageErrors: string[] = []
  readonly #notes: string
  readonly #reach: Reach
  #browser: Promise<Browser> | null = null

  constructor(child: ChildProcess, notes: string, reach: Reach = async (address) => address) {
    this.#reach = reach
    this.child = child
    this.#notes = notes
    this.ended = once(child, 'exit').then(([code, signal]) => code ?? signal)
    child.stdout?.on('data', (bytes) => {
      this.stdout += bytes
    })
    child.stderr?.on('data', (bytes) => {
      this.stderr += bytes
    })
  }

  get isRunning(): boolean {
    return this.child.exitCode === null && this.child.signalCode === null
  }

  /** Like `until`, but fails as soon as the app has ended. */
  until<T>(what: string, look: Parameters<typeof until<T>>[1]): Promise<T> {
    return until(what, () => {
      if (!this.isRunning) throw new Error(`The app ended before: ${what}\n${this.stderr}`)
      return look()
    })
  }

  /** Waits for the device's local API. A request wakes the app's event loop, so a test for a hang first waits for a window. */
  api(): Promise<ApiClient> {
    return this.until('the local API', () => findRunningDevice(this.#notes))
  }

  /** The text of every note, newest first, as the device has it. */
  async texts(): Promise<string[]> {
    const api = await this.api()
    const { notes } = await api.call('GET /v1/notes')
    const whole = await Promise.all(notes.map(({ id }) => api.call('GET /v1/notes/{id}', { id })))
    return whole.map((note) => note.draft ?? note.body)
  }

  /** The pages of an app that was started with `showsPages`. Playwright's `evaluate` and clicks count as a user's gesture. */
  async pages(): Promise<Page[]> {
    this.#browser ??= this.#connect()
    return (await this.#browser).contexts().flatMap((context) => context.pages())
  }

  /** Waits for the page of the window with this index, in the order of opening. */
  async page(index = 0): Promise<Page> {
    const page = await this.until(`page ${index}`, async () => (await this.pages())[index])
    actAfterKeys(page)
    return page
  }

  async #connect(): Promise<Browser> {
    const address = await this.until(
      'the pages’ debugger',
      () => /DevTools listening on (ws:\S+)\n/.exec(this.stderr)?.[1],
    )
    const browser = await chromium.connectOverCDP(await this.#reach(address), {
      noDefaults: true,
      timeout: hangMs,
    })
    for (const context of browser.contexts()) {
      context.setDefaultTimeout(hangMs)
      context.on('weberror', (thrown) =>
        this.pageErrors.push(thrown.error().stack || String(thrown.error())),
      )
    }
    return browser
  }

  /** Waits for the exit, and returns all that it has printed. */
  async output(): Promise<string> {
    await this.ended
    if (this.child.stdout !== null) await finished(this.child.stdout)
    return this.stdout
  }

  /** Sends the main process a signal, and waits for its exit. */
  end(signal: NodeJS.Signals = 'SIGTERM'): Promise<number | string> {
    this.child.kill(signal)
    return this.ended
  }
}
