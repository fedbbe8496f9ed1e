import { expect, test } from 'vitest'
import { tornSectorBytes } from '../../../src-main/storage/framing/limits.ts'
import { examineJournal } from '../../../src-main/storage/wal/examine.ts'
import { readHead, readPayload, recordTrailerBytes } from '../../../src-main/storage/wal/record.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { stride } from '../../support/volume.ts'
import { entries, entry, hardState, open, openError, opened } from './support/opening.ts'

const segment = 'wal/0000000001-0000000000000001'

/** Killed in the middle of its work, with a mark that knows of nothing: the hardest case there is. */
async function killed(): Promise<{ disk: LyingDisk; log: Buffer; lastBatchAt: number }> {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 0), entries(1, 2))
  const lastBatchAt = disk.files().get(segment)?.length ?? 0
  const text = 'a long entry, so that it lies in several sectors. '.repeat(30)
  await journal.save(hardState(2, 2), [...entries(3, 4), entry(5, 2, text), ...entries(6, 6, 2)])
  const log = disk.files().get(segment) ?? Buffer.alloc(0)
  return { disk: disk.crash(() => false), log, lastBatchAt }
}

function recordStarts(log: Buffer, from: number): number[] {
  const starts: number[] = []
  for (let at = from; at < log.length;) {
    const head = readHead(log, at)
    if (head === null || readPayload(log, head) === null) throw new Error('it is whole')
    starts.push(at)
    at = head.start + head.length + recordTrailerBytes
  }
  return starts
}

test('a flipped bit in the last batch is never mistaken for a torn write', async () => {
  const { disk, log, lastBatchAt } = await killed()
  for (let at = lastBatchAt; at < log.length; at += stride) {
    const patterns = [1 << (at % 8), 0xff, log[at] ?? 0].filter((pattern) => pattern !== 0)
    const rotten = Buffer.from(log)
    rotten[at] = (rotten[at] ?? 0) ^ (patterns[at % patterns.length] ?? 1)
    const copy = disk.copy()
    copy.tamper(segment, rotten)
    const error = await openError(copy)
    expect(error, `byte ${at}`).toMatchObject({ kind: 'damaged', file: segment })
    expect(error.message).toContain('no piece of it is missing')
    expect(copy.files().get(segment)?.equals(rotten)).toBe(true) // nothing was cut
    if (at % 50 < stride) expect((await examineJournal(copy)).verdict).toBe('damaged')
  }
})

test('corruption in the last batch is detected even if a torn write follows it', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 0), entries(1, 2))
  const at = disk.files().get(segment)?.length ?? 0
  await journal.save(null, entries(3, 3))
  disk.fault = ({ verb }) => (verb === 'sync' ? { kind: 'cut' } : null)
  await expect(journal.save(null, [entry(4, 1, 'x'.repeat(3000))])).rejects.toThrow()
  const torn = disk.crash((n) => n % 3 === 0)
  expect((await opened(torn.copy())).notices.map(({ kind }) => kind)).toContain('torn-tail')
  const rotten = Buffer.from(torn.files().get(segment) ?? [])
  rotten[at + 50] = (rotten[at + 50] ?? 0) ^ 8
  torn.tamper(segment, rotten)
  expect(await openError(torn)).toMatchObject({ kind: 'damaged', offset: at, entryIndex: 3 })
})

test('[scenario 29] a missing sector is damage if the very next batch marks it as durable', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(null, entries(1, 1))
  const at = disk.files().get(segment)?.length ?? 0
  await journal.save(null, [entry(2, 1, 'x'.repeat(500))])
  await journal.save(null, entries(3, 3))
  const rotten = Buffer.from(disk.files().get(segment) ?? [])
  const chunk = tornSectorBytes * (1 + Math.ceil(at / tornSectorBytes))
  const copy = disk.crash(() => false)
  copy.tamper(segment, rotten.fill(0, chunk, chunk + tornSectorBytes))
  expect(await openError(copy)).toMatchObject({ kind: 'damaged', offset: at, entryIndex: 2 })
})

test('[scenario 29] whichever sectors of the last write are missing, it counts as torn, and all earlier data is kept', async () => {
  for (const sector of [tornSectorBytes, 512, 4096]) {
    const { disk, log, lastBatchAt } = await killed()
    const chunks: [number, number][] = []
    for (let from = lastBatchAt; from < log.length;) {
      const to = Math.min(log.length, (Math.floor(from / sector) + 1) * sector)
      chunks.push([from, to])
      from = to
    }
    const starts = recordStarts(log, lastBatchAt)
    for (let missing = 0; missing < chunks.length; missing++) {
      for (const also of [missing, missing + 1, chunks.length - 1]) {
        const torn = Buffer.from(log)
        for (const chunk of [chunks[missing], chunks[also]]) if (chunk) torn.fill(0, ...chunk)
        const copy = disk.copy()
        copy.tamper(segment, torn)
        const { recovered, notices } = await opened(copy)
        expect(notices.map(({ kind }) => kind)).toContain('torn-tail')
        const from = chunks[missing]?.[0] ?? 0
        const whole = starts.filter((start) => start < from).length
        expect(recovered.entries.length).toBeGreaterThanOrEqual(2 + Math.max(0, whole - 1))
      }
    }
  }
})

test('[scenario 29] a last write that was cut at any length is torn', async () => {
  const { disk, log, lastBatchAt } = await killed()
  const starts = recordStarts(log, lastBatchAt)
  for (let length = lastBatchAt; length < log.length; length += stride) {
    const copy = disk.copy()
    copy.tamper(segment, log.subarray(0, length))
    const { recovered, notices } = await opened(copy)
    const isAtBorder = starts.includes(length)
    expect(notices.map(({ kind }) => kind)).toEqual(isAtBorder ? [] : ['torn-tail'])
    expect(recovered.entries.length).toBeGreaterThanOrEqual(2)
  }
})

test('[scenario 33] remains of a failed write never mix with the next write', async () => {
  for (let seed = 0; seed < 64; seed += stride) {
    const disk = new LyingDisk(tornSectorBytes)
    const { journal } = await opened(disk)
    await journal.save(hardState(1, 0), entries(1, 2))
    disk.capacity = [...disk.files().values()].reduce((sum, file) => sum + file.length, 0) + 700
    const tooLong = [entry(3, 1, 'first try '.repeat(100)), ...entries(4, 4)]
    await expect(journal.save(null, tooLong)).rejects.toMatchObject({ failure: 'full' })
    disk.capacity = Number.POSITIVE_INFINITY
    let syncs = 0
    disk.fault = ({ verb }) => (verb === 'sync' && ++syncs === 2 ? { kind: 'cut' } : null)
    const second = [entry(3, 2, 'the next try '.repeat(90))]
    await expect(journal.save(hardState(2, 0), second)).rejects.toThrow('power')
    const after = disk.crash((n) => ((seed >> (n % 6)) & 1) === 1)
    const outcome = await open(after)
    expect(outcome.ok ? 'opened' : outcome.error).toBe('opened')
    const found = outcome.ok ? outcome.value.recovered.entries : []
    expect(found.slice(0, 2)).toEqual(entries(1, 2))
    expect([...entries(1, 2), ...second].slice(0, found.length)).toEqual(found)
  }
})
