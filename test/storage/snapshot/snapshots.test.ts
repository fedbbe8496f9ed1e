import { expect, test } from 'vitest'
import { flipBit, LyingDisk } from '../../support/lying-disk.ts'
import { entries, hardState, metadata, openError, opened, state } from '../wal/support/opening.ts'
import { contentIn, restored, small } from './snapshot-scene.ts'

test('a member that never had a snapshot has none to read', async () => {
  const { journal } = await opened(new LyingDisk())
  expect(await journal.openSnapshot()).toBeNull()
})

test('a snapshot comes back with its metadata, and the entries behind it', async () => {
  const disk = new LyingDisk()
  const first = await opened(disk)
  await first.journal.save(hardState(1, 6), entries(1, 8))
  await first.journal.saveSnapshot(metadata(5), state({ a: 'one', b: 'two' }), 5)
  const { journal, recovered, notices } = await opened(disk.crash(() => false))
  expect(recovered.snapshot).toEqual(metadata(5))
  expect(recovered.entries).toEqual(entries(6, 8))
  expect(await contentIn(journal)).toEqual({ a: 'one', b: 'two' })
  expect(notices).toEqual([])
})

test('an incremental snapshot holds only the changes, and reads as the full state', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  const requests: number[] = []
  const big = 'x'.repeat(10_000)
  await journal.saveSnapshot(metadata(3), state({ a: big, b: 'two', c: 'three' }), 0)
  const changed = {
    records(since: number) {
      requests.push(since)
      return state({}, { b: 'TWO', c: null, d: 'four' }).records(since)
    },
  }
  await journal.saveSnapshot(metadata(6), changed, 0)
  expect(requests).toEqual([3])
  const sizes = (await disk.list('snap')).map((file) => file.size)
  expect(sizes[1]).toBeLessThan(400)
  const whole = { a: big, b: 'TWO', d: 'four' }
  expect(await contentIn(journal)).toEqual(whole)
  const second = await opened(disk.crash(() => false))
  expect(second.recovered.snapshot).toEqual(metadata(6))
  expect(await contentIn(second.journal)).toEqual(whole)
})

test('records of any length are read back in chunks, and damage is detected at any position', async () => {
  const lengths = [
    3_000_000,
    5,
    1_048_576,
    ...Array.from({ length: 400 }, (_, n) => n * 17),
    2_500_000,
  ]
  const whole = Object.fromEntries(
    lengths.map((length, n) => [`r${n}`, `${n}`.padEnd(length, '.')]),
  )
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  await journal.saveSnapshot(metadata(6), state(whole), 0)
  await journal.close()
  const again = await opened(disk.copy())
  expect(again.notices).toEqual([])
  expect(await contentIn(again.journal)).toEqual(whole)
  const [{ name, size } = { name: '', size: 0 }] = await disk.list('snap')
  for (let at = 500_000; at < size; at += 1_000_003) {
    const copy = disk.copy()
    flipBit(copy, `snap/${name}`, at * 8)
    expect((await opened(copy)).notices).toMatchObject([{ kind: 'snapshot-fallback' }])
  }
})

test('a chain of several files reads as the whole, none of them left out', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  const a = 'a'.repeat(9000)
  const b = 'b'.repeat(2500)
  const c = 'c'.repeat(500)
  const requests: number[] = []
  const changed = (changes: Record<string, string | null>) => ({
    records(since: number) {
      requests.push(since)
      return state({}, changes).records(since === 0 ? 1 : since)
    },
  })
  await journal.saveSnapshot(metadata(2), changed({ a, b: 'old', gone: 'old' }), 0)
  await journal.saveSnapshot(metadata(4), changed({ b, c: 'old', gone: null }), 0)
  await journal.saveSnapshot(metadata(6), changed({ c }), 0)
  await journal.saveSnapshot(metadata(8), changed({ d: 'new' }), 0)
  expect(requests).toEqual([0, 2, 4, 6])
  expect((await disk.list('snap')).length).toBe(4)
  expect(await contentIn(journal)).toEqual({ a, b, c, d: 'new' })
  const again = await opened(disk.crash(() => false))
  expect(await contentIn(again.journal)).toEqual({ a, b, c, d: 'new' })
  expect(again.notices).toEqual([])
})

