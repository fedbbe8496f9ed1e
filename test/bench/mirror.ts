/** A mirror of 2,000 and 20,000 notes of 2 KB: what its device costs at rest, and how soon it has an edit that was made in the folder. */
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { fillDirectory, noteIdAt } from '../support/filled-directory.ts'
import { type DeviceHost, HeadlessDevice, until } from '../support/headless-device.ts'
import { rounded } from './editing/stats.ts'
import { builds, forEachOf, inTurns, noteCounts, withRatios } from './speed/turns.ts'
import { cpuMsOf, meter, quiet } from './speed/usage.ts'

/** After the start. It is past the garbage collection at 50 s, and the count ends before the next. */
const restFromMs = 60_000
/** Two polls of a large folder. */
const countedMs = 30_000

interface Mirrored {
  readonly device: HeadlessDevice
  readonly folder: string
}

/** Both sizes side by side, because most of the time is waiting. */
export async function benchMirror(print: (line: object) => void): Promise<void> {
  // Writing a mirror syncs three times for each note, so the data folders are in memory. The measured mirrors are on the disk.
  const dirs = {
    memory: mkdtempSync('/dev/shm/quire-bench-'),
    disk: mkdtempSync(join(tmpdir(), 'quire-bench-')),
  }
  const devices: HeadlessDevice[] = []
  const start = async (name: string, folder: string, host: DeviceHost): Promise<Mirrored> => {
    const device = new HeadlessDevice('Bench', join(dirs.memory, name), ['--mirror', folder], host)
    devices.push(device)
    await device.start()
    await until('the mirror', () => isUpToDate(device), 3_600_000)
    return { device, folder }
  }
  const prepare = async (notes: number): Promise<void> => {
    const dataDir = join(dirs.memory, `${notes}`)
    await fillDirectory(dataDir, { notes, entries: notes, charsPerNote: 2_000 })
    // The oldest build writes what all can read.
    const { device } = await start(`${notes}`, `${dataDir}-mirror`, Object.values(builds()).at(-1))
    await device.end('SIGTERM')
    for (const name of Object.keys(builds())) {
      execFileSync('cp', ['-a', dataDir, `${dataDir} ${name}`])
      execFileSync('cp', ['-a', `${dataDir}-mirror`, join(dirs.disk, `${notes} ${name}`)])
    }
  }
  const startAll = async (notes: number): Promise<Record<string, Mirrored>> => {
    const starting = Object.entries(builds()).map(async ([name, host]) => {
      const copy = `${notes} ${name}`
      return [name, await start(copy, join(dirs.disk, copy), host)]
    })
    return Object.fromEntries(await Promise.all(starting))
  }
  try {
    const sizes = noteCounts([2_000, 20_000])
    await Promise.all(sizes.map(prepare))
    const [all] = await Promise.all([Promise.all(sizes.map(startAll)), wait(restFromMs)])
    await quiet(all.flatMap((each) => Object.values(each).map(({ device }) => device.pid)))
    const atRest = await Promise.all(all.map(measureRest))
    for (const [at, notes] of sizes.entries()) {
      print({ what: 'at rest', notes, ...atRest[at] })
      print({ what: 'an edit in the folder', notes, ...(await inTurns(all[at], measureEdit)) })
    }
  } finally {
    await Promise.all(devices.map((device) => device.end('SIGKILL')))
    for (const dir of Object.values(dirs)) rmSync(dir, { recursive: true, force: true })
  }
}

async function isUpToDate(device: HeadlessDevice): Promise<boolean> {
  await wait(500)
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
