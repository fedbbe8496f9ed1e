/** [H30] "Delete older versions" on the current version erases former names and the import's changes. */
import { expect, test } from 'vitest'
import { logScrubEveryMs } from '../../../src-main/app/guest/guest-eraser.ts'
import { formerNamesIn } from '../../../src-shared/links/note-names.ts'
import type { Cast } from '../../sim/clashes/cast.ts'
import type { Computer } from '../../sim/clashes/computer.ts'
import { create, idWith, importFolder, openedBy, rest, withGroup } from '../link-keeping/support.ts'
import {
  deleteOlderVersions,
  eraseNow,
  marker,
  markersOn,
  replacing,
  shownTexts,
} from './markers.ts'

const secret = marker.formername

async function noteOn(on: Computer, id: string) {
  return (await on.device.member()).machine.state.notes.get(id)
}

async function expectErased(cast: Cast): Promise<void> {
  await rest(cast)
  for (const on of cast.computers) {
    await eraseNow(on)
    expect(markersOn(on), on.name).toEqual({})
  }
}

async function retitled(cast: Cast, on: Computer, body = 'Call them.\n'): Promise<string> {
  const id = await create(on, secret, body)
  await on.call('links/rename', { id, name: 'Bank' })
  await rest(cast)
  return id
}

test.for(['Call them.\n', ''])('a former title goes from the only version, %j', (body) =>
  withGroup(3, async (cast, on) => {
    const id = await retitled(cast, on, body)
    const { updatedAt } = await noteOn(on, id)
    expect(await on.call('notes/forget-preview', { id })).toEqual({
      hasRecords: true,
      erasedNames: [secret],
      neededNames: [],
      importedFrom: null,
      linkers: [],
    })
    await deleteOlderVersions(on, id)
    await expectErased(cast)
    expect(await shownTexts(cast.computers[1], id)).toEqual([body])
    expect(await noteOn(on, id)).toMatchObject({ title: 'Bank', rev: 2, updatedAt })

    const { index } = await noteOn(on, id)
    for (const before of [1, 2]) await on.call('notes/forget', { id, before })
    await rest(cast)
    expect(await noteOn(on, id)).toMatchObject({ index })
    expect(await on.call('notes/forget-preview', { id })).toMatchObject({ hasRecords: false })
  }),
)

test.for([true, false])('a password above a linked first line goes (line left: %s)', (isLeft) =>
  withGroup(1, async (cast, on) => {
    const { id } = await on.call('notes/create', { body: 'Bank\n\nCall them.\n' })
    const home = await create(on, 'Home', 'See [[Bank]]')
    await on.typeIn(id, (text) => `${secret}\n${text}`)
    await on.call('links/title-left', { id })
    await rest(cast)
    await on.typeIn(id, replacing(`${secret}\n`, ''))
    if (isLeft) await on.call('links/title-left', { id })
    await rest(cast)
    const preview = await on.call('notes/forget-preview', { id })
    expect(preview).toMatchObject({ erasedNames: [secret], linkers: ['Home'] })
    await deleteOlderVersions(on, id)
    await rest(cast)
    await deleteOlderVersions(on, home)
    await expectErased(cast)
    expect(await on.textOf(home)).toBe('See [[Bank]]')
    expect(await openedBy(on, home)).toEqual([id])
  }),
)

test('a line that a second import brought goes, and the file stays the origin', () =>
  withGroup(1, async (cast, on) => {
    await importFolder(on, 'Letters', { 'Ann.md': 'Dear Ann\n\nIt rains.\n\nYours\n' })
    const id = await idWith(on, 'Dear Ann')
    await on.typeIn(id, replacing('Yours', 'Love'))
    await rest(cast)
    const second = `Dear Ann\n\n${marker.importedline}\n\nIt rains.\n\nYours\n`
    await importFolder(on, 'Letters', { 'Ann.md': second })
    await on.typeIn(id, replacing(`${marker.importedline}\n\n`, ''))
    await rest(cast)
    expect(JSON.stringify((await noteOn(on, id)).origin)).toContain(marker.importedline)
    const { rev: before } = await noteOn(on, id)
    const { remains } = await on.call('DELETE /v1/notes/{id}/history', { id, before })
    expect(remains).toEqual({ formerNames: [], importedFrom: 'Letters/Ann.md' })
    await expectErased(cast)
    await importFolder(on, 'Letters', { 'Ann.md': second })
    expect(await on.textOf(id)).toBe('Dear Ann\n\nIt rains.\n\nLove\n')
  }))

