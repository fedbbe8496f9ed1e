/** The link index with ten links in each note, asked as a window asks; and what it costs to build, in time and memory. */

import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { deriveText } from '../../src-main/core/derived/derive-text.ts'
import { LinkIndex } from '../../src-main/core/link-index/link-index.ts'
import { handlers } from '../../src-main/entry/operations/window-handlers.ts'
import { noOffload } from '../../src-main/logic/scheduling/offload.ts'
import { systemClock } from '../../src-main/storage/host/system-clock.ts'
import { textNamesOf } from '../../src-shared/links/text-names.ts'
import { Household } from '../app/support/devices.ts'
import { run } from '../app/support/operations.ts'
import { noteIdAt } from '../support/filled-directory.ts'
import { rounded } from './editing/stats.ts'

const sizes = (process.env.QUIRE_BENCH_NOTES ?? '1000,10000').split(',').map(Number)
const linksPerNote = 10
const renamedLinks = 500
const requests = 200
const words = 'lake ember quiet north paper river stone garden window letter amber field'.split(' ')

const nameOf = (n: number) => `${words[n % 12]} ${words[(n * 7) % 11]} ${n}`
const folderOf = (n: number) => `Area ${n % 20}/Topic ${n % 7}`

/** About 1 KB. The first 500 notes after note 0 link to it. */
function textOf(n: number, notes: number): string {
  const sentences = Array.from({ length: linksPerNote }, (_, k) => {
    const isHub = k === 0 && n > 0 && n <= renamedLinks
    const target = isHub ? 0 : 1 + ((n * 31 + k * k * 997 + k) % (notes - 1))
    const prose = Array.from({ length: 12 }, (_, w) => words[(n + k * w) % 12]).join(' ')
    return `The ${prose} leads to [[${nameOf(target)}]].`
  })
  const matter = n % 10 === 0 ? `---\naliases: [Other ${n}]\n---\n` : ''
  return `${matter}# ${nameOf(n)}\n\n${sentences.join('\n\n')}\n\n- [ ] call #topic/${words[n % 12]}\n`
}

export async function benchLinks(print: (line: object) => void): Promise<void> {
  for (const notes of sizes) {
    print({
      notes,
      links: notes * linksPerNote,
      ...(await built(notes)),
      ...(await measureRequests(notes)),
    })
  }
}

/** The index alone, so that the heap grows by nothing else. */
async function built(count: number) {
  setFlagsFromString('--expose-gc')
  const heapMiB = () => {
    runInNewContext('gc')()
    return process.memoryUsage().heapUsed / 2 ** 20
  }
  const at = systemClock.wall()
  const metadata = { explicitTitle: null, origin: null, tags: [], trashed: false, stamp: 1 }
  const all = new Map(
    Array.from({ length: count }, (_, n) => {
      const note = { id: noteIdAt(n), title: nameOf(n), fields: { notebook: folderOf(n) } }
      const text = Buffer.from(textOf(n, count)).toString()
      return [note.id, { ...metadata, ...note, text, createdAt: at, updatedAt: at }]
    }),
  )
  const notes = {
    ids: () => all.keys(),
    note: (id: string) => all.get(id) ?? null,
    text: (id: string) => all.get(id)?.text ?? null,
    facts: (id: string) => deriveText(all.get(id)?.text ?? '').facts,
    textNames: (id: string) => textNamesOf(all.get(id)?.text ?? ''),
  }
  const ports = { notes, clock: systemClock, offload: noOffload }
  const index = new LinkIndex({ ...ports, retagged: () => undefined, failed: console.error })
  const before = heapMiB()
  const namesCpuMs = await cpuMs(() => index.waitForNames())
  const linksCpuMs = await cpuMs(() => index.read())
  const indexMiB = rounded(heapMiB() - before)
  index.close()
  return { namesCpuMs, linksCpuMs, indexMiB }
}

async function measureRequests(count: number) {
  const house = new Household()
  const dir = await mkdtemp(join(tmpdir(), 'quire-bench-links-'))
  try {
    let device = await house.start('Bench', dir)
    for (let from = 0; from < count; from += 250) {
      const numbers = Array.from({ length: Math.min(250, count - from) }, (_, n) => from + n)
      const note = (n: number) => ({
        id: noteIdAt(n),
        body: textOf(n, count),
        notebook: folderOf(n),
      })
      await Promise.all(numbers.map((n) => device.notes.create(note(n), { ms: 60_000 })))
    }
    await house.stop(device)
    const listMs = await ms(async () => {
      device = await house.start('Bench', dir)
      await device.notes.all()
    })
    const calls = handlers(device)
    const readyMs = await ms(() => calls['links/tags'](null, 'bench'))
    const someNote = (n: number) => (n * 7919) % count
    const typed = (n: number) => nameOf(someNote(n >> 3)).slice(0, 1 + (n % 8) * 2)
    const names = (n: number, more: object) =>
      calls['links/names']({ query: typed(n), limit: 50, ...more }, 'bench')
    const stats = {
      completionP95Ms: await p95((n) => names(n, { from: noteIdAt(1) })),
      switcherP95Ms: await p95((n) => names(n, {})),
      backlinksP95Ms: await p95((n) =>
        calls['links/backlinks']({ id: noteIdAt(someNote(n)), limit: 50 }, 'bench'),
      ),
      graphMs: await ms(() => calls['links/graph']({ id: null, depth: 1 }, 'bench')),
    }
    let renamedNotes = 0
    const before = process.cpuUsage()
    const renameMs = await ms(async () => {
      const request = { id: noteIdAt(0), name: 'Another name' }
      const { updated } = await run(device, 'POST /v1/notes/{id}/rename', request, { ms: 60_000 })
      renamedNotes = updated.length
    })
    const { user, system } = process.cpuUsage(before)
    const renameCpuMs = rounded((user + system) / 1000)
    return { listMs, readyMs, ...stats, renamedNotes, renameMs, renameCpuMs }
  } finally {
    await house.close()
    await rm(dir, { recursive: true, force: true })
  }
}

async function ms(work: () => Promise<unknown>): Promise<number> {
  const began = performance.now()
  await work()
  return rounded(performance.now() - began)
}

async function cpuMs(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(before)
  return rounded((user + system) / 1000)
}

async function p95(request: (n: number) => Promise<unknown>): Promise<number> {
  const times: number[] = []
  for (let n = 0; n < requests; n++) times.push(await ms(() => request(n)))
  return times.sort((a, b) => a - b)[Math.floor(requests * 0.95)] ?? Number.NaN
}
