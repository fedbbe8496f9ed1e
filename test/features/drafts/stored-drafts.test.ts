import { randomBytes } from 'node:crypto'
import { cpSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { draftSchema } from '../../../src-main/features/drafts/draft-file.ts'
import { type Draft, type DraftField, draftLengthMax } from '../../../src-shared/ipc/drafts.ts'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { membersOn, notesOn } from '../../app/support/operations.ts'
import stored from './fixtures/version-1.json' with { type: 'json' }

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

function draftOf(note: string | null, text: string, field: DraftField = { kind: 'tag' }): Draft {
  return { id: randomBytes(16).toString('hex'), note, field, text, error: null }
}

const filesIn = (dir: string) => readdirSync(join(dir, 'drafts'))

test('a draft is held until its window or the device ends, and one of version 1 is read', async () => {
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir)
  const home = draftOf(null, 'home')
  const work = draftOf(null, 'work')
  void device.drafts.put(home, 'one')
  void device.drafts.put(work, 'two')
  device.windowClosed('one')
  expect(await device.drafts.list()).toEqual([
    { ...home, isHeld: false },
    { ...work, isHeld: true },
  ])
  expect(await device.drafts.remove(home.id)).toBe(true)
  await house.stop(device)

  cpSync(new URL('fixtures/version-1.json', import.meta.url), join(dir, `drafts/${stored.id}.json`))
  writeFileSync(join(dir, `drafts/${home.id}.json.tmp`), '{"text":"ho')
  const listed = await (await house.start('Laptop', dir)).drafts.list()
  expect(listed.toSorted((a, b) => a.text.localeCompare(b.text))).toEqual([
    { ...stored, version: undefined, isHeld: false },
    { ...work, isHeld: false },
  ])
  expect(filesIn(dir)).toHaveLength(2)
})

test('of the drafts of a closed window, only those that their note lacks are kept', async () => {
  const device = await house.start('Laptop')
  const body = '---\nprice: 15\nguests: [Anna, Bo]\n---\n'
  const { id } = applied(await device.notes.create({ title: 'Roof', tags: ['home'], body }, wait))
  const rows: [DraftField, saved: string, unsaved: string][] = [
    [{ kind: 'title', line: null }, 'Roof ', 'Roo'],
    [{ kind: 'tag' }, '#Home', 'hom'],
    [{ kind: 'property-name', name: 'cost' }, 'price', 'pric'],
    [{ kind: 'property-value', name: 'price', type: 'number' }, '15', '1'],
    [{ kind: 'property-items', name: 'guests', replaced: ['Anna'] }, 'Anna\nBo', 'Bo'],
  ]
  for (const [field, ...texts] of rows)
    for (const text of texts) await device.drafts.put(draftOf(id, text, field), 'one')
  expect(await device.drafts.list()).toHaveLength(2 * rows.length)
  device.windowClosed('one')
  expect((await device.drafts.list()).map(({ text }) => text)).toEqual(rows.map((row) => row[2]))
})

test('a permanent deletion on another device removes the note’s drafts, and erasing removes all', async () => {
  const dir = await house.newDir()
  const desktop = await house.start('Desktop')
  const laptop = await house.start('Laptop', dir)
  await house.pair(desktop, laptop)
  await house.settled([desktop, laptop])
  const { id } = applied(await desktop.notes.create({ body: 'Roof' }, wait))
  const other = draftOf(null, 'work')
  await laptop.drafts.put(draftOf(id, 'home'), 'one')
  await laptop.drafts.put(other, 'one')
  applied(await notesOn(desktop).trash(id, wait))
  expect(await laptop.drafts.list()).toHaveLength(2)
  applied(await notesOn(desktop).purge(id, wait))
  await until('the draft is removed', () => filesIn(dir).length === 1)
  expect(filesIn(dir)).toEqual([`${other.id}.json`])

  value(await membersOn(desktop).remove(laptop.id))
  await until('it is removed', async () => (await laptop.status()).device.role === 'removed')
  value(await laptop.group.erase('Laptop'))
  expect(filesIn(dir)).toEqual([])
  expect(await laptop.drafts.list()).toEqual([])
})

test('a draft has at most draftLengthMax characters, and its id is no path', () => {
  const isValid = (draft: Draft) => draftSchema.safeParse(draft).success
  expect(isValid(draftOf(null, 'a'.repeat(draftLengthMax)))).toBe(true)
  expect(isValid(draftOf(null, 'a'.repeat(draftLengthMax + 1)))).toBe(false)
  expect(isValid({ ...draftOf(null, 'a'), id: '../settings' })).toBe(false)
})
