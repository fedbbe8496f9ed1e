/** Files travel from one device to another while somebody types on the second: what is left of their rate, and how long a key takes. */
import { randomBytes } from 'node:crypto'
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { type DeviceHost, HeadlessDevice, pair, until } from '../support/headless-device.ts'
import { detours, unassignedPort } from '../support/tcp-proxy.ts'
import { createNotes, statusOf } from './alone/groups.ts'
import { statsOf } from './editing/stats.ts'
import { builds, chosenParts, inTurns, type Named } from './speed/turns.ts'
import { upload } from './syncthing/quire-pair.ts'
import { slowLink } from './syncthing/slow-link.ts'

interface Scene {
  /** Without it, the devices use loopback as it is. */
  readonly megabits?: number
  readonly files: number
  readonly fileMB: number
}

const scenes: Named<Scene> = {
  fast: { files: 1, fileMB: 300 },
  slow: { megabits: 10, files: 1, fileMB: 5 },
  photos: { megabits: 10, files: 5, fileMB: 1 },
}
const keyPauseMs = 100
const usualKeys = 20
const transferMsMax = 4_000

export async function benchTransfers(print: (line: object) => void): Promise<void> {
  for (const scene of chosenParts(scenes)) {
    const figures = await inTurns(builds(), (host) => withDevices(host, scene))
    print({ ...scene, ...figures, goals: { rateKept: 0.5, keyTimesUsual: 2 } })
  }
}

async function withDevices(host: DeviceHost, scene: Scene): Promise<Named<number>> {
  const folder = mkdtempSync(join(tmpdir(), 'quire-bench-'))
  const ports = [await unassignedPort(), await unassignedPort()]
  const link = scene.megabits === undefined ? null : await slowLink(ports, scene.megabits)
  const [from, to] = ['Laptop', 'Desktop'].map(
    (name, at) => new HeadlessDevice(name, join(folder, name), [`--peer-port=${ports[at]}`], host),
  )
  const nodeOptions = process.env.NODE_OPTIONS ?? ''
  try {
    if (link !== null) process.env.NODE_OPTIONS = [nodeOptions, ...detours(link.detours)].join(' ')
    await Promise.all([from.start(), to.start()])
    await pair(from, to)
    await until('two voters', async () => (await statusOf(to)).device.role === 'follower')
    return await measure(from, to, scene)
  } finally {
    process.env.NODE_OPTIONS = nodeOptions
    await Promise.all([from.end('SIGKILL'), to.end('SIGKILL')])
    link?.close()
    rmSync(folder, { recursive: true, force: true })
  }
}

async function measure(from: HeadlessDevice, to: HeadlessDevice, scene: Scene) {
  const bytes = randomBytes(scene.fileMB * 1_000_000)
  let sent = 0
  const send = async (): Promise<void> => {
    for (let n = 0; n < scene.files; n++)
      await upload(from, `${++sent}.bin`, bytes.fill(sent, 0, 1))
  }
  const isThere = (): boolean => bytesOn(to) === sent * bytes.length

  await send()
  const calmMBPerSecond = await rateOf(to, isThere)
  await until('the files to arrive', isThere)

  const [id] = await createNotes(to, ['Typing'])
  let times: number[] = []
  let isTyping = true
  const typing = (async () => {
    while (isTyping) {
      const begun = performance.now()
      await to.call('POST', `/v1/notes/${id}/append`, { text: 'x' })
      times.push(performance.now() - begun)
      await wait(keyPauseMs)
    }
  })()
  await until('the usual keys', () => times.length >= usualKeys)
  const usualKeyMs = statsOf(times).p50Ms
  await send()
  times = []
  const typingMBPerSecond = await rateOf(to, isThere)
  isTyping = false
  await typing
  const { p50Ms: keyMs, maxMs: keyMaxMs } = statsOf(times)
  const rateKept = typingMBPerSecond / calmMBPerSecond
  const keyTimesUsual = keyMs / usualKeyMs
  return {
    calmMBPerSecond,
    typingMBPerSecond,
    rateKept,
    usualKeyMs,
    keyMs,
    keyMaxMs,
    keyTimesUsual,
  }
}

/** In MB a second, from the next bytes that arrive until all are there or the time is up. */
async function rateOf(device: HeadlessDevice, isThere: () => boolean): Promise<number> {
  const atRest = bytesOn(device)
  await until('the first bytes', () => bytesOn(device) > atRest || isThere())
  const before = bytesOn(device)
  const begun = performance.now()
  while (!isThere() && performance.now() - begun < transferMsMax) await wait(20)
  return (bytesOn(device) - before) / (performance.now() - begun) / 1_000
}

/** In whole and in partial contents. */
function bytesOn({ dataDir }: HeadlessDevice): number {
  const dir = join(dataDir, 'files')
  if (statSync(dir, { throwIfNoEntry: false }) === undefined) return 0
  return readdirSync(dir, { recursive: true, encoding: 'utf8' })
    .map((name) => statSync(join(dir, name), { throwIfNoEntry: false }))
    .reduce((sum, found) => sum + (found?.isFile() ? found.size : 0), 0)
}
