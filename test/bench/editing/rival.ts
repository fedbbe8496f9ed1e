import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join, resolve } from 'node:path'
import type { Browser, Page } from '@playwright/test'
import { build } from 'vite'
import { serveAsset } from '../../../src-main/entry/serve/assets.ts'
import { until } from '../../support/headless-device.ts'

const folder = resolve(import.meta.dirname, '../../rival')
const built = resolve(import.meta.dirname, '../../../.data/rival')

/** y-websocket with Quire's editor in front of it: two pages and a server, as the others measure themselves. */
export interface Rival {
  open(browser: Browser): Promise<Page>
  close(): Promise<void>
}

export async function startRival(): Promise<Rival> {
  const install = ['ci', '--legacy-peer-deps', '--ignore-scripts', '--no-audit', '--no-fund']
  execFileSync('npm', install, { cwd: folder, stdio: 'ignore' })
  await build({
    root: folder,
    configFile: false,
    base: './',
    logLevel: 'error',
    build: { outDir: built, emptyOutDir: true },
  })
  const pages = createServer(async (request, response) => {
    const reply = await serveAsset(built, new URL(request.url ?? '/', 'http://host').pathname)
    const headers = [...reply.headers].filter(([name]) => name !== 'content-security-policy')
    response.writeHead(reply.status, Object.fromEntries(headers))
    response.end(Buffer.from(await reply.arrayBuffer()))
  })
  await new Promise<void>((listening) => pages.listen(0, '127.0.0.1', listening))
  const page = `http://127.0.0.1:${(pages.address() as AddressInfo).port}/`
  const port = await freePort()
  const server = spawn(
    process.execPath,
    [join(folder, 'node_modules/y-websocket/bin/server.cjs')],
    { env: { ...process.env, HOST: '127.0.0.1', PORT: String(port) }, stdio: 'ignore' },
  )
  await until('y-websocket to answer', async () => {
    return (await fetch(`http://127.0.0.1:${port}/`)).ok
  })
  return {
    open: async (browser) => {
      const context = await browser.newContext()
      const opened = await context.newPage()
      await opened.goto(`${page}?server=${encodeURIComponent(`ws://127.0.0.1:${port}`)}`)
      await opened.locator('.cm-content').waitFor()
      return opened
    },
    close: async () => {
      await ended(server)
      pages.closeAllConnections()
      await new Promise((closed) => pages.close(closed))
    },
  }
}

function ended(child: ChildProcess): Promise<unknown> {
  if (child.exitCode !== null) return Promise.resolve()
  const exited = new Promise((resolve) => child.once('exit', resolve))
  child.kill('SIGKILL')
  return exited
}

async function freePort(): Promise<number> {
  const server = createServer()
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening))
  const { port } = server.address() as AddressInfo
  await new Promise((closed) => server.close(closed))
  return port
}
