import { expect, test } from 'vitest'
import {
  chunkBytesMax,
  firstScanMs,
  HistoryFetcher,
  historyRequest,
  idleScanMs,
  nextScanMs,
  notesPerScan,
  snapshotScanMs,
} from '../../../src-main/features/history/history-fetcher.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import type { History } from '../../../src-main/storage/history-files/history.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import { turns } from '../../app/support/desk.ts'
import { until } from '../../app/support/devices.ts'
import { Author, createAll, noteId, openHistory } from '../../storage/history-files/support.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

const log = { debug() {}, info() {}, warn() {}, error() {} }

interface Member {
  readonly fetcher: HistoryFetcher
  readonly peers: Peers
  readonly history: History
  advance(ms: number): void
}

/** Members that ask one another directly; `requests` tells who was. */
function members(histories: Record<string, ReturnType<typeof openHistory>>) {
  const requests: string[] = []
  const offline = new Set<string>()
  const disk = { spare: Number.POSITIVE_INFINITY }
  const room = { spare: async () => disk.spare }
  const all = new Map<string, Member>()
  for (const [id, { history, clock }] of Object.entries(histories)) {
    const peers = new Peers({
      online: () => [...all.keys()].filter((other) => other !== id && !offline.has(other)),
      request: async (to, name, body) => {
        if (name === historyRequest) requests.push(to)
        const response = await all.get(to)?.peers.handle(id, name, body)
        if (response === undefined) return fail({ kind: 'unreachable' })
        return response.ok ? response : fail({ kind: 'rejected', error: response.error })
      },
    })
    const otherIds = () => [...all.keys()].filter((other) => other !== id)
    const backupFolders = async () => ['/mnt/usb']
    const fetcher = new HistoryFetcher({
      history,
      clock,
      log,
      peers,
      room,
      otherIds,
      backupFolders,
    })
    all.set(id, { fetcher, peers, history, advance: (ms) => clock.advance(ms) })
  }
  const member = (id: string): Member => all.get(id) as Member
  return { member, requests, offline, disk }
}

function withHistory(body = 'one'): { author: Author; holder: ReturnType<typeof openHistory> } {
  const holder = openHistory(new LyingDisk())
  const author = new Author().begin(body, holder.history)
  for (let n = 0; n < 5; n++) author.edit(0, 0, `${n} `, holder.history)
  return { author, holder }
}

test('versions count as lost only when every other member has said that it lacks them', async () => {
  const { author } = withHistory()
  const lacking = () => openHistory(new LyingDisk(), [author.note])
  const { member, offline } = members({ a: lacking(), b: lacking(), c: lacking() })
  const { fetcher } = member('a')
  offline.add('c')
  await fetcher.fetch(noteId)
  expect(await fetcher.lossOf(noteId)).toBeNull()
  offline.clear()
  await fetcher.fetch(noteId)
  expect((await fetcher.lossOf(noteId))?.text).toContain('An earlier backup in /mnt/usb')
})

async function settle(): Promise<void> {
  for (let n = 0; n < 5; n++) await turns()
}

test('a note received in a snapshot gets its history from a peer that has it', async () => {
  const { author, holder } = withHistory()
  const empty = openHistory(new LyingDisk(), [author.note])
  const joiner = openHistory(new LyingDisk(), [author.note])
  const { member, requests } = members({ '1': empty, '2': holder, '3': joiner })
  member('3').fetcher.scheduleScan(snapshotScanMs)
  member('3').advance(snapshotScanMs)
  await settle()
  expect(requests).toEqual(['1', '2'])
  expect((await joiner.history.read(author.note)).isComplete).toBe(true)
  member('3').advance(idleScanMs)
  await settle()
  expect(requests).toHaveLength(2)
})

test('a long history is fetched in chunks', async () => {
  const { author, holder } = withHistory('x'.repeat(2 * chunkBytesMax))
  const joiner = openHistory(new LyingDisk(), [author.note])
  const { member, requests } = members({ '2': holder, '3': joiner })
  expect(await member('3').fetcher.fetch(noteId)).toBe(true)
  expect(requests.length).toBeGreaterThanOrEqual(3)
})

