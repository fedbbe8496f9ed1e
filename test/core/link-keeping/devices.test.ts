/** [E39] Links keep their targets between devices, and on a phone. */
import { expect, test } from 'vitest'
import { hashOf } from '../../sim/alone/desk.ts'
import type { Computer } from '../../sim/clashes/computer.ts'
import {
  create,
  idWith,
  importFolder,
  openedBy,
  reportsOn,
  rest,
  revOf,
  roundMs,
  storedMeanings,
  withGroup,
} from './support.ts'

/** The agenda's link is for Work/Plan, and the agenda is in Trash. An imported link has no pin. */
async function clashInTrash(on: Computer, way: 'written' | 'imported') {
  const plan = await create(on, 'Work/Plan')
  if (way === 'written') await create(on, 'Agenda', 'See [[Plan]].')
  else await importFolder(on, 'Vault', { 'Agenda.md': 'See [[Plan]].' })
  const agenda = await idWith(on, 'See')
  await on.call('notes/trash', { ids: [agenda] })
  await on.world.run(roundMs)
  return { plan, agenda }
}

test.for([
  ['written', 'the same', 0],
  ['written', 'another', 1],
  ['imported', 'the same', 0],
  ['imported', 'another', 1],
] as const)(
  'a note in Trash with a link that was %s is left alone, and is repaired when %s device restores it',
  ([way, , at]) =>
    withGroup(2, async (cast, ...computers) => {
      const [laptop] = computers
      const { plan, agenda } = await clashInTrash(laptop, way)
      const rev = await revOf(laptop, agenda)
      await create(laptop, 'Plan')
      await rest(cast)
      expect(await revOf(laptop, agenda)).toBe(rev)
      expect(await laptop.textOf(agenda)).toBe('See [[Plan]].')

      await computers[at].call('notes/restore', { ids: [agenda] })
      await rest(cast)
      for (const on of computers) expect(await openedBy(on, agenda)).toEqual([plan])
    }),
)

test.for(['written', 'imported'] as const)(
  '[A7] a clash with a link that was %s does not defeat Empty Trash on a device that is apart',
  (way) =>
    withGroup(3, async (cast, laptop, _server, desktop) => {
      const { agenda } = await clashInTrash(laptop, way)
      await rest(cast)
      cast.world.apart.add(desktop.machine)
      await desktop.call('notes/purge', { ids: [agenda], confirmed: true })
      await create(laptop, 'Plan')
      await cast.world.run(5_000)
      expect(storedMeanings(laptop).includes(agenda)).toBe(way === 'imported')
      await rest(cast)

      for (const on of cast.computers)
        expect((await on.call('notes/list', {})).map(({ id }) => id)).not.toContain(agenda)
      expect(storedMeanings(laptop)).not.toContain(agenda)
    }),
)

test.for([
  ['a repair', 0, (on) => create(on, 'Plan')],
  ['a rename', 0, (on, plan) => on.call('links/rename', { id: plan, name: 'Goals' })],
  [
    'a repair and new words',
    1,
    async (on, _plan, agenda) => {
      await create(on, 'Plan')
      await on.typeIn(agenda, (text) => `${text} Soon.`)
    },
  ],
] as const)(
  'after %s apart in a note that was deleted for good, %i notes are rescued',
  ([, count, act]) =>
    withGroup(3, async (cast, laptop, _server, desktop) => {
      const plan = await create(desktop, 'Work/Plan')
      const agenda = await create(desktop, 'Agenda', 'See [[Plan]].')
      await rest(cast)
      cast.world.apart.add(laptop.machine)
      await cast.world.run(5 * roundMs)
      await act(laptop, plan, agenda)
      await cast.world.run(roundMs)
      expect(await laptop.textOf(agenda)).not.toContain('[[Plan]]')
      await desktop.call('notes/trash', { ids: [agenda] })
      await desktop.call('notes/purge', { ids: [agenda], confirmed: true })
      await rest(cast, 4 * roundMs)

      const notes = await desktop.call('notes/list', {})
      const texts = await Promise.all(notes.map(({ id }) => desktop.textOf(id)))
      expect(texts.filter((text) => text.includes('See'))).toHaveLength(count)
    }),
)

