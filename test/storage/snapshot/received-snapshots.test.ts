import { expect, test } from 'vitest'
import type { Journal } from '../../../src-main/consensus/replica/ports.ts'
import { flipBit, LyingDisk } from '../../support/lying-disk.ts'
import { contentOf, entries, hardState, metadata, opened, state } from '../wal/support/opening.ts'
import { bytesOf, contentIn, donated, receive, small } from './snapshot-scene.ts'

test('a snapshot streams in chunks of any size, with equal bytes at equal offsets', async () => {
  const { journal } = await opened(new LyingDisk())
  await journal.save(hardState(1, 9), entries(1, 9))
  await journal.saveSnapshot(metadata(3), state({ a: 'x'.repeat(3000), b: 'two' }), 0)
  await journal.saveSnapshot(metadata(5), state({}, { b: 'TWO' }), 0)
  const reader = await journal.openSnapshot()
  if (reader === null) throw new Error('there is a snapshot')
  const whole = await bytesOf(reader, 100_000)
  expect(whole.length).toBe(reader.size)
  for (const chunk of [1, 7, 1024, 3000]) expect(await bytesOf(reader, chunk)).toEqual(whole)
  expect(await reader.chunk(reader.size, 10)).toHaveLength(0)
})

test('each reader keeps its snapshot while newer ones come and go', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  await journal.saveSnapshot(metadata(1), state({ a: 'old'.repeat(1000) }), 0)
  const reader = await journal.openSnapshot()
  const second = await journal.openSnapshot()
  for (const n of [2, 3, 4]) {
    const records = state({ a: `${n}`.repeat(4000 * n) })
    await journal.saveSnapshot(metadata(n), records, 0)
  }
  expect((await disk.list('snap')).length).toBe(3)
  if (reader === null || second === null) throw new Error('there is a snapshot')
  await second.close()
  expect(await contentOf(reader.records())).toEqual({ a: 'old'.repeat(1000) })
  await reader.close()
  await reader.close()
  expect((await disk.list('snap')).length).toBe(2)
})

test('a snapshot of another member is staged, installed, and the log starts after it', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk, small)
  for (let n = 1; n <= 40; n++) await journal.save(hardState(1, n), entries(n, n))
  await receive(journal, 100, await donated(100, { a: 'theirs', b: 'too' }, 3), 3)
  const cut = await opened(
    disk.crash(() => false),
    small,
  )
  expect(cut.recovered).toEqual({
    hardState: hardState(3, 100), // the term and the commit that the snapshot proves
    snapshot: metadata(100, 3),
    entries: [],
  })
  await journal.save(hardState(3, 101, 2n), entries(101, 102, 3))
  expect((await disk.list('wal')).filter((file) => file.name.includes('-')).length).toBe(1)
  const { recovered, journal: after } = await opened(
    disk.crash(() => false),
    small,
  )
  expect(recovered.entries).toEqual(entries(101, 102, 3))
  expect(recovered.hardState).toEqual(hardState(3, 101, 2n))
  expect(await contentIn(after)).toEqual({ a: 'theirs', b: 'too' })
})

test('a received snapshot also replaces a longer log', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 10), entries(1, 60))
  await journal.saveSnapshot(metadata(9), state({ a: 'ours' }), 0)
  await receive(journal, 40, await donated(40, { a: 'theirs' }, 2), 2)
  expect((await disk.list('snap')).length).toBe(1) // ours cannot stand in for it
  const cut = await opened(disk.crash(() => false))
  expect(cut.recovered).toMatchObject({ snapshot: metadata(40, 2), entries: [] })
  await journal.save(null, entries(41, 41)) // as it was there before: it must be written anew
  expect((await opened(disk.crash(() => false))).recovered.entries).toEqual(entries(41, 41))
  await journal.save(hardState(2, 41), entries(41, 42, 2))
  const { recovered } = await opened(disk.crash(() => false))
  expect(recovered.entries).toEqual(entries(41, 42, 2))
})

