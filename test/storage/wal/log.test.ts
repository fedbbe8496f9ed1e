import { crc32 } from 'node:zlib'
import { expect, test } from 'vitest'
import { encodeEntry } from '../../../src-main/consensus/raft/wire/entry.ts'
import { recordBytesMax } from '../../../src-main/storage/framing/limits.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import {
  entries,
  entry,
  hardState,
  metadata,
  open,
  openError,
  opened,
  state,
} from './support/opening.ts'

const small = { segmentBytesMax: 1024 }

test('an empty directory opens as an empty log', async () => {
  const { recovered, notices } = await opened(new LyingDisk())
  expect(recovered).toEqual({
    hardState: { term: 0, vote: 0n, commit: 0 },
    snapshot: null,
    entries: [],
  })
  expect(notices).toEqual([])
})

test('saved entries are read back across several segments', async () => {
  const disk = new LyingDisk()
  const first = await opened(disk, small)
  for (let n = 1; n <= 100; n++) await first.journal.save(hardState(1, n - 1, 7n), entries(n, n))
  await first.journal.close()
  expect((await disk.list('wal')).length).toBeGreaterThan(5)
  const { recovered, notices } = await opened(disk, small)
  expect(recovered.entries).toEqual(entries(1, 100))
  expect(recovered.hardState).toEqual(hardState(1, 99, 7n))
  expect(notices).toEqual([])
})

test('entries of every type, with bytes, with none and with no field, come back as they were', async () => {
  const disk = new LyingDisk()
  const saved = [
    { ...entry(1), data: null },
    { ...entry(2), data: new Uint8Array(0) },
    { ...entry(3), type: 'EntryConfChange' as const },
    { ...entry(4), type: 'EntryConfChangeV2' as const, data: new Uint8Array(70_000).fill(3) },
  ]
  const first = await opened(disk)
  await first.journal.save(null, saved)
  await first.journal.close()
  expect((await opened(disk)).recovered.entries).toEqual(saved)
})

test('a conflicting suffix of an older term is overwritten', async () => {
  const disk = new LyingDisk()
  const first = await opened(disk)
  await first.journal.save(hardState(1, 3), entries(1, 9))
  await first.journal.save(hardState(2, 4), entries(5, 6, 2))
  await first.journal.close()
  const { recovered } = await opened(disk)
  expect(recovered.entries).toEqual([...entries(1, 4), ...entries(5, 6, 2)])
})

test('entries that are saved again are not written again, and cut off nothing', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(2, 2), [...entries(1, 3), ...entries(4, 6, 2)])
  const size = disk.files().get('wal/0000000001-0000000000000001')?.length
  await journal.save(null, entries(2, 3))
  await journal.save(null, [...entries(3, 3), ...entries(4, 5, 2)])
  expect(disk.files().get('wal/0000000001-0000000000000001')?.length).toBe(size)
  await journal.save(null, [...entries(4, 5, 2), ...entries(6, 7, 3)])
  const again = await opened(disk.crash(() => false))
  const all = [...entries(1, 3), ...entries(4, 5, 2), ...entries(6, 7, 3)]
  expect(again.recovered.entries).toEqual(all)
  await again.journal.save(null, [...entries(3, 3), ...entries(4, 5, 2)])
  expect((await opened(disk.crash(() => false))).recovered.entries).toEqual(all)
})

test('an acknowledged save survives a power cut that loses all unsynced data', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 0, 2n), entries(1, 3))
  const { recovered } = await opened(disk.crash(() => false))
  expect(recovered.entries).toEqual(entries(1, 3))
  expect(recovered.hardState).toEqual(hardState(1, 0, 2n))
})

test('saves in one turn share one fsync, and those arriving during it share the next', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  let syncs = 0
  disk.fault = ({ verb }) => {
    if (verb === 'sync') syncs += 1
    return null
  }
  const saves = [1, 2, 3, 4].map((n) => journal.save(null, entries(n, n)))
  await saves[0]
  expect(syncs).toBe(1)
  let release = (): void => undefined
  const held = new Promise<void>((resolve) => {
    release = resolve
  })
  disk.fault = async ({ verb }) => {
    if (verb === 'sync' && ++syncs === 2) await held
    return null
  }
  saves.push(journal.save(null, entries(5, 5)))
  await new Promise((resolve) => setImmediate(resolve))
  saves.push(...[6, 7, 8].map((n) => journal.save(null, entries(n, n))))
  release()
  await Promise.all(saves)
  expect(syncs).toBe(3)
  expect((await opened(disk.crash(() => false))).recovered.entries).toEqual(entries(1, 8))
})

