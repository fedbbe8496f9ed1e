/** Device 1 takes files of up to 100 bytes. The other devices' reports are set by each test. */
import { expect, test } from 'vitest'
import { Holders, repollMs } from '../../../src-main/core/attachments/holders.ts'
import { absentMsMax, Skipping, stalledMsMax } from '../../../src-main/core/attachments/skipping.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

const hash = 'a'.repeat(64)
const named = { source: '', path: 'film.mp4', hash, size: 101, type: 'video/mp4' }
const film: FileRecord = { ...named, state: 'active', client: '2', at: '', changedAt: 5 }
const holds = { index: 5, lacks: [], isAll: true, wanted: 0, bytesMax: null }
const wants = { ...holds, lacks: [hash], wanted: 1 }
const skips = { ...wants, wanted: 0, bytesMax: 100 }

/** A report without `wanted` is that of release 0.8.0. */
async function groupWith(reports: Record<string, object>, record = film) {
  const clock = new ManualClock()
  const state = { offline: [''], lost: [''], carried: [] as FileRecord[], requests: [] as string[] }
  const peers = new Peers({
    online: () => Object.keys(reports).filter((id) => !state.offline.includes(id)),
    request: async (to, name) => {
      state.requests.push(name)
      const isUnknown = name === 'files/wanting' && !('wanted' in reports[to])
      return isUnknown
        ? fail({ kind: 'rejected', error: { kind: 'unknown-ask' } })
        : ok(reports[to])
    },
  })
  const ports = {
    selfId: '1',
    clock,
    peers,
    applied: () => 5,
    memberIds: () => ['1', ...Object.keys(reports)],
    records: () => [record],
    here: () => new Set<string>(),
    shortageOf: () => null,
    changed: () => undefined,
  }
  const holders = new Holders({ ...ports, choice: () => skipping })
  const skipping = new Skipping({
    ...ports,
    holders,
    sizeChoice: { bytesMax: () => 100, isLost: (id) => state.lost.includes(id) },
    guests: { isAdmitted: (id) => id === 'phone' },
    carried: () => state.carried,
    onQueueChanged: () => undefined,
  })
  holders.onTableChanged(5)
  const fate = () =>
    skipping.skipped.has(hash) ? 'skipped' : skipping.isHeldBack(hash) ? 'deferred' : 'wanted'
  const after = async (ms = repollMs) => {
    clock.advance(ms)
    holders.tick()
    await new Promise(setImmediate)
    skipping.invalidate()
    skipping.tick()
    return fate()
  }
  const first = fate()
  await after()
  return { first, fate, after, state, holders, peers }
}

test.each([
  ['alone', {}, 'wanted'],
  ['with one holder in a group of two', { 2: holds }, 'skipped'],
  ['with a holder of release 0.8.0', { 2: { index: 5, lacks: [], isAll: true } }, 'skipped'],
  ['without a holder in a group of two', { 2: skips }, 'wanted'],
  ['with two holders', { 2: holds, 3: holds, 4: skips }, 'skipped'],
  ['with a holder and one that skips', { 2: holds, 3: skips }, 'wanted'],
  ['with a holder and one that fetches', { 2: holds, 3: wants }, 'deferred'],
  ['with two that want it from nobody', { 2: wants, 3: wants }, 'wanted'],
  ['beside a higher limit', { 2: holds, 3: { ...wants, bytesMax: 101 } }, 'deferred'],
  ['beside a lower limit', { 2: holds, 3: { ...wants, bytesMax: 99 } }, 'wanted'],
  ['beside the same limit and a higher id', { 2: holds, 3: { ...wants, bytesMax: 100 } }, 'wanted'],
  [
    'beside the same limit and a lower id',
    { 2: holds, 0: { ...wants, bytesMax: 100 } },
    'deferred',
  ],
])('[P23] %s, a large file is $2', async (_, reports, expected) => {
  expect((await groupWith(reports)).fate()).toBe(expected)
})

test.each([
  { ...film, size: 100 },
  { ...film, path: 'Plan.canvas' },
  { ...film, path: 'Books.base' },
])('$path with $size bytes is not skipped', async (record) => {
  expect((await groupWith({ 2: holds }, record)).fate()).toBe('wanted')
})

test('a file that a peer has handed over is not skipped', async () => {
  const { state, after } = await groupWith({ 2: holds })
  state.carried.push(film)
  expect(await after()).toBe('wanted')
})

test('a new file waits for the first reports, unless it comes from a phone of this device', async () => {
  expect((await groupWith({ 2: holds })).first).toBe('deferred')
  expect((await groupWith({ 2: wants }, { ...film, client: 'phone' })).first).toBe('wanted')
})

test('a device that goes offline is waited for only briefly, and a holder still counts', async () => {
  const { state, after } = await groupWith({ 2: holds, 3: wants })
  state.offline.push('3')
  expect([await after(absentMsMax - 1), await after(1)]).toEqual(['deferred', 'wanted'])
  const pair = await groupWith({ 2: holds })
  pair.state.offline.push('2')
  expect(await pair.after(stalledMsMax)).toBe('skipped')
})

test('a device is waited for while it fetches other files, but not once it stalls', async () => {
  const reports = { 2: holds, 3: { ...wants, wanted: 9 } }
  const { after } = await groupWith(reports)
  reports[3].wanted = 8
  expect(await after(stalledMsMax)).toBe('deferred')
  expect([await after(stalledMsMax - 1), await after(1)]).toEqual(['deferred', 'wanted'])
})

test.each(['is marked as lost', 'is removed', 'loses it'])(
  'a file is wanted again when a holder %s, and the peers are told',
  async (how) => {
    const reports: Record<string, object> = { 2: holds, 3: holds, 4: skips }
    const { state, after, peers } = await groupWith(reports)
    if (how === 'is marked as lost') state.lost.push('3')
    if (how === 'is removed') delete reports[3]
    if (how === 'loses it') {
      reports[3] = skips
      await peers.handle('3', 'files/lost', null)
    }
    state.requests.length = 0
    expect(await after()).toBe('wanted')
    expect(state.requests).toContain('files/lost')
  },
)

test('a skipping peer is no holder, is not syncing, and is not polled', async () => {
  const { state, after, holders } = await groupWith({ 2: holds, 3: holds, 4: skips })
  state.requests.length = 0
  await after(stalledMsMax)
  expect(state.requests).toEqual([])
  expect([holders.has('4', film), holders.mayHave('4', film)]).toEqual([false, false])
  expect([holders.isAnyLacking(), holders.isAllHeld]).toEqual([false, false])
})

test('release 0.8.0 gets the fields that it knows, with the skipped file among those that are lacking', async () => {
  const { peers } = await groupWith({ 2: holds })
  expect(await peers.handle('2', 'files/lacking', null)).toEqual(
    ok({ index: 5, lacks: [hash], isAll: true }),
  )
})