test('two devices add one spelling to one note for different targets, and both links stay right', () =>
  withGroup(2, async (cast, laptop, desktop) => {
    const agenda = await create(laptop, 'Agenda', 'Monday\n\nTuesday')
    await rest(cast)
    cast.world.apart.add(laptop.machine)
    const plans = [await create(laptop, 'Plan'), await create(desktop, 'Plan')]
    await laptop.typeIn(agenda, (text) => text.replace('Monday', 'Monday: [[Plan]]'))
    await desktop.typeIn(agenda, (text) => text.replace('Tuesday', 'Tuesday: [[Plan]]'))
    await rest(cast)
    for (const on of cast.computers) expect(await openedBy(on, agenda)).toEqual(plans)
  }))

test.for([
  ['Plan', 'Plan'],
  ['Work/Plan', 'Home/Plan'],
])(
  'two devices add one line for %s and another %s, and the link that is left is reported',
  (paths) =>
    withGroup(2, async (cast, ...computers) => {
      const [laptop] = computers
      const agenda = await create(laptop, 'Agenda', 'Read:')
      await rest(cast)
      cast.world.apart.add(laptop.machine)
      await cast.world.run(5 * roundMs)
      const plans = []
      for (const [at, on] of computers.entries()) {
        plans.push(await create(on, paths[at]))
        await on.typeIn(agenda, (text) => `${text}\n\n- [[Plan]]\n`)
      }
      await rest(cast, 4 * roundMs)

      const opened = await openedBy(laptop, agenda)
      expect(opened).toHaveLength(1)
      expect(plans).toContain(opened[0])
      const reports = (await Promise.all(computers.map(reportsOn))).flat()
      expect(new Set(reports.map(([id]) => id))).toEqual(new Set([agenda]))
    }),
)

test.for([
  ['the same', 0],
  ['another', 1],
] as const)(
  'a link that is deleted and typed again on %s device means what it opens then',
  ([, at]) =>
    withGroup(2, async (cast, ...computers) => {
      const [laptop] = computers
      const first = await create(laptop, 'Plan')
      const agenda = await create(laptop, 'Agenda', 'See [[Plan]].')
      await laptop.call('notes/trash', { ids: [first] })
      const second = await create(laptop, 'Plan')
      await rest(cast)
      await computers[at].typeIn(
        agenda,
        () => 'See .',
        () => 'See [[Plan]].',
      )
      await laptop.call('notes/restore', { ids: [first] })
      await rest(cast)
      expect(await openedBy(laptop, agenda)).toEqual([second])
    }),
)

test('a link is repaired by the device that is on, while its author and the namesake’s are off', () =>
  withGroup(3, async (cast, laptop, server, desktop) => {
    const plan = await create(laptop, 'Work/Plan')
    await rest(cast)
    cast.world.apart.add(laptop.machine)
    await create(desktop, 'Plan')
    const agenda = await create(laptop, 'Agenda', 'See [[Plan]].')
    desktop.kill()
    const { links } = await cast.world.memberOf(laptop.machine)
    await links.keeper.close()
    cast.world.meet()
    await server.waitFor('the repair', async () => (await server.textOf(agenda))?.includes('Work'))
    expect(await openedBy(server, agenda)).toEqual([plan])
  }))

test('the phone repairs the links that its new note would take, and its own waiting ones', () =>
  withGroup(1, async (cast, host) => {
    const plan = await create(host, 'Work/Plan')
    const trip = await create(host, 'Work/Trip')
    const agenda = await create(host, 'Agenda', 'See [[Plan]].')
    await cast.addPhone()
    const [phone] = cast.phones
    cast.world.apart.add(phone.machine)
    await create(phone, 'Plan')
    const diary = await create(phone, 'Diary', 'See [[Trip]].')
    expect(await openedBy(phone, agenda)).toEqual([plan])
    await create(host, 'Trip')
    await rest(cast)

    for (const on of [host, phone])
      expect([await openedBy(on, agenda), await openedBy(on, diary)]).toEqual([[plan], [trip]])
    expect(await reportsOn(host)).toEqual([])
  }))

