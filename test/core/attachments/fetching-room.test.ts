/** [P19] The fetcher on a disk that is short of room. */
import { expect, test } from 'vitest'
import {
  refusedPauseMsMax,
  refusedPauseMsMin,
} from '../../../src-main/core/attachments/fetch-backlog.ts'
import { Fetcher, scanDebounceMs } from '../../../src-main/core/attachments/fetcher.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import { chunkBytes } from '../../../src-main/storage/contents/content-file.ts'
import { Contents } from '../../../src-main/storage/contents/contents.ts'
import { remeasureBytes } from '../../../src-main/storage/disk/room.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { turns } from '../../app/support/desk.ts'
import { value } from '../../app/support/devices.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

const log = { debug() {}, info() {}, warn() {}, error() {} }

/** A peer has files of these sizes, and this device has `room` bytes for them. Files are known by their size. */
async function fetching(sizes: readonly number[], room: number) {
  const clock = new ManualClock()
  const there = new Contents({ disk: new LyingDisk(), warn: log.warn })
  const records: FileRecord[] = []
  for (const size of sizes) {
    const content = value(await there.add('file', [Buffer.alloc(size, 'file')]))
    records.push({ ...content, state: 'active' } as FileRecord)
  }
  const hashOf = (size: number) => records.find((each) => each.size === size)?.hash ?? ''
  const sizeOf = (hash: string) => records.find((each) => each.hash === hash)?.size ?? 0
  const disk = new LyingDisk()
  const used = () => [...disk.files().values()].reduce((sum, { length }) => sum + length, 0)
  const contents = new Contents({ disk, warn: log.warn })
  const state = { room, started: [] as number[], fetched: [] as number[], onRequest: () => {} }
  const fetcher = new Fetcher({
    contents,
    clock,
    log,
    peers: new Peers({
      online: () => ['1'],
      request: async (_to, _name, body) => {
        const { hash, from } = body as { hash: string; from: number }
        if (from === 0) state.started.push(sizeOf(hash))
        state.onRequest()
        return ok(await there.read(hash, from, from + chunkBytes))
      },
    }),
    pipes: { pipeFrom: async () => null, pipeTo: () => null },
    room: { spare: async () => state.room - used() },
    records: () => records,
    onFetched: (hash) => state.fetched.push(sizeOf(hash)),
    onRoomChanged: () => undefined,
  })
  const pass = async (ms = scanDebounceMs): Promise<void> => {
    clock.advance(ms)
    await turns()
  }
  const receivePart = async (hash: string, size: number, bytes: number): Promise<void> => {
    const incoming = await contents.receive(hash, size)
    await incoming?.append(Buffer.alloc(bytes, 'file'))
    incoming?.release()
  }
  fetcher.start()
  return { fetcher, state, disk, used, pass, hashOf, receivePart }
}

test('small files come first, and one that lacks a byte is not requested until it has room', async () => {
  const { fetcher, state, pass, hashOf } = await fetching([500, 30, 200, 10], 739)
  await pass()
  fetcher.prioritize([hashOf(500)])
  await fetcher.fetchNow(hashOf(500))
  await pass(60_000)
  expect(state.started).toEqual([10, 30, 200])
  expect(await fetcher.measureShortage()).toEqual({ files: 1, bytes: 1 })
  expect([200, 500].map((size) => fetcher.backlog.lacksRoom(hashOf(size)))).toEqual([false, true])
  state.room++
  expect(await fetcher.measureShortage()).toBeNull()
  await pass()
  expect(state.fetched).toEqual([10, 30, 200, 500])
})

test('a shortage includes what another program has taken of the reserve', async () => {
  const { fetcher, state, pass, used } = await fetching([10], 10)
  await pass()
  state.room -= 70
  expect(await fetcher.measureShortage()).toEqual({ files: 0, bytes: 70 })
  await pass(60_000)
  expect(used()).toBe(10)
})

test('an interrupted download needs room only for its rest', async () => {
  const { state, pass, hashOf, receivePart } = await fetching([1_000], 1_000)
  await receivePart(hashOf(1_000), 1_000, 800)
  await pass()
  expect(state).toMatchObject({ started: [], fetched: [1_000] })
})

test('partial files that cannot be finished give their room to smaller files', async () => {
  const { state, pass, hashOf, receivePart, used } = await fetching([1_000, 700], 900)
  await receivePart(hashOf(1_000), 1_000, 400)
  await receivePart('0'.repeat(64), 1_000, 400)
  await pass()
  expect([state.fetched, used()]).toEqual([[700], 700])
})

test('a download stops when another program takes its room, and starts again when that is back', async () => {
  const size = 2 * remeasureBytes
  const { fetcher, state, pass, used } = await fetching([size], size)
  state.onRequest = () => {
    state.room = size - 1
  }
  await pass()
  await pass(60_000)
  expect([state.started, used()]).toEqual([[size], 0])
  state.onRequest = () => undefined
  state.room = size
  await fetcher.measureShortage()
  await pass()
  expect(state.fetched).toEqual([size])
})

test('under a quota that the free space does not show, a file is tried ever more seldom', async () => {
  const { fetcher, state, disk, pass } = await fetching([10, 500, 900], 1e9)
  disk.capacity = 100
  await pass()
  expect(state.started).toEqual([10, 500])
  expect(await fetcher.measureShortage()).toEqual({ files: 2, bytes: 1_400 })
  const pauses: number[] = []
  for (let ms = refusedPauseMsMin; pauses.length < 10; ms += refusedPauseMsMin) {
    await pass(refusedPauseMsMin)
    if (state.started.length === pauses.length + 2) continue
    pauses.push(ms)
    ms = 0
  }
  expect(pauses.slice(0, 2)).toEqual([refusedPauseMsMin, 2 * refusedPauseMsMin])
  expect(pauses.slice(-2)).toEqual([refusedPauseMsMax, refusedPauseMsMax])
  disk.capacity = Number.POSITIVE_INFINITY
  await pass(refusedPauseMsMax)
  expect(state.fetched).toEqual([10, 500, 900])
  expect(await fetcher.measureShortage()).toBeNull()
})
