/**
 * What grows with the number of notes: one device, notes of 2 KB, asked through the API. Each build imports each size once.
 * Then all of these devices, and an empty one of each build, are restarted in turns. `--part restart` measures only restarts.
 */
import { existsSync, readdirSync, statSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { HeadlessDevice } from '../support/headless-device.ts'
import { rounded, statsOf } from './editing/stats.ts'
import { importCost, restMs, secondImport } from './speed/import-cost.ts'
import { measureRestarts, restartCost } from './speed/restarts.ts'
import { rowsOf, tableOf } from './speed/scale-table.ts'
import { builds, chosenParts, forEachOf, inTurns, type Named, noteCounts } from './speed/turns.ts'
import { cpuMsOf, peakMiB, quiet, residentMiB } from './speed/usage.ts'
import { stateStored, vaultFiles, vaultZip } from './speed/vault.ts'

const noteLength = 2_000
const settlingMs = 30_000
const searches = 15
const commonWord = 'function'
const absentWord = 'marmalade'
/** Each is sought once, so no pattern is compiled yet. */
const newWords =
  'options callback returned values browser modules parsing streams errors license testing plugins version request defaults'
/** For the first hits with their excerpts, as the window lists them. The queries of a list take turns. */
const rankedQueries = {
  rankedCommon: [commonWord],
  rankedShort: ['co'],
  rankedTitles: ['note'],
  rankedSeveral: ['install the package'],
  rankedRare: ['résumé'],
  rankedNew: newWords.split(' '),
}

export async function benchScale(print: (line: object) => void): Promise<void> {
  const [measure] = chosenParts({ table: measureTable, restart: measureRestarts })
  await measure?.(print)
}

async function measureTable(print: (line: object) => void): Promise<void> {
  const sizes = [0, ...noteCounts([5_000, 50_000])]
  const folder = await mkdtemp(join(tmpdir(), 'quire-bench-scale-'))
  const devices: Record<string, HeadlessDevice> = {}
  try {
    const imports: Record<string, Named<number>> = {}
    for (const notes of sizes) {
      const zip = notes > 0 ? vaultZip(vaultFiles(notes, noteLength)) : null
      for (const [build, host] of Object.entries(builds())) {
        const name = `${build} ${notes}`
        const device = new HeadlessDevice('Bench', join(folder, name), [], host)
        devices[name] = device
        await device.start()
        if (zip !== null) imports[name] = await imported(device, zip, notes)
        await device.end('SIGTERM')
      }
    }
    const restarts = await inTurns(devices, restarted)
    const rows = rowsOf(Object.keys(builds()), sizes, (build, notes) => ({
      ...imports[`${build} ${notes}`],
      ...restarts[`${build} ${notes}`],
    }))
    for (const { figure, values, ratios } of rows) print({ figure, ...values, ...ratios })
    console.error(tableOf(rows, sizes))
  } finally {
    await forEachOf(devices, (device) => device.end('SIGKILL'))
    await rm(folder, { recursive: true, force: true })
  }
}

async function imported(device: HeadlessDevice, zip: Buffer, notes: number) {
  const { seconds, cpuMs, togetherMiB } = await importCost(device, zip, notes)
  const answeredAt = performance.now()
  const importMiB = residentMiB(device.pid)
  await wait(settlingMs)
  const early = {
    importSeconds: seconds,
    importCpuSeconds: cpuMs / 1_000,
    togetherMiB,
    importMiB,
    settledMiB: residentMiB(device.pid),
    commonMs: (await searched(device, commonWord)).medianMs,
    absentMs: (await searched(device, absentWord)).medianMs,
  }
  await indexed(device)
  await stateStored(device, notes)
  await quiet([device.pid], restMs)
  return {
    ...early,
    backgroundSeconds: (performance.now() - answeredAt - restMs) / 1_000,
    importPeakMiB: peakMiB(device.pid),
    ...(await secondImport(device, zip, notes)),
  }
}

/** On a busy machine, a device that is still indexing can seem at rest. */
async function indexed(device: HeadlessDevice): Promise<void> {
  while ((await device.call('GET', '/v1/status')).body.unindexedNotes > 0) await wait(1_000)
}

async function restarted(device: HeadlessDevice) {
  const restart = await restartCost(device)
  const common = await searched(device, commonWord)
  const absent = await searched(device, absentWord)
  const searchedMiB = residentMiB(device.pid)
  const ranked = await rankedSearches(device)
  await device.end('SIGTERM')
  return {
    ...restart,
    ...ranked,
    searchedMiB,
    cacheMiB: cacheMiB(device),
    firstSearchMs: common.firstMs,
    restartedCommonMs: common.medianMs,
    restartedAbsentMs: absent.medianMs,
  }
}

async function searched(device: HeadlessDevice, word: string) {
  const times: number[] = []
  while (times.length < searches) {
    const begun = performance.now()
    const hits = await listed(device, `&query=${word}`)
    times.push(performance.now() - begun)
    if (word === absentWord && hits > 0) throw new Error(`${absentWord} is in the notes`)
  }
  return { firstMs: rounded(times[0] ?? Number.NaN), medianMs: statsOf(times).p50Ms }
}

/** A build without `sort=best` is asked for its usual order, and one without `forms` for the typed words alone. */
async function rankedSearches(device: HeadlessDevice): Promise<Named<number>> {
  let path = '/v1/search?limit=50'
  for (const option of ['&sort=best', '&forms=true'])
    if ((await device.call('GET', path + option)).status === 200) path += option
  const figures: Record<string, number> = {}
  for (const [name, queries] of Object.entries(rankedQueries)) {
    const times: number[] = []
    const cpuBefore = cpuMsOf([device.pid])
    while (times.length < searches) {
      const query = queries[times.length % queries.length] ?? ''
      const begun = performance.now()
      const answer = await device.call('GET', `${path}&query=${encodeURIComponent(query)}`)
      if (answer.status !== 200) throw new Error(`a search for ${query}: ${answer.status}`)
      times.push(performance.now() - begun)
    }
    figures[`${name}Ms`] = statsOf(times).p50Ms
    figures[`${name}CpuMs`] = (cpuMsOf([device.pid]) - cpuBefore) / searches
  }
  return figures
}

/** The cache's form in memory is that of its files. */
function cacheMiB({ dataDir }: HeadlessDevice): number {
  const folder = join(dataDir, 'notes/derived')
  const names = existsSync(folder) ? readdirSync(folder) : []
  return names.reduce((sum, name) => sum + statSync(join(folder, name)).size, 0) / 2 ** 20
}

/** The number of notes on the first page. */
async function listed(device: HeadlessDevice, query: string): Promise<number> {
  const path = `/v1/notes?limit=50${query}`
  const { status, body } = await device.call<{ notes: unknown[] }>('GET', path)
  if (status !== 200) throw new Error(`GET ${path}: ${status} ${JSON.stringify(body)}`)
  return body.notes.length
}
