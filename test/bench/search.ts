/**
 * A search in ten thousand notes after every letter, asked as a window asks: until the page of hits, and until their count.
 * `firstSearches` is the first pass after the device has been idle, through the window's socket and through the API.
 */
import { on, once } from 'node:events'
import { WebSocket } from 'ws'
import {
  tokenProtocolPrefix,
  windowPath,
  windowProtocol,
} from '../../src-main/entry/serve/window-socket.ts'
import { searchHits } from '../../src-renderer/notes/browse-store.ts'
import type { SearchResult } from '../../src-shared/ipc/contract.ts'
import { type HeadlessDevice, startGroup } from '../support/headless-device.ts'
import { rounded, statsOf } from './editing/stats.ts'
import { builds, forEachOf, inTurns } from './speed/turns.ts'
import { untilIdle } from './speed/usage.ts'
import { filesWritten, importVault, vaultZip } from './speed/vault.ts'

const queries = [
  'install the package',
  'function returns',
  '"breaking change"',
  'stream -buffer',
  'note 4711',
  'quixotic zebra',
  'résumé',
  '日本語',
  'license copyright',
  'stream OR buffer',
]

export async function benchSearch(print: (line: object) => void): Promise<void> {
  const zip = vaultZip()
  const groups = await forEachOf(builds(), (build) => startGroup(['Laptop'], build))
  try {
    await forEachOf(groups, async ({ device }) => {
      await importVault(device(0), zip)
      await filesWritten(device(0))
    })
    print({ firstSearches: await forEachOf(groups, ({ device }) => firstSearches(device(0))) })
    print(await inTurns(groups, ({ device }) => typed(device(0))))
  } finally {
    await forEachOf(groups, ({ close }) => close())
  }
}

async function firstSearches(device: HeadlessDevice) {
  const idleAfterMs = await untilIdle(device)
  const window = await typed(device)
  const times: number[] = []
  for (const query of queries.flatMap((each) => [each.slice(0, 4), each])) {
    const begun = performance.now()
    await device.call('GET', `/v1/notes?limit=${searchHits}&query=${encodeURIComponent(query)}`)
    times.push(performance.now() - begun)
  }
  return { idleAfterMs, window, api: { ...statsOf(times), p95Ms: p95Of(times) } }
}

function p95Of(times: readonly number[]): number {
  return rounded(
    times.toSorted((a, b) => a - b)[Math.floor((times.length - 1) * 0.95)] ?? Number.NaN,
  )
}

async function typed(device: HeadlessDevice) {
  const { api, token } = device.apiFile()
  const socket = new WebSocket(api + windowPath, [windowProtocol, tokenProtocolPrefix + token])
  await once(socket, 'open')
  let requestCount = 0
  const timed = async (request: object, times: number[]): Promise<SearchResult> => {
    const begun = performance.now()
    socket.send(JSON.stringify({ id: ++requestCount, call: 'notes/search', ask: request }))
    for await (const [data] of on(socket, 'message')) {
      const { id, problem, answer } = JSON.parse(String(data))
      if (problem !== undefined) throw new Error(problem.message)
      if (id !== requestCount) continue
      times.push(performance.now() - begun)
      return answer
    }
    throw new Error('the device has gone')
  }
  const pages: number[] = []
  const counts: number[] = []
  for (const query of queries) {
    for (let letters = 1; letters <= query.length; letters++) {
      const request = { query: query.slice(0, letters), within: { kind: 'all' }, limit: searchHits }
      const { isComplete } = await timed(request, pages)
      if (!isComplete) await timed({ ...request, isCounted: true }, counts)
    }
  }
  socket.close()
  const stats = {
    firstMs: rounded(pages[0] ?? Number.NaN),
    ...statsOf(pages),
    p95Ms: p95Of(pages),
  }
  return { ...stats, ...(counts.length > 0 && { countP99Ms: statsOf(counts).p99Ms }) }
}
