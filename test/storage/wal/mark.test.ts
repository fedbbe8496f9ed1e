import { expect, test } from 'vitest'
import { markRideMs, markRidesMax } from '../../../src-main/storage/framing/limits.ts'
import { examineJournal } from '../../../src-main/storage/wal/examine.ts'
import { readMark } from '../../../src-main/storage/wal/mark-file.ts'
import { markSlotBytes } from '../../../src-main/storage/wal/mark-format.ts'
import { segmentHeaderBytes } from '../../../src-main/storage/wal/segment.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { flipBit, LyingDisk, luck } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange, stride } from '../../support/volume.ts'
import { FrozenClock } from './support/frozen-clock.ts'
import { entries, hardState, open, openError, opened } from './support/opening.ts'

const segment = 'wal/0000000001-0000000000000001'

/** All that the journal does of its own accord is done. */
function settled(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 0))
}

async function lastMarked(disk: LyingDisk): Promise<number | undefined> {
  const read = await readMark(disk)
  return read.ok ? read.value?.mark.lastIndex : undefined
}

function syncsOfMark(disk: LyingDisk): () => number {
  let count = 0
  disk.fault = ({ verb, name }) => {
    if (verb === 'sync' && name === 'wal/mark') count += 1
    return null
  }
  return () => count
}

test('the mark covers a batch shortly after it is durable, and needs no sync while more batches follow', async () => {
  const disk = new LyingDisk()
  const clock = new FrozenClock()
  const { journal } = await opened(disk, { clock })
  const syncs = syncsOfMark(disk)
  for (let n = 1; n <= 9; n++) {
    await journal.save(null, entries(n, n))
    if (n % 3 !== 0) continue
    expect(await lastMarked(disk)).toBe(n - 3) // several batches share one ride
    clock.ring()
    await settled()
    expect(await lastMarked(disk)).toBe(n)
  }
  expect(syncs()).toBe(0)
  expect(await lastMarked(disk.crash(() => false))).toBe(0) // the ride alone promises nothing
})

test('closely spaced batches do not postpone the mark', async () => {
  const disk = new LyingDisk()
  const clock = new ManualClock()
  const { journal } = await opened(disk, { clock })
  for (let n = 1; n <= 9; n++) {
    await journal.save(null, entries(n, n))
    clock.advance(markRideMs / 2)
    await settled()
    expect(await lastMarked(disk)).toBeGreaterThanOrEqual(n - 2)
  }
})

test('the mark never covers entries that are not durable', async () => {
  const disk = new LyingDisk()
  const clock = new FrozenClock()
  const { journal } = await opened(disk, { clock })
  await journal.save(null, entries(1, 1))
  disk.fault = ({ verb, name }) =>
    verb === 'sync' && name === segment ? new Promise(() => undefined) : null
  journal.save(null, entries(2, 2)).catch(() => undefined)
  await settled()
  for (let n = 0; n < 3; n++) {
    clock.ring()
    await settled()
  }
  expect(await lastMarked(disk)).toBe(1)
})

test('the mark is synced once when the journal goes idle', async () => {
  const disk = new LyingDisk()
  const clock = new FrozenClock()
  const { journal } = await opened(disk, { clock })
  const syncs = syncsOfMark(disk)
  await journal.save(hardState(4, 1), entries(1, 3, 2))
  clock.ring() // rides
  clock.ring() // is settled
  await settled()
  expect(syncs()).toBe(2)
  const read = await readMark(disk.crash(() => false))
  const named = { lastIndex: 3, lastTerm: 2, term: 4, commit: 1 }
  expect(read).toMatchObject({ ok: true, value: { mark: named, isUneven: false } })
  clock.ring()
  await settled()
  expect(syncs()).toBe(2)
})

test('under constant load the mark is synced after a fixed number of writes', async () => {
  const disk = new LyingDisk()
  const clock = new FrozenClock()
  const { journal } = await opened(disk, { clock })
  const syncs = syncsOfMark(disk)
  for (let n = 1; n <= 2 * markRidesMax; n++) {
    await journal.save(null, entries(n, n))
    clock.ring()
    await settled()
    expect(syncs()).toBe(2 * Math.floor(n / markRidesMax))
  }
  expect(await lastMarked(disk.crash(() => false))).toBe(2 * markRidesMax)
})

test('[scenario 33] a mark that failed on a full disk is written when there is space', async () => {
  const disk = new LyingDisk()
  const clock = new FrozenClock()
  const { journal } = await opened(disk, { clock })
  await journal.save(null, entries(1, 3))
  disk.fault = ({ verb, name }) =>
    verb === 'write' && name === 'wal/mark' ? { kind: 'fail', failure: 'full' } : null
  for (let n = 0; n < 4; n++) {
    clock.ring()
    await settled()
  }
  expect(await lastMarked(disk)).toBe(0)
  disk.fault = () => null
  clock.ring()
  await settled()
  expect(await lastMarked(disk.crash(() => false))).toBe(3)
  await journal.save(null, entries(4, 4))
})

test('[scenario 34] a mark that cannot be synced is fatal, and nothing is written after it', async () => {
  const disk = new LyingDisk()
  const clock = new FrozenClock()
  const { journal } = await opened(disk, { clock })
  await journal.save(null, entries(1, 3))
  disk.fault = ({ verb }) => (verb === 'sync' ? { kind: 'fail', failure: 'broken' } : null)
  clock.ring()
  clock.ring()
  await settled()
  await expect(journal.save(null, entries(4, 4))).rejects.toThrow('sync fails')
  disk.fault = () => null
  const { calls } = disk
  clock.ring()
  clock.ring()
  await settled()
  await journal.close()
  expect(disk.calls).toBe(calls)
})

