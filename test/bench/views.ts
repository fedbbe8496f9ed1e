/** A filtered, sorted view beside a search on the same device, at two sizes; and a key in a note with five views and without. */
import { readFileSync } from 'node:fs'
import { chromium, type Page } from '@playwright/test'
import { findChromium } from '../e2e/support/chromium.ts'
import { type HeadlessDevice, startGroup } from '../support/headless-device.ts'
import { rounded, statsOf } from './editing/stats.ts'
import { forEachOf, inTurns, noteCounts, timesOf } from './speed/turns.ts'
import { untilIdle } from './speed/usage.ts'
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

export async function benchViews(print: (line: object) => void): Promise<void> {
  const counts = noteCounts([1_000, 10_000])
  const groups = await forEachOf(Object.fromEntries(counts.map((n) => [n, n])), async (notes) => {
    const group = await startGroup(['Laptop'])
    await importVault(group.device(0), vaultZip(vaultFiles(notes).map(withProperties)), notes)
    await stateStored(group.device(0), notes)
    await untilIdle(group.device(0))
    print({ notes, ...(await afterRestart(group.device(0))) })
    return group
  })
  try {
    const medians = await inTurns(groups, ({ device }) => asked(device(0)))
    const [small = {}, large = {}] = [counts[0], counts.at(-1)].map((n) => medians[String(n)])
    const ratios = (divisor: (name: string) => number) =>
      Object.fromEntries(
        Object.entries(large).map(([name, ms]) => [name, rounded(ms / divisor(name))]),
      )
    print({
      ...medians,
      timesSearch: ratios(() => large.searchMs),
      timesSmall: ratios((name) => small[name]),
    })
    print(await keys(groups[String(counts.at(-1))].device(0)))
  } finally {
    await forEachOf(groups, ({ close }) => close())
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
  const measures = {
    searchMs: () => search(device),
    viewMs: () => view(device, limited),
    allRowsMs: () => view(device, baseOf('Books')),
    afterEditMs: afterEdit,
  }
  return forEachOf(measures, async (measure) => {
    const times: number[] = []
    while (times.length < requests) times.push(await measure())
    return statsOf(times).p50Ms
  })
}

/** The views are right above the cursor, so that they are drawn while the keys are typed. */
async function keys(device: HeadlessDevice) {
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] })
  const fences = kinds.map((kind) => `\`\`\`base\n${baseOf(kind)}\`\`\`\n\n`).join('')
  const contenders = {
    quire: (page: Page) => openNote(page, device, `${proseOf(5_000)}\n\n${fences}The end.`),
    without: (page: Page) => openNote(page, device, `${proseOf(5_000)}\n\nThe end.`),
  }
  try {
    const medians = await inTurns(contenders, (open) => inPage(browser, open, typing))
    return {
      fiveViews: medians.quire,
      without: medians.without,
      timesWithout: timesOf('without', 'keyMs', medians),
    }
  } finally {
    await browser.close()
  }
}
