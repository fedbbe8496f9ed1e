import { afterAll, expect, test } from 'vitest'
import { snapshotBytes } from '../../../../src-main/consensus/replica/snapshots.ts'
import { copiedLengthMax, readOneText } from '../../../../src-main/core/notes/reading/first-text.ts'
import { handlers } from '../../../../src-main/entry/operations/window-handlers.ts'
import { withDisk } from '../../../../src-main/storage/host/node-disk.ts'
import { applied, Household, value, wait } from '../../../app/support/devices.ts'
import { notesOn } from '../../../app/support/operations.ts'
import { fillDirectory, noteIdAt } from '../../../support/filled-directory.ts'

const house = new Household()
afterAll(() => house.close())

test('a note’s text is served during startup, from snapshot, log and outbox', async () => {
  const dataDir = await house.newDir()
  await fillDirectory(dataDir, { notes: 20, entries: 12_000, charsPerNote: 20 })
  await withDisk(dataDir, async (disk) => expect(await disk.names('snap')).not.toEqual([]))
  const [laptop, desktop] = [await house.start('Laptop', dataDir), await house.start('Desktop')]
  await house.pair(laptop, desktop)
  await house.settled([laptop, desktop])
  const id = (await laptop.notes.all())[0]?.id ?? ''
  const { body } = value(await laptop.notes.read(id, { linearizable: false }))
  applied(await laptop.notes.putText(id, { body: `${body} agreed`, baseRev: null }, wait))
  await house.stop(desktop)
  const saved = { body: `${body} agreed saved`, baseRev: null }
  expect(value(await laptop.notes.putText(id, saved, { ms: 0 })).state).toBe('saved')
  await house.stop(laptop)

  let early: unknown
  const again = await house.start('Laptop', dataDir, {
    early: async (device) => {
      early = await handlers(device)['notes/first-text']({ id }, 'w')
    },
  })
  expect(early).toBe(saved.body)
  expect(await again.notes.firstText(id)).toBeNull()
  await withDisk(dataDir, async (disk) => {
    for (const note of await again.notes.all()) {
      const { text } = value(await again.windows.open(note.id, 'w'))
      expect(await readOneText(disk, again.id, note.id)).toBe(text)
    }
  })
})

test('the early text has every acknowledged edit, and trashed or purged notes are not served', async () => {
  const dataDir = await house.newDir()
  const device = await house.start('Laptop', dataDir)
  const { notes, id: selfId } = device
  const { id } = applied(await notes.create({ body: 'first' }, wait))
  await withDisk(dataDir, async (disk) => {
    applied(await notes.putText(id, { body: 'second', baseRev: null }, wait))
    expect(await readOneText(disk, selfId, id)).toBe('second')
    applied(await notesOn(device).trash(id, wait))
    expect(await readOneText(disk, selfId, id)).toBeNull()
    applied(await notesOn(device).purge(id, wait))
    expect(await readOneText(disk, selfId, id)).toBeNull()
  })
})

test('a text whose edits would copy more than `copiedLengthMax` waits for the full start', async () => {
  const dataDir = await house.newDir()
  const { notes, id: selfId } = await house.start('Laptop', dataDir)
  const edits = 256
  const body = (n: number) =>
    String(n)
      .padEnd(4)
      .padEnd(copiedLengthMax / edits, 'x')
  const { id } = applied(await notes.create({ body: body(0) }, wait))
  const edit = (n: number) => notes.putText(id, { body: body(n), baseRev: null }, wait)
  await withDisk(dataDir, async (disk) => {
    for (let n = 1; n <= edits; n++) applied(await edit(n))
    expect((await readOneText(disk, selfId, id)) === body(edits)).toBe(true)
    // The last edit may be read from the outbox instead of the log.
    for (const n of [0, 1]) applied(await edit(n))
    expect((await readOneText(disk, selfId, id))?.length).toBeUndefined()
  })
})

test.each([
  ['is served', 'below', 15, expect.stringMatching(/^# Note 0\n/)],
  ['waits for the full start', 'above', 16, null],
])('a text %s while the log is %s the snapshot threshold', async (_what, _where, notes, text) => {
  const dataDir = await house.newDir()
  const charsPerNote = snapshotBytes / 16
  await fillDirectory(dataDir, { notes, entries: notes, charsPerNote, hasNoSnapshot: true })
  await withDisk(dataDir, async (disk) =>
    expect(await readOneText(disk, '1', noteIdAt(0))).toEqual(text),
  )
})