test('an installed snapshot of several parts serves as a base like our own', async () => {
  const donor = await opened(new LyingDisk())
  await donor.journal.save(hardState(1, 9), entries(1, 9))
  await donor.journal.saveSnapshot(metadata(3), state({ a: 'x'.repeat(3000), b: '3' }), 0)
  await donor.journal.saveSnapshot(metadata(9), state({}, { b: '9', c: '9' }), 0)
  const reader = await donor.journal.openSnapshot()
  if (reader === null) throw new Error('there is a snapshot')
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await receive(journal, 9, await bytesOf(reader, 4096))
  await journal.save(hardState(1, 12), entries(10, 12))
  await journal.saveSnapshot(metadata(11), state({}, { c: null }), 0)
  await journal.saveSnapshot(metadata(12), state({}, { d: '12' }), 0)
  const whole = { a: 'x'.repeat(3000), b: '9', d: '12' }
  expect(await contentIn(journal)).toEqual(whole)
  expect(await contentIn((await opened(disk.crash(() => false))).journal)).toEqual(whole)
})

test('a gap or a repeated offset rejects', async () => {
  const { journal } = await opened(new LyingDisk())
  const receiver = await journal.receiveSnapshot(metadata(9))
  await receiver.write(0, new Uint8Array(10))
  await expect(receiver.write(0, new Uint8Array(10))).rejects.toThrow('expected offset')
  await expect(receiver.write(11, new Uint8Array(10))).rejects.toThrow('expected offset')
  await receiver.write(10, new Uint8Array(10))
})

test('a received snapshot with any byte changed, cut or added is rejected and changes nothing', async () => {
  const bytes = await donated(9, { a: 'one', b: 'two' })
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 2), entries(1, 2))
  const wrongs: Buffer[] = [
    bytes.subarray(0, bytes.length - 1),
    Buffer.concat([bytes, Buffer.from([0])]),
    Buffer.concat([bytes, bytes]),
    Buffer.alloc(0),
  ]
  for (let at = 0; at < bytes.length; at++) {
    const wrong = Buffer.from(bytes)
    wrong[at] = (wrong[at] ?? 0) ^ 0x10
    wrongs.push(wrong)
  }
  for (const wrong of wrongs) {
    const receiver = await journal.receiveSnapshot(metadata(9))
    await receiver.write(0, wrong)
    await expect(receiver.finish()).rejects.toMatchObject({ name: 'SnapshotUnusable' })
  }
  expect(await disk.list('snap')).toEqual([])
  const { recovered } = await opened(disk.crash(() => true))
  expect(recovered.entries).toEqual(entries(1, 2))
})

test('a received snapshot spliced from two similar ones is rejected at the seam', async () => {
  const one = await donated(9, { a: 'one', b: 'x' })
  const other = await donated(9, { a: 'ONE', b: 'x' })
  const seam = one.indexOf('bx') - 20
  const { journal } = await opened(new LyingDisk())
  const receiver = await journal.receiveSnapshot(metadata(9))
  await receiver.write(0, Buffer.concat([one.subarray(0, seam), other.subarray(seam)]))
  await expect(receiver.finish()).rejects.toThrow('out of order')
})

test('a snapshot other than the announced one is rejected', async () => {
  const { journal } = await opened(new LyingDisk())
  const { confState } = metadata(9)
  const others = [
    metadata(8),
    metadata(9, 2),
    { ...metadata(9), confState: { ...confState, voters: [1n] } },
  ]
  for (const announced of others) {
    const receiver = await journal.receiveSnapshot(announced)
    await receiver.write(0, await donated(9, { a: 'one' }))
    await expect(receiver.finish()).rejects.toThrow('announced')
  }
})

test('a snapshot with only its newest part, or with the parts of another, is rejected', async () => {
  const donate = async (base: string): Promise<{ bytes: Buffer; baseAt: number }> => {
    const { journal } = await opened(new LyingDisk())
    await journal.save(hardState(1, 9), entries(1, 9))
    await journal.saveSnapshot(metadata(3), state({ a: base.repeat(3000) }), 0)
    const older = await journal.openSnapshot()
    await journal.saveSnapshot(metadata(9), state({ b: '9' }), 0)
    const reader = await journal.openSnapshot()
    if (reader === null || older === null) throw new Error('there is a snapshot')
    return { bytes: await bytesOf(reader, 4096), baseAt: reader.size - older.size }
  }
  const one = await donate('x')
  const other = await donate('y')
  const { journal } = await opened(new LyingDisk())
  const arrived = async (bytes: Buffer): Promise<unknown> => {
    const receiver = await journal.receiveSnapshot(metadata(9))
    await receiver.write(0, bytes)
    return receiver.finish()
  }
  const newest = one.bytes.subarray(0, one.baseAt)
  await expect(arrived(newest)).rejects.toThrow('only a part')
  const mixed = Buffer.concat([newest, other.bytes.subarray(other.baseAt)])
  await expect(arrived(mixed)).rejects.toThrow('out of order')
})

