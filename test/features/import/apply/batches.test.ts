import { afterAll, afterEach, expect, test, vi } from 'vitest'
import { snapshotBytes } from '../../../../src-main/consensus/replica/snapshots.ts'
import { Batches, batchBytesMax } from '../../../../src-main/features/import/apply/batches.ts'
import { heldLengthMax } from '../../../../src-main/features/import/apply/held-items.ts'
import { isLoaded } from '../../../../src-shared/notes/evicted-text.ts'
import { Household, value } from '../../../app/support/devices.ts'
import { notesOn, upload, zipOf } from '../exports.ts'

const household = new Household()
afterAll(() => household.close())
afterEach(() => vi.restoreAllMocks())

const from = { source: 'Garden', isConfirmed: true }

test('a batch is full at `batchBytesMax` of UTF-8', async () => {
  const batches = new Batches(await (await household.start('Laptop')).member())
  const mebibyte = 'é'.repeat(2 ** 19)
  for (let count = 1; count < batchBytesMax / 2 ** 20; count++) batches.countText(mebibyte)
  batches.countText(`${mebibyte.slice(1)}e`)
  expect(batches.isFull).toBe(false)
  batches.countText('e')
  expect(batches.isFull).toBe(true)
})

test('[H4] an import leaves its files to the background, unless a snapshot would overtake the history', async () => {
  const device = await household.start('Laptop')
  const { replica, history, files } = await device.member()
  const store = vi.spyOn(Batches.prototype, 'store')
  const resume = vi.fn()
  for (const writer of [history, files.store]) vi.spyOn(writer, 'postpone').mockReturnValue(resume)
  value(await upload(device, 'Gate.md', 'Oil the hinges'))
  expect(store).not.toHaveBeenCalled()
  expect(resume).toHaveBeenCalledTimes(2)
  vi.spyOn(replica, 'isSnapshotUrgent', 'get').mockReturnValueOnce(true)
  value(await upload(device, 'Beans.md', 'Sow in May'))
  expect(store).toHaveBeenCalledOnce()
})

test('the texts of a full batch leave memory, and the import can still be repeated and undone', async () => {
  const device = await household.start('Laptop', undefined, {
    importing: { batchBytes: snapshotBytes },
  })
  const longNotes = 40
  const line = 'Water the tomatoes, then the beans, and close the gate of the garden behind you.\n'
  // More than `heldLengthMax` too, so that the second import reads some files again.
  const long = line.repeat((1.1 * Math.max(snapshotBytes, heldLengthMax)) / longNotes / line.length)
  const texts = Array.from(
    { length: 340 },
    (_, at) => `Day ${at}\n\n${at < longNotes ? long : line}`,
  )
  const zipIn = (folder: string) =>
    zipOf(Object.fromEntries(texts.map((text, at) => [`${folder}/Day ${at}.md`, text])))
  const first = value(await upload(device, 'Garden.zip', zipIn('Spring'), from))
  expect(first.files.created).toHaveLength(texts.length)
  const { machine } = await device.member()
  const loaded = [...machine.state.notes.values()].filter(isLoaded)
  expect(loaded.reduce((sum, { body }) => sum + body.length, 0)).toBeLessThan(snapshotBytes / 2)

  const moved = value(await upload(device, 'Garden.zip', zipIn('Summer'), from))
  expect(moved.files.changed).toHaveLength(texts.length)
  const imports = await device.transfer.importing()
  expect(value(await imports.undo(moved.id ?? '')).reverted).toBe(texts.length)
  expect(value(await imports.undo(first.id ?? '')).trashed).toBe(texts.length)
  const kept = new Set((await notesOn(device)).map(({ text }) => text))
  expect(texts.every((text) => kept.has(text))).toBe(true)
})
