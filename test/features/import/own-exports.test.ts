/** Quire's own exports on real devices: undoing their import, and links by former names. */
import { buffer } from 'node:stream/consumers'
import { strFromU8, unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import {
  isUndone,
  markUndone,
  undoneExportsMax,
} from '../../../src-main/features/import/apply/undone-exports.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { applied, until, value, wait } from '../../app/support/devices.ts'
import { linksOn, notesOn, run } from '../../app/support/operations.ts'
import { canvasText, card, fileCard } from '../../support/canvases.ts'
import { addDataNote, fileText, lettered, noteAt } from '../../support/data-notes.ts'
import { type Files, hashesOn, sha256 } from './exports.ts'
import { agreed, filesOn, household, importVault, noteOn } from './vault.ts'

async function exportOf(device: Device): Promise<Files> {
  await agreed(device)
  return unzipSync(await buffer(device.transfer.exportZip()))
}

async function create(device: Device, title: string, body: string): Promise<string> {
  return applied(await run(device, 'POST /v1/notes', { title, body, tags: [] }, wait)).id
}

async function write(device: Device, body: string): Promise<void> {
  const { id } = await noteOn(device, 'Plan')
  applied(await device.notes.putText(id, { body, baseRev: null }, wait))
}

async function bring(device: Device, files: Files) {
  const report = await importVault(device, files, { source: 'Export' })
  await agreed(device)
  return report
}

async function undo(device: Device, { id }: { id?: string }): Promise<void> {
  value(await (await device.transfer.importing()).undo(id))
  await agreed(device)
}

const first = '- tent\n'
const second = '- tent\n- map\n'
const third = '- tent\n- map\n- rope\n'
const textOn = async (device: Device) => (await noteOn(device, 'Plan')).text
const beginnings = {
  'written in Quire': (device: Device) => create(device, 'Plan', first),
  imported: (device: Device) => importVault(device, { 'Plan.md': first }),
}

test.for(Object.keys(beginnings))(
  '[I47] an edited export of a note that was %s brings its lines again after an undo, but not after their deletion',
  async (beginning, context) => {
    const device = await household(context).start('Laptop')
    await beginnings[beginning](device)
    const edited = { ...(await exportOf(device)), 'Plan.md': second }
    await undo(device, await bring(device, edited))
    expect(await textOn(device)).toBe(first)
    expect(await bring(device, edited)).toMatchObject({ imported: 1, unchanged: 0 })
    expect(await textOn(device)).toBe(second)
    await write(device, first)
    expect(await bring(device, edited)).toMatchObject({ imported: 0, unchanged: 1 })
  },
)

test.for(Object.keys(beginnings))(
  '[I47] another group’s exports of a note that was %s bring their lines again after an undo',
  async (beginning, context) => {
    const house = household(context)
    const there = await house.start('Desktop')
    const here = await house.start('Laptop')
    await beginnings[beginning](there)
    await bring(here, await exportOf(there))
    await write(there, second)
    const older = await exportOf(there)
    await write(there, third)
    const newer = await exportOf(there)
    const reports = [await bring(here, older), await bring(here, newer)]
    for (const report of reports.toReversed()) await undo(here, report)
    expect(await textOn(here)).toBe(first)
    const again = await bring(here, older)
    expect(await textOn(here)).toBe(second)
    await undo(here, again)
    await bring(here, newer)
    expect(await textOn(here)).toBe(third)
    expect(await bring(here, older)).toMatchObject({ imported: 0 })
  },
)

test('a note records the latest undone exports', () => {
  const exports = Array.from({ length: undoneExportsMax + 1 }, (_, rev) => ({
    rev,
    hash: sha256(''),
  }))
  const fields = exports.reduce((all, each) => withField(all, markUndone(all, each)), {})
  expect(exports.filter((each) => isUndone(fields, each))).toEqual(exports.slice(1))
})

test('the cards of a canvas lead to their files in the zip, and an import gives the same canvas', async (context) => {
  const house = household(context)
  const there = await house.start('Desktop')
  await create(there, 'Plan: May', 'Goals')
  const cards = (name: string) =>
    canvasText([fileCard('a', `${name}.md`), card('b', { text: `[[${name}]]` })])
  await addDataNote(there, 'Board.canvas', cards('Plan: May'))
  const files = await exportOf(there)
  expect(Object.keys(files)).toContain('Plan May.md')
  expect(strFromU8(files['Board.canvas'] as Uint8Array)).toBe(cards('Plan May'))

  const here = await house.start('Laptop')
  for (const device of [here, there]) {
    expect(await bring(device, files)).toMatchObject({ refused: [], warnings: [] })
    await noteAt(device, 'Board.canvas')
    expect(await fileText(device, 'Board.canvas')).toBe(cards('Plan: May'))
  }
})

test('links and cards that were in Trash during a rename find their files in another group', async (context) => {
  const house = household(context)
  const there = await house.start('Desktop')
  for (const name of ['image.png', 'scan.pdf', 'unlinked.png'])
    value(await there.files.put(name, [Buffer.from(name)], wait))
  const untitled = await addDataNote(there, 'Untitled.canvas', lettered('a'))
  const body = '![](image.png) ![[Untitled.canvas]]'
  const linking = [
    await create(there, 'Gas', body),
    await addDataNote(there, 'Bills.canvas', canvasText([fileCard('a', 'scan.pdf')])),
  ]
  for (const id of linking) applied(await notesOn(there).trash(id, wait))
  const { renames } = (await there.member()).attachments
  value(await renames.rename('image.png', 'meter.png'))
  value(await renames.rename('scan.pdf', 'bill.pdf'))
  value(await renames.rename('unlinked.png', 'other.png'))
  value(await linksOn(there).rename(untitled, 'Holiday'))
  for (const id of linking) applied(await notesOn(there).restore(id, wait))
  // The rename of the canvas has reached Trash, so its former name is written again.
  applied(await there.notes.putText(linking[0], { body, baseRev: null }, wait))
  const files = await exportOf(there)
  expect(strFromU8(files['quire.json'] as Uint8Array)).not.toContain('unlinked')

  const here = await house.start('Laptop')
  expect(await bring(here, files)).toMatchObject({ refused: [], warnings: [] })
  await noteAt(here, 'Holiday.canvas')
  const { attachments } = await here.member()
  await until('the markers are gone', () => attachments.unchanged.paths.markers.length === 0)
  const gas = await noteOn(here, 'Gas')
  expect(gas.text).toBe(body)
  expect((await hashesOn(here, gas.id)).sort()).toEqual(
    [sha256('image.png'), sha256(lettered('a'))].sort(),
  )
  expect(attachments.names.find('[[scan.pdf]]', { source: '', folder: '' })?.path).toBe('bill.pdf')
  expect(await bring(here, files)).toMatchObject({ imported: 0, refused: [], warnings: [] })
  expect(await filesOn(here)).toEqual(await filesOn(there))

  value(await there.files.put('new.pdf', [Buffer.from('another scan')], wait))
  value(await renames.rename('new.pdf', 'scan.pdf'))
  await addDataNote(there, 'Second.canvas', lettered('z'))
  value(await linksOn(there).rename(await noteAt(there, 'Second.canvas'), 'Untitled'))
  // The names are taken again, so the card and the embed are respelled.
  const { notes } = (await there.member()).links
  await until('both are respelled', async () => {
    const [embed, board] = await Promise.all(linking.map((id) => notes.text(id)))
    return embed.includes('Holiday.canvas') && board.includes('bill.pdf')
  })
  expect(await bring(here, await exportOf(there))).toMatchObject({
    refused: [],
    warnings: [{ path: 'Bills.canvas', reasonI18n: { code: 'import.data-note-updated' } }],
  })
  const paths = ['bill.pdf', 'scan.pdf', 'Holiday.canvas', 'Untitled.canvas']
  expect(paths.map((path) => attachments.at(path).hash)).toEqual(
    ['scan.pdf', 'another scan', lettered('a'), lettered('z')].map(sha256),
  )
})