test('a staged snapshot that raft did not want leaves nothing behind', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  const receiver = await journal.receiveSnapshot(metadata(9))
  await receiver.write(0, await donated(9, { a: 'one' }))
  const staged = await receiver.finish()
  expect((await disk.list('snap')).length).toBe(1)
  await staged.discard()
  await staged.discard()
  const other = await journal.receiveSnapshot(metadata(9))
  await other.write(0, new Uint8Array(5))
  await other.discard()
  expect(await disk.list('snap')).toEqual([])
})

test('[scenario 39] snapshots in quick succession, local and received, are written one at a time', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  const theirs = await donated(20, { a: 'twenty' })
  const receiver = await journal.receiveSnapshot(metadata(20))
  await receiver.write(0, theirs)
  const staged = await receiver.finish()
  const [, , reader] = await Promise.all([
    journal.saveSnapshot(metadata(4), state({ a: 'four' }), 4),
    journal.saveSnapshot(metadata(5), state({ a: 'five' }), 5),
    journal.installSnapshot(staged),
    journal.saveSnapshot(metadata(6), state({ a: 'six' }), 6), // overtaken
  ])
  await reader.close()
  expect(await contentIn(journal)).toEqual({ a: 'twenty' })
  await journal.save(hardState(1, 20), entries(21, 21))
  const { recovered } = await opened(disk.crash(() => false))
  expect(recovered.snapshot?.index).toBe(20)
  expect(recovered.entries).toEqual(entries(21, 21))
})

test('[scenario 33] a snapshot that does not fit leaves everything as it was, and fits later', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  const used = [...disk.files().values()].reduce((sum, file) => sum + file.length, 0)
  const records = state({ a: 'x'.repeat(2000) })
  for (let room = 0; room < 2200; room += 50) {
    disk.capacity = used + room
    const saving = journal.saveSnapshot(metadata(9), records, 9)
    await expect(saving).rejects.toMatchObject({ failure: 'full' })
    const { recovered } = await opened(disk.crash(() => true))
    expect(recovered.entries).toEqual(entries(1, 9))
  }
  disk.capacity = Number.POSITIVE_INFINITY
  await journal.saveSnapshot(metadata(9), records, 9)
  expect(await contentIn((await opened(disk.crash(() => false))).journal)).toEqual({
    a: 'x'.repeat(2000),
  })
})

test('[scenario 33] a snapshot that the full log could not record frees its space before the next', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  disk.fault = ({ verb, name }) =>
    verb === 'write' && name.startsWith('wal/0') ? { kind: 'fail', failure: 'full' } : null
  const first = journal.saveSnapshot(metadata(5), state({ a: 'x'.repeat(2000) }), 0)
  await expect(first).rejects.toMatchObject({ failure: 'full' })
  disk.fault = () => null
  await journal.saveSnapshot(metadata(9), state({ a: 'y' }), 0)
  expect((await disk.list('snap')).map(({ name }) => Number(name.slice(0, 16)))).toEqual([9])
})

test('[scenario 33] a received snapshot that does not fit gives its space back at once', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  const bytes = await donated(9, { a: 'x'.repeat(3000) })
  disk.capacity = [...disk.files().values()].reduce((sum, file) => sum + file.length, 0) + 1000
  const receiver = await journal.receiveSnapshot(metadata(9))
  await expect(receiver.write(0, bytes)).rejects.toMatchObject({ failure: 'full' })
  await expect(receiver.write(bytes.length, bytes)).rejects.toThrow('no longer needed')
  expect(await disk.list('snap')).toEqual([])
  await journal.save(null, entries(1, 1))
})

