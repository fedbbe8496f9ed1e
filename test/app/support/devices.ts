import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  type Device,
  type DeviceOptions,
  openDevice,
} from '../../../src-main/app/device/open-device.ts'
import type { Written } from '../../../src-main/core/notes/writes/write-requests.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { startReader } from '../../support/built-reader.ts'

/** Only what hangs takes so long: on a busy machine everything may take many times its usual time. */
const patienceMs = 240_000
/** A long wait is polled less often: with several devices in one process, the polling itself slows them down. */
const pollMsMin = 5
const pollMsMax = 50
/** Elections and handovers take less waiting than with the app's tick. The tests of real processes keep that one. */
const tickMs = 40

/** Polls until there is a result. On a timeout, fails with the last value seen. */
export async function until<T>(
  what: string,
  check: () => Promise<T | null | undefined | false> | T | null | undefined | false,
): Promise<T> {
  const start = performance.now()
  for (;;) {
    const seen = await check()
    if (seen !== null && seen !== undefined && seen !== false) return seen
    const waitedMs = performance.now() - start
    if (waitedMs > patienceMs) throw new Error(`not in time: ${what}`)
    const pollMs = Math.min(pollMsMin + waitedMs / 20, pollMsMax)
    await new Promise((resume) => setTimeout(resume, pollMs))
  }
}

export function value<T, E>(outcome: Outcome<T, E>): T {
  if (!outcome.ok) throw new Error(`refused: ${JSON.stringify(outcome.error)}`)
  return outcome.value
}

export function errorOf<T, E>(outcome: Outcome<T, E>): E {
  if (outcome.ok) throw new Error(`not refused: ${JSON.stringify(outcome.value)}`)
  return outcome.error
}

export const wait = { ms: patienceMs } as const

/** The rev and index of a write that is expected to be committed. */
export function applied(outcome: Outcome<Written, unknown>): { id: string; rev: number } {
  const written = value(outcome)
  if (written.state !== 'applied') throw new Error('saved, and not applied in time')
  return written
}

/** The devices of one test, each in its own directory. All are closed and deleted afterwards. */
export class Household {
  readonly #open = new Set<Device>()
  readonly #dirs: string[] = []

  async newDir(): Promise<string> {
    const dir = await mkdtemp(join(tmpdir(), 'quire-app-'))
    this.#dirs.push(dir)
    return dir
  }

  async start(name: string, dataDir?: string, more: Partial<DeviceOptions> = {}): Promise<Device> {
    const dir = dataDir ?? (await this.newDir())
    const listen = { host: '127.0.0.1', port: 0 }
    const opened = await openDevice({
      dataDir: dir,
      defaultName: name,
      listen,
      discovery: false,
      tickMs,
      startProcess: startReader,
      ...more,
    })
    const device = value(opened)
    this.#open.add(device)
    return device
  }

  async stop(device: Device): Promise<void> {
    this.#open.delete(device)
    await device.close()
  }

  /** Pairs by code, as two people would. */
  async pair(member: Device, joiner: Device, bring = false): Promise<string> {
    const { code, address } = value(await joiner.pairing.open())
    const request = { ref: null, address, code: code ?? '', bring }
    const added = await member.pairing.add(request)
    // The error alone does not say why the other device stayed silent.
    if (!added.ok && added.error.kind === 'not-now') console.error(await this.#logs())
    const { deviceId } = value(added)
    await until('the newcomer has joined', () => joiner.id === deviceId)
    return deviceId
  }

  /** The end of each device's log. */
  async #logs(): Promise<string> {
    const ends: string[] = []
    for (const folder of this.#dirs.map((dir) => join(dir, 'logs'))) {
      for (const name of await readdir(folder).catch(() => []))
        ends.push(`${folder}:\n${(await readFile(join(folder, name), 'utf8')).slice(-6_000)}`)
    }
    return ends.join('\n')
  }

  /** So many devices in one group, all voters as far as they should be. */
  async group(...names: string[]): Promise<Device[]> {
    const devices: Device[] = []
    for (const name of names) {
      const device = await this.start(name)
      const first = devices[0]
      if (first !== undefined) await this.pair(first, device)
      devices.push(device)
      if (devices.length > 1) await this.settled(devices)
    }
    return devices
  }

  /** Everybody agrees on the leader, votes if it should, is known to be here, and has applied what was committed by then. */
  async settled(devices: readonly Device[]): Promise<Status[]> {
    let committed: number | undefined
    return until('the group is settled', async () => {
      const all = await Promise.all(devices.map((device) => device.status()))
      const leader = all[0]?.cluster.leaderId
      const isSettled = all.every(
        ({ cluster, members }) =>
          cluster.leaderId !== null &&
          cluster.leaderId === leader &&
          members.filter(({ removed }) => !removed).length === devices.length &&
          members.every(({ online, removed }) => removed || online === true) &&
          members.filter(({ role, removed }) => role === 'voter' && !removed).length ===
            Math.min(devices.length, 3),
      )
      if (!isSettled) return null
      // A follower learns of a commit after the writer has its answer.
      const index = committed ?? Math.max(...all.map(({ cluster }) => cluster.commitIndex))
      committed = index
      return all.every(({ cluster }) => cluster.appliedIndex >= index) ? all : null
    })
  }

  async close(): Promise<void> {
    await Promise.all([...this.#open].map((device) => device.close()))
    // The log's last line may still be on its way into a directory that is being removed.
    const removeOptions = { recursive: true, force: true, maxRetries: 5 }
    await Promise.all(this.#dirs.map((dir) => rm(dir, removeOptions)))
  }
}

export async function textOf(device: Device, id: string): Promise<string | null> {
  const read = await device.notes.read(id, { linearizable: false })
  return read.ok && read.value.pending === 0 ? read.value.body : null
}

/** For after a request that resolves when its edits are only saved, as a rename does. */
export function committedText(device: Device, id: string): Promise<string> {
  return until('the note’s edits are committed', () => textOf(device, id))
}