test('a file that equals the shown version is still the base of the next import', () =>
  withGroup(1, async (cast, on) => {
    await importFolder(on, 'Letters', { 'Ann.md': 'Dear Ann\n\nIt rains.\n\nYours\n' })
    const id = await idWith(on, 'Dear Ann')
    for (const name of [secret, 'Letter']) await on.call('links/rename', { id, name })
    await rest(cast)
    await deleteOlderVersions(on, id)
    await expectErased(cast)
    await on.typeIn(id, replacing('Yours', 'Love'))
    await rest(cast)
    await importFolder(on, 'Letters', { 'Ann.md': 'Dear Ann\n\nIt snows.\n\nYours\n' })
    expect(await on.textOf(id)).toBe('Dear Ann\n\nIt snows.\n\nLove\n')
  }))

test.for(['none', 'the link', 'its target'])(
  'a name that a link needs stays (in Trash: %s)',
  (inTrash) =>
    withGroup(1, async (cast, on) => {
      const id = await retitled(cast, on)
      await on.call('links/rename', { id, name: 'Money' })
      const home = await create(on, 'Home', 'See [[Bank]]')
      const ids = { none: [], 'the link': [home], 'its target': [id] }[inTrash]
      if (ids.length > 0) await on.call('notes/trash', { ids, confirmed: true })
      await rest(cast)
      const { remains } = await on.call('DELETE /v1/notes/{id}/history', { id, before: 1 })
      expect(remains).toEqual({ formerNames: ['Bank'], importedFrom: null })
      await expectErased(cast)
      if (ids.length > 0) await on.call('notes/restore', { ids })
      await rest(cast)
      expect(await on.textOf(home)).toBe('See [[Bank]]')
      expect(await openedBy(on, home)).toEqual([id])
    }),
)

test('the record of the current path stays, so the older namesake keeps its links', () =>
  withGroup(1, async (cast, on) => {
    const id = await create(on, secret, 'Created first\n')
    const senior = await create(on, 'Bank')
    const home = await create(on, 'Home', '[[Bank]]')
    await on.call('notes/edit', { id, title: 'Bank' })
    await rest(cast)
    await deleteOlderVersions(on, id)
    await expectErased(cast)
    expect(formerNamesIn((await noteOn(on, id)).fields).map(({ name }) => name)).toContain('Bank')
    expect(await on.textOf(home)).toBe('[[Bank]]')
    expect(await openedBy(on, home)).toEqual([senior])
  }))

test('before an older version, the names stay and are named', () =>
  withGroup(1, async (cast, on) => {
    const id = await retitled(cast, on, 'One')
    for (const text of ['Two', 'Three']) {
      await on.type(id, text)
      await rest(cast)
    }
    const { remains } = await on.call('DELETE /v1/notes/{id}/history', { id, before: 2 })
    expect(remains.formerNames).toEqual([secret])
    expect(await shownTexts(on, id)).toEqual(['Two', 'Three'])
  }))

test.for([
  ['a safe version', false, false],
  ['a version that is not safe yet', true, false],
  ['a safe version that a phone has', false, true],
  ['a version that a phone carries', true, true],
] as const)(
  'without a majority at %s, with a restart and later typing',
  ([, isPending, hasPhone]) =>
    withGroup(3, async (cast, on, ...others) => {
      if (hasPhone) await cast.addPhone()
      const id = await create(on, secret, 'One\n')
      await rest(cast)
      for (const other of others) other.kill()
      await cast.world.run(5_000)
      if (isPending) await on.typeIn(id, replacing('One', 'Two'))
      await on.call('links/rename', { id, name: 'Bank' })
      await cast.world.run(8_000)
      await deleteOlderVersions(on, id)
      await cast.world.run(8_000)
      await on.restart('power-cut')
      await on.typeIn(id, (text) => `${text}Later\n`)
      const kept = isPending ? 'Two\n' : 'One\n'
      expect(await shownTexts(on, id)).toEqual([kept, `${kept}Later\n`])
      for (const other of others) await other.start()
      await expectErased(cast)
      await cast.world.run(logScrubEveryMs + 3_000)
      for (const each of cast.all) {
        expect(await shownTexts(each, id)).toEqual([kept, `${kept}Later\n`])
        expect(markersOn(each), each.name).toEqual({})
      }
    }),
)

test('an edit that arrives meanwhile keeps the shown text, and a second deletion finishes', () =>
  withGroup(3, async (cast, on, other) => {
    const id = await retitled(cast, on, 'One\n')
    cast.world.apart.add(on.machine)
    await cast.world.run(5_000)
    await other.typeIn(id, replacing('One', 'Two'))
    await deleteOlderVersions(on, id)
    await rest(cast)
    expect([...new Set(await shownTexts(other, id))]).toEqual(['One\n', 'Two\n'])
    expect(await on.call('notes/forget-preview', { id })).toMatchObject({ erasedNames: [] })
    await deleteOlderVersions(on, id)
    await expectErased(cast)
    expect(await shownTexts(other, id)).toEqual(['Two\n'])
  }))
