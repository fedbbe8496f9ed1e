/** A headless device as a real process, called as a script would call it: through api.json and the local API. */
import { type ChildProcess, spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as wait } from 'node:timers/promises'
import { unassignedPort } from './tcp-proxy.ts'

const currentProgram = resolve(import.meta.dirname, '../../dist/serve.js')
/** Tests check every response against the OpenAPI document. Benchmarks would measure the check. */
const openApi = process.env.VITEST ? await import('./openapi.ts') : null

export interface Ready {
  readonly api: string
  readonly peer: string
  readonly deviceId: string
  readonly open: string
}

export interface ApiResponse<T = unknown> {
  readonly status: number
  readonly body: T
}

/** Where a device runs, and how it is asked from here. */
export interface DeviceHost {
  readonly args: readonly string[]
  spawn(program: string, args: readonly string[]): ChildProcess
  reach(url: string, init: RequestInit): Promise<Response>
}

/** This machine, on loopback only. */
export const here: DeviceHost = {
  args: ['--peer-host', '127.0.0.1', '--no-discovery'],
  spawn: (file, args) =>
    spawn(process.execPath, [file, ...args], { stdio: ['ignore', 'pipe', 'pipe'] }),
  reach: (url, init) => fetch(url, init),
}

export class HeadlessDevice {
  readonly dataDir: string
  readonly name: string
  readonly #extra: readonly string[]
  readonly #host: DeviceHost
  #process: ChildProcess | null = null
  ready: Ready = { api: '', peer: '', deviceId: '', open: '' }
  errors = ''
  #program = currentProgram

  constructor(name: string, dataDir: string, extra: readonly string[] = [], host = here) {
    this.name = name
    this.dataDir = dataDir
    this.#extra = extra
    this.#host = host
  }

  /** Chooses the build for the next starts: a release's (see releases.ts) or, by default, the current one. */
  use(program = currentProgram): this {
    this.#program = program
    return this
  }

