/** The ways in which users call one device. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { type BrowserContext, chromium, type Page } from '@playwright/test'
import { findTestBrowser } from '../../e2e/support/chromium.ts'
import type { HeadlessDevice } from '../../support/headless-device.ts'
import { SocketWindow } from '../alone/socket-window.ts'
import { launch, pair, processesOf } from '../phone.ts'
import { leave, shown } from './pages.ts'
import type { Answer, Call, Cell, Command, Row, Subjects } from './row.ts'

const patienceMs = 60_000
/** With this variable, every start of Node first parses certificates. */
const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined }

export interface Place {
  readonly device: HeadlessDevice
  /** The build's folder. */
  readonly project: string
  readonly subjects: Subjects
}

/** A cell with its client. */
export type Work = (subjects: Subjects, begin: () => void) => Promise<unknown>

export interface Way {
  /** Of each cell; the quickest counts. */
  readonly tries: number
  workOf(row: Row): Work | undefined
  /** Before each cell. */
  prepare?(row: Row): Promise<void>
  /** The processes that work for it, beside the device. */
  pids?(): Promise<readonly number[]>
  close?(): unknown
}

export class NotOffered extends Error {}

function bound<C>(cell: Cell<C> | undefined, client: C): Work | undefined {
  return cell && ((subjects, begin) => cell(client, subjects, begin))
}

function unwrapped(answer: Answer): Answer {
  if (answer?.ok === false) throw new Error(JSON.stringify(answer.error))
  return answer?.ok === true ? answer.value : answer
}

export function apiOf(device: HeadlessDevice): Call {
  return async (name, body) => {
    const { api, token } = device.apiFile()
    const [method] = name.split(' ')
    const response = await fetch(api + name.slice(method.length + 1), {
      method,
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      body: JSON.stringify(body),
    })
    const text = await response.text()
    if (!response.ok) throw new Error(text)
    return response.headers.get('content-type')?.includes('json') ? JSON.parse(text) : text
  }
}

async function api({ device }: Place): Promise<Way> {
  return { tries: 3, workOf: (row) => bound(row.api, apiOf(device)) }
}

async function socket({ device }: Place): Promise<Way> {
  let window = await SocketWindow.connect(device)
  const call: Call = async (name, request = null) => {
    const answer = await Promise.race([window.call(name, request), window.closed])
    // An earlier release closes the socket at a call that it does not know.
    if (!window.isOpen) throw new Error(`the socket was closed at ${name}`)
    return unwrapped(answer)
  }
  return {
    tries: 3,
    workOf: (row) => bound(row.call, call),
    prepare: async ({ isAfterStart }) => {
      if (isAfterStart) await device.end('SIGTERM').then(() => device.start())
      if (isAfterStart || !window.isOpen) window = await SocketWindow.connect(device)
    },
    close: () => window.close(),
  }
}

function programOf({ project, device }: Place): string[] {
  return [join(project, 'dist/quire.cjs'), '--data-dir', device.dataDir]
}

async function command(place: Place): Promise<Way> {
  const quire: Command = async (...args) => {
    const running = promisify(execFile)(process.execPath, [...programOf(place), ...args], { env })
    running.child.stdin.end()
    return (await running).stdout
  }
  // The first start writes V8's code caches.
  await quire('status')
  return { tries: 1, workOf: (row) => bound(row.command, quire) }
}

async function assistant(place: Place): Promise<Way> {
  const client = new Client({ name: 'Bench', version: '1.0.0' })
  const args = [...programOf(place), 'mcp', '--write']
  const transport = new StdioClientTransport({ command: process.execPath, args })
  await client.connect(transport)
  const tool: Call = async (name, input = {}) => {
    const { content, isError } = await client.callTool({ name, arguments: input })
    if (isError) throw new Error(content[0].text)
    return content[0].text
  }
  return {
    tries: 3,
    workOf: (row) => bound(row.assistant, tool),
    pids: async () => [transport.pid],
    close: () => client.close(),
  }
}

function inPage(context: BrowserContext, page: Page, { subjects }: Place): Way {
  page.setDefaultTimeout(patienceMs)
  return {
    tries: 1,
    workOf: (row) => bound(row.page, page),
    prepare: () => leave(page, subjects.scratch),
    pids: async () => (await processesOf(context)).renderers,
    close: () => context.browser().close(),
  }
}

async function window(place: Place): Promise<Way> {
  const browser = await chromium.launch({
    executablePath: findTestBrowser(),
    args: ['--no-sandbox'],
  })
  const page = await browser.newPage({ timezoneId: 'UTC', viewport: { width: 1440, height: 900 } })
  const way = inPage(page.context(), page, place)
  await page.goto(place.device.ready.open)
  await shown(page, '.note-row')
  return way
}

/** Gives the page `callEngine`, which sends a frame to its worker as the page itself does. */
const engineProbe = `globalThis.Worker = class extends Worker {
  constructor(script, options) {
    super(script, options)
    if (script !== '/phone-worker.js') return
    let id = 1e9
    globalThis.callEngine = (call, ask) => new Promise((resolve) => {
      const start = '{"id":' + ++id + ','
      this.addEventListener('message', function receive({ data }) {
        if (typeof data !== 'string' || !data.startsWith(start)) return
        this.removeEventListener('message', receive)
        resolve(data)
      })
      this.postMessage(JSON.stringify({ id, call, ask }))
    })
  }
}`

/** The page's cell if the row has one, and otherwise the window's call. */
async function phone(place: Place): Promise<Way> {
  const context = await launch(join(place.subjects.dir, 'phone'))
  const [page] = context.pages()
  await page.addInitScript(engineProbe)
  await pair(page, place.device)
  await shown(page, '.note-row')
  const call: Call = async (name, request = null) => {
    const frame = await page.evaluate<string>(`callEngine('${name}', ${JSON.stringify(request)})`)
    const { answer, problem } = JSON.parse(frame)
    if ((problem ?? answer?.error)?.messageI18n?.code === 'guest.needs-member')
      throw new NotOffered()
    if (problem !== undefined) throw new Error(problem.message)
    return unwrapped(answer)
  }
  // Waits for the indexes.
  await call('links/tags')
  return {
    ...inPage(context, page, place),
    workOf: (row) =>
      row.isNotOnPhone ? undefined : (bound(row.page, page) ?? bound(row.call, call)),
    prepare: async (row) => {
      if (row.page) return leave(page, place.subjects.scratch)
      if (!row.isAfterStart) return
      await page.reload()
      await shown(page, '.note-row, .cm-line')
    },
  }
}

export const ways = { api, command, assistant, socket, window, phone }