test('nothing is requested while no peer is connected, and the fetch is retried later', async () => {
  const { author, holder } = withHistory()
  const joiner = openHistory(new LyingDisk(), [author.note])
  const { member, requests, offline } = members({ '2': holder, '3': joiner })
  offline.add('2')
  member('3').fetcher.scheduleScan(firstScanMs)
  member('3').advance(firstScanMs)
  await settle()
  expect(requests).toEqual([])
  offline.delete('2')
  member('3').advance(idleScanMs)
  await settle()
  expect(requests).toEqual(['2'])
  expect(await joiner.history.lacking(1)).toEqual([])
})

test('a history that nobody had is fetched soon after a peer connects', async () => {
  const { author, holder } = withHistory()
  const joiner = openHistory(new LyingDisk(), [author.note])
  const { member, offline } = members({ '2': holder, '3': joiner })
  offline.add('2')
  member('3').fetcher.scheduleScan(snapshotScanMs)
  member('3').advance(snapshotScanMs)
  await settle()
  offline.delete('2')
  member('3').fetcher.onPeerConnected()
  member('3').advance(snapshotScanMs)
  await settle()
  expect(await joiner.history.lacking(1)).toEqual([])
})

test('a frozen peer does not hold up a history that another has', async () => {
  const { author, holder } = withHistory()
  const [frozen, joiner] = [1, 3].map(() => openHistory(new LyingDisk(), [author.note]))
  const { member } = members({ '1': frozen, '2': holder, '3': joiner })
  member('1').peers.handle = () => new Promise(() => undefined)
  expect(await member('3').fetcher.fetch(noteId)).toBe(true)
})

test('a peer’s response is verified, and a malformed request is rejected', async () => {
  const { author, holder } = withHistory()
  const { author: other, holder: forger } = withHistory('another')
  const joiner = openHistory(new LyingDisk(), [author.note])
  const { member } = members({ '1': forger, '3': joiner })
  expect(other.note.id).toBe(author.note.id)
  expect(await member('3').fetcher.fetch(noteId)).toBe(false)
  expect(await joiner.history.lacking(1)).toEqual([noteId])
  const honest = members({ '2': holder, '3': joiner }).member('2').peers
  for (const body of [null, {}, { id: noteId }, { id: 'x', from: 0 }, { id: noteId, from: -1 }]) {
    expect(await honest.handle('3', 'history/read', body)).toMatchObject({ ok: false })
  }
})

test('the scans go on until more notes than `notesPerScan` have their history', async () => {
  const holder = openHistory(new LyingDisk())
  const notes = createAll(holder.history, Array(notesPerScan + 1).fill('one'), 1)
  const joiner = openHistory(new LyingDisk(), notes)
  const { member } = members({ '2': holder, '3': joiner })
  const lacking = async () => (await joiner.history.lacking(notes.length)).length
  expect(await lacking()).toBe(notes.length)
  member('3').fetcher.scheduleScan(nextScanMs)
  await until('no history is lacking', async () => {
    member('3').advance(nextScanMs)
    return (await lacking()) === 0
  })
})

test('a history that does not fit is not downloaded, and arrives when there is room', async () => {
  const { author, holder } = withHistory('x'.repeat(2 * chunkBytesMax))
  const joiner = openHistory(new LyingDisk(), [author.note])
  const { member, requests, disk } = members({ '2': holder, '3': joiner })
  const size = (await holder.history.readChunk(noteId, 0, 1))?.size ?? 0
  const scanWith = async (spare: number): Promise<void> => {
    disk.spare = spare
    member('3').advance(idleScanMs)
    await settle()
  }
  member('3').fetcher.scheduleScan(idleScanMs)
  await scanWith(0)
  expect(requests).toEqual([])
  await scanWith(size - 1)
  expect(requests).toEqual(['2'])
  await scanWith(size)
  await until('the history', async () => (await joiner.history.lacking(1)).length === 0)
})