test('[J1] entries that leave a gap are a bug', async () => {
  const { journal } = await opened(new LyingDisk())
  await expect(journal.save(null, entries(2, 3))).rejects.toThrow('[J1]')
  await expect(journal.save(null, [entry(1), entry(3)])).rejects.toThrow('[J1]')
})

test('unsynced data left by a killed process is synced before raft uses it', async () => {
  const disk = new LyingDisk()
  const first = await opened(disk)
  disk.fault = ({ verb }) => (verb === 'sync' ? new Promise(() => undefined) : null)
  const save = first.journal.save(null, entries(1, 2))
  save.catch(() => undefined)
  await new Promise((resolve) => setImmediate(resolve))
  disk.fault = () => null // the process is gone; the same machine goes on
  expect((await opened(disk)).recovered.entries).toEqual(entries(1, 2))
  expect((await opened(disk.crash(() => false))).recovered.entries).toEqual(entries(1, 2))
})

test('[scenario 34] after the first failed sync nothing is acknowledged, even if later syncs succeed', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(null, entries(1, 2))
  let isFirst = true
  disk.fault = ({ verb }) => {
    if (verb !== 'sync' || !isFirst) return null
    isFirst = false
    return { kind: 'fail', failure: 'broken' }
  }
  const waiting = [journal.save(null, entries(3, 3)), journal.save(null, entries(4, 4))]
  for (const save of waiting) await expect(save).rejects.toThrow('sync fails')
  await expect(journal.save(null, entries(3, 3))).rejects.toThrow('sync fails')
  await expect(journal.openSnapshot()).rejects.toThrow('sync fails')
  const calls = disk.calls
  await journal.close()
  expect(disk.calls).toBe(calls) // not even to tidy up
  const { recovered } = await opened(disk.crash(() => false))
  expect(recovered.entries).toEqual(entries(1, 2))
})

test.each(['full', 'read-only'] as const)(
  '[scenario 34] a sync that fails with %s is fatal too',
  async (failure) => {
    const disk = new LyingDisk()
    const { journal } = await opened(disk)
    disk.fault = ({ verb }) => (verb === 'sync' ? { kind: 'fail', failure } : null)
    await expect(journal.save(null, entries(1, 1))).rejects.toMatchObject({ failure: 'broken' })
    disk.fault = () => null
    await expect(journal.save(null, entries(1, 1))).rejects.toMatchObject({ failure: 'broken' })
  },
)

test('[scenario 33] a full disk acknowledges nothing and the same batch succeeds when there is space', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(null, entries(1, 2))
  disk.capacity = [...disk.files().values()].reduce((sum, file) => sum + file.length, 0) + 50
  const full = { name: 'DiskFailed', failure: 'full' }
  const batch = (): Promise<void>[] => [
    journal.save(null, entries(3, 3)),
    journal.save(hardState(2, 2), entries(4, 4)),
  ]
  for (const save of batch()) await expect(save).rejects.toMatchObject(full)
  for (const save of batch()) await expect(save).rejects.toMatchObject(full)
  await expect(journal.save(null, entries(5, 5))).rejects.toThrow('[J1]') // 3 and 4 are not there
  expect((await opened(disk.crash(() => true))).recovered.entries).toEqual(entries(1, 2))
  disk.capacity = Number.POSITIVE_INFINITY
  await Promise.all(batch())
  const { recovered, notices } = await opened(disk.crash(() => false))
  expect(recovered.entries).toEqual(entries(1, 4))
  expect(recovered.hardState).toEqual(hardState(2, 2))
  expect(notices).toEqual([])
})

test('[scenario 33] a disk that became read-only is waited for in the same way', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(null, entries(1, 2))
  disk.isReadOnly = true
  await expect(journal.save(null, entries(3, 3))).rejects.toMatchObject({ failure: 'read-only' })
  disk.isReadOnly = false
  await journal.save(null, entries(3, 3))
  expect((await opened(disk.crash(() => false))).recovered.entries).toEqual(entries(1, 3))
})

test('[scenario 33] a new segment that does not fit is tried again', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk, small)
  let saved = 0
  while ((await disk.list('wal')).filter((file) => file.name.includes('-')).length < 2) {
    saved += 1
    disk.capacity = Number.POSITIVE_INFINITY
    const before = await disk.list('wal')
    await journal.save(null, entries(saved, saved))
    if (before.length !== (await disk.list('wal')).length) break
    // The next save may need a new segment; there is no room for one.
    disk.capacity = 0
    const tried = journal.save(null, entries(saved + 1, saved + 1))
    await expect(tried).rejects.toMatchObject({ failure: 'full' })
  }
  const { recovered } = await opened(
    disk.crash(() => false),
    small,
  )
  expect(recovered.entries).toEqual(entries(1, saved))
})

