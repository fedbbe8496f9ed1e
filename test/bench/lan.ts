/**
 * Devices that meet, join, lose their leader and quit: real processes on loopback, fsync on. And what the network alone
 * takes for a snapshot, against a bare TLS WebSocket with the same bytes in the same process.
 */
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { WebSocket, WebSocketServer } from 'ws'
import { ZipFile } from 'yazl'
import { byteReader, pattern, snapshotMessage } from '../network/transport/byte-snapshot.ts'
import { credentialFor } from '../network/transport/examples.ts'
import { ManualClock } from '../network/transport/manual-clock.ts'
import { closeAll, device as networkDevice, start } from '../network/transport/network-scene.ts'
import {
  type Group,
  HeadlessDevice,
  leaderOf,
  pair,
  type StatusBody,
  startGroup,
  until,
} from '../support/headless-device.ts'

const notes = 10_000
const noteBytes = 2_300
const snapshotBytes = notes * noteBytes
const pairings = 5
const failovers = 9
const bareRounds = 5
const messageBytes = 256 * 1024

type Print = (line: object) => void

export async function benchLan(print: Print): Promise<void> {
  await transfer(print)
  await joining(print)
  await failing(print)
}

function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b)
  return Math.round((sorted[Math.floor(sorted.length / 2)] ?? Number.NaN) * 10) / 10
}

async function timed(doing: () => Promise<unknown>): Promise<number> {
  const begun = performance.now()
  await doing()
  return performance.now() - begun
}

// ---- the network alone ----------------------------------------------------------------------------------------------

async function transfer(print: Print): Promise<void> {
  const bytes = pattern(snapshotBytes)
  const ours: number[] = []
  const bare: number[] = []
  for (let round = 0; round < bareRounds; round++) {
    bare.push(await bareMs(bytes))
    ours.push(await oursMs(bytes))
  }
  const ratio = median(bare) / median(ours)
  print({
    what: 'a snapshot from device to device, network only',
    bytes: snapshotBytes,
    ms: median(ours),
    bareMs: median(bare),
    ofBare: Math.round(ratio * 100) / 100,
    goal: 0.5,
  })
}

async function oursMs(bytes: Uint8Array): Promise<number> {
  const clock = new ManualClock()
  const from = await networkDevice('1', { clock })
  const to = await networkDevice('2', { clock })
  await start(from, to)
  const { reader } = byteReader(bytes)
  const ms = await timed(
    () =>
      new Promise<void>((settle, reject) => {
        from.network.sendSnapshot(snapshotMessage('1', '2'), reader, (arrived) =>
          arrived ? settle() : reject(new Error('it did not arrive')),
        )
      }),
  )
  await closeAll()
  return ms
}

/** Both ends, nothing but the bytes, and a word when they are there. */
async function bareMs(bytes: Uint8Array): Promise<number> {
  const { keyPem: key, certificatePem: cert } = credentialFor('1')
  const server = createServer({ key, cert, minVersion: 'TLSv1.3' }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const sockets = new WebSocketServer({ server, perMessageDeflate: false })
  sockets.on('connection', (socket) => {
    let received = 0
    socket.on('message', (data: Buffer) => {
      received += data.length
      if (received === bytes.length) socket.send('done')
    })
  })
  const { port } = server.address() as AddressInfo
  const options = { rejectUnauthorized: false, perMessageDeflate: false }
  const socket = new WebSocket(`wss://127.0.0.1:${port}`, options)
  await once(socket, 'open')
  const ms = await timed(async () => {
    for (let at = 0; at < bytes.length; at += messageBytes) {
      socket.send(bytes.subarray(at, at + messageBytes))
    }
    await once(socket, 'message')
  })
  socket.terminate()
  sockets.close()
  server.close()
  return ms
}

// ---- whole devices --------------------------------------------------------------------------------------------------

async function joining(print: Print): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'quire-bench-'))
  const device = (name: string) => new HeadlessDevice(name, join(folder, name))
  const joiners = Array.from({ length: pairings }, (_, at) => device(`newcomer ${at}`))
  const member = device('member')
  const full = device('full')
  const last = device('last')
  const devices = [member, full, last, ...joiners]
  try {
    await Promise.all(devices.map((one) => one.start()))
    const times: number[] = []
    for (const joiner of joiners) {
      const opened = await joiner.call('POST', '/v1/pairing')
      times.push(await timed(() => member.call('POST', '/v1/devices', opened.body)))
      await until('it to run as a member', () => holds(joiner, 0))
    }
    print({ what: 'from the code to a member', p50ms: median(times), goal: 2_000 })
    await fill(full)
    print(await completing(full, last))
  } finally {
    await Promise.all(devices.map((one) => one.end('SIGKILL')))
    rmSync(folder, { recursive: true, force: true })
  }
}

