/** Two devices with 5,000 notes of 2 KB and 500 files of 200 KB, beside two that keep the same as a folder under Syncthing. */
import { randomBytes, randomUUID } from 'node:crypto'
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { rounded, statsOf } from './editing/stats.ts'
import {
  builds,
  chosenParts,
  forEachOf,
  inTurns,
  type Named,
  noteCounts,
  timesOf,
  withRatios,
} from './speed/turns.ts'
import { meter, quiet, residentMiB } from './speed/usage.ts'
import { vaultFiles } from './speed/vault.ts'
import type { Pair } from './syncthing/pair.ts'
import { quirePair } from './syncthing/quire-pair.ts'
import { howToGetSyncthing, syncthingPair, syncthingVersion } from './syncthing/syncthing-pair.ts'

type Figures = Named<Named<number>>

interface Joined {
  readonly pairs: Named<Pair>
  readonly joins: Figures
  printRow(what: string, figure: string, target: number, figures: Figures): void
}

const [notes] = noteCounts([5_000])
const noteBytes = 2_000
const fileBytes = 200_000
const largeFileMB = 300
const editsPerTurn = 9
const editPauseMs = 100
const missedNotes = Math.min(200, notes)
const restMs = 120_000
/** The end of `restMs`, in which processor time is counted. */
const countedMs = 30_000

/** In this order, because the rest must follow the join. */
const parts = {
  join: reportJoin,
  rest: measureRest,
  edit: measureEdit,
  start: measureStart,
  file: measureFile,
}

export async function benchSyncthing(print: (line: object) => void): Promise<void> {
  const chosen = chosenParts(parts)
  const version = syncthingVersion()
  if (version === null) {
    console.error(howToGetSyncthing)
    process.exitCode = 1
    return
  }
  const collection = {
    notes: vaultFiles(notes, noteBytes),
    files: Array.from({ length: Math.ceil(notes / 10) }, () => randomBytes(fileBytes)),
  }
  print({ syncthing: version, notes, files: collection.files.length })
  const printRow: Joined['printRow'] = (what, figure, target, figures) => {
    const timesSyncthing = timesOf('syncthing', figure, figures)
    print({ what, ...figures, timesSyncthing, target })
  }
  const pairs: Record<string, Pair> = {}
  try {
    pairs.syncthing = await syncthingPair(collection)
    for (const [name, host] of Object.entries(builds()))
      pairs[name] = await quirePair(host, collection)
    await quiet(Object.values(pairs).map((pair) => pair.pids()[0]))
    const joins = await forEachOf(pairs, async (pair) => {
      const ms = await msOf(() => pair.join())
      await quiet(pair.pids())
      return { ms }
    })
    for (const measure of chosen) await measure({ pairs, joins, printRow })
  } finally {
    await forEachOf(pairs, ({ close }) => close())
  }
}

async function reportJoin({ joins, printRow }: Joined): Promise<void> {
  printRow('a new device gets everything', 'ms', 0.2, withRatios(joins))
}

/** All pairs side by side. Each figure is the mean of the two devices. */
async function measureRest({ pairs, printRow }: Joined): Promise<void> {
  await wait(restMs - countedMs)
  const meters = await forEachOf(pairs, async (pair) => meter(pair.pids()))
  await wait(countedMs)
  const times = await forEachOf(meters, async (used) => {
    const { seconds, cpuMs, wakeUps } = used()
    const perSecond = (sum: number): number => rounded(sum / seconds / 2)
    return { cpuMsPerSecond: perSecond(cpuMs), wakeUpsPerSecond: perSecond(wakeUps) }
  })
  const memory = await forEachOf(pairs, async (pair) => {
    const [firstMiB, secondMiB] = pair.pids().map((pid) => rounded(residentMiB(pid)))
    return { meanMiB: rounded((firstMiB + secondMiB) / 2), firstMiB, secondMiB }
  })
  printRow('processor time at rest', 'cpuMsPerSecond', 1, withRatios(times))
  printRow('memory at rest', 'meanMiB', 2.5, withRatios(memory))
}

async function measureEdit({ pairs, printRow }: Joined): Promise<void> {
  const figures = await inTurns(pairs, async (pair) => {
    const times: number[] = []
    for (let note = 0; note < editsPerTurn; note++) {
      await wait(editPauseMs)
      times.push(await msOf(() => pair.edit(note % notes, randomUUID())))
    }
    return { ms: statsOf(times).p50Ms }
  })
  printRow('an edit is readable on the other device', 'ms', 0.5, figures)
}

async function measureStart({ pairs, printRow }: Joined): Promise<void> {
  const changed = Array.from({ length: missedNotes }, (_, note) => note)
  const figures = await inTurns(pairs, async (pair) => {
    await pair.editWhileAway(changed, randomUUID())
    await wait(1_000)
    const ms = await msOf(() => pair.catchUp())
    await quiet(pair.pids())
    return { ms }
  })
  printRow(`a device starts, and has ${missedNotes} changed notes`, 'ms', 0.5, figures)
}

/** Each turn removes its file again, so that nobody can reuse a block of it. */
async function measureFile({ pairs, printRow }: Joined): Promise<void> {
  const dir = mkdtempSync(join(tmpdir(), 'quire-bench-'))
  const source = join(dir, 'film.bin')
  let turn = 0
  try {
    for (let at = 0; at < largeFileMB; at += 10)
      appendFileSync(source, randomBytes(10_000_000), { flush: true })
    const figures = await inTurns(pairs, async (pair) => {
      const name = `film-${turn++}.bin`
      appendFileSync(source, name) // another hash
      const used = meter(pair.pids())
      const ms = await msOf(() => pair.addFile(name, source))
      const { cpuMs } = used()
      await pair.removeFile(name)
      await quiet(pair.pids())
      return { ms, cpuMs }
    })
    printRow(`a file of ${largeFileMB} MB is on the other device`, 'ms', 1, figures)
  } finally {
    rmSync(dir, { recursive: true, force: true })
  }
}

async function msOf(work: () => Promise<void>): Promise<number> {
  const begun = performance.now()
  await work()
  return rounded(performance.now() - begun)
}
