/** Links that a rename did not rewrite, because an offline device wrote them under the old name. */

import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { inboxDir } from '../../../src-main/core/data-dir/layout.ts'
import { importInbox } from '../../../src-main/entry/serve/inbox.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { backupsOn, linksOn, run } from '../../app/support/operations.ts'
import { upload, zipOf } from '../import/exports.ts'
import { importLoose } from '../import/loose-files.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const create = async (device, note) => applied(await device.notes.create(note, wait)).id
const reached = async (device, id) =>
  value(await linksOn(device).of(id)).links.map(({ noteId }) => noteId)

test.each([
  ['a new note', (device) => create(device, { title: 'Garden' })],
  [
    'an import',
    async (device) => {
      value(await upload(device, 'a.zip', zipOf({ 'Garden.md': 'new', 'Own.md': '[[Garden]]' })))
      await until('the import to commit', async () => (await device.status()).outbox.pending === 0)
      const idOf = async (title) =>
        (await device.notes.all()).find((note) => note.title === title).id
      await reached(device, await idOf('Own'))
      expect(await linksOn(device).text(await idOf('Own'))).toBe('[[Garden]]')
      return idOf('Garden')
    },
  ],
  [
    'an import of single files',
    async (device) => {
      const files = [
        ['Own.md', '[[Garden]]'],
        ['Garden.md', 'new'],
      ].map(([path, text]) => ({ path, bytes: Buffer.from(text) }))
      value(await importLoose(device, 'Vault', files))
      const idOf = async (title) =>
        (await device.notes.all()).find((note) => note.title === title).id
      await reached(device, await idOf('Own'))
      expect(await linksOn(device).text(await idOf('Own'))).toBe('[[Garden]]')
      return idOf('Garden')
    },
  ],
  [
    'a file in the mirror folder',
    async (device) => {
      const folder = await house.newDir()
      value(await device.mirror.choose(folder))
      writeFileSync(join(folder, 'Garden.md'), 'Garden')
      const find = async () => (await device.notes.all()).find(({ title }) => title === 'Garden')
      await until('the file to be read', async () => (await find()) !== undefined)
      await until('the note to commit', async () => (await device.status()).outbox.pending === 0)
      // Links are repaired when the scan has ended, which can be after the note's commit.
      await until('the scan to end', () => device.mirror.status?.isUpToDate === true)
      return (await find()).id
    },
  ],
  [
    'a note from the inbox',
    async (device) => {
      const id = await create(await house.start('Other'), { title: 'Only for its id' })
      const { dataDir } = device.mcpLaunch
      mkdirSync(join(dataDir, inboxDir))
      writeFileSync(join(dataDir, inboxDir, `${id}.md`), 'Garden')
      await importInbox(device)
      await until('the note to commit', async () => (await device.status()).outbox.pending === 0)
      return id
    },
  ],
  [
    'a note from a backup',
    async (device) => {
      const other = await house.start('Other')
      const id = await create(other, { title: 'Garden' })
      const { path } = value(await backupsOn(other).create(await house.newDir()))
      const [restored] = value(await device.backup.restore(path, [id])).restored
      await until('the note to commit', async () => (await device.status()).outbox.pending === 0)
      return restored.id
    },
  ],
  [
    'a rename',
    async (device) => {
      const id = await create(device, { title: 'Draft' })
      value(await linksOn(device).rename(id, 'Garden'))
      return id
    },
  ],
])('a link by a former name keeps its note when %s takes that name', async (_how, reuse) => {
  const device = await house.start('Laptop')
  const yard = await create(device, { title: 'Garden' })
  value(await linksOn(device).rename(yard, 'Back yard'))
  const late = await create(device, { title: 'Late', body: '[[Garden#Beds]] [it](Garden.md)' })
  const garden = await reuse(device)
  const later = await create(device, { title: 'Later', body: '[[Garden]]' })
  expect([await reached(device, late), await reached(device, later)]).toEqual([
    [yard, yard],
    [garden],
  ])
  expect(await linksOn(device).text(late)).toBe('[[Back yard#Beds]] [it](Back%20yard.md)')
})

test('a link by a former name keeps its note when a daily note takes that name', async () => {
  const device = await house.start('Laptop')
  const trip = await create(device, { title: '2026-03-14' })
  value(await linksOn(device).rename(trip, 'Trip to Ghent'))
  const late = await create(device, { title: 'Late', body: 'See [[2026-03-14]]' })
  const day = value(await run(device, 'POST /v1/daily', { date: '2026-03-14' }, wait))
  expect(day.state).toBe('created')
  const later = await create(device, { title: 'Later', body: '[[2026-03-14]]' })
  expect([await reached(device, late), await reached(device, later)]).toEqual([[trip], [day.id]])
  expect(await linksOn(device).text(late)).toBe('See [[Trip to Ghent]]')
})

test('a link by a former name keeps its note at once when each of two devices, alone, reuses the name', async () => {
  const dirs = [await house.newDir(), await house.newDir()]
  const pair = [await house.start('Laptop', dirs[0]), await house.start('Desktop', dirs[1])]
  await house.pair(pair[0], pair[1])
  await house.settled(pair)
  const yard = await create(pair[0], { title: 'Garden' })
  value(await linksOn(pair[0]).rename(yard, 'Back yard'))
  const late = await create(pair[0], { title: 'Late', body: 'See [[Garden]]' })
  await until('both to have it', async () => (await textOf(pair[1], late)) !== null)
  for (const device of pair) await house.stop(device)
  for (const dir of dirs) {
    const device = await house.start('Alone', dir)
    value(await device.notes.create({ title: 'Garden' }, { ms: 0 }))
    expect(await reached(device, late)).toEqual([yard])
    expect(await linksOn(device).text(late)).toBe('See [[Back yard]]')
    await house.stop(device)
  }
  const both = [await house.start('Laptop', dirs[0]), await house.start('Desktop', dirs[1])]
  for (const device of both)
    await until('the edits to commit', async () => (await device.status()).outbox.pending === 0)
  expect(await textOf(both[1], late)).toBe('See [[Back yard]]')
})
