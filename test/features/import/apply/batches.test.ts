import { createHash } from 'node:crypto'
import { afterAll, expect, test, vi } from 'vitest'
import { snapshotBytes } from '../../../../src-main/consensus/replica/snapshots.ts'
import { deriveText } from '../../../../src-main/core/derived/derive-text.ts'
import { heldLengthMax } from '../../../../src-main/features/import/apply/held-items.ts'
import { derivedBytesMin } from '../../../../src-main/features/import/limits.ts'
import { isLoaded } from '../../../../src-shared/notes/evicted-text.ts'
import { Household, value } from '../../../app/support/devices.ts'
import { notesOn, upload, zipOf } from '../exports.ts'

const household = new Household()
afterAll(() => household.close())

const from = { source: 'Garden', isConfirmed: true }

test('the reader derives the words and links of a large upload, and they are stored when the import answers', async () => {
  const device = await household.start('Laptop')
  const notes = {
    'Beans.md': '---\naliases: [Pulses]\n---\nSee [[Gate]] #garden\n\n- [ ] Sow marrows',
    'Gate.md': 'Oil the **hinges** ![](photo.bin)',
    'Shed.html': '<p>Rakes and <a href="Gate.md">spades</a></p>',
  }
  const photo = createHash('shake256', { outputLength: derivedBytesMin }).digest()
  value(await upload(device, 'Garden.zip', zipOf({ ...notes, 'photo.bin': photo }), from))
  const { derived, machine } = await device.member()
  const numbers = [...machine.state.notes.values()].map(({ id, chain }) =>
    derived.segments.docNumberOf(id, chain),
  )
  expect(numbers.map((number) => number >= 0)).toEqual([true, true, true])
  for (const { id, text } of await notesOn(device))
    expect(derived.known(id)).toEqual(deriveText(text).facts)
  const page = { tag: null, trashed: null, limit: 5, cursor: null }
  expect(value(await device.notes.list({ ...page, query: 'hinges' })).notes).toMatchObject([
    { title: 'Gate' },
  ])
})

test('pictures do not make an import wait for its index', async () => {
  const device = await household.start('Laptop')
  const photo = createHash('shake256', { outputLength: derivedBytesMin }).digest()
  const { derived } = await device.member()
  const adopt = vi.spyOn(derived, 'adopt')
  const zip = zipOf({ 'Gate.md': 'Oil the hinges ![](photo.jpg)', 'photo.jpg': photo })
  expect(value(await upload(device, 'Garden.zip', zip, from)).files.created).toHaveLength(1)
  expect(adopt).not.toHaveBeenCalled()
})

test('what was derived from another text than the note’s is not used', async () => {
  const device = await household.start('Laptop')
  value(await upload(device, 'Gate.md', 'See [[Beans]]'))
  const { derived } = await device.member()
  const [{ id } = { id: '' }] = await notesOn(device)
  derived.adopt(id, 'See [[Peas]]', deriveText('See [[Peas]]'))
  expect(await derived.facts(id)).toEqual(deriveText('See [[Beans]]').facts)
})

test('the texts of a full batch leave memory, and the import can still be repeated and undone', async () => {
  const device = await household.start('Laptop')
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
