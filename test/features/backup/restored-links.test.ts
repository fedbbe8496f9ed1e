import { afterAll, expect, test } from 'vitest'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { backupsOn, linksOn, notesOn } from '../../app/support/operations.ts'
import { bytesOf, picture, putFile } from './support.ts'

const house = new Household()
afterAll(() => house.close())

test.each([
  ['alone, and then with all others', (roof, all) => [[roof], all]],
  ['together with the note that links to it', (_roof, all) => [all, all]],
])('links reach a purged note that is restored %s', async (how, roundsOf) => {
  const device = await house.start('Laptop')
  const create = async (note) => applied(await device.notes.create(note, wait)).id
  const roof = await create({ title: 'Roof', body: 'Tiles.\n' })
  const body = `[[Roof]], [by path](Roof.md) and [by id](quire-note:${roof})\n`
  const garden = await create({ title: 'Garden', body })
  const { path } = value(await backupsOn(device).create(await house.newDir()))
  for (const id of how.startsWith('alone') ? [roof] : [roof, garden]) {
    applied(await notesOn(device).trash(id, wait))
    value(await notesOn(device).purge(id, wait))
  }
  for (const ids of roundsOf(roof, [garden, roof])) {
    value(await device.backup.restore(path, ids, { wait }))
    const notes = await device.notes.all()
    const idOf = (name) => notes.find(({ title }) => title === name).id
    expect(notes).toHaveLength(2)
    const { links } = value(await linksOn(device).of(idOf('Garden')))
    expect(links.map(({ noteId }) => noteId)).toEqual(Array(3).fill(idOf('Roof')))
  }
})

test('a restored note has the backlinks of its former id', async () => {
  const device = await house.start('Laptop')
  const create = async (note) => applied(await device.notes.create(note, wait)).id
  const roof = await create({ title: 'Roof', body: 'Tiles.\n' })
  const garden = await create({ title: 'Garden', body: `[by id](quire-note:${roof})\n` })
  const { path } = value(await backupsOn(device).create(await house.newDir()))
  applied(await notesOn(device).trash(roof, wait))
  value(await notesOn(device).purge(roof, wait))
  value(await device.backup.restore(path, [roof], { wait }))
  const { id } = (await device.notes.all()).find(({ title }) => title === 'Roof')
  expect(id).not.toBe(roof)
  expect(value(await linksOn(device).of(id)).backlinks).toMatchObject([{ id: garden }])
})

test('a note shows its restored picture if both were backed up with the other device off', async () => {
  const [device, peer] = await house.group('Laptop', 'Desktop')
  await house.stop(peer)
  const { majority, attachments } = await device.member()
  await until('the peer is missed', () => majority.isMissing)
  const name = await putFile(device, 'pond.png', picture)
  const { id } = value(await device.notes.create({ body: `Pond\n![](${name})\n` }, { ms: 0 }))
  const { path } = value(await backupsOn(device).create(await house.newDir()))
  value(await attachments.mark(attachments.at(name), 'trashed', { ms: 0 }))
  value(await device.backup.restore(path, [id], { wait: { ms: 0 } }))
  const note = value(await device.notes.read(id, { linearizable: false }))
  const [, linked] = /!\[\]\((.*)\)/.exec(note.draft ?? note.body)
  expect(attachments.at(linked).state).toBe('active')
  expect(await bytesOf(device, linked)).toEqual(picture)
})

test('a backup neither lists nor counts a note that was purged with the other device off', async () => {
  const [device, peer] = await house.group('Laptop', 'Desktop')
  const create = async (body) => applied(await device.notes.create({ body }, wait)).id
  const kept = await create('Garden\n')
  const purged = await create('Roof\n')
  await house.stop(peer)
  const { majority } = await device.member()
  await until('the peer is missed', () => majority.isMissing)
  value(await notesOn(device).trash(purged, { ms: 0 }))
  value(await notesOn(device).purge(purged, { ms: 0 }))
  const backup = value(await backupsOn(device).create(await house.newDir()))
  const { notes } = value(await device.backup.contents(backup.path))
  expect(notes.map(({ id }) => id)).toEqual([kept])
  expect(backup).toMatchObject({ notes: 1, trashed: 0 })
})
