import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import {
  type HeadlessDevice,
  type Place,
  startGroup,
  until,
} from '../../support/headless-device.ts'

export interface LongNote {
  /** The longest wait of another call on either device during each step, in ms. */
  readonly waits: Readonly<Record<string, number>>
  readonly logs: string
}

/** A long note is created on one of two devices, edited, and rewritten, while both are asked for their status. */
export async function longNote(bytes: number, place?: Place): Promise<LongNote> {
  const { devices, device, close } = await startGroup(['Laptop', 'Desktop'], place)
  const id = '1'.repeat(32)
  const path = `/v1/notes/${id}`
  const write = async (method: string, to: string, fields: object, rev: number) => {
    const { status } = await device(0).call(method, `${to}?wait=60000`, fields)
    if (status > 201) throw new Error(`${method} ${to}: ${status}`)
    await until('the other device to have it', async () => {
      const { body } = await device(1).call<{ notes: { rev: number }[] }>('GET', '/v1/notes')
      return body.notes[0]?.rev === rev
    })
    await wait(2_000) // The history is written a second later.
  }
  const [first, other] = [textOf('first', bytes), textOf('other', bytes)]
  const steps = {
    createdMs: () => write('POST', '/v1/notes', { id, body: first }, 1),
    editedMs: () => write('PUT', path, { body: first.replace('Line 7 ', 'Row 7 ') }, 2),
    rewrittenMs: () => write('PUT', path, { body: other }, 3),
    storedMs: async () => {
      const isStored = ({ dataDir }: HeadlessDevice) =>
        existsSync(join(dataDir, `notes/${id}.json`))
      await until('its files to be written', async () => devices.every(isStored))
    },
  }
  try {
    const waits: Record<string, number> = {}
    for (const [name, step] of Object.entries(steps)) waits[name] = await longestWait(devices, step)
    for (const each of devices) {
      const { body } = await each.call<{ body: string }>('GET', path)
      if (body.body !== other) throw new Error(`it reads otherwise on ${each.name}`)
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
const asking = `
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
  const asker = new Worker(asking, {
    eval: true,
    workerData: devices.map((each) => each.apiFile()),
  })
  try {
    await once(asker, 'message')
    await step()
    asker.postMessage(null)
    const [longest] = await once(asker, 'message')
    return Math.round(longest)
  } finally {
    await asker.terminate()
  }
}
