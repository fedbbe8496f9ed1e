/** Which files become notes, what arrives for them later, and what scripts see. */

import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import { recentTextsLengthMax } from '../../../../src-main/core/attachments/data-notes/data-files.ts'
import {
  dataLengthMax,
  noteIdsOf,
} from '../../../../src-main/core/attachments/data-notes/file-identity.ts'
import {
  addMarks,
  isMarked,
  mergeMarksMax,
} from '../../../../src-main/core/attachments/data-notes/merge-marks.ts'
import { addText, replaceText } from '../../../../src-main/core/attachments/text-files.ts'
import { encodeReplace } from '../../../../src-main/logic/replicated/command-codec.ts'
import { replaceCommand } from '../../../../src-shared/files/replacing.ts'
import { withField } from '../../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { applied, Household, until, value, wait } from '../../../app/support/devices.ts'
import { linksOn, notesOn } from '../../../app/support/operations.ts'
import { canvasText, card, nodeValues } from '../../../support/canvases.ts'
import { addDataNote, fileText, noteAt } from '../../../support/data-notes.ts'
import { holdConversion, releaseConversion } from '../../../support/held-conversion.ts'
import { fileOf, World } from '../carried/world.ts'

const household = new Household()
afterEach(() => household.close())

const path = 'Work/Plan.canvas'
const board = (ids: string) =>
  canvasText([...ids].map((id) => card(id, { x: 300 * id.charCodeAt(0) })))
const cardsOn = async (device: Device) =>
  nodeValues(await fileText(device, path))
    .toSorted()
    .join('')

async function put(device: Device, content: string | Buffer, at = path) {
  return value(await device.files.put(at, [Buffer.from(content)], wait, true))
}

async function save(device: Device, before: string, text: string) {
  return value(await replaceText(await device.member(), { path, text, baseHash: textHash(before) }))
}

/** Without dates and numbers. */
async function filesOf(device: Device): Promise<string[]> {
  const files = await device.files.list({ note: null, unused: null })
  return files.map(
    (file) => file.path.replace(/ [\d-]+\)(-\d+)?/, ')') + (file.isTrashed ? ' in Trash' : ''),
  )
}

/** A content for this path, as a device has it that knows of no note. */
async function stored(device: Device, text: string) {
  const { attachments } = await device.member()
  return { source: '', path, ...value(await attachments.store(path, [Buffer.from(text)])) }
}

async function withBoard(ids: string) {
  const device = await household.start('Laptop')
  const id = await addDataNote(device, path, board(ids))
  return { device, id, member: await device.member() }
}

test('a file becomes a note with its name, folder and bytes, under an id that never changes', async () => {
  const device = await household.start('Laptop')
  const { machine, view } = await device.member()
  expect(machine.state.format).toBe(1)
  const text = '\ufeff{ "nodes" : [] }\r\n'
  const id = await addDataNote(device, path, text)
  expect(id).toBe('014d8fa4abdd4083050f24786d45532a')
  expect(noteIdsOf({ source: 'work', path: 'PLAN.canvas' }, () => false).next).toBe(id)
  expect(view.summary(id)).toMatchObject({ title: 'Plan', notebook: 'Work', dataKind: 'canvas' })
  expect([await fileText(device, path), await filesOf(device), machine.state.format]).toEqual([
    text,
    [path],
    5,
  ])
})

test('a follower switches the format for the first canvas, whatever the members have announced', async () => {
  const world = await World.of(2)
  const [follower] = world.devices
  world.add(fileOf('map.png', 'Map'))
  await world.reachGroup([follower])
  expect(world.state.format).toBe(1)
  world.add(fileOf(path, board('a')))
  await world.reachGroup([follower])
  expect(world.state.format).toBe(5)
})

test('a member that has missed the switch does not repeat it', async () => {
  const world = await World.of(2)
  const [first, second] = world.devices
  world.add(fileOf(path, board('a')))
  second.catchUp()
  await world.reachGroup([first])
  await world.reachGroup([second])
  expect([world.state.format, world.log.length]).toEqual([5, 2])
})

test('a file that is invalid, not UTF-8 or too large stays an attachment', async () => {
  const device = await household.start('Laptop')
  await put(device, '{"nodes":[', 'Cut.canvas')
  await put(device, 'views: [', 'Cut.base')
  await put(device, Buffer.from('a: \xe9', 'latin1'), 'Latin.base')
  await put(device, '{}'.padEnd(dataLengthMax.canvas + 1), 'Long.canvas')
  await put(device, 'a: 1\n#'.padEnd(dataLengthMax.base + 1), 'Long.base')
  await addDataNote(device, 'Longest.canvas', '{}'.padEnd(dataLengthMax.canvas))
  await addDataNote(device, 'Longest.base', 'a: 1\n#'.padEnd(dataLengthMax.base))
  expect((await device.member()).machine.state.notes.size).toBe(2)
  expect(await filesOf(device)).toHaveLength(7)
})

