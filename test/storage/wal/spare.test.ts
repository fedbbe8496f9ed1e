import { expect, test } from 'vitest'
import type { OpenedJournal } from '../../../src-main/storage/wal/open.ts'
import { flipBit, LyingDisk } from '../../support/lying-disk.ts'
import { FrozenClock } from './support/frozen-clock.ts'
import { contentOf, entries, hardState, metadata, opened, state } from './support/opening.ts'

const newest = 'snap/0000000000000006-0000000000000001'
const spare = 'snap/0000000000000004-0000000000000001'
const parent = 'snap/0000000000000002-0000000000000001'
const big = 'x'.repeat(9_000)

/** Two whole snapshots; the older one is two files. */
async function specimen(): Promise<LyingDisk> {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  await journal.saveSnapshot(metadata(2), state({ a: big }), 0)
  await journal.saveSnapshot(metadata(4), state({}, { b: 'four' }), 0)
  await journal.saveSnapshot(metadata(6), state({}, { a: big, b: 'six'.repeat(2_000) }), 0)
  await journal.close()
  expect(await filesIn(disk)).toEqual([parent, spare, newest])
  return disk
}

async function filesIn(disk: LyingDisk): Promise<string[]> {
  return (await disk.list('snap')).map(({ name }) => `snap/${name}`)
}

interface Start extends OpenedJournal {
  readonly clock: FrozenClock
  /** Of all that is told, the kind and the file. */
  readonly reported: string[]
}

/** As the app starts: the state is restored on the way. */
async function start(disk: LyingDisk, segmentBytesMax = 1_024): Promise<Start> {
  const clock = new FrozenClock()
  const reported: string[] = []
  const restore = () => () => undefined
  const onNotice = ({ kind, file }: { kind: string; file: string }) => {
    reported.push(`${kind} ${file}`)
  }
  return {
    ...(await opened(disk, { clock, restore, onNotice, segmentBytesMax })),
    clock,
    reported,
  }
}

/** The clock has rung, and what it began is done. */
async function checked({ clock, journal }: Start): Promise<void> {
  clock.ring()
  await journal.close()
}

test('a start that restores the state does not wait for the spare snapshot; it is read a while later', async () => {
  const disk = await specimen()
  const read: string[] = []
  disk.fault = ({ verb, name }) => {
    if (verb === 'read' && name.startsWith('snap/') && !read.includes(name)) read.push(name)
    return null
  }
  const started = await start(disk)
  expect(read).toEqual([newest])
  await checked(started)
  expect(read).toEqual([newest, spare, parent])
  expect(started.reported).toEqual([])
  expect(await filesIn(disk)).toEqual([parent, spare, newest])
})

test('a corrupt spare snapshot is reported once and quarantined', async () => {
  for (const file of [spare, parent]) {
    const disk = await specimen()
    flipBit(disk, file, 8 * 100)
    const started = await start(disk)
    expect(started.reported).toEqual([])
    await checked(started)
    expect(started.reported).toContain(`snapshot-set-aside ${file}`)
    expect(await filesIn(disk)).not.toContain(file)
    expect((await disk.list('set-aside')).map(({ name }) => `snap/${name}`)).toEqual([file])
    const again = await start(disk)
    await checked(again)
    expect((await opened(disk)).notices).toEqual([])
    expect(again.recovered.snapshot).toEqual(metadata(6))
  }
})

test('a start without a state to restore reports a corrupt spare snapshot at once', async () => {
  const disk = await specimen()
  flipBit(disk, spare, 8 * 100)
  const { notices } = await opened(disk)
  expect(notices).toContainEqual(
    expect.objectContaining({ kind: 'snapshot-set-aside', file: spare }),
  )
})

test('a missing spare snapshot is reported', async () => {
  const disk = await specimen()
  disk.tamper(spare, null)
  const started = await start(disk)
  await checked(started)
  expect(started.reported).toContain(`snapshot-set-aside ${spare}`)
})

test('no snapshot is written before the spare is checked, and the spare is then removed as usual', async () => {
  const disk = await specimen()
  flipBit(disk, spare, 8 * 100)
  const started = await start(disk)
  await started.journal.saveSnapshot(metadata(8), state({}, { c: 'eight' }), 9)
  expect(started.reported[0]).toBe(`snapshot-set-aside ${spare}`)
  await started.journal.close()
  const sound = await specimen()
  const { journal } = await start(sound)
  await journal.saveSnapshot(metadata(8), state({}, { c: 'eight' }), 9)
  await journal.close()
  expect(await filesIn(sound)).toEqual([newest, 'snap/0000000000000008-0000000000000001'])
  expect((await opened(sound)).notices).toEqual([])
})

test('the log goes on naming the spare snapshot while it is unread, in a new segment too', async () => {
  const disk = await specimen()
  const { journal } = await start(disk, 300)
  for (let n = 10; n < 30; n++) await journal.save(hardState(1, n), entries(n, n))
  await journal.close()
  expect((await disk.list('wal')).filter(({ name }) => /^0/.test(name)).length).toBeGreaterThan(3)
  expect((await opened(disk.copy())).notices).toEqual([])
  flipBit(disk, newest, 8 * 100)
  const fallenBack = await start(disk)
  expect(fallenBack.recovered.snapshot).toEqual(metadata(4))
  const reader = await fallenBack.journal.openSnapshot()
  expect(await contentOf(reader?.records() ?? fail())).toEqual({ a: big, b: 'four' })
})

test('the check removes leftovers in snap/ and keeps the parents of the spare', async () => {
  const disk = await specimen()
  const orphan = 'snap/0000000000000005-0000000000000001'
  disk.tamper(orphan, disk.files().get(spare) ?? null)
  const started = await start(disk)
  expect(await filesIn(disk)).toContain(orphan)
  await checked(started)
  expect(started.reported).toEqual([`cleaned ${orphan}`])
  expect(await filesIn(disk)).toEqual([parent, spare, newest])
})

test('after a power cut at any moment of the check, the next start has the newest snapshot and finishes the check', async () => {
  const rotten = await specimen()
  flipBit(rotten, spare, 8 * 100)
  let isOver = false
  for (let cutAt = 1; !isOver; cutAt++) {
    const disk = rotten.copy()
    const started = await start(disk)
    const begun = disk.calls
    disk.fault = ({ number }) => (number === begun + cutAt ? { kind: 'cut' } : null)
    isOver = await checked(started).then(
      () => disk.calls < begun + cutAt,
      () => false,
    )
    const after = disk.crash(() => cutAt % 2 === 0)
    const next = await start(after)
    expect(next.recovered.snapshot).toEqual(metadata(6))
    await checked(next)
    await (await opened(after)).journal.close()
    expect((await opened(after)).notices).toEqual([])
  }
})

test('[J5] a disk that cannot read the spare snapshot is broken: nothing is saved any more', async () => {
  const disk = await specimen()
  const started = await start(disk)
  disk.fault = ({ verb, name }) =>
    verb === 'read' && name === spare ? { kind: 'fail', failure: 'broken' } : null
  const saving = started.journal.saveSnapshot(metadata(8), state({ c: 'eight' }), 9)
  await expect(saving).rejects.toMatchObject({ failure: 'broken' })
  await expect(started.journal.save(hardState(2, 9), [])).rejects.toMatchObject({
    failure: 'broken',
  })
})

function fail(): never {
  throw new Error('there is a snapshot')
}
