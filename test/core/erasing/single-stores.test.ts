/** [ER1] The states of single stores that the story of the marker words does not reach. */
import { expect, test, vi } from 'vitest'
import { storesMsMax } from '../../../src-main/app/membership/member-eraser.ts'
import { overwrittenFile } from '../../../src-main/core/notes/overwritten/overwritten-file.ts'
import { writeAll } from '../../../src-main/storage/disk/durable.ts'
import { writeJsonFile } from '../../../src-main/storage/disk/json-file.ts'
import { sleep } from '../../../src-shared/basics/time-slices.ts'
import { hashOf } from '../../sim/alone/desk.ts'
import type { Cast } from '../../sim/clashes/cast.ts'
import type { Computer } from '../../sim/clashes/computer.ts'
import { rootOf } from '../../sim/clashes/world.ts'
import { create, rest, withGroup } from '../link-keeping/support.ts'
import {
  abandonLongEdit,
  deleteOlderVersions,
  editMirrored,
  eraseNow,
  marker,
  markersOn,
  purge,
  replacing,
  untilApplied,
} from './markers.ts'

const inMirror = [expect.stringMatching(/^mirror\/.*\.record$/)]

async function purgeAndErase(on: Computer, id: string): Promise<void> {
  await purge(on, id)
  await untilApplied(on)
  await eraseNow(on)
}

/** Each takes the folder away from Quire, and returns what brings it back. */
const absences = {
  'is off': async (on: Computer) => {
    await on.call('mirror/choose', { folder: null })
    return () => on.call('mirror/choose', { folder: rootOf(on.machine) })
  },
  'is unplugged': async ({ world, machine }: Computer) => {
    world.files.rename(rootOf(machine), '/unplugged')
    await world.run(5_000)
    return async () => world.files.rename('/unplugged', rootOf(machine))
  },
  'has not started yet': async (on: Computer) => {
    on.hasMirror = false
    await on.restart('restart')
    on.hasMirror = true
    return () => on.done('the mirror', on.device.mirror.start(undefined))
  },
}

function withMirror(play: (cast: Cast, on: Computer) => Promise<void>): Promise<void> {
  return withGroup(1, async (cast, on) => {
    await on.chooseMirror()
    await play(cast, on)
  })
}

test.each(Object.keys(absences))('a mirror that %s keeps only the name of its file', (absence) =>
  withMirror(async (cast, on) => {
    const id = await create(on, marker.title, marker.version)
    await rest(cast)
    await on.type(id, marker.text)
    await rest(cast)
    const bringBack = await absences[absence](on)
    await purgeAndErase(on, id)
    expect(markersOn(on)).toEqual({ title: inMirror })

    await bringBack()
    await rest(cast, 5_000)
    expect(markersOn(on)).toEqual({})
    expect(on.world.files.paths(rootOf(on.machine))).toEqual([])
    expect(await on.call('notes/ids', {})).toEqual([])
  }),
)

test.each(Object.keys(absences))('a file edited while the mirror %s is still merged', (absence) =>
  withMirror(async (cast, on) => {
    const id = await create(on, 'List', `Milk\n\nTea\n\n${marker.oldversion}\n`)
    await rest(cast)
    await on.type(id, 'Milk\n\nTea\n')
    await rest(cast)
    const bringBack = await absences[absence](on)
    await deleteOlderVersions(on, id)
    await on.type(id, 'Oat milk\n\nTea\n')
    await eraseNow(on)
    expect(markersOn(on)).toEqual({})

    const folder = absence === 'is unplugged' ? '/unplugged' : rootOf(on.machine)
    editMirrored(on, 'Tea', replacing('Tea', 'Green tea'), folder)
    await bringBack()
    await rest(cast, 5_000)
    expect(await on.textOf(id)).toBe('Oat milk\n\nGreen tea\n')
  }),
)

test.each([
  'names/link-meanings.json',
  'names/kept-notes.json',
  'names/overwritten.json',
  'renames/1.json',
  `mirror/${hashOf('Diary.md')}.record`,
  'notes/state.db',
  `notes/${'a'.repeat(32)}.json`,
  `drafts/${'a'.repeat(32)}.json`,
  `assistants/${'a'.repeat(32)}.${'a'.repeat(32)}.json`,
])('what a kill has left of a write to %s goes', (path) =>
  withMirror(async (_cast, on) => {
    const id = await create(on, 'Diary', marker.text)
    const { disk } = on.machine
    await on.done('the folder', disk.makeDir(path.split('/')[0]))
    await on.done('the write', writeAll(disk, `${path}.tmp`, 0, Buffer.from(marker.text)))
    await on.restart('kill')
    await purgeAndErase(on, id)
    expect(markersOn(on)).toEqual({})
  }),
)

