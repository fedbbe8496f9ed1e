import { expect, test } from 'vitest'
import {
  chunkRequest,
  rangeRequest,
  serveContents,
} from '../../../src-main/core/attachments/content-requests.ts'
import {
  chunksAhead,
  rangeBytesMax,
  typingMs,
} from '../../../src-main/core/attachments/downloads.ts'
import { Fetcher, scanDebounceMs } from '../../../src-main/core/attachments/fetcher.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import type { PipeIn, PipeOut } from '../../../src-main/network/transport/pipes.ts'
import { chunkBytes } from '../../../src-main/storage/contents/content-file.ts'
import { Contents } from '../../../src-main/storage/contents/contents.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { turns } from '../../app/support/desk.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { roomy } from '../../support/room.ts'

const log = { debug() {}, info() {}, warn() {}, error() {} }
const withRoom = { room: roomy, onRoomChanged: () => undefined }
const tripMs = 10
const film = Buffer.alloc(100 * chunkBytes, 'film')

test('fetching keeps to one request at a time during typing, and speeds up afterwards', async () => {
  const clock = new ManualClock()
  const there = new Contents({ disk: new LyingDisk(), warn: () => undefined })
  const added = await there.add('film', [film])
  if (!added.ok) throw new Error(added.error.kind)
  const { hash, size } = added.value
  /** Questions that nobody has answered yet. */
  const open: (() => void)[] = []
  const peers = new Peers({
    online: () => ['1'],
    request: async (_to, name, body) => {
      expect(name).toBe(chunkRequest)
      const { from, to = from + chunkBytes } = body as { from: number; to?: number }
      await new Promise<void>((response) => open.push(response))
      return ok(await there.read(hash, from, to))
    },
  })
  const contents = new Contents({ disk: new LyingDisk(), warn: () => undefined })
  const record = { hash, size, state: 'active' } as FileRecord
  const pipes = { pipeFrom: async () => null, pipeTo: () => null }
  const records = () => [record]
  const ports = { contents, clock, log, peers, pipes, records, onFetched: () => undefined }
  const fetcher = new Fetcher({ ...ports, ...withRoom })
  const respondToAll = async (): Promise<void> => {
    for (const response of open.splice(0)) response()
    await turns()
  }
  fetcher.start()
  clock.advance(1_000)
  await turns()
  expect(open).toHaveLength(chunksAhead)

  fetcher.downloads.onEdit()
  clock.advance(typingMs - 1)
  for (let n = 0; n < 5; n++) {
    await respondToAll()
    expect(open).toHaveLength(1)
  }
  clock.advance(1)
  await respondToAll()
  expect(open).toHaveLength(chunksAhead)
  fetcher.close()
})

/** Forty short contents, and a peer that answers only in `respond`. `asked` has the open requests, once their number has stopped growing. */
async function shortContents(room = roomy) {
  const clock = new ManualClock()
  const there = new Contents({ disk: new LyingDisk(), warn: () => undefined })
  const records: FileRecord[] = []
  for (let n = 0; n < 40; n++) {
    const added = await there.add(`icon${n}`, [Buffer.alloc(100, n)])
    if (!added.ok) throw new Error(added.error.kind)
    records.push({ ...added.value, state: 'active' } as unknown as FileRecord)
  }
  const asked = new Map<string, () => void>()
  const peers = new Peers({
    online: () => ['1'],
    request: async (_to, _name, { hash }) => {
      await new Promise<void>((response) => asked.set(hash, response))
      asked.delete(hash)
      return ok(await there.read(hash, 0, 100))
    },
  })
  const contents = new Contents({ disk: new LyingDisk(), warn: () => undefined })
  const pipes = { pipeFrom: async () => null, pipeTo: () => null }
  const fetched: string[] = []
  const ports = { contents, clock, log, peers, pipes, records: () => records, ...withRoom, room }
  const fetcher = new Fetcher({ ...ports, onFetched: (hash) => fetched.push(hash) })
  fetcher.start()
  clock.advance(scanDebounceMs)
  await turns()
  const respond = async (): Promise<void> => {
    for (const response of [...asked.values()]) response()
    await turns()
  }
  const counts: number[] = []
  while (fetched.length < chunksAhead) {
    counts.push(asked.size)
    await respond()
  }
  return {
    clock,
    counts,
    fetcher,
    hashes: records.map(({ hash }) => hash),
    asked,
    fetched,
    respond,
  }
}

test('short contents are fetched several at a time, but alone beside typing or for a window', async () => {
  const { clock, counts, fetcher, hashes, asked, fetched, respond } = await shortContents()
  expect(counts).toEqual([1, 1, 2, 4])
  expect(asked.size).toBe(chunksAhead)

  fetcher.prioritize([hashes[39]])
  await respond()
  expect([...asked.keys()]).toEqual([hashes[39]])

  fetcher.downloads.onEdit()
  await respond()
  expect(asked.size).toBe(1)

  clock.advance(typingMs)
  await respond()
  expect(asked.size).toBe(chunksAhead)
  while (asked.size > 0) await respond()
  expect(fetched.toSorted()).toEqual(hashes.toSorted())
  fetcher.close()
})