test('a snapshot of an index that is covered already is not written again', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  await journal.saveSnapshot(metadata(5), state({ a: 'five' }), 0)
  for (const index of [5, 4]) {
    await journal.saveSnapshot(metadata(index), state({ a: 'late' }), 0)
    expect(await contentIn(journal)).toEqual({ a: 'five' })
  }
})

test('bytes written for a snapshot are proportional to the changes, and chains stay short', async () => {
  const disk = new LyingDisk(4096)
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 1), entries(1, 1))
  const whole = Object.fromEntries(
    Array.from({ length: 500 }, (_, n) => [`note-${n}`, 'x'.repeat(1000)]),
  )
  await journal.saveSnapshot(metadata(1), state(whole), 0)
  let written = 0
  disk.fault = async ({ verb, name }) => {
    if (verb === 'rename' && name.startsWith('snap/')) {
      written += disk.files().get(name)?.length ?? 0
    }
    return null
  }
  const rounds = 64
  for (let n = 2; n < 2 + rounds; n++) {
    await journal.save(hardState(1, n), entries(n, n))
    const changed = { [`note-${n}`]: 'y'.repeat(1000), [`note-${n + 100}`]: 'z'.repeat(1000) }
    await journal.saveSnapshot(metadata(n), state(whole, changed), 0)
  }
  const changedBytes = rounds * 2 * 1000
  expect(written / changedBytes).toBeLessThan(7) // log2 of the rounds and a little
  const reader = await journal.openSnapshot()
  expect(reader?.size).toBeLessThan(1.5 * 500 * 1050)
  expect((await disk.list('snap')).length).toBeLessThan(12)
  expect(Object.keys((await contentIn(journal)) ?? {}).length).toBe(500)
})

test('deleted keys stay deleted when snapshot parts are merged', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  await journal.saveSnapshot(metadata(1), state({ a: '1', b: '1', c: '1' }), 0)
  await journal.saveSnapshot(metadata(2), state({}, { a: null, d: '2' }), 0)
  await journal.saveSnapshot(metadata(3), state({}, { b: null, a: '3' }), 0)
  await journal.saveSnapshot(metadata(4), state({}, { a: null }), 0)
  expect(await contentIn(journal)).toEqual({ c: '1', d: '2' })
  expect(await contentIn((await opened(disk.crash(() => false))).journal)).toEqual({
    c: '1',
    d: '2',
  })
})

test('a tombstone is dropped once no older file has its key', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  await journal.saveSnapshot(metadata(1), state({ 'note/purged': 'x' }), 0)
  await journal.saveSnapshot(metadata(2), state({}, { 'note/purged': null }), 0)
  await journal.saveSnapshot(metadata(3), state({}, { b: '3' }), 0)
  const newest = disk.files().get('snap/0000000000000003-0000000000000001')
  expect(newest?.includes('note/purged')).toBe(false)
  expect(await contentIn(journal)).toEqual({ b: '3' })
})

test('records of every size survive, an empty one too', async () => {
  const { journal } = await opened(new LyingDisk(4096))
  await journal.save(hardState(1, 2), entries(1, 2))
  const whole = { empty: '', 'ключ 🗝': 'ü', big: 'b'.repeat(700_000), ['k'.repeat(1024)]: 'edge' }
  await journal.saveSnapshot(metadata(2), state(whole), 0)
  expect(await contentIn(journal)).toEqual(whole)
})

test('a key above its limit is a bug', async () => {
  const { journal } = await opened(new LyingDisk())
  await journal.save(hardState(1, 2), entries(1, 2))
  const records = state({ ['k'.repeat(1025)]: 'x' })
  await expect(journal.saveSnapshot(metadata(2), records, 0)).rejects.toThrow('key')
})

test('the log before the spare snapshot is released, but no further than allowed', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk, small)
  const firstRetained = async (): Promise<number> =>
    Number((await disk.list('wal'))[0]?.name.split('-')[1])
  for (let n = 1; n <= 200; n++) await journal.save(hardState(1, n), entries(n, n))
  await journal.saveSnapshot(metadata(100), state({ a: '1' }), 100)
  expect(await firstRetained()).toBe(1) // alone, it may rot
  await journal.saveSnapshot(metadata(200), state({ a: '2' }), 60)
  const retained = await firstRetained()
  expect(retained).toBeGreaterThan(30)
  expect(retained).toBeLessThanOrEqual(61)
  for (let n = 201; n <= 220; n++) await journal.save(hardState(1, n), entries(n, n))
  await journal.saveSnapshot(metadata(220), state({ a: '3' }), 220)
  expect(await firstRetained()).toBeGreaterThan(150)
  expect(await firstRetained()).toBeLessThanOrEqual(201)
  const second = await opened(
    disk.crash(() => false),
    small,
  )
  expect(second.recovered.snapshot).toEqual(metadata(220))
  expect(second.recovered.entries).toEqual([])
  expect(second.notices).toEqual([])
})

