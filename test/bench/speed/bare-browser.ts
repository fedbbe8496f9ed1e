/**
 * Chromium with nothing that watches its pages. Playwright records where each request comes from, which makes V8 parse the
 * page's program a second time: a tenth of a start.
 */
import { spawn } from 'node:child_process'
import { on, once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { WebSocket } from 'ws'
import { findChromium } from '../../e2e/support/chromium.ts'

export interface BareBrowser {
  /** An empty tab. With `isFirstVisit` it has a cache of its own, which is empty. */
  tab(isFirstVisit: boolean): Promise<Tab>
  close(): Promise<void>
}

export interface Tab {
  /** Loads the address. Resolves to the wall time, in ms, of the frame that first has an element like this. */
  drawn(url: string, selector: string): Promise<number>
  close(): Promise<unknown>
}

export async function bareBrowser(): Promise<BareBrowser> {
  const dir = await mkdtemp(join(tmpdir(), 'quire-bench-browser-'))
  const args = [
    '--headless',
    '--no-first-run',
    '--window-size=1280,720',
    '--remote-debugging-port=0',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
    ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
    `--user-data-dir=${dir}`,
  ]
  const child = spawn(findChromium(), args, { stdio: ['ignore', 'ignore', 'pipe'] })
  let address: string | undefined
  for await (const [data] of on(child.stderr, 'data', { close: ['end'] })) {
    address = /ws:\S+/.exec(String(data))?.[0]
    if (address !== undefined) break
  }
  if (address === undefined) throw new Error('Chromium did not start')
  const request = await protocolAt(address)
  return {
    tab: (isFirstVisit) => newTab(request, isFirstVisit),
    close: async () => {
      await Promise.all([request('Browser.close'), once(child, 'exit')])
      await rm(dir, { recursive: true, force: true, maxRetries: 5 })
    },
  }
}

/** A call of the Chrome DevTools Protocol; to a tab, if its session is given. */
type CdpCall = <T = object>(method: string, params?: object, sessionId?: string) => Promise<T>

async function protocolAt(address: string): Promise<CdpCall> {
  const socket = new WebSocket(address)
  await once(socket, 'open')
  let requestCount = 0
  return async (method, params, sessionId) => {
    const requestId = ++requestCount
    socket.send(JSON.stringify({ id: requestId, method, params, sessionId }))
    for await (const [data] of on(socket, 'message')) {
      const { id, result, error } = JSON.parse(String(data))
      if (id !== requestId) continue
      if (error !== undefined) throw new Error(`${method}: ${error.message}`)
      return result
    }
  }
}

async function newTab(request: CdpCall, isFirstVisit: boolean): Promise<Tab> {
  const context = isFirstVisit ? await request('Target.createBrowserContext') : {}
  const target = await request('Target.createTarget', { url: 'about:blank', ...context })
  const attach = { ...target, flatten: true }
  const { sessionId } = await request<{ sessionId: string }>('Target.attachToTarget', attach)
  const drawn = async (url: string, selector: string): Promise<number> => {
    await request('Page.navigate', { url }, sessionId)
    const expression = `new Promise((found) => {
      const look = () => document.querySelector('${selector}') ? found(Date.now()) : requestAnimationFrame(look)
      look()
    })`
    type Evaluation = { result: { value: number } }
    const params = { expression, awaitPromise: true }
    return (await request<Evaluation>('Runtime.evaluate', params, sessionId)).result.value
  }
  const close = () =>
    isFirstVisit
      ? request('Target.disposeBrowserContext', context)
      : request('Target.closeTarget', target)
  return { drawn, close }
}
