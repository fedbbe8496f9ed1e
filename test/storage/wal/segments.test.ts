/** The log as a sequence of segments: what each repeats from earlier ones, when they may be deleted, and which must not be mixed. */
import { expect, test } from 'vitest'
import { LyingDisk } from '../../support/lying-disk.ts'
import { entries, hardState, metadata, openError, opened, state } from './support/opening.ts'

/** One batch fills a segment here. */
const single = { segmentBytesMax: 1 }

async function firstRetained(disk: LyingDisk): Promise<number> {
  return Number((await disk.list('wal'))[0]?.name.split('-')[1])
}

function segmentOf(index: number): string {
  return `wal/${String(index).padStart(10, '0')}-${String(index).padStart(16, '0')}`
}

/** Entries 1 to `last`, each in a segment of its own, whose number is the entry's. */
async function inSegments(disk: LyingDisk, last: number, term = 1, seed = 1) {
  const { journal } = await opened(disk, { ...single, seed })
  for (let n = 1; n <= last; n++) await journal.save(hardState(term, n), entries(n, n, term))
  return journal
}

test('a new segment repeats the hard state and both snapshot references', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(4, 9, 7n), entries(1, 9, 4))
  for (const n of [3, 6]) {
    await journal.saveSnapshot(metadata(n, 4), state({ a: `${n}`.repeat(n * 900) }), 0)
  }
  await journal.close()
  const second = await opened(disk, single)
  for (let n = 10; n <= 12; n++) await second.journal.save(null, entries(n, n, 4))
  const { recovered, notices } = await opened(disk.crash(() => false))
  expect(recovered.hardState).toEqual(hardState(4, 9, 7n))
  expect(recovered.snapshot).toEqual(metadata(6, 4))
  expect(notices).toEqual([]) // the older one is wanted still
})

test.each([false, true])(
  'the log is released up to the permitted entry and no further (after a start: %s)',
  async (isStartedAnew) => {
    const disk = new LyingDisk()
    let journal = await inSegments(disk, 12)
    if (isStartedAnew) {
      await journal.close()
      journal = (await opened(disk, single)).journal
    }
    await journal.saveSnapshot(metadata(4), state({ a: '4' }), 12)
    expect(await firstRetained(disk)).toBe(1)
    await journal.saveSnapshot(metadata(10), state({ a: '10' }), 12)
    expect(await firstRetained(disk)).toBe(5) // behind the older of the two
    await journal.saveSnapshot(metadata(12), state({ a: '12' }), 7)
    expect(await firstRetained(disk)).toBe(8) // as much as was allowed
  },
)

test('[J5] a failure to remove a segment is fatal like any other', async () => {
  const disk = new LyingDisk()
  const journal = await inSegments(disk, 9)
  await journal.saveSnapshot(metadata(4), state({ a: '4' }), 9)
  disk.fault = ({ verb, name }) =>
    verb === 'remove' && /^wal\/[-0-9]+$/.test(name) ? { kind: 'fail', failure: 'broken' } : null
  const snapshot = journal.saveSnapshot(metadata(9), state({ a: '9' }), 9)
  await expect(snapshot).rejects.toThrow('remove fails')
  disk.fault = () => null
  await expect(journal.save(null, entries(10, 10))).rejects.toThrow('remove fails')
  expect((await opened(disk.crash(() => false))).recovered.snapshot).toEqual(metadata(9))
})

test('a new leader’s entries survive the removal of the segments they overwrote', async () => {
  const disk = new LyingDisk()
  const journal = await inSegments(disk, 6)
  await journal.save(hardState(2, 3), entries(4, 5, 2))
  await journal.save(hardState(2, 8), entries(6, 8, 2))
  await journal.saveSnapshot(metadata(5, 2), state({ a: '5' }), 8)
  await journal.saveSnapshot(metadata(7, 2), state({ a: '7' }), 8)
  expect(await firstRetained(disk)).toBe(6) // the old entry 6, and behind it the new ones from 4 on
  const { recovered } = await opened(disk.crash(() => false))
  expect(recovered.snapshot).toEqual(metadata(7, 2))
  expect(recovered.entries).toEqual(entries(8, 8, 2))
})