test('two snapshots are kept, and files that neither needs are removed', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  for (const n of [2, 4, 6]) {
    const records = state({ a: `${n}`.repeat(n * 5000) })
    await journal.saveSnapshot(metadata(n), records, 0)
  }
  const names = (await disk.list('snap')).map((file) => Number(file.name.slice(0, 16)))
  expect(names).toEqual([4, 6])
})

test('the newest snapshot is verified and restored in one pass, each live record once', async () => {
  const disk = new LyingDisk()
  expect(await restored(disk)).toEqual({ index: 0, content: {}, begun: 0 })
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  const a = 'a'.repeat(9000)
  await journal.saveSnapshot(metadata(2), state({ a, b: 'old', gone: 'old' }), 0)
  await journal.saveSnapshot(metadata(4), state({}, { b: 'new', gone: null }), 0)
  await journal.close()
  expect((await disk.list('snap')).length).toBe(2)
  expect(await restored(disk)).toEqual({ index: 4, content: { a, b: 'new' }, begun: 1 })
})

test('a restore from a truncated snapshot is discarded and restarts from the previous one', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  await journal.saveSnapshot(metadata(2), state({ a: 'older', b: 'older' }), 0)
  await journal.saveSnapshot(metadata(4), state({ a: 'newer', c: 'newer'.repeat(50) }), 0)
  await journal.close()
  flipBit(disk, 'snap/0000000000000004-0000000000000001', 8 * 300)
  const content = { a: 'older', b: 'older' }
  expect(await restored(disk)).toEqual({ index: 2, content, begun: 2 })
})

test('a corrupt newest snapshot falls back to the previous one and the log, and is reported', async () => {
  const disk = new LyingDisk()
  const first = await opened(disk, small)
  for (let n = 1; n <= 60; n++) await first.journal.save(hardState(1, n), entries(n, n))
  await first.journal.saveSnapshot(metadata(30), state({ a: 'thirty' }), 60)
  await first.journal.saveSnapshot(metadata(60), state({ a: 'sixty'.repeat(30) }), 60)
  await first.journal.close()
  flipBit(disk, 'snap/0000000000000060-0000000000000001', 1000)
  const { journal, recovered, notices } = await opened(disk, small)
  expect(recovered.snapshot).toEqual(metadata(30))
  expect(recovered.entries).toEqual(entries(31, 60))
  expect(recovered.hardState.commit).toBe(60)
  expect(notices.map((notice) => notice.kind)).toEqual(['snapshot-fallback'])
  expect(await contentIn(journal)).toEqual({ a: 'thirty' })
  expect((await disk.list('set-aside')).length).toBe(1)
  expect((await opened(disk.copy(), small)).notices).toEqual([]) // it is not looked for again
  await journal.saveSnapshot(metadata(60), state({ a: 'sixty again' }), 60)
  await journal.close()
  const third = await opened(disk, small)
  expect(third.notices).toEqual([])
  expect(await contentIn(third.journal)).toEqual({ a: 'sixty again' })
})

test('a commit index known only from a snapshot survives discarding that snapshot', async () => {
  const disk = new LyingDisk()
  const first = await opened(disk)
  await first.journal.save(hardState(1, 3), entries(1, 9))
  await first.journal.saveSnapshot(metadata(5), state({ a: 'five' }), 0)
  await first.journal.saveSnapshot(metadata(9), state({ a: 'nine'.repeat(30) }), 0)
  await first.journal.close()
  flipBit(disk, 'snap/0000000000000009-0000000000000001', 1000)
  expect((await opened(disk)).recovered.hardState.commit).toBe(9)
  expect((await opened(disk.crash(() => false))).recovered.hardState.commit).toBe(9)
})

