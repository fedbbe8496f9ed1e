/** Every feature through each way that users call it, with a vault and with ten copies of it. */
import { Console } from 'node:console'
import { existsSync, readFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { HeadlessDevice } from '../support/headless-device.ts'
import { rounded } from './editing/stats.ts'
import { isNote, mostLinked, readVault, type VaultFile, zipOfCopies } from './features/copies.ts'
import { baseView, readingRows, rowsAfterStart } from './features/reading-rows.ts'
import type { Row, Subjects } from './features/row.ts'
import { apiOf, NotOffered, type Place, type Way, type Work, ways } from './features/ways.ts'
import { writingRows } from './features/writing-rows.ts'
import { chosenParts, commandLine, noteCounts, projects } from './speed/turns.ts'
import { quiet } from './speed/usage.ts'
import { stateStored } from './speed/vault.ts'

/** A slower try is not repeated. */
const repeatedMsMax = 100
/** Where user and system time stand in /proc/PID/stat, after the name. */
const ownField = 11
const childrenField = 13
const copyCounts = noteCounts([1, 10])
const featurePattern = new RegExp(process.env.QUIRE_BENCH_FEATURES ?? '')
const rows = [...readingRows, ...writingRows, ...rowsAfterStart].filter(({ feature }) =>
  featurePattern.test(feature),
)

interface Figure {
  readonly feature: string
  readonly way: string
  readonly build: string
  readonly ms: number
  readonly cpuMs: number
}

let tries = 0

export async function benchFeatures(print: (line: object) => void): Promise<void> {
  const [vault] = commandLine.values.vault ?? []
  if (vault === undefined) return print({ skipped: 'it needs --vault DIR' })
  const files = readVault(vault)
  const dir = await mkdtemp(join(tmpdir(), 'quire-bench-features-'))
  const figures: Figure[] = []
  try {
    for (const copies of copyCounts) {
      print({ copies, notes: copies * files.filter(isNote).length })
      for await (const figure of measureSize(dir, files, copies)) {
        print({ copies, ...figure })
        figures.push(figure)
      }
    }
  } finally {
    await rm(dir, { recursive: true, force: true })
  }
  printTable(figures)
}

/** The builds are prepared side by side, and take turns with each way. */
async function* measureSize(dir: string, files: readonly VaultFile[], copies: number) {
  const devices: HeadlessDevice[] = []
  try {
    const preparing = Object.entries(projects()).map(async ([build, project]) => {
      const own = await mkdtemp(join(dir, 'build-'))
      const device = new HeadlessDevice('Laptop', join(own, 'data'))
      devices.push(device)
      await device.use(join(project, 'dist/serve.js')).start()
      return { build, project, device, subjects: await fill(device, own, files, copies) }
    })
    const places = await Promise.all(preparing)
    for (const open of chosenParts(ways)) {
      for (const place of places) yield* measureWay(place, open)
    }
  } finally {
    await Promise.all(devices.map((device) => device.end('SIGKILL')))
  }
}

async function fill(
  device: HeadlessDevice,
  dir: string,
  files: readonly VaultFile[],
  copies: number,
): Promise<Subjects> {
  const api = apiOf(device)
  const { status, body } = await device.call('POST', '/v1/import', undefined, {
    body: new Uint8Array(zipOfCopies(files, copies)),
    headers: {
      authorization: `Bearer ${device.apiFile().token}`,
      'content-type': 'application/zip',
    },
  })
  if (status >= 300) throw new Error(JSON.stringify(body))
  const create = async (title: string, body: string) => {
    const { id } = await api('POST /v1/notes', { title, body })
    return { id, title }
  }
  const find = async (title: string) => (await api(`GET /v1/lookup?name=${title}`)).notes[0]
  const [first, second] = mostLinked(files)
  const hub = await find(first)
  const errands = Array.from({ length: 20 }, (_, at) => `- [ ] Buy part ${at}`)
  const scratch = await create('Scratch pad', ['Errands\n', ...errands].join('\n'))
  const view = await create(
    'Overview of notes',
    `The first copy:\n\n\`\`\`base\n${baseView}\`\`\`\n`,
  )
  const { path: file } = (await api('GET /v1/files')).files.find(
    ({ path, notes }) => notes.length > 0 && !/-\d+\.\w+$/.test(path),
  )
  await api(`GET /v1/notes/${hub.id}/links`)
  await stateStored(device, copies * files.filter(isNote).length)
  await quiet([device.pid])
  const index = (await api('GET /v1/status')).cluster.appliedIndex
  const at = new Date().toISOString()
  return { hub, renamed: (await find(second)).id, scratch, view, file, at, index, dir, n: 0 }
}

async function* measureWay(
  place: Place & { readonly build: string },
  open: (place: Place) => Promise<Way>,
): AsyncGenerator<Figure> {
  const { build } = place
  const way = await open(place)
  try {
    for (const row of rows) {
      const work = way.workOf(row)
      if (work === undefined || (row.isNew && build !== 'quire')) continue
      const { feature } = row
      try {
        yield { feature, way: open.name, build, ...(await measureCell(place, way, row, work)) }
      } catch (error) {
        if (error instanceof NotOffered) continue
        console.error(`${build}, ${feature}, ${open.name}: ${String(error).slice(0, 300)}`)
        if (build === 'quire') process.exitCode = 1
      }
    }
  } finally {
    await way.close?.()
  }
}

/** A note is edited before each try, so that no kept answer hides the work. */
async function measureCell({ device, subjects }: Place, way: Way, row: Row, work: Work) {
  const ms: number[] = []
  const cpuMs: number[] = []
  const triesMax = row.isOnce ? 1 : way.tries
  while (ms.length < triesMax && (ms.at(-1) ?? 0) < repeatedMsMax) {
    await apiOf(device)(`POST /v1/notes/${subjects.view.id}/append`, { text: 'More.' })
    await way.prepare?.(row)
    const pids = [device.pid, ...((await way.pids?.()) ?? [])]
    let began = { cpuMs: 0, ms: 0 }
    const begin = () => {
      began = { cpuMs: usedMs(pids), ms: performance.now() }
    }
    begin()
    await work({ ...subjects, n: ++tries }, begin)
    ms.push(performance.now() - began.ms)
    cpuMs.push(usedMs(pids) - began.cpuMs)
  }
  return { ms: rounded(Math.min(...ms)), cpuMs: rounded(Math.min(...cpuMs)) }
}

/** Of these processes, and of the commands that have ended. It counts in steps of 10 ms, but also threads that have ended. */
function usedMs(pids: readonly number[]): number {
  const ticks = (pid: number, field: number): number => {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ')
    return Number(fields[field]) + Number(fields[field + 1])
  }
  const running = pids.filter((pid) => existsSync(`/proc/${pid}`))
  const commands = ticks(process.pid, childrenField)
  return 10 * running.reduce((sum, pid) => sum + ticks(pid, ownField), commands)
}

/** On standard error: the milliseconds at both sizes, and the growth. */
function printTable(figures: readonly Figure[]): void {
  const table: Record<string, Record<string, string>> = {}
  for (const { feature } of rows) {
    const ofRow = figures.filter((figure) => figure.feature === feature)
    const cells = Map.groupBy(ofRow, ({ way, build }) => `${way} ${build}`)
    for (const [{ way, build, ms }, large] of cells.values()) {
      if (large === undefined) continue
      const name = build === 'quire' ? feature : `${feature} (${build})`
      const text = `${Math.round(ms)} → ${Math.round(large.ms)} ×${(large.ms / ms).toFixed(1)}`
      table[name] = { ...table[name], [way]: text }
    }
  }
  new Console(process.stderr).table(table, Object.keys(ways))
}
