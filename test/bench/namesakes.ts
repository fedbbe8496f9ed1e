/** What keeping links on their targets costs in a vault with links and repeated names: an import, and a new note right after a start. */
import { rawZip } from '../features/export/raw-zip.ts'
import { send } from '../features/upgrade/observe.ts'
import { type DeviceHost, type HeadlessDevice, startGroup } from '../support/headless-device.ts'
import { restMs } from './speed/import-cost.ts'
import { builds, chosenParts, forEachOf, inTurns, noteCounts } from './speed/turns.ts'
import { cpuMsOf, meter, quiet, residentMiB } from './speed/usage.ts'
import { importVault, vaultFiles } from './speed/vault.ts'

type Print = (line: object) => void

const notesPerFolder = 25
/** Every folder has these. */
const repeatedNames = ['Index', 'Meeting', 'Ideas']

export async function benchNamesakes(print: Print): Promise<void> {
  for (const part of chosenParts({ import: benchImport, create: benchCreate })) await part(print)
}

const nameOf = (n: number) => repeatedNames[n % notesPerFolder] ?? `Note ${n}`
const pathOf = (n: number) => `Project ${Math.floor(n / notesPerFolder)}/${nameOf(n)}`

/** Each note links to its folder's index, to two notes by their names, and to one by its path. */
function linkedNotes(notes: number, noteLength: number) {
  return vaultFiles(notes, noteLength).map((text, n) => {
    const names = ['Index', nameOf((n + 1) % notes), nameOf((7 * n) % notes)]
    const links = [...names, pathOf((13 * n) % notes)].map((name) => `- [[${name}]]\n`)
    const data = Buffer.concat([Buffer.from(`${links.join('')}\n`), text])
    return { name: `${pathOf(n)}.md`, data, isPacked: true }
  })
}

async function benchImport(print: Print): Promise<void> {
  for (const notes of noteCounts([5_000])) {
    const zip = Buffer.from(rawZip(linkedNotes(notes, 2_000)))
    const figures = await inTurns(builds(), (build) => imported(build, zip, notes))
    print({ part: 'import', notes, ...figures })
  }
}

async function imported(build: DeviceHost, zip: Buffer, notes: number) {
  const { device, close } = await startGroup(['Laptop'], build)
  try {
    const used = meter([device(0).pid])
    await importVault(device(0), zip, notes)
    const { seconds, cpuMs } = used()
    await quiet([device(0).pid], restMs)
    return { seconds, cpuMs, untilRestCpuMs: used().cpuMs }
  } finally {
    await close()
  }
}

async function benchCreate(print: Print): Promise<void> {
  for (const notes of noteCounts([50_000])) {
    const entries = linkedNotes(notes, 200)
    const groups = await forEachOf(builds(), (build) => startGroup(['Laptop'], build))
    try {
      await Promise.all(Object.values(groups).map(({ device }) => fill(device(0), entries)))
      let turn = 0
      const figures = await inTurns(groups, ({ device }) => createdAfterStart(device(0), ++turn))
      print({ part: 'create', notes, ...figures })
    } finally {
      await forEachOf(groups, ({ close }) => close())
    }
  }
}

async function fill(device: HeadlessDevice, entries: ReturnType<typeof linkedNotes>) {
  await importVault(device, Buffer.from(rawZip(entries)), entries.length)
  await device.end('SIGTERM')
}

/** `backlinksMs` needs the whole link index, so it shows what waiting for that would cost. */
async function createdAfterStart(device: HeadlessDevice, turn: number) {
  const timed = async (method: string, path: string, body?: object) => {
    const used = meter([device.pid])
    const { id } = await send(device, method, path, body)
    const { seconds, cpuMs } = used()
    return { id, ms: 1_000 * seconds, cpuMs }
  }
  const create = (title: string) => timed('POST', '/v1/notes', { title, body: 'See [[Index]].' })
  await device.start()
  const startCpuMs = cpuMsOf([device.pid])
  const first = await create(`First ${turn}`)
  const clashing = await create(`Note ${notesPerFolder * turn + repeatedNames.length}`)
  const next = await create(`Next ${turn}`)
  const backlinks = await timed('GET', `/v1/notes/${first.id}/links`)
  await quiet([device.pid], restMs)
  const atRest = { untilRestCpuMs: cpuMsOf([device.pid]), residentMiB: residentMiB(device.pid) }
  await device.end('SIGTERM')
  return {
    startCpuMs,
    ...atRest,
    firstMs: first.ms,
    firstCpuMs: first.cpuMs,
    clashingMs: clashing.ms,
    clashingCpuMs: clashing.cpuMs,
    nextMs: next.ms,
    nextCpuMs: next.cpuMs,
    backlinksMs: backlinks.ms,
    backlinksCpuMs: backlinks.cpuMs,
  }
}
