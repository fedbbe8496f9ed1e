/** Canvases and bases in backups. Each letter is a card; make-canvas-fixture.ts shows what the released backup holds. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { gunzipSync } from 'node:zlib'
import { strFromU8, unzipSync } from 'fflate'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { salvageNotes } from '../../../src-main/app/doctor/salvage.ts'
import { addText } from '../../../src-main/core/attachments/text-files.ts'
import { zipOfNotes } from '../../../src-main/features/export/write-zip.ts'
import { dataNotesFormat } from '../../../src-main/logic/replicated/command-codec.ts'
import { withDisk } from '../../../src-main/storage/host/node-disk.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { backupsOn, notesOn, versionsOf } from '../../app/support/operations.ts'
import { nodeValues } from '../../support/canvases.ts'
import {
  addDataNote,
  fileText,
  lettered,
  noteAt,
  saveLettered,
  settledCanvases,
} from '../../support/data-notes.ts'
import { holdConversion } from '../../support/held-conversion.ts'
import { unpack } from '../upgrade/fixture.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const unread = 'views:\n  - type: table\n    name: Unread\n'

async function releasedBackup(): Promise<{ path: string; id: string }> {
  const packed = readFileSync(join(import.meta.dirname, 'fixture-canvases.json.gz'))
  const { files, path, id } = JSON.parse(String(gunzipSync(packed)))
  return { path: join(unpack({ files }, await house.newDir()), path), id }
}

async function restoreTwice(device: Device, path: string, id: string) {
  const { machine, attachments } = await device.member()
  value(await device.backup.restore(path, [id], { wait }))
  const canvases = await settledCanvases(device)
  // The switch follows the first data note in the background, and changes the digest too.
  await until(
    'the format is switched',
    () => !attachments.conversion.isDue() || machine.state.format >= dataNotesFormat,
  )
  const digest = machine.state.digest.slice()
  value(await device.backup.restore(path, [id], { wait }))
  await settledCanvases(device)
  expect(machine.state.digest, 'the second restore changes nothing').toEqual(digest)
  return canvases
}

test('a full restore of 85a4073 has each canvas and base once, with its unsynced changes', async () => {
  const device = await house.start('New', undefined, { restoreFrom: (await releasedBackup()).path })
  await noteAt(device, 'Books.base')
  expect(await settledCanvases(device)).toEqual({
    'Plan.canvas': 'acy',
    'Loose.canvas': 'l',
    'Train.canvas': 'u',
  })
  expect(await fileText(device, 'Books.base')).toBe(unread)
  expect((await device.member()).attachments.dataFiles.size).toBe(4)
})

test.each(['notes', 'attachments'])(
  '[P9] a note of 85a4073 brings its canvases to a group that has them as %s',
  async (form) => {
    const { path, id } = await releasedBackup()
    const device = await house.start('Laptop')
    if (form === 'attachments') holdConversion()
    await saveLettered(device, 'Plan.canvas', 'abc', 'bcx')
    await settledCanvases(device)
    expect(await restoreTwice(device, path, id)).toEqual({
      'Plan.canvas': 'cxy',
      'Train.canvas': 'u',
    })
    expect(await textOf(device, id)).toBe('![[Plan.canvas]] ![[Books.base]] ![[Train.canvas]]\n')
    expect(await fileText(device, 'Books.base')).toBe(unread)

    await saveLettered(device, 'Plan.canvas', 'cx')
    expect(await restoreTwice(device, path, id)).toMatchObject({ 'Plan.canvas': 'cx' })

    const { notes } = value(await device.backup.contents(path))
    expect(notes.filter(({ dataKind }) => dataKind === undefined)).toMatchObject([{ id }])
    const loose = notes.find(({ title }) => title === 'Loose.canvas')
    expect(await restoreTwice(device, path, loose.id)).toMatchObject({ 'Loose.canvas': 'l' })
  },
)

test('[P18] a canvas of 85a4073 stays beside an unreadable attachment with its name', async () => {
  const { path, id } = await releasedBackup()
  const device = await house.start('Laptop')
  value(await device.files.put('Plan.canvas', [Buffer.from('{"nodes":[')], wait))
  for (const _ of ['first', 'again']) {
    value(await device.backup.restore(path, [id], { wait }))
    await noteAt(device, 'Plan-2.canvas')
    expect(nodeValues(await fileText(device, 'Plan-2.canvas'), 'text').toSorted()).toEqual([
      ...'acy',
    ])
    expect(await fileText(device, 'Plan.canvas')).toBe('{"nodes":[')
    expect(await textOf(device, id)).toBe('![[Plan-2.canvas]] ![[Books.base]] ![[Train.canvas]]\n')
    expect((await device.member()).attachments.dataFiles.size).toBe(3)
  }
})

test('a new backup restores a canvas as a note, and does not count it as one', async () => {
  const device = await house.start('Laptop')
  const { note } = value(
    await addText(await device.member(), { kind: 'canvas', name: 'Plan', text: lettered('a') }),
  )
  await settledCanvases(device)
  await saveLettered(device, 'Plan.canvas', 'ab')
  await settledCanvases(device)
  const { id } = applied(await device.notes.create({ body: '![[Plan.canvas]]' }, wait))
  const { path, notes, dataNotes } = value(await backupsOn(device).create(await house.newDir()))
  expect([notes, dataNotes]).toEqual([1, 1])
  const listed = value(await device.backup.contents(path)).notes
  expect(listed.map((each) => each.id).sort()).toEqual([id, note].sort())

  const restored = await house.start('New', undefined, { restoreFrom: path })
  expect(await noteAt(restored, 'Plan.canvas')).toBe(note)
  expect(
    JSON.stringify(value(await versionsOf(restored).list(note, { limit: 10, cursor: null }))),
  ).toContain('"rev":1')

  await saveLettered(device, 'Plan.canvas', 'bx')
  expect(await restoreTwice(device, path, id)).toEqual({ 'Plan.canvas': 'bx' })
  expect(await restoreTwice(device, path, note)).toEqual({ 'Plan.canvas': 'ab' })
  applied(await notesOn(device).trash(note, wait))
  expect(await restoreTwice(device, path, id)).toEqual({ 'Plan.canvas': 'ab' })
  applied(await notesOn(device).trash(note, wait))
  value(await notesOn(device).purge(note, wait))
  expect(await restoreTwice(device, path, id)).toEqual({ 'Plan.canvas': 'ab' })
})

test('[P18] a canvas from another group’s backup stays beside one that only has its name', async () => {
  const [device, other] = await Promise.all([house.start('Laptop'), house.start('Desktop')])
  const id = await addDataNote(other, 'Plan.canvas', lettered('b'))
  const { path } = value(await backupsOn(other).create(await house.newDir()))
  expect(await addDataNote(device, 'Plan.canvas', lettered('a'))).toBe(id)
  expect(await restoreTwice(device, path, id)).toEqual({ 'Plan.canvas': 'a', 'Plan-2.canvas': 'b' })
})

test('an unsynced replacement is in the status, and after a restore its former content is among the deleted files', async () => {
  const [device, other] = await Promise.all([house.start('Laptop'), house.start('Desktop')])
  const noteId = await addDataNote(device, 'Plan.canvas', lettered('a'))
  await house.pair(device, other)
  await house.settled([device, other])
  expect((await device.status()).replacements).toBeUndefined()
  await house.stop(other)
  value(await device.files.put('Plan.canvas', [Buffer.from(lettered('ab'))], { ms: 0 }, true))
  expect((await device.status()).replacements).toMatchObject([{ path: 'Plan.canvas', noteId }])

  const { path } = value(await backupsOn(device).create(await house.newDir()))
  const restored = await house.start('New', undefined, { restoreFrom: path })
  expect(await restored.files.list({ note: null, unused: null })).toMatchObject([
    { path: expect.stringContaining('Plan (replaced '), isTrashed: true },
    { path: 'Plan.canvas', isTrashed: false },
  ])
  expect(await settledCanvases(restored)).toEqual({ 'Plan.canvas': 'ab' })
  expect((await restored.status()).replacements).toBeUndefined()
})

test('the doctor’s export has a canvas once, as its file', async () => {
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir)
  await addDataNote(device, 'Plan.canvas', lettered('a'))
  await saveLettered(device, 'Plan.canvas', 'ab')
  await house.stop(device)
  await withDisk(dir, async (disk) => {
    const { notes, files } = await salvageNotes(disk)
    const zip = unzipSync(await buffer(zipOfNotes(notes, files)))
    expect(Object.keys(zip)).toEqual(['Plan.canvas', 'quire.json'])
    expect(strFromU8(zip['Plan.canvas'])).toBe(lettered('ab'))
  })
})
