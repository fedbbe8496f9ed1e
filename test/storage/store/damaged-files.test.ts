import { expect, test } from 'vitest'
import { retryMs } from '../../../src-main/storage/store/note-store.ts'
import { recordVersion } from '../../../src-main/storage/store/record-file.ts'
import { settleMs } from '../../../src-main/storage/store/waiting-notes.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'
import { begun, count, dir, fileOf, loaded, note, noteId, opened, settled } from './examples.ts'

/** The same bytes with another version and its own, sound checksum. */
async function ofVersion(bytes: Uint8Array, version: number): Promise<Uint8Array> {
  const { crc32 } = await import('node:zlib')
  const [first = '', ...rest] = Buffer.from(bytes).toString().split('\n')
  const start = first.replace(/ 1 .*/, ` ${version}`)
  const json = rest.join('\n')
  return Buffer.from(`${start} ${crc32(`${start}${json}`).toString(16).padStart(8, '0')}\n${json}`)
}

test('a damaged file is reported, quarantined by the next write and never overwritten', async () => {
  const disk = new WatchedDisk()
  const first = opened(disk)
  first.store.reflect(note(1, 1))
  first.store.reflect(note(2, 2))
  await first.store.close()
  const broken = disk.get(fileOf(1))
  broken[50] = (broken[50] as number) ^ 1
  for (const round of [1, 2]) {
    disk.put(fileOf(1), broken)
    const { store, damaged, notes } = await loaded(disk)
    const quarantinedAs = `${dir}/aside/${noteId(1)}-${round}.json`
    const file = fileOf(1)
    expect(damaged).toEqual([
      { noteId: noteId(1), file, reason: 'Its checksum is wrong.', quarantinedAs },
    ])
    expect(notes).toEqual([note(2, 2)])
    store.reconcile([note(1, 1), note(2, 2)], 2)
    await store.close()
    expect(disk.get(quarantinedAs)).toEqual(broken)
    expect((await loaded(disk.afterPowerCut(() => false))).notes).toEqual([note(1, 1), note(2, 2)])
  }
})

test.each([
  ['empty', (whole: Uint8Array) => whole.subarray(0, 0)],
  ['cut short', (whole: Uint8Array) => whole.subarray(0, whole.length >> 1)],
  ['all zeros', (whole: Uint8Array) => new Uint8Array(whole.length)],
])(
  '[scenario 49] (lowdb#352, lowdb#549) files that are %s after a power cut do not prevent a start, and are rebuilt',
  async (_, damage) => {
    const disk = new WatchedDisk()
    const first = begun(disk)
    for (const number of [1, 2, 3]) first.store.reflect(note(number, number))
    await first.store.close()
    for (const name of disk.fileNames().filter((each) => each.endsWith('.json'))) {
      disk.put(name, damage(disk.get(name)))
    }
    const { store } = await loaded(disk)
    const notes = [note(1, 1), note(2, 2), note(3, 3)]
    store.reconcile(notes, 3)
    await store.close()
    expect((await loaded(disk.afterPowerCut(() => false))).notes).toEqual(notes)
  },
)

test('a damaged file is quarantined even when nothing else is written', async () => {
  const disk = new WatchedDisk()
  await disk.makeDir(dir)
  disk.put(fileOf(1), new Uint8Array(0))
  const { store, clock } = opened(disk)
  store.reconcile([], 0)
  clock.advance(settleMs)
  await settled()
  expect(disk.fileNames()).toContain(`${dir}/aside/${noteId(1)}-1.json`)
})

test('a file that stands under another note’s name is damaged', async () => {
  const disk = new WatchedDisk()
  const first = begun(disk)
  first.store.reflect(note(1, 1))
  await first.store.close()
  disk.put(fileOf(2), disk.get(fileOf(1)))
  expect((await loaded(disk)).damaged).toMatchObject([
    { reason: 'It is the file of another note.' },
  ])
})

test('a file that the disk cannot read is damaged, and the others are read', async () => {
  const disk = new WatchedDisk()
  const first = opened(disk)
  first.store.reflect(note(1, 1))
  first.store.reflect(note(2, 2))
  await first.store.close()
  disk.fails = (verb, name) => (verb === 'read' && name === fileOf(1) ? 'broken' : null)
  const { damaged, notes } = await loaded(disk)
  expect(damaged[0]?.reason).toContain('cannot read')
  expect(notes).toEqual([note(2, 2)])
})