test.each(['goes on', 'is killed'])(
  'a note that is made and purged offline goes once that has synced, if its device %s',
  (fate) =>
    withGroup(2, async (cast, on, other) => {
      await on.chooseMirror()
      await create(on, 'Contents', '[[Elsewhere]]')
      await rest(cast)
      other.kill()
      await cast.world.run(5_000)
      const id = await create(on, marker.title, marker.text)
      await cast.world.run(3_000)
      await on.call('notes/trash', { ids: [id] })
      await cast.world.run(3_000)
      expect(markersOn(on).text).toEqual(expect.arrayContaining(inMirror))
      await on.call('notes/purge', { ids: [id], confirmed: true })
      if (fate === 'is killed') await on.restart('kill')
      await other.start()
      await rest(cast)
      for (const each of [on, other]) {
        await eraseNow(each)
        expect(markersOn(each)).toEqual({})
      }
    }),
)

test('overwritten edits of a purged note go without a leader, and those of other notes stay', () =>
  withGroup(2, async (cast, on, other) => {
    const gone = await create(on, 'Gone')
    const kept = await create(on, 'Kept')
    await purge(on, gone)
    await rest(cast)
    other.kill()
    const items = [
      { id: gone, index: 1, start: marker.text, parcels: [] },
      { id: kept, index: 1, start: marker.version, parcels: [] },
    ]
    await on.done('the folder', on.machine.disk.makeDir('names'))
    await on.done('the write', writeJsonFile(on.machine.disk, overwrittenFile, { items }))
    await on.restart('kill')
    await eraseNow(on)
    expect(markersOn(on)).toEqual({ version: [overwrittenFile.path] })
  }))

test.each(['running', 'off'])(
  'a partly fetched attachment goes when it is purged while the device is %s',
  (state) =>
    withGroup(3, async (cast, a, b, c) => {
      const hash = hashOf(marker.attachment)
      await a.done(
        'adding',
        a.device.files.put('Scan.bin', [Buffer.from(marker.attachment)], { ms: 0 }),
      )
      await rest(cast)
      const { disk } = c.machine
      await c.done('the fetch', disk.rename(`files/${hash}`, `files/new/${hash}`))
      if (state === 'off') await c.done('quitting', c.device.close())
      if (state === 'off') cast.world.end(c.machine, false)
      await b.waitFor('a leader', () => cast.world.mayPropose(b.machine))
      for (const as of ['trashed', 'purged']) await b.call('files/mark', { path: 'Scan.bin', as })
      if (state === 'off') await c.start()
      await rest(cast)
      expect(markersOn(c).attachment).toBeUndefined()
    }),
)

test('before format 6, the start of an abandoned long edit stays in the state until its device sends another', () =>
  withGroup(2, async (cast, a, b) => {
    const id = await create(a, 'Diary', marker.text)
    await rest(cast)
    await abandonLongEdit(b, id)
    await purgeAndErase(a, id)
    expect(Object.keys(markersOn(a))).toEqual(['longedit'])

    await create(b, 'Novel', 'word '.repeat(14_000))
    await rest(cast)
    await purgeAndErase(a, await create(a, 'Next'))
    expect(markersOn(a)).toEqual({})
  }))

test.each([
  { ms: storesMsMax - 1_000, outcome: { ok: true } },
  { ms: storesMsMax + 1_000, outcome: { ok: false, error: 'busy' } },
])('a store that takes $ms ms gives $outcome', ({ ms, outcome }) =>
  withGroup(1, async (cast, on) => {
    const { eraser, clock } = await on.device.member()
    vi.spyOn(on.device.mirror, 'eraseDeleted').mockImplementation(() => sleep(clock, ms))
    const erasing = eraser.eraseNow()
    await cast.world.run(ms)
    expect(await on.done('erasing', erasing)).toMatchObject(outcome)
  }),
)