test('one copy of the mark is whole whatever a power cut leaves, at any call, however small the sectors', async () => {
  for (let k = 1; k <= 14; k++) {
    for (const seed of seedRange(12)) {
      const disk = new LyingDisk(64)
      const clock = new FrozenClock()
      const { journal } = await opened(disk, { clock })
      const from = disk.calls
      disk.fault = ({ number }) => (number === from + k ? { kind: 'cut' } : null)
      const acknowledged = await journal.save(null, entries(1, 2)).then(
        () => entries(1, 2),
        () => [],
      )
      for (let n = 0; n < 2; n++) {
        clock.ring()
        await settled()
      }
      const after = disk.crash(luck(seededRandom(100 * k + seed)))
      const { recovered } = await opened(after)
      expect(recovered.entries.length).toBeGreaterThanOrEqual(acknowledged.length)
    }
  }
})

test.each([0, 1])(
  'seed 808401772: with copy %i of the mark torn, a second power cut leaves one whole',
  async (slot) => {
    const disk = new LyingDisk(64)
    await (await opened(disk)).journal.save(null, entries(1, 3))
    const torn = disk.crash(() => false)
    flipBit(torn, 'wal/mark', 8 * (slot * markSlotBytes + 40))
    const counted = torn.copy()
    await opened(counted)
    for (let k = 1; k <= counted.calls; k++) {
      for (const seed of seedRange(12)) {
        const cut = torn.copy()
        cut.fault = ({ number }) => (number === k ? { kind: 'cut' } : null)
        await open(cut)
        const { recovered } = await opened(cut.crash(luck(seededRandom(100 * k + seed))))
        expect(recovered.entries).toEqual(entries(1, 3))
      }
    }
  },
)

test('a batch that arrives while both copies of the mark are written leaves one intact', async () => {
  for (const seed of seedRange(80)) {
    const disk = new LyingDisk(64)
    const clock = new FrozenClock()
    const { journal } = await opened(disk, { clock })
    await journal.save(null, entries(1, 1))
    clock.ring()
    await settled()
    let syncs = 0
    const slow = 1 + (seed % 2)
    disk.fault = ({ verb, name }) =>
      verb === 'sync' && name === 'wal/mark' && ++syncs === slow
        ? new Promise(() => undefined)
        : null
    clock.ring() // both copies, and one of the two syncs takes its time
    await settled()
    await journal.save(null, entries(2, 9))
    clock.ring()
    await settled()
    const { recovered } = await opened(disk.crash(luck(seededRandom(seed))))
    expect(recovered.entries).toEqual(entries(1, 9))
  }
})

test('a start after a crash syncs the mark for the whole recovered log', async () => {
  const disk = new LyingDisk()
  const first = await opened(disk)
  for (let n = 1; n <= 3; n++) await first.journal.save(null, entries(n, n))
  const crashed = disk.crash(() => false)
  expect(await lastMarked(crashed)).toBe(0)
  const { recovered } = await opened(crashed)
  expect(recovered.entries).toEqual(entries(1, 3))
  const again = crashed.crash(() => false)
  expect(await lastMarked(again)).toBe(3)
  again.tamper(
    segment,
    again
      .files()
      .get(segment)
      ?.subarray(0, 64 + 40) ?? null,
  )
  expect(await openError(again)).toMatchObject({ kind: 'behind-its-mark' })
})

test('a log that could not be repaired is not marked durable on close', async () => {
  const disk = new LyingDisk()
  const first = await opened(disk)
  await first.journal.save(null, entries(1, 3))
  const crashed = disk.copy()
  // What was read may be in memory alone, and it cannot be made to stay; the mark could be written.
  crashed.fault = ({ verb }) => (verb === 'syncDir' ? { kind: 'fail', failure: 'read-only' } : null)
  const { journal } = await opened(crashed)
  await journal.close()
  crashed.fault = () => null
  expect(await lastMarked(crashed)).toBe(0)
  const third = await opened(crashed)
  await third.journal.close()
  expect(await lastMarked(crashed.crash(() => false))).toBe(3)
})

test('truncating an idle member’s log is detected at every length', async () => {
  const disk = new LyingDisk()
  const clock = new FrozenClock()
  const { journal } = await opened(disk, { clock })
  for (let n = 1; n <= 5; n++) await journal.save(hardState(1, n), entries(n, n))
  clock.ring()
  clock.ring()
  await settled()
  const whole = disk.files().get(segment) ?? Buffer.alloc(0)
  const kinds = new Set<string>()
  for (let length = 0; length < whole.length; length += stride) {
    const cut = disk.crash(() => false)
    cut.tamper(segment, whole.subarray(0, length))
    const error = await openError(cut)
    kinds.add(length <= segmentHeaderBytes ? 'header' : error.kind)
    expect(error.file).toBe(segment)
    expect((await examineJournal(cut)).verdict).toBe('damaged')
  }
  expect([...kinds].sort()).toEqual(['behind-its-mark', 'header'])
})

test('a start that is interrupted at any disk call while it writes the mark can be repeated', async () => {
  const disk = new LyingDisk()
  const first = await opened(disk)
  await first.journal.save(null, entries(1, 3))
  const crashed = disk.crash(() => false)
  const calls = crashed.copy()
  await opened(calls)
  for (let k = 1; k <= calls.calls; k++) {
    const cut = crashed.copy()
    cut.fault = ({ number }) => (number === k ? { kind: 'cut' } : null)
    await open(cut)
    for (const survives of [() => false, () => true, (n: number) => n % 2 === 0]) {
      const { recovered } = await opened(cut.crash(survives))
      expect(recovered.entries).toEqual(entries(1, 3))
    }
  }
})
