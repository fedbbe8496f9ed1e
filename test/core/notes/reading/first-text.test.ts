import { afterAll, expect, test } from 'vitest'
import { snapshotBytes } from '../../../../src-main/consensus/replica/snapshots.ts'
import { handlers } from '../../../../src-main/entry/operations/window-handlers.ts'
import { withDisk } from '../../../../src-main/storage/host/node-disk.ts'
import { applied, Household, value, wait } from '../../../app/support/devices.ts'
import { notesOn } from '../../../app/support/operations.ts'
import { fillDirectory, noteIdAt } from '../../../support/filled-directory.ts'

const house = new Household()
afterAll(() => house.close())

/** Starts a device, and requests the texts while it starts. */
async function startWithTexts(dataDir: string, ids: readonly string[]) {
  let requests: Promise<string | null>[] = []
  const device = await house.start('Laptop', dataDir, {
    early: (starting) => {
      requests = ids.map((id) => handlers(starting)['notes/first-text']({ id }, 'w'))
    },
  })
  return { device, texts: await Promise.all(requests) }
}

test('a note’s text is served during startup, from snapshot, log and outbox', async () => {
  const dataDir = await house.newDir()
  await fillDirectory(dataDir, { notes: 20, entries: 12_000, charsPerNote: 20 })
  await withDisk(dataDir, async (disk) => expect(await disk.names('snap')).not.toEqual([]))
  const laptop = await house.start('Laptop', dataDir)
  const desktop = await house.start('Desktop')
  await house.pair(laptop, desktop)
  await house.settled([laptop, desktop])
  const ids = (await laptop.notes.all()).map((note) => note.id)
  const id = ids[0] ?? ''
  const { body } = value(await laptop.notes.read(id, { linearizable: false }))
  applied(await laptop.notes.putText(id, { body: `${body} agreed`, baseRev: null }, wait))
  await house.stop(desktop)
  const saved = { body: `${body} agreed saved`, baseRev: null }
  expect(value(await laptop.notes.putText(id, saved, { ms: 0 })).state).toBe('saved')
  await house.stop(laptop)

  const { device, texts } = await startWithTexts(dataDir, ids)
  expect(texts[0]).toBe(saved.body)
  expect(await device.notes.firstText(id)).toBeNull()
  for (const [at, each] of ids.entries())
    expect(texts[at]).toBe(value(await device.windows.open(each, 'w')).text)
})

test('the early text has every acknowledged edit, and trashed, purged or unknown notes are not served', async () => {
  const dataDir = await house.newDir()
  const device = await house.start('Laptop', dataDir)
  const create = async () => applied(await device.notes.create({ body: 'first' }, wait)).id
  const edited = await create()
  const trashed = await create()
  const purged = await create()
  applied(await device.notes.putText(edited, { body: 'second', baseRev: null }, wait))
  applied(await notesOn(device).trash(trashed, wait))
  applied(await notesOn(device).purge(purged, wait))
  await house.stop(device)
  const { texts } = await startWithTexts(dataDir, [edited, trashed, purged, noteIdAt(0)])
  expect(texts).toEqual(['second', null, null, null])
})

test('a long text is served after many edits', async () => {
  const dataDir = await house.newDir()
  const device = await house.start('Laptop', dataDir)
  const edits = 258
  const body = (n: number) =>
    String(n)
      .padEnd(4)
      .padEnd(256 * 1024, 'x')
  const { id } = applied(await device.notes.create({ body: body(0) }, wait))
  for (let n = 1; n <= edits; n++)
    applied(await device.notes.putText(id, { body: body(n), baseRev: null }, wait))
  await house.stop(device)
  const { texts } = await startWithTexts(dataDir, [id])
  expect(texts[0] === body(edits)).toBe(true)
})

test.each([
  ['below', 15],
  ['above', 16],
])('a text is served while the log is %s the snapshot threshold', async (_where, notes) => {
  const dataDir = await house.newDir()
  const charsPerNote = snapshotBytes / 16
  await fillDirectory(dataDir, { notes, entries: notes, charsPerNote, hasNoSnapshot: true })
  const { texts } = await startWithTexts(dataDir, [noteIdAt(0)])
  expect(texts[0]?.slice(0, 9)).toBe('# Note 0\n')
})
