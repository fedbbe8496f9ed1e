/** What a device stores for its links, and the limits on that. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { sitesIn } from '../../../src-main/core/link-keeping/anchors.ts'
import { pinnedAtOnceLengthMax } from '../../../src-main/core/link-keeping/link-keeper.ts'
import { meaningsFile } from '../../../src-main/core/link-keeping/meanings-file.ts'
import { recheckedEntries } from '../../../src-main/core/link-keeping/memory.ts'
import { hasPins, pinnedNotesMax } from '../../../src-main/core/link-keeping/pins.ts'
import { activityFile } from '../../../src-main/features/activity/activity-file.ts'
import { noteId } from '../../features/activity/support.ts'
import type { Computer } from '../../sim/clashes/computer.ts'
import { blank, now } from '../../sim/guests/home.ts'
import {
  create,
  idWith,
  importFolder,
  reportsOn,
  rest,
  roundMs,
  storedMeanings,
  withGroup,
} from './support.ts'

const itemsOn = (computer: Computer) => JSON.parse(storedMeanings(computer)).items

async function fieldsOf(on: Computer, id: string) {
  return (await on.world.memberOf(on.machine)).links.notes.note(id).fields
}

async function restartWith(on: Computer, meanings: string): Promise<void> {
  on.kill()
  on.machine.disk.tamper(meaningsFile.path, Buffer.from(meanings))
  await on.start()
}

test('a file of version 1 opens, and its kept link and its change are repaired', () =>
  withGroup(1, async (cast, on) => {
    const [plan, agenda, diary, draft] = [1, 2, 3, 4].map(noteId)
    const writes = (await cast.world.memberOf(on.machine)).writes()
    const make = (id: string, note: object) =>
      on.done('a note', writes.create({ ...blank, ...note }, now, id))
    await make(plan, { title: 'Plan', fields: { notebook: 'Work' } })
    await create(on, 'Plan')
    await create(on, 'Work/Trip')
    await make(draft, { title: 'Trip' })
    // Links that a batch creates have no pins, like those of the release that wrote the file.
    const batch = writes.inBatch(async () => {
      await writes.create({ ...blank, title: 'Agenda', body: 'See [[Plan]].' }, now, agenda)
      await writes.create({ ...blank, title: 'Diary', body: 'See [[Trip]].' }, now, diary)
    })
    await on.done('the batch', batch)
    await rest(cast)
    const texts = async () => [await on.textOf(agenda), await on.textOf(diary)]
    expect(await texts()).toEqual(['See [[Plan]].', 'See [[Trip]].'])

    const stored = readFileSync(new URL('link-meanings-1.json', import.meta.url), 'utf8')
    const { index } = (await cast.world.memberOf(on.machine)).machine
    await restartWith(on, stored.replaceAll(/"seen": 0/g, `"seen": ${index}`))
    await rest(cast)
    expect(await texts()).toEqual(['See [[Work/Plan]].', 'See [[Work/Trip]].'])
    expect(itemsOn(on)).toEqual([])
  }))

test('neither the pins, the stored reports nor the activity log hold a link’s words', () =>
  withGroup(1, async (cast, on) => {
    const first = await create(on, 'Diagnosis')
    await create(on, 'Diagnosis')
    const diary = await create(on, 'Diary', 'Worried about [[Diagnosis#Liver|results]] tonight')
    await on.call('notes/trash', { ids: [first] })
    await rest(cast)
    expect(await reportsOn(on)).toEqual([[diary, 'Diagnosis']])

    for (const path of [meaningsFile.path, activityFile]) {
      const stored = String(on.machine.disk.files().get(path))
      expect(stored).toContain(diary)
      expect(stored).not.toMatch(/worried|diagnosis|liver|results|tonight/i)
    }
    const fields = await fieldsOf(on, diary)
    expect(hasPins(fields)).toBe(true)
    expect(JSON.stringify(fields)).not.toMatch(/worried|diagnosis|liver|results|tonight/i)
  }))

test('an import stores no pins', () =>
  withGroup(1, async (cast, on) => {
    await importFolder(on, 'Vault', { 'Garden.md': 'See [[Seeds]].', 'Seeds.md': '[[Garden]]' })
    await rest(cast)
    expect(hasPins(await fieldsOf(on, await idWith(on, 'See ')))).toBe(false)
  }))

test.for([
  [pinnedAtOnceLengthMax, true],
  [pinnedAtOnceLengthMax + 1, false],
] as const)(
  'a link typed into a note of %i characters is pinned at once: %s',
  ([length, isAtOnce]) =>
    withGroup(1, async (cast, on) => {
      await create(on, 'Plan')
      const id = await create(on, 'Agenda', ' '.repeat(length - '[[Plan]]'.length))
      await on.typeIn(id, (text) => `[[Plan]]${text}`)
      expect(hasPins(await fieldsOf(on, id))).toBe(isAtOnce)
      await rest(cast)
      expect(hasPins(await fieldsOf(on, id))).toBe(true)
    }),
)

/** As a join or the mirror leaves them. */
function pinsItem(id: string, text: string, target: string) {
  const [{ mark, around }] = sitesIn(text)
  return { kind: 'pins', id, pins: [{ mark, around, target, rank: 1 }] }
}

