/** Three processes that agree to writes of 256 bytes. All are asked by the same client: JSON over HTTP. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { Agent, request } from 'node:http'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type DeviceHost, leaderOf, startGroup, until } from '../../support/headless-device.ts'

export interface Contender {
  readonly pids: readonly number[]
  /** A writer at the leader, with a note or key of its own. Each call resolves when its write is agreed to. */
  writer(): Promise<() => Promise<unknown>>
  close(): Promise<void>
}

const editBytes = 256
const agent = new Agent({ keepAlive: true, maxSockets: 128 })

export async function quire(
  host: DeviceHost,
  at: 'leader' | 'follower' = 'leader',
): Promise<Contender> {
  const { devices, close } = await startGroup(['Laptop', 'Desktop', 'NAS'], host)
  const leader = await leaderOf(devices)
  const target = at === 'leader' ? leader : (devices.find((each) => each !== leader) ?? leader)
  const { api, token } = target.apiFile()
  const writer = async () => {
    const body = 'x'.repeat(editBytes)
    const { id } = await params<{ id: string }>('POST', `${api}/v1/notes`, { body }, token)
    let baseRev = 0
    return () => {
      const changes = [[editBytes, `${++baseRev} `.padEnd(editBytes, 'x')]]
      return params('PATCH', `${api}/v1/notes/${id}`, { baseRev, changes }, token)
    }
  }
  return { pids: devices.map(({ pid }) => pid), writer, close }
}

export function hasEtcd(): boolean {
  return spawnSync('etcd', ['--version']).status === 0
}

export async function etcd(): Promise<Contender> {
  const dir = mkdtempSync(join(tmpdir(), 'quire-bench-'))
  const urls = (await freePorts(6)).map((port) => `http://127.0.0.1:${port}`)
  const clients = urls.slice(0, 3)
  const peers = urls.slice(3)
  const children = peers.map((peer, n) => {
    const args = [
      `--name=m${n}`,
      `--data-dir=${join(dir, `m${n}`)}`,
      `--listen-peer-urls=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--listen-client-urls=${clients[n]}`,
      `--advertise-client-urls=${clients[n]}`,
      `--initial-cluster=${peers.map((url, at) => `m${at}=${url}`)}`,
    ]
    return spawn('etcd', args, { stdio: 'ignore' })
  })
  let leader = ''
  await until('etcd to have a leader', async () => {
    for (const url of clients) {
      type Status = { leader: string; header: { member_id: string } }
      const status = await params<Status>('POST', `${url}/v3/maintenance/status`, {})
      if (status.leader === status.header.member_id) leader = url
    }
    return leader !== ''
  })
  return putting(`${leader}/v3/kv/put`, children, dir)
}

/** See floor.ts. */
export async function floor(): Promise<Contender> {
  const dir = mkdtempSync(join(tmpdir(), 'quire-bench-'))
  const ports = (await freePorts(3)).map(String)
  const children: ChildProcess[] = []
  for (const processPorts of [ports.slice(1, 2), ports.slice(2), ports]) {
    const args = [join(import.meta.dirname, 'floor.ts'), dir, ...processPorts]
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'ignore'] })
    children.push(child)
    await once(child.stdout, 'data')
  }
  return putting(`http://127.0.0.1:${ports[0]}/`, children, dir)
}

function putting(url: string, children: readonly ChildProcess[], dir: string): Contender {
  let keys = 0
  return {
    pids: children.flatMap(({ pid }) => pid ?? []),
    writer: async () => {
      const put = { key: btoa(String(keys++)), value: btoa('x'.repeat(editBytes)) }
      return () => params('POST', url, put)
    },
    close: async () => {
      await Promise.all(children.map((child) => child.kill('SIGKILL') && once(child, 'exit')))
      rmSync(dir, { recursive: true, force: true })
    },
  }
}

async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'))
  await Promise.all(servers.map((server) => once(server, 'listening')))
  const ports = servers.map((server) => (server.address() as AddressInfo).port)
  await Promise.all(servers.map((server) => once(server.close(), 'close')))
  return ports
}

/** As lean as Node can ask: fetch costs more than what is measured. */
function params<T>(method: string, url: string, body: unknown, token?: string): Promise<T> {
  const text = JSON.stringify(body)
  const headers = {
    ...(token && { authorization: `Bearer ${token}` }),
    'content-type': 'application/json',
    'content-length': text.length,
  }
  return new Promise((settle, reject) => {
    const sent = request(url, { method, agent, headers }, (response) => {
      let output = ''
      response.on('data', (part) => {
        output += part
      })
      response.on('end', () => {
        if (response.statusCode === 200 || response.statusCode === 201) settle(JSON.parse(output))
        else reject(new Error(`${method} ${url}: ${response.statusCode} ${output}`))
      })
    })
    sent.on('error', reject)
    sent.end(text)
  })
}
