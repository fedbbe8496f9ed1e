import { afterAll, expect, test, vi } from 'vitest'
import { desktopCalls } from '../../../src-main/entry/operations/desktop-calls.ts'
import { applied, Household, value, wait } from '../../app/support/devices.ts'

const house = new Household()
afterAll(() => house.close())

test('a call does not overtake one whose table is still loading, and an unknown call is refused', async () => {
  const device = await house.start('Laptop')
  const late = vi.spyOn(device.phones, 'state')
  const early = vi.spyOn(device.notes, 'first')
  const call = desktopCalls(device)
  await Promise.all([call('phones/get', null, 'w'), call('notes/first', null, 'w')])
  expect(late).toHaveBeenCalledBefore(early)
  await expect(call('constructor', null, 'w')).rejects.toThrow('no such call')
  expect(await call('notes/first', null, 'w')).toEqual([])
})

test('[E18] the rows and texts that are requested during a start have the edits that only the outbox holds', async () => {
  const dataDir = await house.newDir()
  const laptop = await house.start('Laptop', dataDir)
  const { id } = applied(await laptop.notes.create({ body: 'Buy 2 eggs' }, wait))
  const trashed = applied(await laptop.notes.create({ body: 'Old plan' }, wait)).id
  const desktop = await house.start('Desktop')
  await house.pair(laptop, desktop)
  await house.settled([laptop, desktop])
  await house.stop(desktop)
  const here = { ms: 0 }
  value(await laptop.notes.putText(id, { body: 'Buy 12 eggs', baseRev: null }, here))
  value(await laptop.notes.mark('trash', trashed, here))
  value(await laptop.notes.create({ body: 'New plan', pinned: true }, here))
  await house.stop(laptop)

  let responses: Promise<unknown>[] = []
  await house.start('Laptop', dataDir, {
    early: (starting) => {
      const call = desktopCalls(starting)
      responses = [
        call('notes/first', null, 'w'),
        call('notes/first-text', { id }, 'w'),
        call('notes/open', { id }, 'w'),
        call('notes/first-text', { id: trashed }, 'w'),
      ]
    },
  })
  expect(await Promise.all(responses)).toMatchObject([
    [{ title: 'New plan' }, { title: 'Buy 12 eggs', pending: 1 }],
    'Buy 12 eggs',
    { value: { text: 'Buy 12 eggs' } },
    null,
  ])
})