test('[scenario 33] a start works with no byte free, and with a disk that is read-only', async () => {
  const disk = new LyingDisk()
  const first = await opened(disk)
  await first.journal.save(null, entries(1, 2))
  await first.journal.close()
  for (const harden of [
    (copy: LyingDisk) => {
      copy.capacity = 0
    },
    (copy: LyingDisk) => {
      copy.isReadOnly = true
    },
  ]) {
    const copy = disk.copy()
    harden(copy)
    const { journal, recovered } = await opened(copy)
    expect(recovered.entries).toEqual(entries(1, 2))
    await expect(journal.save(null, entries(3, 3))).rejects.toThrow()
    copy.capacity = Number.POSITIVE_INFINITY
    copy.isReadOnly = false
    await journal.save(null, entries(3, 3))
    await journal.close()
    expect((await opened(copy)).recovered.entries).toEqual(entries(1, 3))
  }
})

test('a closed journal rejects saves, and closing twice is harmless', async () => {
  const { journal } = await opened(new LyingDisk())
  await journal.close()
  await journal.close()
  await expect(journal.save(null, entries(1, 1))).rejects.toThrow('closed')
})

test('[scenario 29] a torn tail is quarantined and cut, and later entries are intact', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(null, entries(1, 3))
  disk.fault = ({ verb }) => (verb === 'sync' ? { kind: 'cut' } : null)
  await expect(journal.save(null, [entry(4, 1, 'x'.repeat(2000))])).rejects.toThrow()
  const torn = disk.crash((n) => n % 2 === 0)
  const name = 'wal/0000000001-0000000000000001'
  const before = torn.files().get(name)
  const second = await opened(torn)
  expect(second.recovered.entries).toEqual(entries(1, 3))
  expect(second.notices.map((notice) => notice.kind)).toEqual(['torn-tail'])
  const [copy] = [...torn.files()].filter(([file]) => file.startsWith('set-aside/'))
  const end = torn.files().get(name)?.length ?? 0
  expect(copy?.[1]).toEqual(before?.subarray(end))
  await second.journal.save(null, entries(4, 5))
  await second.journal.close()
  const third = await opened(torn)
  expect(third.recovered.entries).toEqual(entries(1, 5))
  expect(third.notices).toEqual([])
})

test('[scenario 33] a torn tail is cut on a full disk too, and its copy uses the freed space', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(null, entries(1, 3))
  disk.fault = ({ verb }) => (verb === 'sync' ? { kind: 'cut' } : null)
  await expect(journal.save(null, [entry(4, 1, 'x'.repeat(2000))])).rejects.toThrow()
  const torn = disk.crash((n) => n % 2 === 0)
  torn.capacity = [...torn.files().values()].reduce((sum, file) => sum + file.length, 0)
  const { recovered, notices } = await opened(torn)
  expect(recovered.entries).toEqual(entries(1, 3))
  expect(notices.map((notice) => notice.kind)).toEqual(['torn-tail'])
  expect([...torn.files().keys()].some((file) => file.startsWith('set-aside/'))).toBe(true)
  expect((await opened(torn)).notices).toEqual([])
})

test('[scenario 33] a torn tail on a read-only disk waits, and nothing is saved before it is cut', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(null, entries(1, 3))
  disk.fault = ({ verb }) => (verb === 'sync' ? { kind: 'cut' } : null)
  await expect(journal.save(null, [entry(4, 1, 'x'.repeat(2000))])).rejects.toThrow()
  const torn = disk.crash((n) => n % 2 === 0)
  torn.isReadOnly = true
  const second = await opened(torn)
  expect(second.recovered.entries).toEqual(entries(1, 3))
  expect(second.notices.map((notice) => notice.kind)).toEqual(['torn-tail', 'not-repaired'])
  await expect(second.journal.save(null, entries(4, 4))).rejects.toThrow()
  torn.isReadOnly = false
  await second.journal.save(null, entries(4, 4))
  expect((await opened(torn.crash(() => false))).recovered.entries).toEqual(entries(1, 4))
})

test('[scenario 29] unreadable bytes that a later record marks as durable are damage, not a torn tail', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  const name = 'wal/0000000001-0000000000000001'
  await journal.save(null, entries(1, 1))
  const at = disk.files().get(name)?.length ?? 0
  await journal.save(null, entries(2, 2))
  await journal.save(null, entries(3, 3))
  const rotten = disk.crash(() => false) // the mark on the platter knows of none of this
  const content = Buffer.from(rotten.files().get(name) ?? [])
  content[at + 40] = (content[at + 40] ?? 0) ^ 4
  rotten.tamper(name, content)
  expect(await openError(rotten)).toMatchObject({
    kind: 'damaged',
    file: name,
    offset: at,
    entryIndex: 2,
  })
})

