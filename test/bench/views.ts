/** A filtered, sorted view beside a search on the same device, at two sizes; and a key in a note with five views and without. */
import { readFileSync } from 'node:fs'
import { chromium, type Page } from '@playwright/test'
import { findChromium } from '../e2e/support/chromium.ts'
import { type Group, type HeadlessDevice, startGroup } from '../support/headless-device.ts'
import { rounded, statsOf } from './editing/stats.ts'
import { builds, chosenParts, forEachOf, inTurns, type Named, noteCounts } from './speed/turns.ts'
import { meter, quiet, untilIdle } from './speed/usage.ts'
import { importVault, stateStored, vaultFiles, vaultZip } from './speed/vault.ts'
import { proseOf } from './writing/texts.ts'
import { inPage, openNote, typing } from './writing/typing.ts'

const kinds = ['Books', 'Films', 'People', 'Places', 'Recipes']
const requests = 15

function withProperties(text: Buffer, n: number): Buffer {
  const properties = [
    `categories:\n  - "[[${kinds[n % kinds.length]}]]"`,
    `author: "[[Note ${(n * 7) % 500}]]"`,
    `status: ${['open', 'reading', 'done'][n % 3]}`,
    `rating: ${(n * 31) % 11}`,
    `added: ${new Date(Date.UTC(2020, 0, (n * 37) % 1_500)).toISOString().slice(0, 10)}`,
    `tags: [shelf/${n % 20}]`,
  ]
  return Buffer.concat([Buffer.from(`---\n${properties.join('\n')}\n---\n`), text])
}

/** About one note in eight matches. */
const baseOf = (kind: string, more = '') => `filters:
  and:
    - categories.contains(link("${kind}"))
    - '!file.name.contains("Template")'
    - rating > 3
views:
  - type: table
    name: ${kind}
    order: [file.name, author, status, rating, added]
    sort:
      - {property: rating, direction: DESC}
      - {property: added, direction: ASC}
${more}`

/** As many rows as a search gives hits. */
const limited = baseOf('Books', '    limit: 100\n')

type Print = (line: object) => void
/** By the number of notes, ascending, and then by build. */
type Groups = Named<Named<Group>>

export async function benchViews(print: Print): Promise<void> {
  const parts = chosenParts({ requests: measureRequests, keys: measureKeys })
  const counts = Object.fromEntries(noteCounts([1_000, 10_000]).map((n) => [n, n]))
  const groups = await forEachOf(counts, () =>
    forEachOf(builds(), (host) => startGroup(['Laptop'], host)),
  )
  try {
    for (const notes of Object.values(counts)) {
      const zip = vaultZip(vaultFiles(notes).map(withProperties))
      await Promise.all(
        Object.values(groups[notes]).map(({ device }) => fill(device(0), zip, notes)),
      )
      print({ notes, ...(await forEachOf(groups[notes], ({ device }) => afterRestart(device(0)))) })
    }
    for (const part of parts) await part(groups, print)
  } finally {
    await forEachOf(groups, (ofSize) => forEachOf(ofSize, ({ close }) => close()))
  }
}

async function fill(device: HeadlessDevice, zip: Buffer, notes: number): Promise<void> {
  await importVault(device, zip, notes)
  await stateStored(device, notes)
  await untilIdle(device)
}

async function measureRequests(groups: Groups, print: Print): Promise<void> {
  let smallest: Named<number> | undefined
  for (const [notes, ofSize] of Object.entries(groups)) {
    const medians = await inTurns(ofSize, ({ device }) => asked(device(0)))
    const { quire } = medians
    const ratios = (divisor: (name: string) => number) =>
      Object.fromEntries(
        Object.entries(quire).map(([name, ms]) => [name, rounded(ms / divisor(name))]),
      )
    print({
      notes: Number(notes),
      ...medians,
      timesSearch: ratios(() => quire.searchMs),
      timesSmall: smallest && ratios((name) => smallest[name]),
    })
    smallest ??= quire
  }
}

async function timed(device: HeadlessDevice, method: string, path: string, body?: object) {
  const begun = performance.now()
  const response = await device.call(method, path, body)
  if (response.status !== 200) throw new Error(`${path}: ${JSON.stringify(response.body)}`)
  return performance.now() - begun
}

const view = (device: HeadlessDevice, source: string) =>
  timed(device, 'POST', '/v1/views/query', { source })
const search = (device: HeadlessDevice) => timed(device, 'GET', '/v1/search?query=function')

/** What the first view reads from the disk shows whether it loads texts: they have 2.3 KB each. */
async function afterRestart(device: HeadlessDevice) {
  await device.end('SIGTERM')
  await device.start()
  await untilIdle(device)
  const bytesRead = () =>
    Number(/rchar: (\d+)/.exec(readFileSync(`/proc/${device.pid}/io`, 'utf8'))?.[1])
  const before = bytesRead()
  const firstViewMs = rounded(await view(device, limited))
  return { firstViewMs, firstViewReadKB: Math.round((bytesRead() - before) / 1_000) }
}

/** The route keeps no results, so each request filters and sorts. */
async function asked(device: HeadlessDevice) {
  const [{ id }] = (await device.call('GET', '/v1/search?query=function&limit=1')).body.notes
  let edits = 0
  const afterEdit = async () => {
    const { body } = await device.call('GET', `/v1/notes/${id}`)
    await device.call('PUT', `/v1/notes/${id}`, { body: `${body.body} ${edits++}` })
    return view(device, limited)
  }
  const searchMs = await medianOf(() => search(device))
  const used = meter([device.pid])
  const viewMs = await medianOf(() => view(device, limited))
  const viewCpuMs = used().cpuMs / requests
  const allRowsMs = await medianOf(() => view(device, baseOf('Books')))
  const afterEditMs = await medianOf(afterEdit)
  // Storing the edits would slow the next build.
  await quiet([device.pid])
  return { searchMs, viewMs, viewCpuMs, allRowsMs, afterEditMs }
}

async function medianOf(measure: () => Promise<number>): Promise<number> {
  const times: number[] = []
  while (times.length < requests) times.push(await measure())
  return statsOf(times).p50Ms
}

/** The views are right above the cursor, so that they are drawn while the keys are typed. */
async function measureKeys(groups: Groups, print: Print): Promise<void> {
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] })
  const fences = kinds.map((kind) => `\`\`\`base\n${baseOf(kind)}\`\`\`\n\n`).join('')
  const keyMsBelow = async (device: HeadlessDevice, views: string) => {
    const open = (page: Page) => openNote(page, device, `${proseOf(5_000)}\n\n${views}The end.`)
    return (await inPage(browser, open, typing)).keyMs
  }
  const measure = async ({ device }: Group) => {
    const fiveViewsMs = await keyMsBelow(device(0), fences)
    const withoutMs = await keyMsBelow(device(0), '')
    return { fiveViewsMs, withoutMs, timesWithout: fiveViewsMs / withoutMs }
  }
  try {
    print(await inTurns(Object.values(groups).at(-1), measure))
  } finally {
    await browser.close()
  }
}
