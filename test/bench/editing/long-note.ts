import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { liveMs } from '../../../src-main/core/notes/documents/group-contact.ts'
import {
  type DeviceHost,
  type HeadlessDevice,
  type StatusBody,
  startGroup,
  until,
} from '../../support/headless-device.ts'
import { importVault, vaultZip } from '../speed/vault.ts'

export interface LongNote {
  /** The longest wait of another call on either device during each step, in ms. */
  readonly waits: Readonly<Record<string, number>>
  readonly logs: string
}

/** A long note is created on one of two devices, edited, rewritten, merged and imported, while `measure` asks both for their status. */
export async function longNote(
  bytes: number,
  host?: DeviceHost,
  measure = longestWait,
): Promise<LongNote> {
  const { devices, device, close } = await startGroup(['Laptop', 'Desktop'], host)
  const id = '1'.repeat(32)
  const path = `/v1/notes/${id}`
  const arrived = async () => {
    await until('both devices to have it', async () => {
      const all = await Promise.all(devices.map((one) => one.call<StatusBody>('GET', '/v1/status')))
      const indexes = new Set(all.map(({ body }) => body.cluster.appliedIndex))
      return indexes.size === 1 && all.every(({ body }) => body.outbox.pending === 0)
    })
    await wait(2_000) // The history is written a second later.
  }
  const write = async (method: string, to: string, fields: object, at = 0) => {
    const { status } = await device(at).call(method, `${to}?wait=60000`, fields)
    if (status > 201) throw new Error(`${method} ${to}: ${status}`)
    await arrived()
  }
  const importNote = async (text: string) => {
    await importVault(device(0), vaultZip([Buffer.from(text)]), 1)
    await arrived()
  }
  const first = textOf('first', bytes)
  const other = textOf('other', bytes)
  const edited = (text: string, line: number) => text.replace(`Line ${line} `, `Row ${line} `)
  const last = edited(edited(other, 7), 9).replaceAll(/(?<=[258]) of the/g, ' in our')
  const steps = {
    createdMs: () => write('POST', '/v1/notes', { id, body: first }),
    editedMs: () => write('PUT', path, { body: edited(first, 7) }),
    rewrittenMs: () => write('PUT', path, { body: other }),
    mergedMs: async () => {
      await write('PUT', path, { body: edited(other, 7) }, 1)
      await wait(liveMs)
      await write('PUT', path, { baseRev: 3, body: edited(other, 9) })
    },
    // Nearly as many sections as a change set may have.
    scatteredMs: () => write('PUT', path, { body: last }),
    importedMs: () => importNote(first),
    importedAgainMs: () => importNote(edited(first, 7)),
    storedMs: async () => {
      const isStored = ({ dataDir }: HeadlessDevice) =>
        existsSync(join(dataDir, `notes/${id}.json`))
      await until('its files to be written', async () => devices.every(isStored))
    },
  }
  try {
    const waits: Record<string, number> = {}
    for (const [name, step] of Object.entries(steps)) waits[name] = await measure(devices, step)
    for (const each of devices) {
      const { body } = await each.call<{ body: string }>('GET', path)
      if (body.body !== last) throw new Error(`it reads otherwise on ${each.name}`)
    }
    const logs = devices.map(({ dataDir }) => readFileSync(join(dataDir, 'logs/quire.log'), 'utf8'))
    return { waits, logs: logs.join('') }
  } finally {
    await close()
  }
}

function textOf(word: string, bytes: number): string {
  const line = (at: number) => `Line ${at} of the ${word} text says “café”, as people do.`
  const length = Math.floor(bytes / (Buffer.byteLength(line(100_000)) + 1))
  return Array.from({ length }, (_, at) => line(at)).join('\n')
}

/** In a thread of its own, because this one is busy with the long text too. */
const pollerSource = `
  const { parentPort, workerData } = require('node:worker_threads')
  const ask = ({ api, token }) => new Promise((done) => {
    const headers = { authorization: 'Bearer ' + token }
    require('node:http').get(api + '/v1/status', { headers }, (answer) => answer.resume().on('end', done))
  })
  let longest = 0
  parentPort.on('message', () => parentPort.postMessage(longest))
  Promise.all(workerData.map(ask)).then(() => {
    parentPort.postMessage(0)
    workerData.forEach(async (device) => {
      for (;;) {
        const began = performance.now()
        await ask(device)
        longest = Math.max(longest, performance.now() - began)
        await new Promise((resume) => setTimeout(resume, 10))
      }
    })
  })`

async function longestWait(
  devices: readonly HeadlessDevice[],
  step: () => Promise<void>,
): Promise<number> {
  const poller = new Worker(pollerSource, {
    eval: true,
    workerData: devices.map((each) => each.apiFile()),
  })
  try {
    await once(poller, 'message')
    await step()
    poller.postMessage(null)
    const [longest] = await once(poller, 'message')
    return Math.round(longest)
  } finally {
    await poller.terminate()
  }
}