test('[scenario 32] a huge record length is rejected without being trusted', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(null, entries(1, 1))
  await journal.close()
  const name = 'wal/0000000001-0000000000000001'
  const content = Buffer.from(disk.files().get(name) ?? [])
  content.writeUInt32LE(0xffff_fff0, 64)
  disk.tamper(name, content)
  expect(await openError(disk)).toMatchObject({ kind: 'damaged', file: name, offset: 64 })
})

test('a newer format is reported as newer, not as damage', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 2), entries(1, 2))
  await journal.saveSnapshot(metadata(2), state({ a: 'x' }), 2)
  await journal.close()
  const names = [...disk.files().keys()]
  expect(names.length).toBe(4) // mark, reserve, segment, snapshot
  for (const name of names) {
    const copy = disk.copy()
    const content = Buffer.from(copy.files().get(name) ?? [])
    content.writeUInt32LE(2, 8)
    content.writeUInt32LE(crc32(content.subarray(0, 12)), 12)
    copy.tamper(name, content)
    const error = await openError(copy)
    expect(error).toMatchObject({ kind: 'newer-format', file: name })
    expect(error.advice).toContain('Update')
  }
})

test.each([
  ['the mark', 'wal/mark'],
  ['the only segment', 'wal/0000000001-0000000000000001'],
])('the start fails when %s is missing', async (_, name) => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(null, entries(1, 1))
  await journal.close()
  disk.tamper(name, null)
  expect((await openError(disk)).kind).toBe('damaged')
})

test('a file of another directory is recognized', async () => {
  const one = new LyingDisk()
  const other = new LyingDisk()
  for (const [seed, disk] of [one, other].entries()) {
    const { journal } = await opened(disk, { seed })
    await journal.save(null, entries(1, 3))
    await journal.close()
  }
  one.tamper('wal/mark', other.files().get('wal/mark') ?? null)
  expect(await openError(one)).toMatchObject({ kind: 'damaged', file: 'wal/mark' })
})

test('[scenario 31] a directory whose making was interrupted is made again', async () => {
  const calls = new LyingDisk()
  await opened(calls)
  for (let k = 1; k <= calls.calls; k++) {
    for (const survives of [() => false, () => true, (n: number) => n % 2 === 0]) {
      const disk = new LyingDisk()
      disk.fault = ({ number }) => (number === k ? { kind: 'cut' } : null)
      await open(disk)
      const { journal, recovered } = await opened(disk.crash(survives))
      expect(recovered.entries).toEqual([])
      await journal.save(hardState(1, 0), entries(1, 2))
      await journal.close()
    }
  }
})

test('an unreadable disk fails the start with an error that says so', async () => {
  const disk = new LyingDisk()
  await (await opened(disk)).journal.close()
  disk.fault = ({ name }) => (name === 'wal/mark' ? { kind: 'fail', failure: 'broken' } : null)
  expect(await openError(disk)).toMatchObject({ kind: 'disk', file: 'wal/mark' })
})

test('after a snapshot of the whole log and a restart, entries that are saved again are still known', async () => {
  for (const segmentBytesMax of [1024, 1024 * 1024]) {
    const disk = new LyingDisk()
    const first = await opened(disk, { segmentBytesMax })
    for (let n = 1; n <= 20; n++) await first.journal.save(hardState(1, n - 1), entries(n, n))
    for (const at of [18, 19, 20]) {
      await first.journal.saveSnapshot(metadata(at), state({ a: `${at}` }), at)
    }
    await first.journal.close()
    const { journal } = await opened(disk, { segmentBytesMax })
    const written = () =>
      [...disk.files()].filter(([name]) => name.startsWith('wal/')).map(([, { length }]) => length)
    const before = written()
    await journal.save(null, entries(2, 20))
    expect(written()).toEqual(before)
    await journal.save(null, entries(19, 22))
    const { recovered } = await opened(
      disk.crash(() => false),
      { segmentBytesMax },
    )
    expect(recovered.entries).toEqual(entries(21, 22))
  }
})

test('a record of the largest length comes back, and one byte more is never written', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  const overhead = encodeEntry({ ...entry(1), data: new Uint8Array(recordBytesMax - 100) }).length
  const dataBytesMax = recordBytesMax - 100 + recordBytesMax - overhead
  const largest = { ...entry(1), data: new Uint8Array(dataBytesMax).fill(7) }
  expect(encodeEntry(largest).length).toBe(recordBytesMax)
  await journal.save(null, [largest])
  await journal.close()
  const again = await opened(disk)
  expect(again.recovered.entries[0]?.data?.length).toBe(dataBytesMax)
  const longer = { ...entry(2), data: new Uint8Array(dataBytesMax + 1) }
  await expect(again.journal.save(null, [longer])).rejects.toThrow('within its limit')
})