test('Trash and former contents outlast the conversion, and go with a permanent deletion', async () => {
  const device = await household.start('Laptop')
  holdConversion()
  for (const ids of ['a', 'ab']) await put(device, board(ids))
  await put(device, 'views: []', 'Old.base')
  value(await device.files.mark('Old.base', 'trashed'))
  const { machine, options } = await device.member()
  const before = await filesOf(device)
  expect([before.length, machine.state.notes.size]).toEqual([3, 0])

  releaseConversion()
  const id = await noteAt(device, path)
  await noteAt(device, 'Old.base')
  expect(await filesOf(device)).toEqual(before)
  applied(await notesOn(device).purge(id, wait))
  await expect.poll(() => filesOf(device)).toEqual(['Old.base in Trash'])
  await expect.poll(async () => (await options.contents.hashes()).size).toBe(0)
  expect(await addDataNote(device, path, board('c'))).not.toBe(id)
  expect(await cardsOn(device)).toBe('c')
})

test('a script replaces, deletes and restores the file of a note, also by its former path', async () => {
  const { device, id } = await withBoard('a')
  expect((await put(device, board('a'))).state).toBe('unchanged')
  expect(await put(device, board('b'))).toMatchObject({
    state: 'applied',
    info: { path, hash: textHash(board('b')), holders: 1 },
  })
  const [former] = await device.files.list({ note: null, unused: null })
  expect(former).toMatchObject({ hash: textHash(board('a')), isTrashed: true })
  expect(value(await device.files.put(path, [Buffer.from(board('c'))], wait)).info.path).toBe(
    'Work/Plan-2.canvas',
  )
  await noteAt(device, 'Work/Plan-2.canvas')
  value(await device.files.mark('Work/Plan-2.canvas', 'purged'))

  value(await linksOn(device).rename(id, 'Budget'))
  expect(value(await device.files.mark(path, 'trashed'))).toMatchObject({
    path: 'Work/Budget.canvas',
    isTrashed: true,
  })
  value(await device.files.mark(path, 'active'))
  expect(await cardsOn(device)).toBe('b')
  value(await device.files.mark(path, 'trashed'))
  await put(device, board('d'))
  expect([await noteAt(device, path), await cardsOn(device)]).toEqual([id, 'd'])
  value(await device.files.mark(path, 'purged'))
  await expect.poll(() => filesOf(device)).toEqual([])
})

test('a script reads back whatever it has written, but a stale unreadable save replaces nothing', async () => {
  const { device, id, member } = await withBoard('a')
  await put(device, '{"nodes":[')
  expect(await fileText(device, path)).toBe('{"nodes":[')
  await put(device, board('ab'))
  expect((await save(device, board('a'), '{"nod')).isConflict).toBe(true)
  expect([await noteAt(device, path), await cardsOn(device)]).toEqual([id, 'ab'])
  expect(await filesOf(device)).toContain('Work/Plan (conflict).canvas')
  expect((await put(device, Buffer.from([0xe9]))).info).toMatchObject({
    path,
    size: 1,
    isTrashed: false,
  })
  expect(member.machine.state.notes.get(id)).toMatchObject({ trashed: true, body: board('ab') })
  expect(await filesOf(device)).toContain('Work/Plan (2).canvas in Trash')
})

test.each([
  ['trashed', [`${path} in Trash`]],
  ['purged', []],
])('a file that is %s while its note is in flight stays so', async (as, files) => {
  const device = await household.start('Laptop')
  await put(device, board('a'))
  const { attachments, machine } = await device.member()
  const [record] = machine.state.files.values()
  if (machine.state.notes.size === 0)
    attachments.dataWriter.proposeNote('canvas', record, board('a'))
  value(await device.files.mark(path, as))
  await until(
    'the attachment is gone',
    () => machine.state.files.get('work/plan.canvas').state === 'purged',
  )
  expect(await filesOf(device)).toEqual(files)
})

test('the text for a copy of a canvas shows the same files', async () => {
  const device = await household.start('Laptop')
  for (const name of ['map.png', 'Work/map.png']) await put(device, name, name)
  const showing = (link: string) => canvasText([card('a', { text: `"![](${link})"` })])
  const id = await addDataNote(device, path, showing('map.png'))
  expect(await device.files.relinkForCopy(id, showing('map.png'))).toBe(showing('Work/map.png'))
})

