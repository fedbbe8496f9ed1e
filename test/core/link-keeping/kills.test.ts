/** [E39] A kill at any write of a clash costs no link its target. */
import { expect, test } from 'vitest'
import { type Computer, Killed } from '../../sim/clashes/computer.ts'
import { stride } from '../../support/volume.ts'
import { create, idWith, importFolder, openedBy, rest, withGroup } from './support.ts'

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

test(
  'a link that was written apart keeps its target after a kill at any write of the reunion',
  { timeout: 600_000 },
  () =>
    killAtEachWrite(async (changes) => {
      let isKilled = false
      await withGroup(2, async (cast, laptop, desktop) => {
        const plan = await create(desktop, 'Work/Plan')
        await rest(cast)
        cast.world.apart.add(laptop.machine)
        await create(desktop, 'Plan')
        const agenda = await create(laptop, 'Agenda', 'See [[Plan]].')
        isKilled = await withKill(laptop, changes, async () => {
          cast.world.meet()
          await laptop.waitFor('the repair to arrive', async () =>
            (await desktop.textOf(agenda))?.includes('Work/Plan'),
          )
        })
        await rest(cast)
        expect(await openedBy(desktop, agenda), `write ${changes}`).toEqual([plan])
      })
      return isKilled
    }),
)