test('[scenario 33] an installation that finds the disk full may be tried again', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  const receiver = await journal.receiveSnapshot(metadata(9))
  await receiver.write(0, await donated(9, { a: 'one' }))
  const staged = await receiver.finish()
  disk.capacity = 0
  await expect(journal.installSnapshot(staged)).rejects.toMatchObject({ failure: 'full' })
  disk.capacity = Number.POSITIVE_INFINITY
  await (await journal.installSnapshot(staged)).close()
  expect(await contentIn((await opened(disk.crash(() => false))).journal)).toEqual({ a: 'one' })
})

test('[scenario 33] a local snapshot between two attempts does not delete the one waiting to be installed', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 3), entries(1, 3))
  const receiver = await journal.receiveSnapshot(metadata(9))
  await receiver.write(0, await donated(9, { a: 'theirs' }))
  const staged = await receiver.finish()
  disk.fault = ({ verb, name }) =>
    verb === 'write' && name.startsWith('wal/0') ? { kind: 'fail', failure: 'full' } : null
  await expect(journal.installSnapshot(staged)).rejects.toMatchObject({ failure: 'full' })
  disk.fault = () => null
  await journal.saveSnapshot(metadata(3), state({ a: 'ours' }), 3)
  await (await journal.installSnapshot(staged)).close()
  await staged.discard()
  const { recovered, journal: again } = await opened(disk.crash(() => false))
  expect(recovered.snapshot?.index).toBe(9)
  expect(await contentIn(again)).toEqual({ a: 'theirs' })
})

test('[scenario 33] a snapshot recorded but never installed is deleted when discarded', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  const receiver = await journal.receiveSnapshot(metadata(9))
  await receiver.write(0, await donated(9, { a: 'theirs' }))
  const staged = await receiver.finish()
  disk.fault = ({ verb, name }) =>
    verb === 'write' && name.startsWith('wal/0') ? { kind: 'fail', failure: 'full' } : null
  await expect(journal.installSnapshot(staged)).rejects.toMatchObject({ failure: 'full' })
  disk.fault = () => null
  await staged.discard()
  expect(await disk.list('snap')).toEqual([])
  await expect(journal.installSnapshot(staged)).rejects.toThrow('not after it was discarded')
})

test.each(['installed', 'own'] as const)(
  '[scenario 28] a snapshot (%s) recorded only in part on a full disk keeps its file until the log is truncated',
  async (kind) => {
    const disk = new LyingDisk()
    const first = await opened(disk)
    await first.journal.save(hardState(1, 3), entries(1, 3))
    await first.journal.close()
    const segment = 'wal/0000000001-0000000000000001'
    const segmentBytesMax = (disk.files().get(segment)?.length ?? 0) + 10
    const { journal } = await opened(disk, { segmentBytesMax })
    const receiver = await journal.receiveSnapshot(metadata(9))
    await receiver.write(0, await donated(9, { a: 'theirs' }))
    const staged = await receiver.finish()
    // The record of the snapshot is written whole; then there is no room for the seal of the segment.
    let writes = 0
    disk.fault = ({ verb, name }) => {
      if (verb === 'truncate') return { kind: 'fail', failure: 'full' }
      if (verb !== 'write' || name !== segment) return null
      writes += 1
      return writes === 1 ? { kind: 'short', bytes: 60 } : { kind: 'fail', failure: 'full' }
    }
    const attempts =
      kind === 'installed'
        ? [journal.installSnapshot(staged)]
        : [journal.saveSnapshot(metadata(3), state({ a: 'ours' }), 3)]
    const responses = await Promise.allSettled(attempts)
    expect(responses[0]).toMatchObject({ reason: { failure: 'full' } })
    await staged.discard()
    const start = await opened(disk.copy())
    expect(start.recovered.snapshot?.index).toBe(kind === 'own' ? 3 : 9)
    for (const image of [disk.crash(() => true), disk.crash(() => false)]) await opened(image)
    disk.fault = () => null
    await journal.saveSnapshot(metadata(3), state({ a: 'again' }), 3)
    expect((await disk.list('snap')).length).toBe(1)
    const { notices, journal: next } = await opened(disk.crash(() => false))
    expect(notices).toEqual([])
    expect(await contentIn(next)).toEqual({ a: 'again' })
  },
)

test('[scenario 34] a disk that fails while a snapshot arrives stops the journal for good', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  const receiver = await journal.receiveSnapshot(metadata(9))
  disk.fault = ({ verb }) => (verb === 'write' ? { kind: 'fail', failure: 'broken' } : null)
  await expect(receiver.write(0, new Uint8Array(9))).rejects.toThrow('write fails')
  disk.fault = () => null
  await expect(journal.save(null, entries(1, 1))).rejects.toThrow('write fails')
})

