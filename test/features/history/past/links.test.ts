/** [H14] [E39] Going back in time brings names back together with the links that were written for them. */
import { afterEach, expect, test } from 'vitest'
import { add } from '../../../app/guest/saved/home.ts'
import { Household, value, wait } from '../../../app/support/devices.ts'
import { run } from '../../../app/support/operations.ts'
import { atRest, steppedClock } from './support.ts'

let household: Household
afterEach(() => household.close())

test.each(['first', 'last'])(
  'a restored link leads to the note that had its name then, if its own note is restored %s',
  async (order) => {
    household = new Household()
    const device = await household.start('Laptop', undefined, { clock: steppedClock() })
    const rename = async (id, name) => value(await run(device, 'links/rename', { id, name }))
    const plan = await add(device, 'Sow the beans', { title: 'Plan' })
    const budget = await add(device, 'Seeds cost little', { title: 'Budget' })
    const id = await add(device, 'Garden\nSee [[Plan]]')
    const index = await atRest(device)
    await rename(plan, 'Old')
    await rename(budget, 'Plan')
    const body = 'Garden\nSee [[Old]], and more'
    value(await device.notes.putText(id, { body, baseRev: null }, wait))
    await atRest(device)
    const shown = async () => {
      await (await device.member()).links.keeper.eraseDeleted()
      await atRest(device)
      const { links } = value(await run(device, 'GET /v1/notes/{id}/links', { id }))
      const note = value(await device.notes.read(id, { linearizable: false }))
      return [note.body, links.map(({ noteId }) => noteId)]
    }

    // Notes are written side by side, unless so many ids stand between them.
    const between = Array.from({ length: 100 }, (_, at) => String(at).padStart(32, '0'))
    const ids = order === 'first' ? [id, ...between, plan, budget] : [budget, plan, ...between, id]
    const { undo } = value(
      await run(device, 'past/restore', {
        index,
        scope: { kind: 'all' },
        ids,
        replacesWaiting: false,
      }),
    )
    expect(await shown()).toEqual(['Garden\nSee [[Plan]]', [plan]])
    value(await run(device, 'past/undo', { undo }))
    expect(await shown()).toEqual([body, [plan]])
  },
)

test('the preview of a restoration has the links as they will be written', async () => {
  household = new Household()
  const device = await household.start('Laptop', undefined, { clock: steppedClock() })
  const plan = await add(device, 'Sow the beans', { title: 'Plan' })
  const budget = await add(device, 'Seeds cost little', { title: 'Budget' })
  const id = await add(device, 'Garden\nSee [[Plan]]')
  const index = await atRest(device)
  value(await run(device, 'links/rename', { id: plan, name: 'Old' }))
  value(await run(device, 'links/rename', { id: budget, name: 'Plan' }))
  value(await device.notes.putText(id, { body: 'Garden\nNothing', baseRev: null }, wait))
  await atRest(device)
  const restoring = { scope: { kind: 'note', id }, ids: [id] }
  expect(value(await run(device, 'past/note', { index, id })).text).toBe('Garden\nSee [[Plan]]')
  const { text } = value(await run(device, 'past/note', { index, id, restoring }))
  expect(text).toBe('Garden\nSee [[Old]]')
  value(await run(device, 'past/restore', { index, ...restoring, replacesWaiting: false }))
  expect(await run(device, 'links/text', { id })).toBe(text)
})
