/** What files cost those who do something else meanwhile: who types, and who starts a device. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { type Browser, chromium } from '@playwright/test'
import { findChromium } from '../e2e/support/chromium.ts'
import { HeadlessDevice, type StatusBody, startGroup, until } from '../support/headless-device.ts'
import { rounded } from './editing/stats.ts'
import { keysAcross } from './keystroke.ts'
import { inTurns } from './speed/turns.ts'

const mebibyte = 1024 * 1024
const filmBytes = 1536 * mebibyte
const videoChunkBytes = mebibyte / 4
const pictures = 10_000
const notes = 10_000
const atOnce = 32
const snapshotEntries = 5_000
const starts = 61

export async function benchAttachments(print: (line: object) => void): Promise<void> {
  await whileTyping(print)
  await atAStart(print)
}

/** In turns: the p99 of one turn is its third worst key, which one hiccup of the machine decides. */
async function whileTyping(print: (line: object) => void): Promise<void> {
  const group = await startGroup(['Laptop', 'Desktop'])
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] })
  const from = group.device(0)
  const to = group.device(1)
  try {
    const before = (await clusterOf(from)).term
    const variants = {
      quiet: () => keysAcross(browser, from, to),
      transfer: () => inATransfer(browser, from, to),
    }
    await variants.quiet() // The compiler warms up.
    const { quiet, transfer } = await inTurns(variants, async (type) => ({ ...(await type()) }))
    const timesOfQuiet = rounded(Number(transfer?.p99Ms) / Number(quiet?.p99Ms))
    const elections = (await clusterOf(from)).term - before
    print({ what: 'a key to another screen', quiet, transfer, timesOfQuiet, goal: 1.5, elections })
  } finally {
    await browser.close()
    await group.close()
  }
}

async function inATransfer(browser: Browser, from: HeadlessDevice, to: HeadlessDevice) {
  await put(from, 'film.bin', film())
  await until('the film to be on its way', async () => (await arrived(to)) === false)
  const stats = await keysAcross(browser, from, to)
  if (await arrived(to)) throw new Error('the film arrived before the last key')
  await until('the film to arrive', async () => (await arrived(to)) === true)
  await from.call('DELETE', '/v1/files/film.bin?purge=true')
  await wait(5_000) // until the file system has freed it
  return stats
}

async function* film(): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < filmBytes; at += videoChunkBytes) {
    yield Buffer.alloc(videoChunkBytes, `${at} `)
  }
}

async function put(device: HeadlessDevice, path: string, body: unknown): Promise<void> {
  const { api, token } = device.apiFile()
  const headers = { authorization: `Bearer ${token}` }
  const init = { method: 'PUT', headers, body, duplex: 'half' } as unknown as RequestInit
  const { status } = await fetch(`${api}/v1/files/${path}`, init)
  if (status !== 201 && status !== 202) throw new Error(`${path} was not taken: ${status}`)
}

async function arrived(device: HeadlessDevice): Promise<boolean | undefined> {
  const { body } = await device.call<{ files: { here: boolean }[] }>('GET', '/v1/files')
  return body.files[0]?.here
}

async function clusterOf(device: HeadlessDevice) {
  return (await device.call<StatusBody>('GET', '/v1/status')).body.cluster
}

/** Two devices with the same notes, one of them with pictures, started in turns. */
async function atAStart(print: (line: object) => void): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'quire-bench-'))
  const plain = new HeadlessDevice('Plain', join(folder, 'plain'))
  const full = new HeadlessDevice('Full', join(folder, 'full'))
  try {
    for (const device of [plain, full]) {
      await device.start()
      await inParallel(notes, async (n) => {
        await device.call('POST', '/v1/notes', {
          body: `Note ${n}\n\n${'Some words. '.repeat(50)}`,
        })
      })
    }
    await inParallel(pictures, (n) => put(full, `${n}.png`, `the picture ${n}`))
    await upToASnapshot(full, 0)
    await upToASnapshot(plain, (await clusterOf(full)).appliedIndex - snapshotEntries / 2)
    for (const device of [plain, full]) await device.end('SIGTERM')
    const times = { plain: [] as number[], full: [] as number[] }
    for (let turn = 0; turn < starts; turn++) {
      times.plain.push(await startMs(plain))
      times.full.push(await startMs(full))
    }
    const plainMs = median(times.plain)
    const fullMs = median(times.full)
    const ofPlain = rounded(fullMs / plainMs)
    print({ what: 'a start', pictures, plainMs, fullMs, ofPlain, goal: 1.05 })
  } finally {
    await Promise.all([plain, full].map((device) => device.end('SIGKILL')))
    rmSync(folder, { recursive: true, force: true })
  }
}

/**
 * A start reads the log and applies what follows the snapshot, whatever kind of command it is. So both devices get logs of about
 * the same length that end with a snapshot: notes are pinned and unpinned up to the first one after `index`.
 */
async function upToASnapshot(device: HeadlessDevice, index: number): Promise<void> {
  const newest = () => readdirSync(join(device.dataDir, 'snap')).sort().at(-1) ?? ''
  const after = Math.max(index, (await clusterOf(device)).appliedIndex)
  const { body } = await device.call<{ notes: { id: string }[] }>('GET', '/v1/notes?limit=4')
  const pinInTurns = async ({ id }: { id: string }): Promise<void> => {
    for (let turn = 0; Number.parseInt(newest(), 10) < after; turn++) {
      await device.call('PATCH', `/v1/notes/${id}`, { pinned: turn % 2 === 0 })
    }
  }
  await Promise.all(body.notes.map(pinInTurns))
  await until('the snapshot to be written', async () => !newest().endsWith('.tmp'))
}

/** Until the notes can be asked for. */
async function startMs(device: HeadlessDevice): Promise<number> {
  const begun = performance.now()
  await device.start()
  await device.call('GET', '/v1/notes?limit=1')
  const ms = performance.now() - begun
  await device.end('SIGTERM') // or its checks in the background would slow the start of the other
  return ms
}

async function inParallel(count: number, action: (n: number) => Promise<void>): Promise<void> {
  let next = 0
  const worker = async (): Promise<void> => {
    while (next < count) await action(next++)
  }
  await Promise.all(Array.from({ length: atOnce }, worker))
}

function median(times: readonly number[]): number {
  return rounded([...times].sort((a, b) => a - b)[Math.floor(times.length / 2)] ?? Number.NaN)
}
