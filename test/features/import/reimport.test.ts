/** Importing again, undoing, previewing and canceling, on a device. */

import { afterEach, expect, test } from 'vitest'
import { resolveLinks } from '../../../src-main/core/link-index/link-queries.ts'
import { applied, errorOf, Household, until, value, wait } from '../../app/support/devices.ts'
import { versionsOf } from '../../app/support/operations.ts'
import {
  enexNote,
  enexOf,
  enexResource,
  hashesOn,
  joplinItem,
  notesOn,
  tarOf,
  upload,
  zipOf,
} from './exports.ts'

const windowId = 'window'
let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

test('a later export under another name updates a renamed note, and not another app’s note of that title', async () => {
  const device = await house.start('Laptop')
  value(
    await upload(device, 'may.jex', await tarOf(joplinItem('a', 1, 'Plan\n\nmilk\n\nbread')), {
      source: 'may',
    }),
  )
  const [note] = await notesOn(device)
  applied(
    await device.notes.putText(
      note?.id ?? '',
      { body: 'milk\n\nbread\n\nmine', baseRev: null },
      wait,
    ),
  )
  const later = await tarOf({
    ...joplinItem('a', 1, 'Shopping\n\noat milk\n\nbread'),
    ...joplinItem('b', 1, 'Plan\n\nmilk\n\nbread'),
  })
  expect(value(await upload(device, 'june.jex', later, { source: 'june' })).files).toMatchObject({
    changed: ['Shopping.md'],
    created: ['Plan.md'],
  })
  expect((await notesOn(device)).map(({ text }) => text).sort()).toEqual([
    'milk\n\nbread',
    'oat milk\n\nbread\n\nmine',
  ])
})

test('undo trashes new notes, reverts changed ones, and keeps every edit', async () => {
  const device = await house.start('Laptop')
  const importing = await device.transfer.importing()
  const idOf = async (title: string) =>
    (await notesOn(device)).find((note) => note.title === title)?.id ?? ''
  const write = async (title: string, body: string) =>
    applied(await device.notes.putText(await idOf(title), { body, baseRev: null }, wait))
  const texts = async () =>
    Object.fromEntries(
      (await notesOn(device))
        .filter(({ trashed }) => !trashed)
        .map(({ title, text }) => [title, text]),
    )
  value(await upload(device, 'a.zip', zipOf({ 'list.md': 'one\n\ntwo\n\nthree\n' })))
  await write('list', 'before\n\none\n\ntwo\n\nthree\n')
  const second = zipOf({
    'list.md': 'one\n\nzwei\n\nthree\n',
    'new.md': 'new',
    'edited.md': 'text',
    'pinned.md': 'text',
  })
  const { id = '' } = value(await upload(device, 'a.zip', second))
  await write('list', 'before\n\none\n\nzwei\n\nthree\n\nafter\n')
  await write('edited', 'mine')
  applied(await device.notes.edit(await idOf('pinned'), { pinned: true }, wait))

  const undone = value(await importing.undo(id))
  expect(undone).toMatchObject({ trashed: 1, reverted: 1 })
  expect(undone.kept.map(({ path }) => path).sort()).toEqual(['edited.md', 'pinned.md'])
  expect(await texts()).toEqual({
    list: 'before\n\none\n\ntwo\n\nthree\n\nafter\n',
    edited: 'mine',
    pinned: 'text',
  })
  expect((await notesOn(device)).filter(({ trashed }) => trashed)).toMatchObject([{ text: 'new' }])
  expect(errorOf(await importing.undo(id)).kind).toBe('not-found')

  await until('the undo to be agreed', async () =>
    (await device.notes.all()).every(({ pending }) => pending === 0),
  )
  value(await upload(device, 'a.zip', second))
  expect(await texts()).toMatchObject({
    list: 'before\n\none\n\nzwei\n\nthree\n\nafter\n',
    new: 'new',
  })
})

test('after an undo, importing the same export again adds each note once', async () => {
  const device = await house.start('Laptop')
  const enex = enexOf(
    enexNote('Twin', 'a', enexResource('p.png', 'png')),
    enexNote('Twin', 'b'),
    enexNote('x'.repeat(201), ''),
  )
  const first = value(await upload(device, 'A.enex', enex))
  expect(first.warnings).toMatchObject([{ reason: expect.stringContaining('title was shortened') }])
  expect(value(await (await device.transfer.importing()).undo(first.id ?? '')).trashed).toBe(3)
  expect(value(await upload(device, 'A.enex', enex)).imported).toBe(3)
  expect(value(await upload(device, 'A (1).enex', enex))).toMatchObject({
    imported: 0,
    unchanged: 3,
  })
  expect(await hashesOn(device)).toHaveLength(1)
})