test('a note’s file of a later version is quarantined', async () => {
  const disk = new WatchedDisk()
  const first = begun(disk)
  first.store.reflect(note(1, 1))
  await first.store.close()
  expect(await ofVersion(disk.get(fileOf(1)), recordVersion)).toEqual(
    Buffer.from(disk.get(fileOf(1))),
  )
  disk.put(fileOf(1), await ofVersion(disk.get(fileOf(1)), recordVersion + 1))
  expect((await loaded(disk)).damaged[0]?.reason).toContain('later version of the app (format 2)')
})

test('a full disk is tried again later, by itself, and loses nothing', async () => {
  const disk = new WatchedDisk()
  const { store, clock, failures } = begun(disk)
  store.reflect(note(1, 1))
  await store.flush()
  disk.freeBytes = 100
  store.reflect(note(2, 2))
  store.reflect(note(1, 3))
  clock.advance(settleMs)
  await settled()
  expect(store.waiting()).toBe(2)
  expect(store.durableIndex()).toBe(1)
  await expect(store.flush()).rejects.toMatchObject({ failure: 'full' })
  // What comes meanwhile does not make it try sooner.
  const tries = count(disk, 'write')
  store.reflect(note(3, 4))
  clock.advance(settleMs)
  await settled()
  expect(count(disk, 'write')).toBe(tries)
  disk.freeBytes = 100_000
  clock.advance(retryMs)
  await settled()
  expect(store.durableIndex()).toBe(4)
  expect(failures).toEqual([])
  const { notes } = await loaded(disk.afterPowerCut(() => false))
  expect(notes).toEqual([note(1, 3), note(2, 2), note(3, 4)])
})

test.each(['sync', 'syncDir', 'rename'])(
  'a %s that fails permanently is reported once, and nothing is written after it',
  async (verb) => {
    const disk = new WatchedDisk()
    const { store, clock, failures } = opened(disk)
    store.reflect(note(1, 1))
    await store.flush()
    disk.fails = (called, name) =>
      called === verb && name !== '' ? (verb === 'rename' ? 'broken' : 'full') : null
    store.reflect(note(2, 2))
    await expect(store.flush()).rejects.toMatchObject({ failure: 'broken' })
    disk.fails = () => null
    const calls = disk.calls.length
    store.reflect(note(3, 3))
    clock.advance(60_000)
    await settled()
    await expect(store.flush()).rejects.toMatchObject({ failure: 'broken' })
    await store.close()
    expect(failures).toHaveLength(1)
    expect(disk.calls.length).toBe(calls)
    expect(store.durableIndex()).toBe(1)
  },
)

test('leftovers of a killed write are cleared away', async () => {
  const disk = new WatchedDisk()
  await disk.makeDir(dir)
  disk.put(`${fileOf(1)}.tmp`, new Uint8Array(99))
  const { store } = begun(disk)
  store.reflect(note(2, 2))
  await store.close()
  expect(disk.fileNames()).toEqual([fileOf(2)])
})

test('a file that the disk did not read once holds no note until it is written anew, and may be read later', async () => {
  const disk = new WatchedDisk()
  const { store } = begun(disk)
  const one = note(1, 7)
  store.reflect(one)
  expect(store.holds(one)).toBe(false)
  await store.flush()
  expect(store.holds(one)).toBe(true)
  disk.fails = (verb) => (verb === 'read' ? 'broken' : null)
  expect(await store.read(one.id)).toBeNull()
  expect(store.holds(one)).toBe(false)
  disk.fails = () => null
  expect((await store.read(one.id))?.note).toEqual(one)
  store.reflect(one)
  await store.flush()
  expect(store.holds(one)).toBe(true)
})

test('bytes left by a failed write do not end up in the next, shorter file', async () => {
  const disk = new WatchedDisk()
  const { store } = begun(disk)
  store.reflect(note(1, 1, { body: 'long '.repeat(100) }))
  disk.fails = (verb) => (verb === 'rename' ? 'full' : null)
  await expect(store.flush()).rejects.toMatchObject({ failure: 'full' })
  disk.fails = () => null
  store.reflect(note(1, 2, { body: 'short' }))
  await store.close()
  expect(await loaded(disk)).toMatchObject({ notes: [{ body: 'short' }], damaged: [] })
})
