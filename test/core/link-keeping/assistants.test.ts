/** Repairs after an assistant's writes: they keep links on their targets, and do not stand in the way of its undo. */
import { expect, test } from 'vitest'
import { actingFor, writingWithin } from '../../../src-main/app/device/acting-device.ts'
import { run } from '../../app/support/operations.ts'
import type { Computer } from '../../sim/clashes/computer.ts'
import { create, openedBy, reportsOn, rest, withGroup } from './support.ts'
// The device loads this on demand. That takes real time, in which any simulated deadline could pass.
import '../../../src-main/features/assistants/review.ts'

const connection = { id: '7d1f3c52-9b0e-4a86-8f24-6c5e0a1b2d39', client: 'Assistant' }

function assistantOn(on: Computer, notebooks?: string[]) {
  const acting = actingFor(on.device, connection)
  const device = notebooks ? writingWithin(acting, notebooks) : acting
  return (route: string, input: object) => on.done(route, run(device, route, input))
}

async function undo(on: Computer): Promise<Record<string, string>> {
  const { notes } = await on.call('assistants/undo', { connection: connection.id })
  return Object.fromEntries(notes.map((note) => [note.id, note.undo]))
}

test('a limited assistant’s namesake is repaired inside its notebooks, and refused for a link outside', () =>
  withGroup(1, async (cast, on) => {
    const assistant = assistantOn(on, ['Work'])
    const targets = [await create(on, 'Work/Old/Plan'), await create(on, 'Work/Old/Trip')]
    const agenda = await create(on, 'Work/Agenda', 'See [[Plan]].')
    const diary = await create(on, 'Diary', 'See [[Trip]].')
    const make = (title: string) => assistant('POST /v1/notes', { title, notebook: 'Work' })
    expect(await make('Plan')).toMatchObject({ ok: true })
    expect(await make('Trip')).toMatchObject({ error: { kind: 'outside-notebooks' } })
    await rest(cast)

    expect([...(await openedBy(on, agenda)), ...(await openedBy(on, diary))]).toEqual(targets)
    expect(await on.textOf(diary)).toBe('See [[Trip]].')
  }))

test('a link outside its notebooks that was not here yet keeps its target', () =>
  withGroup(3, async (cast, desktop, _server, laptop) => {
    const trip = await create(desktop, 'Work/Old/Trip')
    await rest(cast)
    cast.world.apart.add(laptop.machine)
    await cast.world.run(5_000)
    const diary = await create(desktop, 'Diary', 'See [[Trip]].')
    await assistantOn(laptop, ['Work'])('POST /v1/notes', { title: 'Trip', notebook: 'Work' })
    await rest(cast)

    expect(await openedBy(laptop, diary)).toEqual([trip])
    expect(await reportsOn(laptop)).toEqual([])
  }))

test('an undo takes back an assistant’s namesake, and the link still has its target', () =>
  withGroup(1, async (cast, on) => {
    const plan = await create(on, 'Work/Plan')
    const agenda = await create(on, 'Agenda', 'See [[Plan]].')
    const made = await assistantOn(on)('POST /v1/notes', { title: 'Plan' })
    await rest(cast)
    expect(await on.textOf(agenda)).toBe('See [[Work/Plan]].')

    expect(await undo(on)).toEqual({ [made.value.id]: 'trashed' })
    await rest(cast)
    expect(await openedBy(on, agenda)).toEqual([plan])
    expect(await reportsOn(on)).toEqual([])
  }))

test('an undo still works on notes whose links were repaired for a person’s namesake', () =>
  withGroup(1, async (cast, on) => {
    const assistant = assistantOn(on)
    await create(on, 'Work/Plan')
    const agenda = await create(on, 'Agenda', 'See [[Plan]].')
    await assistant('POST /v1/notes/{id}/append', { id: agenda, text: 'Also [[Plan]] again.' })
    const made = await assistant('POST /v1/notes', { title: 'Summary', body: 'Of [[Plan]].' })
    await create(on, 'Plan')
    await rest(cast)
    expect(await on.textOf(made.value.id)).toBe('Of [[Work/Plan]].')

    expect(await undo(on)).toEqual({ [made.value.id]: 'trashed', [agenda]: 'undone' })
    await rest(cast)
    expect(await on.textOf(agenda)).toBe('See [[Work/Plan]].')
  }))
