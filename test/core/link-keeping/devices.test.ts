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

/** The agenda's link was written for Work/Plan, and another Plan is made while the agenda is in Trash. */
async function clashInTrash(on: Computer) {
  const plan = await create(on, 'Work/Plan')
  const agenda = await create(on, 'Agenda', 'See [[Plan]].')
  await on.call('notes/trash', { ids: [agenda] })
  await on.world.run(roundMs)
  return { plan, agenda }
}

test.for([
  ['the same', 0],
  ['another', 1],
] as const)(
  'a note in Trash is not written, and is repaired when %s device restores it',
  ([, at]) =>
    withGroup(2, async (cast, ...computers) => {
      const [laptop] = computers
      const { plan, agenda } = await clashInTrash(laptop)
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

test('[A7] a clash does not defeat Empty Trash on a device that is apart', () =>
  withGroup(3, async (cast, laptop, _server, desktop) => {
    const { agenda } = await clashInTrash(laptop)
    await rest(cast)
    cast.world.apart.add(desktop.machine)
    await desktop.call('notes/purge', { ids: [agenda], confirmed: true })
    await create(laptop, 'Plan')
    await cast.world.run(5_000)
    expect(storedMeanings(laptop)).toContain(agenda)
    await rest(cast)

    for (const on of cast.computers)
      expect((await on.call('notes/list', {})).map(({ id }) => id)).not.toContain(agenda)
    expect(storedMeanings(laptop)).not.toContain(agenda)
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