  async start(): Promise<this> {
    const deviceArgs = ['--data-dir', this.dataDir, '--name', this.name]
    // A release picks its port at its first start and opens it only to pair. It fails if the system has given the port away by then.
    const needsPort = this.#program !== currentProgram && !existsSync(this.dataDir)
    if (needsPort) deviceArgs.push('--peer-port', String(await unassignedPort()))
    const args = [...deviceArgs, ...this.#host.args, ...this.#extra]
    const child = this.#host.spawn(this.#program, args)
    const { stdout, stderr } = child
    if (stdout === null || stderr === null) throw new Error('a device is heard through pipes')
    this.#process = child
    stderr.on('data', (data) => {
      this.errors += data
    })
    this.ready = await new Promise<Ready>((settle, reject) => {
      child.once('exit', (code) =>
        reject(new Error(`${this.name} ended (${code}): ${this.errors}`)),
      )
      createInterface({ input: stdout }).on('line', (line) => {
        if (line.startsWith('{')) settle(JSON.parse(line) as Ready)
      })
    })
    return this
  }

  get pid(): number {
    return this.#process?.pid ?? 0
  }

  get deviceId(): string {
    return this.apiFile().deviceId
  }

  apiFile(): { api: string; token: string; peer: string; deviceId: string; pid: number } {
    return JSON.parse(readFileSync(join(this.dataDir, 'api.json'), 'utf8'))
  }

  signal(signal: NodeJS.Signals): void {
    this.#process?.kill(signal)
  }

  /** Resolves with the exit code, or the signal's name. */
  async end(signal: NodeJS.Signals): Promise<number | string> {
    const child = this.#process
    if (child === null) return 0
    this.#process = null
    if (child.exitCode !== null) return child.exitCode
    if (child.signalCode !== null) return child.signalCode
    const ended = new Promise<number | string>((settle) =>
      child.once('exit', (code, by) => settle(code ?? by ?? 'unknown')),
    )
    child.kill(signal)
    return ended
  }

  async call<T = Record<string, unknown>>(
    method: string,
    path: string,
    body?: unknown,
    init: RequestInit = {},
  ): Promise<ApiResponse<T>> {
    const { api, token } = this.apiFile()
    const response = await this.#host.reach(api + path, {
      method,
      headers: {
        authorization: `Bearer ${token}`,
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      ...init,
    })
    const text = await response.text()
    const parsed = text === '' ? null : JSON.parse(text)
    if (this.#program === currentProgram) openApi?.checkResponse(method, path, response, parsed)
    return { status: response.status, body: parsed as T }
  }

  async bytes(path: string): Promise<Buffer> {
    const { api, token } = this.apiFile()
    const headers = { authorization: `Bearer ${token}` }
    const response = await this.#host.reach(api + path, { headers })
    if (!response.ok) throw new Error(`GET ${path}: ${response.status}`)
    return Buffer.from(await response.arrayBuffer())
  }
}

export interface Group {
  readonly devices: readonly HeadlessDevice[]
  device(at: number): HeadlessDevice
  /** Ends what runs and removes what was written. */
  close(): Promise<void>
}

/** Devices of one group, each its own process and folder, paired over the API only. `programs` names those that run a release. */
export async function startGroup(
  names: readonly string[],
  host = here,
  programs: Readonly<Record<string, string>> = {},
): Promise<Group> {
  const folder = mkdtempSync(join(tmpdir(), 'quire-test-'))
  const devices = names.map((name) =>
    new HeadlessDevice(name, join(folder, name), [], host).use(programs[name]),
  )
  const device = (at: number): HeadlessDevice => {
    const found = devices[at]
    if (found === undefined) throw new Error(`there is no device ${at}`)
    return found
  }
  const close = async (): Promise<void> => {
    await Promise.all(devices.map((one) => one.end('SIGKILL')))
    rmSync(folder, { recursive: true, force: true })
  }
  try {
    await Promise.all(devices.map((one) => one.start()))
    for (const joiner of devices.slice(1)) await pair(device(0), joiner)
    const voterCount = Math.min(names.length, 3)
    await until(`${voterCount} voters`, async () => {
      const { body } = await device(0).call<StatusBody>('GET', '/v1/status')
      const voters = body.members.filter((member) => member.role === 'voter' && !member.removed)
      return voters.length === voterCount
    })
  } catch (error) {
    await close()
    throw error
  }
  return { devices, device, close }
}

export interface StatusBody {
  readonly device: { id: string; name: string; role: string }
  readonly cluster: {
    leaderId: string | null
    commitIndex: number
    appliedIndex: number
    term: number
  }
  readonly members: readonly {
    id: string
    name: string
    role: string
    online: boolean | null
    matchIndex: number | null
    isLeader: boolean
    isSelf: boolean
    removed: boolean
  }[]
  readonly outbox: { pending: number; oldest: string | null }
  readonly sentence: string
}

export async function pair(member: HeadlessDevice, joiner: HeadlessDevice): Promise<string> {
  const opened = await joiner.call<{ code: string; address: string }>('POST', '/v1/pairing')
  if (opened.status !== 201) throw new Error(`pairing: ${JSON.stringify(opened)}`)
  const added = await member.call<{ deviceId: string }>('POST', '/v1/devices', opened.body)
  if (added.status !== 201) throw new Error(`devices: ${JSON.stringify(added)}`)
  await until('the newcomer to be a member', async () => joiner.deviceId === added.body.deviceId)
  return added.body.deviceId
}

/** A long wait is polled less often, because each request costs both processes time. */
const pollMsMin = 20
/** Benchmarks measure with these waits. */
const pollMsMax = process.env.VITEST ? 200 : 60

/** Polls, because other processes send no notification. */
export async function until(
  what: string,
  holds: () => Promise<boolean> | boolean,
  msMax = 240_000,
): Promise<void> {
  const start = performance.now()
  const deadline = start + msMax
  for (;;) {
    try {
      if (await holds()) return
    } catch (error) {
      if (performance.now() > deadline) throw error
    }
    if (performance.now() > deadline) throw new Error(`waited ${msMax} ms for ${what}`)
    await wait(Math.min(pollMsMin + (performance.now() - start) / 20, pollMsMax))
  }
}

/** The leader among the running devices. Waits until all given devices agree on one. */
export async function leaderOf(devices: readonly HeadlessDevice[]): Promise<HeadlessDevice> {
  let leader: HeadlessDevice | undefined
  await until('a leader', async () => {
    const statuses = await Promise.all(
      devices.map((device) => device.call<StatusBody>('GET', '/v1/status')),
    )
    const ids = new Set(statuses.map(({ body }) => body.cluster.leaderId))
    const [id] = ids
    leader = devices.find((device) => device.deviceId === id)
    return ids.size === 1 && leader !== undefined
  })
  if (leader === undefined) throw new Error('there is no leader')
  return leader
}