test.for([
  [pinnedNotesMax, true],
  [pinnedNotesMax + 1, false],
] as const)(
  'with unwritten pins for %i notes, those of links that are right are written: %s',
  ([count, isWritten]) =>
    withGroup(1, async (cast, on) => {
      const plan = await create(on, 'Plan')
      const notes = Array.from({ length: count }, (_, n) => [`Day ${n}.md`, 'See [[Plan]].'])
      await importFolder(on, 'Days', Object.fromEntries(notes))
      await rest(cast)
      const ids = (await on.call('notes/list', {})).map(({ id }) => id).filter((id) => id !== plan)
      const items = ids.map((id) => pinsItem(id, 'See [[Plan]].', plan))
      await restartWith(on, JSON.stringify({ version: 2, items }))
      await rest(cast)
      const pinned = await Promise.all(ids.map(async (id) => hasPins(await fieldsOf(on, id))))
      expect(pinned).toEqual(ids.map(() => isWritten))
      expect(itemsOn(on)).toEqual([])
    }),
)

test.for([
  [recheckedEntries - 1, true],
  [recheckedEntries, false],
] as const)('a start repairs a note that is %i entries old: %s', ([age, isRepaired]) =>
  withGroup(1, async (cast, on) => {
    await create(on, 'Work/Plan')
    const agenda = await create(on, 'Agenda', 'See [[Plan]].')
    const { links, machine } = await cast.world.memberOf(on.machine)
    await links.keeper.close()
    await create(on, 'Plan')
    const other = await create(on, 'Other')
    // The keeper opens before the start has applied its own entry.
    const end = machine.state.notes.get(agenda).index + age
    while (machine.index < end) {
      await on.call('POST /v1/notes/{id}/append', { id: other, text: 'More.' })
      await cast.world.run(100)
    }
    expect(machine.index).toBe(end)
    await cast.world.run(5 * roundMs)
    await restartWith(on, JSON.stringify({ version: 2, items: [] }))
    await rest(cast)
    expect((await on.textOf(agenda)).includes('Work')).toBe(isRepaired)
  }),
)

test('a start that has forgotten the commit of a move to Trash does not write that note', () =>
  withGroup(2, async (cast, desktop, laptop) => {
    const target = await create(desktop, 'Plan')
    await create(desktop, 'Trip')
    const id = await create(desktop, 'Agenda', 'See [[Trip]].')
    await rest(cast)
    await desktop.call('notes/trash', { ids: [id] })
    await cast.world.run(roundMs / 10)
    cast.world.apart.add(laptop.machine)
    const items = [pinsItem(id, 'See [[Trip]].', target)]
    await restartWith(laptop, JSON.stringify({ version: 2, items }))
    await cast.world.run(5 * roundMs)
    expect(await laptop.call('notes/list', {})).toContainEqual(
      expect.objectContaining({ id, trashed: false }),
    )

    await rest(cast)
    expect(await desktop.textOf(id)).toBe('See [[Trip]].')
  }))