test.each([
  [100 * chunksAhead, chunksAhead],
  [100 * chunksAhead - 1, 1],
])('with room for %i bytes, %i short contents are fetched at a time', async (spare, count) => {
  const { fetcher, asked } = await shortContents({ ...roomy, spare: async () => spare })
  expect(asked.size).toBe(count)
  fetcher.close()
})

test('a frozen peer does not hold up a file that another has', async () => {
  const clock = new ManualClock()
  const there = new Contents({ disk: new LyingDisk(), warn: () => undefined })
  const added = await there.add('map', [Buffer.alloc(5_000, 'map')])
  if (!added.ok) throw new Error(added.error.kind)
  const { hash, size } = added.value
  const peers = new Peers({
    online: () => ['frozen', 'awake'],
    request: async (to) =>
      to === 'frozen' ? new Promise(() => undefined) : ok(await there.read(hash, 0, size)),
  })
  const contents = new Contents({ disk: new LyingDisk(), warn: () => undefined })
  const pipes = { pipeFrom: async () => null, pipeTo: () => null }
  const records = () => [{ hash, size, state: 'active' } as FileRecord]
  const arriving = new Promise<string>((onFetched) => {
    new Fetcher({ contents, clock, log, peers, pipes, records, onFetched, ...withRoom }).start()
  })
  clock.advance(scanDebounceMs)
  expect(await arriving).toBe(hash)
})

/**
 * A device that has the film and one that lacks it, with a pipe from the one to the other that carries so many bytes. `ranges`
 * are those asked for; what comes over the link is counted. A `stepped` peer answers only in `step`, and takes the time of 10 Mbit/s.
 */
async function piped({ bytesMax = film.length, stepped = false, hasPipe = true, isOld = false }) {
  const clock = new ManualClock()
  const there = new Contents({ disk: new LyingDisk(), warn: () => undefined })
  const here = new Contents({ disk: new LyingDisk(), warn: () => undefined })
  const added = await there.add('film', [film])
  if (!added.ok) throw new Error(added.error.kind)
  there.unpin(added.value.hash)
  const record = { ...added.value, state: 'active' } as unknown as FileRecord
  const records = [record]
  const addPicture = async (): Promise<string> => {
    const picture = await there.add('picture', [Buffer.from('a picture')])
    if (!picture.ok) throw new Error(picture.error.kind)
    records.push({ ...record, ...picture.value })
    return picture.value.hash
  }
  let into: Uint8Array = new Uint8Array(0)
  let filled = 0
  let left = bytesMax
  let settle = (_isFull: boolean): void => undefined
  const openPipe = (): PipeIn => ({
    fill: (bytes) => {
      into = bytes
      filled = 0
      return new Promise((resolve) => {
        settle = resolve
      })
    },
    close: () => settle(false),
  })
  const pipeTo = (): PipeOut => async (bytes) => {
    left -= bytes.length
    if (left < 0) return false
    into.set(bytes, filled)
    filled += bytes.length
    if (filled === into.length) settle(true)
    return true
  }
  const seen = { ranges: [] as number[], chunks: 0, arrived: 0 }
  const unanswered: (() => void)[] = []
  /** Answers so many requests, while somebody types. Returns the time of each. */
  const step = async (requests: number): Promise<readonly number[]> => {
    const times: number[] = []
    for (let n = 0; n < requests; n++) {
      const before = clock.now()
      fetcher.downloads.onEdit()
      unanswered.shift()?.()
      await turns()
      times.push(clock.now() - before)
    }
    return times
  }
  const nobody = new Peers({ online: () => [], request: async () => fail({ kind: 'lost' }) })
  serveContents({ contents: there, peers: nobody, pipes: { pipeTo } })
  const peers = new Peers({
    online: () => ['1'],
    request: async (_to, name, body) => {
      const { from, to } = body as { from: number; to: number }
      if (name === rangeRequest) seen.ranges.push(to - from)
      else seen.chunks += 1
      if (isOld && to !== undefined) return fail({ kind: 'rejected', error: { kind: 'malformed' } })
      if (stepped) {
        await new Promise<void>((answer) => unanswered.push(answer))
        clock.advance(tripMs + ((to ?? from + chunkBytes) - from) / 1_250)
      }
      const response = await nobody.handle('2', name, body)
      return response.ok ? response : fail({ kind: 'rejected', error: response.error })
    },
  })
  const fetcher = new Fetcher({
    ...withRoom,
    contents: here,
    clock,
    log,
    peers,
    records: () => records,
    onFetched: () => seen.arrived++,
    pipes: { pipeFrom: async () => (hasPipe ? openPipe() : null) },
  })
  const isHere = async (): Promise<boolean> => {
    const bytes = await here.read(record.hash, 0, film.length)
    return bytes !== null && Buffer.compare(bytes, film) === 0
  }
  const forget = () => there.remove(record.hash)
  const beginTyping = async (): Promise<void> => {
    fetcher.start()
    fetcher.downloads.onEdit()
    clock.advance(scanDebounceMs)
    await turns()
  }
  return { clock, fetcher, seen, isHere, addPicture, forget, step, beginTyping }
}