test('200 saves of 30 KB leave no deleted file and no content', async () => {
  const { device, id, member } = await withBoard('')
  const textAt = (count: number) =>
    canvasText([
      card('long', { text: 'plums '.repeat(5_000) }),
      card('count', { text: `${count}` }),
    ])
  for (let count = 1; count <= 200; count++)
    await save(device, await fileText(device, path), textAt(count))
  await noteAt(device, path)
  expect([await filesOf(device), await fileText(device, path)]).toEqual([[path], textAt(200)])
  expect(JSON.stringify(await member.historyView.commands(id)).length).toBeLessThan(100_000)
  await expect.poll(async () => (await member.options.contents.hashes()).size).toBe(0)
})

test('a canvas that is made offline keeps its name', async () => {
  const [laptop, desktop] = await household.group('Laptop', 'Desktop')
  const member = await laptop.member()
  await household.stop(desktop)
  await until('nobody leads', () => member.self.leaderId === null)
  const add = async () =>
    value(await addText(member, { kind: 'canvas', name: 'Train ideas', text: board('') })).path
  expect([await add(), await add()]).toEqual(['Train ideas.canvas', 'Train ideas-2.canvas'])
})

test.each([
  ['a text that the note has had changes nothing', board('ab'), 'bc', []],
  ['another text deletes nothing', board('d'), 'bcd', []],
  ['an unreadable text is put beside it', '{"nodes":[', 'bc', ['Work/Plan (conflict).canvas']],
])('a late addition of %s', async (_, text, cards, copies) => {
  const { device, id, member } = await withBoard('ab')
  await save(device, board('ab'), board('bc'))
  await member.attachments.nameAll([await stored(device, text)])
  expect(await noteAt(device, path)).toBe(id)
  expect([await cardsOn(device), await filesOf(device)]).toEqual([cards, [...copies, path]])
})

test('pending replacements merge from their base, up to the last readable one', async () => {
  const { device, member } = await withBoard('ab')
  await save(device, board('ab'), board('abc'))
  const texts = [board('ab'), board('abd'), board('bd'), '{"nodes":[']
  for (const [at, text] of texts.slice(1).entries())
    await member.attachments.pending.replacements.add(
      await stored(device, text),
      textHash(texts[at]),
    )
  await noteAt(device, path)
  expect([await cardsOn(device), await filesOf(device)]).toEqual([
    'bcd',
    ['Work/Plan (conflict).canvas', path],
  ])
})

test('a replacement that is committed during the conversion merges from the converted text', async () => {
  const device = await household.start('Laptop')
  holdConversion()
  await put(device, board('ab'))
  const { attachments, machine, replica, selfId } = await device.member()
  const [record] = machine.state.files.values()
  attachments.dataWriter.proposeNote('canvas', record, board('ab'))
  await until('the note', () => machine.state.notes.size === 1)
  await save(device, board('ab'), board('abc'))
  const late = {
    client: selfId,
    at: new Date().toISOString(),
    file: await stored(device, board('bd')),
    baseHash: record.hash,
  }
  value(replica.propose(encodeReplace(replaceCommand(machine.state.files, late))))
  releaseConversion()
  await noteAt(device, path)
  expect(await cardsOn(device)).toBe('bcd')
})

test('the marks have their stored form, and only a device’s own oldest are dropped', () => {
  const saveAt = (count: number) => ({
    client: '7',
    at: '2026-01-01T00:00:00.000Z',
    hash: `${count}`,
  })
  let fields = withField({}, addMarks({}, '8', [saveAt(-1)]))
  expect(fields).toMatchInlineSnapshot(`
    {
      "mergedCcGCECDC": "1 adb27fbf21d90f98",
    }
  `)
  for (let count = 0; count <= mergeMarksMax; count++)
    fields = withField(fields, addMarks(fields, '7', [saveAt(count)]))
  expect([-1, 0, 1].map((count) => isMarked(fields, saveAt(count)))).toEqual([true, false, true])
})

test('recent texts are kept up to their limit', async () => {
  const { id, member } = await withBoard('')
  const { dataFiles } = member.attachments
  dataFiles.remember(id, 'first', 'a')
  dataFiles.remember(id, 'long', 'b'.repeat(recentTextsLengthMax - 1))
  expect(dataFiles.textWithHash('first')).toBe('a')
  dataFiles.remember(id, 'last', 'c')
  expect(['first', 'last'].map((hash) => dataFiles.textWithHash(hash))).toEqual([null, 'c'])
})
