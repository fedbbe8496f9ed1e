import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'

/** Real devices: one process each, headless, on loopback, without discovery. */
export interface Device {
  readonly name: string
  readonly dir: string
  /** The address of its page, with the token. */
  readonly open: string
  readonly peer: string
  status(): Promise<DeviceStatus>
  /** As when the power goes: no goodbye. */
  kill(): Promise<void>
  /** The same data directory, a new process on the same port; its token is a new one. */
  start(): Promise<void>
}

interface DeviceStatus {
  readonly device: { readonly id: string; readonly name: string; readonly role: string }
  readonly cluster: { readonly leaderId: string | null; readonly commitIndex: string }
  readonly members: readonly { readonly id: string; readonly name: string; readonly role: string }[]
  readonly sentence: string
}

const program = fileURLToPath(new URL('../../../dist/serve.js', import.meta.url))

export class Devices {
  readonly #started: { child: ChildProcess | null; dir: string }[] = []

  async start(name: string): Promise<Device> {
    if (!existsSync(program)) throw new Error('Build first: npm run build')
    const dir = await mkdtemp(join(tmpdir(), 'quire-e2e-'))
    const started: { child: ChildProcess | null; dir: string } = { child: null, dir }
    this.#started.push(started)
    let ready = await launch(started, name, 0)
    const port = () => Number(new URL(ready.api).port)
    return {
      name,
      dir,
      get open() {
        return ready.open
      },
      get peer() {
        return ready.peer
      },
      status: async () => {
        const token = new URL(ready.open).hash.replace('#token=', '')
        const response = await fetch(`${ready.api}/v1/status`, {
          headers: { authorization: `Bearer ${token}` },
        })
        return (await response.json()) as DeviceStatus
      },
      kill: async () => {
        await end(started, 'SIGKILL')
      },
      start: async () => {
        ready = await launch(started, name, port())
      },
    }
  }

  async end(): Promise<void> {
    await Promise.all(
      this.#started.map(async (started) => {
        await end(started, 'SIGKILL')
        await rm(started.dir, { recursive: true, force: true })
      }),
    )
  }
}

interface Ready {
  readonly api: string
  readonly peer: string
  readonly open: string
}

async function launch(
  started: { child: ChildProcess | null; dir: string },
  name: string,
  port: number,
) {
  const networkArgs = ['--peer-host', '127.0.0.1', '--no-discovery']
  const args = [program, '--data-dir', started.dir, '--name', name, ...networkArgs]
  if (port !== 0) args.push('--api-port', String(port))
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] })
  started.child = child
  let output = ''
  child.stderr?.on('data', (data) => {
    output += String(data)
  })
  for await (const line of createInterface({ input: child.stdout! })) {
    if (line.startsWith('{')) return JSON.parse(line) as Ready
  }
  throw new Error(`${name} did not start: ${output}`)
}

async function end(started: { child: ChildProcess | null }, signal: NodeJS.Signals): Promise<void> {
  const child = started.child
  started.child = null
  if (child === null || child.exitCode !== null) return
  const exited = once(child, 'exit')
  child.kill(signal)
  await exited
}
