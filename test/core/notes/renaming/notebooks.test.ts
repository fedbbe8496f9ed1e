import { afterEach, expect, test } from 'vitest'
import { applied, Household, textOf, until, value, wait } from '../../../app/support/devices.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

test('a notebook is replicated, can be queried by name, and is carried into another group', async () => {
  const laptop = await house.start('Laptop')
  const desktop = await house.start('Desktop')
  const { id } = applied(await desktop.notes.create({ body: 'brought along' }, wait))
  applied(await desktop.notes.edit(id, { notebook: 'Letters/Old', tags: ['Food'] }, wait))
  await house.pair(laptop, desktop, true)
  await house.settled([laptop, desktop])
  await until('the other has it', async () => (await textOf(laptop, id)) === 'brought along')
  const inLetters = await until('it lies where it lay', async () => {
    const request = { query: null, tag: 'food', trashed: null, limit: 10, cursor: null }
    const { notes } = value(await laptop.notes.list({ ...request, notebook: 'letters' }))
    return notes.length === 1 && notes[0]
  })
  expect(inLetters).toMatchObject({ id, notebook: 'Letters/Old' })
  applied(await laptop.notes.edit(id, { notebook: null }, wait))
  await until('out of it on both', async () => {
    return (await desktop.notes.all())[0]?.notebook === null
  })
})
