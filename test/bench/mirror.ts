/** A mirror of 2,000 and 20,000 notes of 2 KB: what its device costs at rest, and how soon it has an edit that was made in the folder. */
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { fillDirectory, noteIdAt } from '../support/filled-directory.ts'
import { type DeviceHost, HeadlessDevice, until } from '../support/headless-device.ts'
import { rounded } from './editing/stats.ts'
import { builds, forEachOf, inTurns, noteCounts, withRatios } from './speed/turns.ts'
import { cpuMsOf, meter, quiet } from './speed/usage.ts'

/** A device collects its garbage up to this long after its start, and up to `settlingMs` after other work. */
const startingMs = 110_000
const settlingMs = 60_000
/** Two polls of a large folder. */
const countedMs = 30_000

interface Mirrored {
  readonly device: HeadlessDevice
  readonly folder: string
}

/** All sizes and builds side by side, because most of the time is waiting. */
export async function benchMirror(print: (line: object) => void): Promise<void> {
  // In memory, because writing a mirror syncs three times for each note.
  const dir = mkdtempSync('/dev/shm/quire-bench-')
  const devices: HeadlessDevice[] = []
  const start = async (filled: string, name: string, host: DeviceHost): Promise<Mirrored> => {
    const dataDir = `${filled} ${name}`
    const folder = `${dataDir} mirror`
    execFileSync('cp', ['-a', filled, dataDir])
    const device = new HeadlessDevice('Bench', dataDir, ['--mirror', folder], host)
    devices.push(device)
    await device.start()
    const started = wait(startingMs)
    await until('the mirror', () => isUpToDate(device), 3_600_000)
    await Promise.all([started, wait(settlingMs)])
    return { device, folder }
  }
  const startAll = async (notes: number): Promise<Record<string, Mirrored>> => {
    const filled = join(dir, `${notes}`)
    await fillDirectory(filled, { notes, entries: notes, charsPerNote: 2_000 })
    const starting = Object.entries(builds()).map(async ([name, host]) => [
      name,
      await start(filled, name, host),
    ])
    return Object.fromEntries(await Promise.all(starting))
  }
  try {
    const sizes = noteCounts([2_000, 20_000])
    const all = await Promise.all(sizes.map(startAll))
    const atRest = await Promise.all(all.map(measureRest))
    for (const [at, notes] of sizes.entries()) {
      print({ what: 'at rest', notes, ...atRest[at] })
      print({ what: 'an edit in the folder', notes, ...(await inTurns(all[at], measureEdit)) })
    }
  } finally {
    await Promise.all(devices.map((device) => device.end('SIGKILL')))
    rmSync(dir, { recursive: true, force: true })
  }
}

async function isUpToDate(device: HeadlessDevice): Promise<boolean> {
  await wait(2_000)
  const { body } = await device.call<{ mirror?: { isUpToDate: boolean } }>('GET', '/v1/status')
  return body.mirror?.isUpToDate === true
}

async function measureRest(mirrors: Record<string, Mirrored>) {
  const meters = await forEachOf(mirrors, async ({ device }) => meter([device.pid]))
  await wait(countedMs)
  const figures = await forEachOf(meters, async (used) => {
    const { seconds, cpuMs } = used()
    return { cpuMsPerSecond: rounded(cpuMs / seconds) }
  })
  return withRatios(figures)
}

async function measureEdit({ device, folder }: Mirrored) {
  const word = randomUUID()
  const hasWord = async () => {
    const { body } = await device.call<{ body: string }>('GET', `/v1/notes/${noteIdAt(7)}`)
    return body.body.includes(word)
  }
  await hasWord()
  const cpuBeforeMs = cpuMsOf([device.pid])
  const begun = performance.now()
  appendFileSync(join(folder, 'Note 7.md'), `\n${word}\n`)
  while (!(await hasWord())) await wait(100)
  const figures = { ms: performance.now() - begun, cpuMs: cpuMsOf([device.pid]) - cpuBeforeMs }
  await quiet([device.pid])
  return figures
}
