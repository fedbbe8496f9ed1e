/** What a device stores for its links, and the limits on that. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { sitesIn } from '../../../src-main/core/link-keeping/anchors.ts'
import { meaningsFile } from '../../../src-main/core/link-keeping/meanings-file.ts'
import { changesPerNoteMax } from '../../../src-main/core/link-keeping/own-changes.ts'
import { contestsMax, inferredContestsMax } from '../../../src-main/core/link-keeping/repairs.ts'
import { lateNotesMax } from '../../../src-main/core/link-keeping/rounds.ts'
import { activityFile } from '../../../src-main/features/activity/activity-file.ts'
import { noteId } from '../../features/activity/support.ts'
import type { Computer } from '../../sim/clashes/computer.ts'
import { blank, now } from '../../sim/guests/home.ts'
import {
  create,
  importFolder,
  openedBy,
  reportsOn,
  rest,
  roundMs,
  storedMeanings,
  withGroup,
} from './support.ts'

const itemsOn = (computer: Computer) => JSON.parse(storedMeanings(computer)).items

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
    await make(agenda, { title: 'Agenda', body: 'See [[Plan]].' })
    await make(diary, { title: 'Diary', body: 'See [[Trip]].' })
    await rest(cast)
    // The file's change of name is dated by the note's last command.
    await on.call('PATCH /v1/notes/{id}', { id: draft, pinned: true })
    await rest(cast)
    const texts = async () => [await on.textOf(agenda), await on.textOf(diary)]
    expect(await texts()).toEqual(['See [[Plan]].', 'See [[Trip]].'])

    await restartWith(on, readFileSync(new URL('link-meanings-1.json', import.meta.url), 'utf8'))
    await rest(cast)
    expect(await texts()).toEqual(['See [[Work/Plan]].', 'See [[Work/Trip]].'])
    expect(itemsOn(on)).toEqual([])
  }))

test('neither the kept links nor the activity log hold a link’s words', () =>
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
  }))

test.for([changesPerNoteMax, changesPerNoteMax + 1])(
  'of %i waiting changes of one note, no more than the limit are stored, and the last is repaired',
  (count) =>
    withGroup(2, async (cast, on) => {
      const plan = await create(on, 'Work/Plan')
      const agenda = await create(on, 'Agenda', 'See [[Plan]].')
      const { id } = await on.call('notes/create', { body: '# Draft' })
      await rest(cast)
      cast.world.apart.add(on.machine)
      for (let made = 1; made <= count; made++)
        await on.call('PUT /v1/notes/{id}', {
          id,
          body: made < count ? `# Draft ${made}` : '# Plan',
        })
      await cast.world.run(roundMs)
      expect(itemsOn(on).filter((item) => item.id === id)).toHaveLength(changesPerNoteMax)

      await rest(cast)
      expect(await openedBy(on, agenda)).toEqual([plan])
    }),
)

/** The laptop keeps the link for Plan, as `kept` says. Then the desktop rewrites it for another note. */
function withContest(kept: object, check: (laptop: Computer, agenda: string) => Promise<void>) {
  return withGroup(2, async (cast, laptop, desktop) => {
    const target = await create(desktop, 'Plan')
    const trip = await create(desktop, 'Trip')
    const agenda = await create(desktop, 'Agenda', 'See [[Trip]].')
    await desktop.call('links/rename', { id: trip, name: 'Journey' })
    await rest(cast)
    const [{ mark, around }] = sitesIn('See [[Trip]].')
    const links = [{ mark, around, kept: { target, ...kept } }]
    const items = [{ kind: 'links', id: agenda, links }]
    cast.world.apart.add(laptop.machine)
    await restartWith(laptop, JSON.stringify({ version: 1, items }))
    await cast.world.run(5 * roundMs)
    await check(laptop, agenda)
  })
}

const keepers = [
  ['known', 1, contestsMax],
  ['inferred', 0, inferredContestsMax],
] as const

test.for(keepers)(
  'a link with a target that is %s, which another device has redirected, is respelled and counted, up to the limit',
  ([, step, limit]) =>
    withContest({ step, contests: limit - 1 }, async (laptop, agenda) => {
      expect(await laptop.textOf(agenda)).toBe('See [[Plan]].')
      expect(itemsOn(laptop)).toMatchObject([{ links: [{ kept: { contests: limit } }] }])
      expect(await reportsOn(laptop)).toEqual([])
    }),
)

test.for(keepers)(
  'beyond the limit, a link with a target that is %s is reported and left as the other device wrote it',
  ([, step, limit]) =>
    withContest({ step, contests: limit }, async (laptop, agenda) => {
      expect(await laptop.textOf(agenda)).toBe('See [[Journey]].')
      expect(await reportsOn(laptop)).toEqual([[agenda, 'Journey']])
    }),
)

test.for([lateNotesMax, lateNotesMax + 1])(
  'of %i notes with links that were written apart, up to the limit are kept until every member has answered',
  (count) =>
    withGroup(3, async (cast, laptop, _desktop, absent) => {
      await create(laptop, 'Plan')
      await rest(cast)
      cast.world.apart.add(absent.machine).add(laptop.machine)
      const notes = Array.from({ length: count }, (_, n) => [`Day ${n}.md`, 'See [[Plan]].'])
      await importFolder(laptop, 'Days', Object.fromEntries(notes))
      await cast.world.run(5 * roundMs)
      cast.world.meet()
      cast.world.apart.add(absent.machine)
      await cast.world.run(60 * roundMs)
      expect(itemsOn(laptop)).toHaveLength(lateNotesMax)

      await rest(cast, 60 * roundMs)
      expect(itemsOn(laptop)).toEqual([])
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
    const [{ mark, around }] = sitesIn('See [[Trip]].')
    const items = [{ kind: 'links', id, links: [{ mark, around, kept: { target, step: 1 } }] }]
    await restartWith(laptop, JSON.stringify({ version: 1, items }))
    await cast.world.run(5 * roundMs)
    expect(await laptop.call('notes/list', {})).toContainEqual(
      expect.objectContaining({ id, trashed: false }),
    )

    await rest(cast)
    expect(await desktop.textOf(id)).toBe('See [[Trip]].')
  }))
