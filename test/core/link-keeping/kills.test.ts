/** [E39] A kill at any write of a clash costs no link its target. */
import { expect, test } from 'vitest'
import { type Computer, Killed } from '../../sim/clashes/computer.ts'
import { stride } from '../../support/volume.ts'
import { create, idWith, importFolder, openedBy, rest, roundMs, withGroup } from './support.ts'

/** Plays with a kill at the first change of the disk, then at the second, and so on, until `play` ends without one. */
async function killAtEachWrite(play: (changes: number) => Promise<boolean>): Promise<void> {
  let changes = 0
  while (await play(changes)) changes += stride
  expect(changes).toBeGreaterThan(5)
}

/** Resolves to whether the device was killed. It runs again then. */
async function withKill(on: Computer, changes: number, work: () => Promise<unknown>) {
  on.machine.changesLeft = changes
  await work().catch((error) => {
    if (!(error instanceof Killed)) throw error
  })
  on.machine.changesLeft = Number.POSITIVE_INFINITY
  if (on.isOn) return false
  await on.start()
  return true
}

test.for(['written', 'imported'])(
  'the repair of links that were %s resumes after a kill at any write',
  { timeout: 600_000 },
  (way) =>
    killAtEachWrite(async (changes) => {
      let isKilled = false
      await withGroup(1, async (cast, on) => {
        const plan = await create(on, 'Work/Plan')
        const texts = { 'Agenda.md': 'Agenda: [[Plan]]', 'Week.md': 'Week: [[Plan]]' }
        if (way === 'imported') await importFolder(on, 'Vault', texts)
        else for (const [name, text] of Object.entries(texts)) await create(on, name, text)
        await rest(cast, 3_000)
        isKilled = await withKill(on, changes, () => create(on, 'Plan'))
        await rest(cast)
        for (const words of ['Agenda:', 'Week:'])
          expect(await openedBy(on, await idWith(on, words)), `write ${changes}`).toEqual([plan])
      })
      return isKilled
    }),
)

test('an imported link keeps its target when a kill ends the typing of a namesake’s first line', () =>
  withGroup(1, async (cast, on) => {
    const plan = await create(on, 'Work/Plan')
    await importFolder(on, 'Vault', { 'Agenda.md': 'See [[Plan]].' })
    const { id } = await on.call('notes/create', { body: '# Draft' })
    await on.typeIn(id, () => '# Plan')
    await cast.world.run(3_000)
    on.kill()
    await on.start()
    await rest(cast)
    expect(await openedBy(on, await idWith(on, 'See'))).toEqual([plan])
  }))

/** Each takes the name Roadmap from the note that has it as an alias. */
const clashes: Record<string, (on: Computer, draft: string, plan: string) => Promise<unknown>> = {
  'a new note': (on) => create(on, 'Roadmap'),
  'an import': (on) => importFolder(on, 'Other', { 'Roadmap.md': 'Another one.' }),
  'a rename': (on, draft) => on.call('links/rename', { id: draft, name: 'Roadmap' }),
  'a typed first line': async (on, draft) => {
    await on.typeIn(draft, () => '# Roadmap')
    await on.world.run(roundMs)
    await on.call('notes/close', { id: draft })
  },
  'an alias that is deleted by keys': (on, _draft, plan) =>
    on.typeIn(plan, (text) => text.replace('Roadmap', 'R')),
}

test.for(
  Object.keys(clashes).flatMap((cause) => [
    [cause, 'committed'],
    [cause, 'unsent'],
  ]),
)(
  'after %s, links without a pin in a text that is %s outlast a kill at any write',
  { timeout: 600_000 },
  ([cause, state]) =>
    killAtEachWrite(async (changes) => {
      let isKilled = false
      await withGroup(state === 'unsent' ? 2 : 1, async (cast, on) => {
        const agenda = await create(on, 'Agenda', 'See [[Roadmap]].')
        const plan = await create(on, 'Work/Plan', '---\naliases: [Roadmap]\n---\n')
        const { id: draft } = await on.call('notes/create', { body: '# Draft' })
        await rest(cast, 3_000)
        if (state === 'unsent') {
          cast.world.apart.add(on.machine)
          await on.typeIn(agenda, (text) => `${text} Soon.`)
          await cast.world.run(3_000)
        }
        isKilled = await withKill(on, changes, async () => {
          await on.done(cause, clashes[cause](on, draft, plan))
          await cast.world.run(roundMs)
        })
        await rest(cast)
        expect(await openedBy(on, agenda), `write ${changes}`).toEqual([plan])
      })
      return isKilled
    }),
)

const apartWays: Record<string, (on: Computer) => Promise<unknown>> = {
  written: (on) => create(on, 'Agenda', 'See [[Plan]].'),
  imported: (on) => importFolder(on, 'Vault', { 'Agenda.md': 'See [[Plan]].' }),
}

test.for([
  ['written', 'after'],
  ['written', 'before'],
  ['imported', 'after'],
])(
  'a link that was %s apart, %s its note was made, outlasts a kill at any write of the reunion',
  { timeout: 600_000 },
  ([way, when]) =>
    killAtEachWrite(async (changes) => {
      let isKilled = false
      await withGroup(2, async (cast, laptop, desktop) => {
        let plan = when === 'after' ? await create(desktop, 'Work/Plan') : ''
        await rest(cast)
        cast.world.apart.add(laptop.machine)
        await cast.world.run(5_000)
        await create(desktop, 'Plan')
        await apartWays[way](laptop)
        if (when === 'before') plan = await create(laptop, 'Work/Plan')
        await cast.world.run(5_000)
        const agenda = await idWith(laptop, 'See')
        isKilled = await withKill(laptop, changes, async () => {
          cast.world.meet()
          await laptop.waitFor('the repair', async () =>
            (await laptop.textOf(agenda)).includes('Work/Plan'),
          )
        })
        await rest(cast)
        expect(await openedBy(desktop, agenda), `write ${changes}`).toEqual([plan])
      })
      return isKilled
    }),
)

test(
  'a link without a pin outlasts a kill of the host at any write of a phone’s clash',
  { timeout: 600_000 },
  () =>
    killAtEachWrite(async (changes) => {
      let isKilled = false
      await withGroup(1, async (cast, host) => {
        const plan = await create(host, 'Work/Plan')
        await cast.addPhone()
        const [phone] = cast.phones
        cast.world.apart.add(phone.machine)
        await create(phone, 'Plan')
        await importFolder(host, 'Vault', { 'Agenda.md': 'See [[Plan]].' })
        await cast.world.run(3_000)
        const agenda = await idWith(host, 'See')
        isKilled = await withKill(host, changes, async () => {
          cast.world.meet()
          await host.waitFor('the repair', async () =>
            (await host.textOf(agenda)).includes('Work/Plan'),
          )
        })
        await rest(cast)
        expect(await openedBy(host, agenda), `write ${changes}`).toEqual([plan])
      })
      return isKilled
    }),
)