test('a preview changes nothing, a canceled import keeps its notes, and the next import adds the rest', async () => {
  const device = await house.start('Laptop')
  const { staged } = await device.transfer.importing()
  const count = 600
  const bytes = Buffer.from(
    enexOf(...Array.from({ length: count }, (_, at) => enexNote(`Note ${at}`, 'text'))),
  )
  const part = (from: number, to: number) => ({
    source: '',
    path: 'A.enex',
    from,
    bytes: bytes.subarray(from, to),
    isLast: to === bytes.length,
  })
  const preview = async () => {
    value(await staged.add(windowId, 'run', true, [part(0, 100)]))
    value(await staged.add(windowId, 'run', false, [part(100, bytes.length)]))
    return value(
      await staged.preview(windowId, 'run', {
        isConfirmed: false,
        language: 'en',
        encoding: null,
        codePage: null,
      }),
    )
  }
  expect(await preview()).toMatchObject({
    formats: [{ label: 'Evernote' }],
    notes: count,
    notebooks: 1,
    unchanged: 0,
  })
  expect(await device.notes.all()).toEqual([])

  const running = staged.start(windowId, 'run')
  while (staged.progress(windowId).done === 0) await new Promise(setImmediate)
  expect(staged.progress(windowId).total).toBe(count)
  staged.cancel(windowId)
  const { imported, isCancelled } = value(await running)
  expect(isCancelled).toBe(true)
  expect(imported).toBeLessThan(count)
  expect(await device.notes.all()).toHaveLength(imported)

  expect((await preview()).unchanged).toBe(imported)
  expect(value(await staged.start(windowId, 'run')).imported).toBe(count - imported)

  value(await staged.add(windowId, 'run', true, [part(0, 100)]))
  staged.windowClosed(windowId)
  expect(errorOf(await staged.add(windowId, 'run', false, [part(100, bytes.length)])).kind).toBe(
    'not-now',
  )
})

test('importing a file again lists a conflict with an edit of its note', async () => {
  const device = await house.start('Laptop')
  value(await upload(device, 'a.zip', zipOf({ 'trip.md': 'Trip\n\nWe leave on Monday.\n' })))
  const [{ id }] = await notesOn(device)
  const body = 'Trip\n\nWe leave on Tuesday.\n'
  applied(await device.notes.putText(id, { body, baseRev: null }, wait))
  value(await upload(device, 'a.zip', zipOf({ 'trip.md': 'Trip\n\nWe leave on Sunday.\n' })))
  await until('the import to commit', async () => (await device.status()).outbox.pending === 0)
  expect(value(await versionsOf(device).reviews(id))).toMatchObject([
    { places: [{ mine: 'We leave on Sunday.', theirs: 'We leave on Tuesday.' }] },
  ])
})

test('a destination notebook holds the folders, keeps attachments linked, and a second import finds the same notes', async () => {
  const device = await house.start('Laptop')
  const zip = zipOf({ 'Top.md': 'top', 'Trip/Rome.md': '![](../map.png)', 'map.png': 'PNG' })
  value(await upload(device, 'v.zip', zip, { source: 'v', notebook: 'Old/2020' }))
  const notes = await notesOn(device)
  expect(notes.map(({ notebook }) => notebook).sort()).toEqual(['Old/2020', 'Old/2020/Trip'])
  const rome = notes.find(({ text }) => text.includes('map'))
  expect(await hashesOn(device, rome?.id)).toHaveLength(1)
  for (const notebook of ['Old/2020', 'Other', null])
    expect(value(await upload(device, 'v.zip', zip, { source: 'v', notebook }))).toMatchObject({
      imported: 0,
      unchanged: 2,
    })
})

test('a note that was archived in its app arrives archived', async () => {
  const device = await house.start('Laptop')
  const keep = (title, isArchived) =>
    JSON.stringify({
      title,
      isArchived,
      isTrashed: false,
      textContent: 'x',
      userEditedTimestampUsec: 1,
    })
  const files = { 'Keep/a.json': keep('Done', true), 'Keep/b.json': keep('Open', false) }
  value(await upload(device, 'takeout.zip', zipOf(files)))
  expect(await notesOn(device)).toMatchObject([
    { title: 'Done', archived: true },
    { title: 'Open', archived: false },
  ])
})

test('a retitled note keeps the links to it, and undo takes back its title and tags, but not later edits', async () => {
  const device = await house.start('Laptop')
  const enex = (title: string, tag: string) =>
    enexOf(enexNote(title, 'Two leeks and four potatoes', `<tag>${tag}</tag>`))
  value(await upload(device, 'Home.enex', enex('Soup', 'food')))
  const [{ id }] = await notesOn(device)
  const newer = enex('Stew: A/B', 'vegan')
  const report = value(await upload(device, 'Home.enex', newer))
  expect(await notesOn(device)).toMatchObject([{ id, title: 'Stew: A/B', tags: ['vegan'] }])
  const { index } = (await device.member()).links
  expect(await resolveLinks(index, null, [{ form: 'wiki', name: 'Soup' }])).toMatchObject([{ id }])
  applied(await device.notes.edit(id, { pinned: true }, wait))
  value(await (await device.transfer.importing()).undo(report.id))
  expect(await notesOn(device)).toMatchObject([{ title: 'Soup', tags: ['food'], pinned: true }])
  value(await upload(device, 'Home.enex', newer))
  expect(await notesOn(device)).toMatchObject([{ id, title: 'Stew: A/B', tags: ['vegan'] }])
})