test('a gap between a snapshot and the log is rejected', async () => {
  const disk = new LyingDisk()
  const journal = await inSegments(disk, 9)
  await journal.saveSnapshot(metadata(4), state({ a: '4' }), 0)
  await journal.saveSnapshot(metadata(6), state({ a: '6' }), 0)
  await journal.close()
  const without = (upTo: number, snapshot: string | null = null): LyingDisk => {
    const copy = disk.copy()
    for (let n = 1; n <= upTo; n++) copy.tamper(segmentOf(n), null)
    if (snapshot !== null) copy.tamper(snapshot, null)
    return copy
  }
  const newest = 'snap/0000000000000006-0000000000000001'
  expect((await opened(without(6))).recovered.entries).toEqual(entries(7, 9))
  expect(await openError(without(7))).toMatchObject({ kind: 'damaged', file: 'wal', entryIndex: 7 })
  expect((await opened(without(4, newest))).recovered.entries).toEqual(entries(5, 9))
  expect(await openError(without(5, newest))).toMatchObject({ kind: 'damaged', file: newest })
})

test('a snapshot without a log is reported as data loss, not as a new directory', async () => {
  const disk = new LyingDisk()
  const journal = await inSegments(disk, 2)
  await journal.saveSnapshot(metadata(2), state({ a: '2' }), 0)
  await journal.close()
  for (const name of disk.files().keys()) if (name.startsWith('wal/')) disk.tamper(name, null)
  expect(await openError(disk)).toMatchObject({ kind: 'damaged', file: 'wal' })
})

test('a log that contradicts itself is rejected: committed beyond its end, or of another term than its snapshot', async () => {
  const committed = new LyingDisk()
  const { journal } = await opened(committed)
  await journal.save(hardState(1, 4), entries(1, 4))
  expect((await opened(committed.copy())).recovered.hardState.commit).toBe(4)
  await journal.save(hardState(1, 5), [])
  expect(await openError(committed)).toMatchObject({ kind: 'damaged', entryIndex: 4 })
  const other = new LyingDisk()
  const second = await opened(other)
  await second.journal.save(hardState(2, 4), entries(1, 4))
  await second.journal.saveSnapshot(metadata(3, 2), state({ a: '3' }), 0)
  expect(await openError(other)).toMatchObject({ kind: 'damaged', entryIndex: 3 })
})

test('a segment from another directory or from a diverged copy is detected', async () => {
  const local = new LyingDisk()
  const foreign = new LyingDisk()
  await (await inSegments(local, 3)).close()
  await (await inSegments(foreign, 3, 1, 2)).close()
  const mixed = local.copy()
  mixed.tamper(segmentOf(2), foreign.files().get(segmentOf(2)) ?? null)
  expect(await openError(mixed)).toMatchObject({ kind: 'damaged' })
  const begun = new LyingDisk()
  await (await opened(begun, single)).journal.close()
  const one = begun.copy()
  const other = begun.copy()
  await (await inSegments(one, 3, 1)).close()
  await (await inSegments(other, 3, 2)).close() // as many records, and as long
  one.tamper(segmentOf(2), other.files().get(segmentOf(2)) ?? null)
  expect(await openError(one)).toMatchObject({ kind: 'damaged', file: segmentOf(2) })
})

test('a log spliced from two diverged logs is rejected at the seam', async () => {
  const name = segmentOf(1)
  const begun = new LyingDisk()
  await (await opened(begun)).journal.close()
  const write = async (term: number): Promise<{ log: Buffer; seam: number; disk: LyingDisk }> => {
    const disk = begun.copy()
    const { journal } = await opened(disk)
    await journal.save(null, entries(1, 1, term))
    const seam = disk.files().get(name)?.length ?? 0
    await journal.save(null, entries(2, 2, 3))
    return { log: disk.files().get(name) ?? Buffer.alloc(0), seam, disk: disk.crash(() => false) }
  }
  const one = await write(1)
  const other = await write(2)
  expect(one.seam).toBe(other.seam)
  const { seam, disk } = one
  disk.tamper(name, Buffer.concat([one.log.subarray(0, seam), other.log.subarray(seam)]))
  expect(await openError(disk)).toMatchObject({ kind: 'damaged', offset: seam, entryIndex: 2 })
})

test('the log counts as long while more than two segments are kept only for the spare snapshot', async () => {
  const journal = await inSegments(new LyingDisk(), 12)
  const isLongAfter = async (index) => {
    await journal.saveSnapshot(metadata(index), state({ a: `${index}` }), index)
    return journal.isLogLong
  }
  expect([await isLongAfter(2), await isLongAfter(5), await isLongAfter(6)]).toEqual([
    false,
    true,
    false,
  ])
})