async function holds(device: HeadlessDevice, count: number): Promise<boolean> {
  const { body } = await device.call<{ notes: unknown[] }>('GET', '/v1/notes?limit=10000')
  return body.notes.length >= count
}

async function fill(device: HeadlessDevice): Promise<void> {
  const zip = new ZipFile()
  for (let at = 0; at < notes; at++) {
    const text = `# Note ${at}\n\n${`${at} words `.repeat(noteBytes)}`.slice(0, noteBytes)
    zip.addBuffer(Buffer.from(text), `${at}.md`)
  }
  zip.end()
  const parts: Buffer[] = []
  for await (const part of zip.outputStream) parts.push(part as Buffer)
  const authorization = `Bearer ${device.apiFile().token}`
  await device.call('POST', '/v1/import', undefined, {
    body: new Uint8Array(Buffer.concat(parts)),
    headers: { authorization, 'content-type': 'application/zip' },
  })
  const isDone = async () => {
    const { body } = await device.call<StatusBody>('GET', '/v1/status')
    return body.outbox.pending === 0 && (await holds(device, notes))
  }
  await until('all notes to be in', isDone, 120_000)
}

async function completing(member: HeadlessDevice, joiner: HeadlessDevice): Promise<object> {
  const ms = await timed(async () => {
    await pair(member, joiner)
    await until('all notes to be there', () => holds(joiner, notes), 60_000)
  })
  return {
    what: 'a new device complete, from the code on',
    notes,
    bytes: snapshotBytes,
    seconds: Math.round(ms / 10) / 100,
    goal: 5,
  }
}

async function failing(print: Print): Promise<void> {
  const group = await startGroup(['A', 'B', 'C'])
  try {
    for (const [what, signal, goal] of [
      ['writes flow again after the leader was killed', 'SIGKILL', 1_500],
      ['writes flow again after the leader quit', 'SIGTERM', 200],
    ] as const) {
      const times: number[] = []
      for (let round = 0; round < failovers; round++) times.push(await withoutLeader(group, signal))
      print({ what, p50ms: median(times), worstMs: Math.round(Math.max(...times)), goal })
    }
  } finally {
    await group.close()
  }
}

async function withoutLeader(group: Group, signal: 'SIGKILL' | 'SIGTERM'): Promise<number> {
  const leader = await leaderOf(group.devices)
  const writer = group.devices.find((device) => device !== leader) ?? leader
  const write = async () => {
    const written = await writer.call('POST', '/v1/notes?wait=20000', { body: 'who leads?' })
    if (written.status !== 201) throw new Error(`a write: ${written.status}`)
  }
  await write()
  leader.signal(signal)
  const ms = await timed(write)
  await leader.end(signal)
  await leader.start()
  await until('all to be back', async () => {
    const statuses = await Promise.all(
      group.devices.map((one) => one.call<StatusBody>('GET', '/v1/status')),
    )
    return statuses.every(({ body }) => body.members.every(({ online }) => online === true))
  })
  return ms
}