test('a large file is fetched through a pipe in ranges that grow on a fast connection', async () => {
  const { clock, fetcher, seen, isHere } = await piped({ bytesMax: film.length })
  fetcher.start()
  clock.advance(1_000)
  for (let n = 0; n < 100 && seen.arrived === 0; n++) await turns()
  expect(await isHere()).toBe(true)
  expect(seen.chunks).toBe(0)
  expect(Math.max(...seen.ranges)).toBe(rangeBytesMax)
  fetcher.close()
})

test('after a pipe breaks, the rest of the file is fetched over the peer link', async () => {
  const { clock, fetcher, seen, isHere } = await piped({ bytesMax: film.length / 2 })
  fetcher.start()
  clock.advance(1_000)
  for (let n = 0; n < 100 && seen.arrived === 0; n++) await turns()
  expect(await isHere()).toBe(true)
  expect(seen.chunks).toBeGreaterThan(0)
  expect(seen.chunks).toBeLessThan(film.length / chunkBytes)
  fetcher.close()
})

test('deleting a file during its fetch through a pipe rejects it without a failure', async () => {
  const { fetcher, seen, forget, step, beginTyping } = await piped({ stepped: true })
  await beginTyping()
  await step(2)
  await forget()
  await step(5)
  expect(seen).toMatchObject({ ranges: { length: 3 }, chunks: 1, arrived: 0 })
  fetcher.close()
})

test.each([
  ['a pipe', true],
  ['the link', false],
])('during typing, a request over %s takes about two round trips', async (_name, hasPipe) => {
  const { fetcher, step, beginTyping } = await piped({ stepped: true, hasPipe })
  await beginTyping()
  await step(15)
  const times = await step(50)
  const meanMs = times.reduce((sum, ms) => sum + ms) / times.length
  expect(meanMs).toBeGreaterThan(2 * tripMs)
  expect(Math.max(...times)).toBeLessThan(3 * tripMs)
  fetcher.close()
})

test('during typing, a peer that refuses parts of a chunk is asked for whole ones', async () => {
  const { fetcher, seen, isHere, beginTyping } = await piped({ hasPipe: false, isOld: true })
  await beginTyping()
  await expect.poll(() => seen.arrived, { timeout: 60_000 }).toBe(1)
  expect(await isHere()).toBe(true)
  expect(seen.chunks).toBe(film.length / chunkBytes + 1)
  fetcher.close()
})

test('an image requested by a window is fetched ahead of a video, which then resumes', async () => {
  const { fetcher, seen, isHere, addPicture, step, beginTyping } = await piped({
    stepped: true,
  })
  await beginTyping()
  await step(5)
  fetcher.prioritize([await addPicture()])
  await step(5)
  expect([seen.arrived, await isHere()]).toEqual([1, false])
  for (let n = 0; n < 10_000 && seen.arrived < 2; n++) await step(1)
  expect([seen.arrived, await isHere()]).toEqual([2, true])
  expect(seen.ranges.reduce((sum, bytes) => sum + bytes)).toBe(film.length)
  fetcher.close()
})

test('a peer that is back just before a fetch from it fails is asked again at once', async () => {
  const clock = new ManualClock()
  const there = new Contents({ disk: new LyingDisk(), warn: () => undefined })
  const { hash, size } = (await there.add('map', [Buffer.from('Map')])).value
  let loseConnection = () => undefined
  const lost = new Promise((resolve) => {
    loseConnection = () => resolve(fail({ kind: 'lost' }))
  })
  let respond = () => lost
  const peers = new Peers({ online: () => ['1'], request: () => respond() })
  const contents = new Contents({ disk: new LyingDisk(), warn: () => undefined })
  const fetched: string[] = []
  const fetcher = new Fetcher({
    ...withRoom,
    contents,
    clock,
    log,
    peers,
    pipes: { pipeFrom: async () => null },
    records: () => [{ hash, size, state: 'active' }],
    onFetched: (each) => fetched.push(each),
  })
  const passDebounce = async () => {
    clock.advance(scanDebounceMs)
    await turns()
  }
  fetcher.start()
  await passDebounce()
  fetcher.start()
  loseConnection()
  await turns()
  expect(fetched).toEqual([])
  respond = async () => ok(await there.read(hash, 0, size))
  await passDebounce()
  await expect.poll(() => fetched).toEqual([hash])
})