test('the phone reports in its host’s Activity, also after a time apart and a restart', () =>
  withGroup(1, async (cast, host) => {
    const first = await create(host, 'Plan')
    await create(host, 'Plan')
    const agenda = await create(host, 'Agenda', 'See [[Plan]].')
    await cast.addPhone()
    const [phone] = cast.phones
    cast.world.apart.add(phone.machine)
    await phone.call('notes/trash', { ids: [first] })
    await cast.world.run(roundMs)
    phone.kill()
    await phone.start()
    await rest(cast)
    expect(await reportsOn(host)).toEqual([[agenda, 'Plan']])
  }))

test('a renamed picture whose new path another import has too is linked by its former path, until it has its own', () =>
  withGroup(2, async (cast, laptop, nas) => {
    await importFolder(laptop, 'th', {
      'Thesis/Chapter.md': 'Results ![[figure.png]]',
      'Thesis/figure.png': 'Red',
    })
    const linker = await create(laptop, 'Linker', 'See')
    await rest(cast)
    const rename = (from: string, to: string) =>
      laptop.call('files/rename', { path: `th/Thesis/${from}`, to: `Thesis/${to}`, queue: true })

    cast.world.apart.add(nas.machine)
    await cast.world.run(10 * roundMs)
    await rename('figure.png', 'chart.png')
    await laptop.typeIn(linker, (text) => `${text} ![[chart.png]]`)
    expect(await openedBy(laptop, linker)).toEqual([hashOf('Red')])
    await importFolder(nas, 'nv', {
      'Thesis/Other.md': 'Theirs ![[chart.png]]',
      'Thesis/chart.png': 'Green',
    })
    cast.world.apart.delete(nas.machine)
    await rest(cast)

    expect(await reportsOn(laptop)).toEqual([])
    for (const on of [laptop, nas]) {
      expect(await on.textOf(linker)).toBe('See ![[Thesis/figure.png]]')
      expect(await openedBy(on, linker)).toEqual([hashOf('Red')])
      expect(await openedBy(on, await idWith(on, 'Results'))).toEqual([hashOf('Red')])
      expect(await openedBy(on, await idWith(on, 'Theirs'))).toEqual([hashOf('Green')])
    }

    await rename('chart.png', 'red.png')
    await rest(cast)
    expect(await laptop.textOf(linker)).toBe('See ![[Thesis/red.png]]')
  }))

test.for([
  ['a rename', 'Work/Plan', { naming: { title: 'Plan', isRenamed: true } }],
  ['a move', 'Home/Trip', { notebook: 'Home' }],
] as const)(
  'a link follows its note if an older namesake arrives between the plan of %s and its edits',
  ([, path, request]) =>
    withGroup(2, async (cast, laptop, desktop) => {
      const namesake = await create(desktop, path)
      await desktop.call('notes/trash', { ids: [namesake] })
      const trip = await create(laptop, 'Work/Trip')
      const agenda = await create(laptop, 'Agenda', 'See [[Work/Trip]].')
      await rest(cast)

      const plan = Promise.withResolvers<void>()
      const arrival = Promise.withResolvers<void>()
      const planned = () => {
        plan.resolve()
        return arrival.promise
      }
      const { renames } = (await laptop.device.member()).links
      const renaming = renames.change([{ id: trip, ...request }], { planned })
      await laptop.done('the plan', plan.promise)
      await desktop.call('notes/restore', { ids: [namesake] })
      await cast.world.run(roundMs)
      arrival.resolve()
      expect(await laptop.done('the rename', renaming)).toMatchObject({ ok: true })
      await rest(cast)
      for (const on of cast.computers) expect(await openedBy(on, agenda)).toEqual([trip])
    }),
)