test('a valid snapshot of the same index is not mistaken for the one that the log names', async () => {
  const name = 'snap/0000000000000030-0000000000000001'
  const write = async (text: string): Promise<LyingDisk> => {
    const disk = new LyingDisk()
    const { journal } = await opened(disk)
    await journal.save(hardState(1, 60), entries(1, 60))
    await journal.saveSnapshot(metadata(30), state({ a: text }), 0)
    await journal.close()
    return disk
  }
  const disk = await write('thirty')
  const other = await write('another')
  disk.tamper(name, other.files().get(name) ?? null)
  const { journal, recovered, notices } = await opened(disk)
  expect({ snapshot: recovered.snapshot, first: recovered.entries[0]?.index }).toEqual({
    snapshot: null,
    first: 1,
  })
  expect(notices).toHaveLength(1)
  expect(await contentIn(journal)).toBe(null)
})

test('without a snapshot and with an incomplete log, the start fails with a clear error', async () => {
  const disk = new LyingDisk()
  const first = await opened(disk, small)
  for (let n = 1; n <= 60; n++) await first.journal.save(hardState(1, n), entries(n, n))
  await first.journal.saveSnapshot(metadata(30), state({ a: 'thirty' }), 60)
  await first.journal.saveSnapshot(metadata(60), state({}, { b: 'x' }), 60)
  await first.journal.close()
  const base = 'snap/0000000000000060-0000000000000001'
  disk.tamper(base, null)
  disk.tamper('snap/0000000000000030-0000000000000001', null)
  expect(await openError(disk, small)).toMatchObject({ kind: 'damaged', file: base })
})

test('[scenario 27] a snapshot’s index and data are written atomically in one file', async () => {
  const disk = new LyingDisk()
  const first = await opened(disk)
  await first.journal.save(hardState(1, 4), entries(1, 4))
  await first.journal.saveSnapshot(metadata(2), state({ applied: '2' }), 0)
  const before = disk.calls
  const probe = disk.copy()
  await (await opened(probe)).journal.saveSnapshot(metadata(4), state({ applied: '4' }), 0)
  const calls = probe.calls
  for (let k = 1; k <= calls; k++) {
    const copy = disk.copy()
    const { journal } = await opened(copy)
    copy.fault = ({ number }) => (number === k ? { kind: 'cut' } : null)
    await journal.saveSnapshot(metadata(4), state({ applied: '4' }), 0).catch(() => undefined)
    for (const survives of [() => false, () => true, (n: number) => n % 2 === 0]) {
      const after = await opened(copy.crash(survives))
      const content = await contentIn(after.journal)
      expect(content).toEqual({ applied: String(after.recovered.snapshot?.index) })
    }
  }
  expect(before).toBeGreaterThan(0)
})

test('[scenario 28] after a power cut at any disk call, the log never names a missing snapshot', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk, small)
  for (let n = 1; n <= 40; n++) await journal.save(hardState(1, n), entries(n, n))
  await journal.saveSnapshot(metadata(20), state({ a: '20' }), 20)
  for (let k = 1; k < 60; k++) {
    const copy = disk.copy()
    const second = await opened(copy, small)
    const from = copy.calls
    copy.fault = ({ number }) => (number === from + k ? { kind: 'cut' } : null)
    await second.journal.saveSnapshot(metadata(40), state({ a: '40' }), 40).catch(() => undefined)
    for (const survives of [() => false, () => true, (n: number) => n % 2 === 1]) {
      const { recovered } = await opened(copy.crash(survives), small)
      expect([20, 40]).toContain(recovered.snapshot?.index)
      expect(recovered.entries.at(-1)?.index ?? recovered.snapshot?.index).toBe(40)
      expect(recovered.hardState).toEqual(hardState(1, 40))
    }
  }
})

test('[scenario 31] half-made snapshot files are cleaned away at a start', async () => {
  const disk = new LyingDisk()
  await (await opened(disk)).journal.close()
  disk.tamper('snap/0000000000000009-0000000000000001.tmp', new Uint8Array(10))
  disk.tamper('snap/0000000000000009-0000000000000001', new Uint8Array(10)) // the log does not name it
  disk.tamper('wal/0000000002-0000000000000001.tmp', new Uint8Array(10))
  const { notices } = await opened(disk)
  expect(notices.map((notice) => notice.kind)).toEqual(['cleaned', 'cleaned', 'cleaned'])
  expect(await disk.list('snap')).toEqual([])
  expect((await opened(disk)).notices).toEqual([])
})