test.each(['installed', 'discarded when it is whole', 'discarded before its end'])(
  '[scenario 34] [J5] EIO at any call for a snapshot that arrives and is %s stops the journal for good',
  async (fate) => {
    const bytes = await donated(9, { a: 'one' })
    const take = async (journal: Journal): Promise<void> => {
      if (fate === 'installed') return receive(journal, 9, bytes)
      const receiver = await journal.receiveSnapshot(metadata(9))
      await receiver.write(0, bytes)
      await (fate === 'discarded before its end' ? receiver : await receiver.finish()).discard()
    }
    const failedVerbs = new Set<string>()
    for (let call = 1; ; call++) {
      const disk = new LyingDisk()
      const { journal } = await opened(disk)
      const failsAt = disk.calls + call
      let failedVerb = ''
      disk.fault = ({ number, verb }) => {
        if (number !== failsAt) return null
        failedVerb = verb
        return { kind: 'fail', failure: 'broken' }
      }
      await take(journal).catch(() => undefined)
      if (failedVerb === '') break
      failedVerbs.add(failedVerb)
      const saving = journal.save(hardState(2, 0), [])
      await expect(saving, `call ${call}, ${failedVerb}`).rejects.toThrow(`${failedVerb} fails`)
    }
    expect([...failedVerbs]).toEqual(expect.arrayContaining(['remove', 'write']))
  },
)

test('[scenario 34] a failed sync of a snapshot stops the journal for good', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  disk.fault = ({ verb, name }) =>
    verb === 'sync' && name.startsWith('snap/') ? { kind: 'fail', failure: 'broken' } : null
  await expect(journal.saveSnapshot(metadata(9), state({ a: '1' }), 9)).rejects.toThrow()
  disk.fault = () => null
  await expect(journal.save(null, entries(10, 10))).rejects.toThrow('sync fails')
})

test('[scenario 35] a parent snapshot corrupted at run time is replaced by a full snapshot and reported', async () => {
  const disk = new LyingDisk()
  const reported: string[] = []
  const { openJournal } = await import('../../../src-main/storage/wal/open.ts')
  const { FrozenClock } = await import('../wal/support/frozen-clock.ts')
  const { seededRandom } = await import('../../support/seeded-random.ts')
  const outcome = await openJournal(disk, {
    clock: new FrozenClock(),
    random: seededRandom(1),
    onNotice: (notice) => reported.push(notice.kind),
  })
  if (!outcome.ok) throw new Error('it opens')
  const { journal } = outcome.value
  await journal.save(hardState(1, 9), entries(1, 9))
  await journal.saveSnapshot(metadata(3), state({ a: 'three' }), 0)
  flipBit(disk, 'snap/0000000000000003-0000000000000001', 400)
  await journal.saveSnapshot(metadata(5), state({ a: 'five', b: 'x' }, { b: 'x' }), 0)
  expect(reported).toEqual(['snapshot-set-aside'])
  expect(await contentIn(journal)).toEqual({ a: 'five', b: 'x' })
  expect((await opened(disk)).notices).toEqual([]) // nothing counts on the rotten one any more
})

test('damage found at startup is reported like damage found later', async () => {
  const disk = new LyingDisk()
  await (await opened(disk)).journal.close()
  disk.tamper('wal/reserve', null)
  const reported: string[] = []
  const { notices } = await opened(disk, { onNotice: (notice) => reported.push(notice.kind) })
  expect(reported).toEqual(['reserve-repaired'])
  expect(notices.map((notice) => notice.kind)).toEqual(reported)
})

test('saving goes on while a snapshot is written', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  let release = (): void => undefined
  const held = new Promise<void>((resolve) => {
    release = resolve
  })
  disk.fault = async ({ verb, name }) => {
    if (verb === 'sync' && name.startsWith('snap/')) await held
    return null
  }
  const saving = journal.saveSnapshot(metadata(9), state({ a: '1' }), 9)
  await journal.save(hardState(1, 10), entries(10, 12))
  release()
  await saving
  expect((await opened(disk.crash(() => false))).recovered.entries).toEqual(entries(10, 12))
})
