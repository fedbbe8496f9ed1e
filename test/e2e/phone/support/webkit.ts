import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { request } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { expect } from '@playwright/test'
import { Display } from '../../../entry/shell/support/display.ts'
import { namedAddress, type PhoneNetwork } from './phone-network.ts'

const driverPort = 4444
const patience = { timeout: 60_000 }

/** The driver listens in the namespace, and a socket file reaches across. */
const relay = `
  const net = require('node:net')
  net.createServer((near) => {
    require('node:stream').pipeline(near, net.connect(${driverPort}, '127.0.0.1'), near, () => {})
  }).listen(process.env.HOME + '/driver')`

/** Only these processes see the mounts, and they all end with the first. */
const isolation = ['unshare', '--mount', '--pid', '--mount-proc', '--kill-child']
const startDriver = `
  mount --bind "$HOME/hosts" /etc/hosts
  mount --bind "$HOME/root.pem" /etc/ssl/certs/ca-certificates.crt
  "$NODE" -e "$RELAY" &
  exec WebKitWebDriver --host=127.0.0.1 --port=${driverPort}`

/** WebDriver's codes. */
export const keys = { enter: '\uE007', end: '\uE010', selectAll: '\uE009a\uE000' } as const

/** Null: WebKit can be driven here. */
export function webkitSkipReason(): string | null {
  const missing = ['WebKitWebDriver', 'Xvfb', 'openbox', 'xprop'].find(
    (program) => spawnSync('sh', ['-c', `command -v ${program}`]).status !== 0,
  )
  return missing === undefined ? null : `${missing} is not installed here`
}

/** The system's WebKitGTK through WebDriver, which Playwright does not speak. It trusts one root, and keeps its storage in memory. */
export class WebKit {
  readonly #home = mkdtempSync(join(tmpdir(), 'quire-webkit-'))
  #display: Display | null = null
  #driver: ChildProcess | null = null
  #session = ''

  async start(network: PhoneNetwork, hostname: string, rootPem: string): Promise<void> {
    const home = this.#home
    writeFileSync(join(home, 'hosts'), `127.0.0.1 localhost\n${namedAddress} ${hostname}\n`)
    writeFileSync(join(home, 'root.pem'), rootPem)
    this.#display = await Display.start(home)
    const command = ['netns', 'exec', network.namespace, ...isolation, 'sh', '-ec', startDriver]
    this.#driver = spawn('ip', command, {
      stdio: 'ignore',
      env: {
        PATH: process.env.PATH,
        HOME: home,
        DISPLAY: this.#display.name,
        NODE: process.execPath,
        RELAY: relay,
        NO_AT_BRIDGE: '1',
        WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      },
    })
    await expect(() => this.#send('GET', '/status')).toPass(patience)
    const { sessionId } = await this.#send('POST', '/session', { capabilities: {} })
    this.#session = `/session/${sessionId}`
    await this.#send('POST', '/window/rect', { x: 0, y: 0, width: 390, height: 840 })
  }

  async goto(url: string): Promise<void> {
    await this.#send('POST', '/url', { url })
  }

  evaluate(script: (...args) => unknown, ...args: unknown[]) {
    return this.#send('POST', '/execute/sync', { script: `return (${script})(...arguments)`, args })
  }

  /** Waits for a visible element with this in its text, and returns its path. The page may reload meanwhile. */
  async find(selector: string, text = ''): Promise<string> {
    const findVisible = (css: string, part: string) =>
      [...document.querySelectorAll(css)].find(
        (each) => each.checkVisibility() && each.textContent.includes(part),
      ) ?? document.body.innerText
    let found = {}
    await expect(async () => {
      found = await this.evaluate(findVisible, selector, text)
      expect(found, `${selector} with “${text}”`).toBeInstanceOf(Object)
    }).toPass(patience)
    return `/element/${Object.values(found)[0]}`
  }

  async click(selector: string, text = ''): Promise<void> {
    await this.find('body:not([data-holds-keys])')
    await this.#send('POST', `${await this.find(selector, text)}/click`, {})
  }

  async type(selector: string, text: string): Promise<void> {
    await this.#send('POST', `${await this.find(selector)}/value`, { text })
  }

  /** Picks a file in an input, which may be hidden. */
  async pick(selector: string, name: string, content: Buffer): Promise<void> {
    const path = join(this.#home, name)
    writeFileSync(path, content)
    const input = await this.#send('POST', '/element', { using: 'css selector', value: selector })
    await this.#send('POST', `/element/${Object.values(input)[0]}/value`, { text: path })
  }

  async screenshot(path: string): Promise<void> {
    await this.#display?.screenshot(path)
  }

  async close(): Promise<void> {
    if (this.#driver?.kill('SIGKILL')) await once(this.#driver, 'exit')
    await this.#display?.close()
    rmSync(this.#home, { recursive: true, force: true, maxRetries: 5 })
  }

  async #send(method: string, path: string, body?: object) {
    const socketPath = join(this.#home, 'driver')
    const sent = request({ socketPath, method, path: this.#session + path, agent: false })
    const [response] = await once(sent.end(JSON.stringify(body)), 'response')
    const { value } = await json(response)
    if (response.statusCode !== 200) throw new Error(`${path}: ${value.error}: ${value.message}`)
    return value
  }
}
