/**
 * The `app` of the stand-in: Electron's order of calls around `ready`, and its steps of quitting, as in Electron's
 * shell/browser/browser.cc. `windows` is filled by window.ts.
 */
import { spawnSync } from 'node:child_process'
import { EventEmitter } from 'node:events'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { stand } from './stand.ts'

export interface Closable {
  close(): void
  destroy(): void
}

export const windows = new Set<Closable>()

/** What Electron refuses before the app is ready. */
export function needsReady(what: string): void {
  if (!app.isReady()) throw new Error(`${what} cannot be used before the app is ready`)
}

class App extends EventEmitter {
  name = 'Electron'
  isPackaged = false
  /** Ends what the runtime started. */
  ended: () => Promise<void> = async () => undefined
  #hasLock = false
  #isReady = false
  #isQuitting = false
  #isExiting = false
  #isDown = false
  #exitCode = 0
  readonly #paths = new Map<string, string>()
  readonly #ready = new Promise<void>((resolve) => this.once('ready', resolve))

  hasSingleInstanceLock = (): boolean => this.#hasLock
  isReady = (): boolean => this.#isReady
  whenReady = (): Promise<void> => this.#ready
  getAppPath = (): string => process.argv[1] ?? ''
  /** GTK reads the icon, and cannot see into the archive. */
  setAboutPanelOptions = ({ iconPath }: { iconPath: string }): void =>
    stand.record(iconPath.includes('app.asar') ? 'no about icon' : `about icon ${iconPath}`)
  focus = (): void => stand.record('app focused')
  setLoginItemSettings = ({
    openAtLogin,
    args,
  }: {
    openAtLogin: boolean
    args: string[]
  }): void => {
    stand.loginCommand = openAtLogin ? commandLine(args) : null
  }
  getLoginItemSettings = ({ args = [] }: { args?: string[] } = {}) => ({
    openAtLogin: stand.loginCommand === commandLine(args),
  })
  showAboutPanel = (): void => stand.record('about panel')
  setAppUserModelId = (): void => undefined
  readonly commandLine = { appendSwitch: (): void => undefined, hasSwitch: (): boolean => false }
  getName = (): string => this.name
  setName = (): void => undefined
  /** Said where it is read when the process is gone. */
  relaunch = ({ args }: { args: readonly string[] }): void =>
    void process.stdout.write(`again: ${args.join(' ')}\n`)

  getPreferredSystemLanguages = (): readonly string[] => stand.setting.languages ?? ['en-GB']
  getLocaleCountryCode = (): string => 'GB'

  getPath(name: string): string {
    const appData = process.env.XDG_CONFIG_HOME ?? ''
    const usual =
      name === 'appData' ? appData : join(appData, name === 'userData' ? this.name : name)
    // Those of the system are there.
    if (['temp', 'downloads', 'documents'].includes(name)) mkdirSync(usual, { recursive: true })
    return this.#paths.get(name) ?? usual
  }

  setPath(name: string, path: string): void {
    if (!existsSync(path)) throw new Error(`Failed to set path: ${path} does not exist`)
    this.#paths.set(name, path)
  }

  /** The lock lies in the user's data, as Chromium's does. The first instance hears what the second was started with. */
  requestSingleInstanceLock(): boolean {
    const file = join(this.getPath('userData'), 'first-instance')
    const holder = existsSync(file) ? Number(readFileSync(file, 'utf8')) : 0
    if (isAlive(holder)) {
      const notify = `require('net').connect(process.argv[1]).end(process.argv[2], () => process.exit())`
      spawnSync(process.execPath, ['-e', notify, `${file}.socket`, JSON.stringify(process.argv)])
      return false
    }
    writeFileSync(file, String(process.pid))
    this.#hasLock = true
    rmSync(`${file}.socket`, { force: true })
    createServer((other) => {
      let received = ''
      other.on('data', (bytes) => {
        received += bytes
      })
      other.on('end', () => this.emit('second-instance', {}, JSON.parse(received), '/', {}))
    })
      .listen(`${file}.socket`)
      .unref()
    return true
  }

  becomeReady(): void {
    if (this.#isDown) return
    this.#isReady = true
    this.emit('ready')
  }

  quit(): void {
    if (this.#isQuitting) return
    stand.record('quit asked')
    this.#isQuitting = !isPrevented((event) => this.emit('before-quit', event))
    if (!this.#isQuitting) return
    if (windows.size === 0) this.#shutdown()
    else for (const window of [...windows]) window.close()
  }

  exit(code = 0): void {
    this.#exitCode = code
    this.#isQuitting = true
    this.#isExiting = true
    for (const window of [...windows]) window.destroy()
    this.#shutdown()
  }

  /** A window kept itself open: then nothing quits. */
  closeCancelled(): void {
    this.#isQuitting = false
  }

  allClosed(): void {
    if (this.#isExiting || this.#isQuitting) return this.#shutdown()
    this.emit('window-all-closed')
    if (this.listenerCount('window-all-closed') === 0) this.quit()
  }

  #shutdown(): void {
    if (this.#isDown) return
    this.#isDown = true
    this.emit('quit', {}, this.#exitCode)
    void this.ended().finally(() => process.exit(this.#exitCode))
  }
}

/** Electron quotes and escapes each argument for Windows (shell/browser/browser_win.cc). */
function commandLine(args: readonly string[]): string {
  const quoted = (arg: string) =>
    `"${arg.replace(/(\\*)("|$)/g, (_all, slashes, quote) => `${slashes}${slashes}${quote && '\\"'}`)}"`
  return args.map((arg) => (/[ \\"]/.test(arg) ? quoted(arg) : arg)).join(' ')
}

function isAlive(pid: number): boolean {
  try {
    return pid > 0 && process.kill(pid, 0)
  } catch {
    return false
  }
}

/** Whether a listener said `preventDefault`. */
export function isPrevented(emit: (event: { preventDefault(): void }) => void): boolean {
  let prevented = false
  emit({
    preventDefault: () => {
      prevented = true
    },
  })
  return prevented
}

export const app = new App()
