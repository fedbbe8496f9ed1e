import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { applied, Household, until, value, wait } from '../app/support/devices.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const create = async (device, note) => applied(await device.notes.create(note, wait)).id
const rewrite = (before, after) => ({
  before: ['tag', before, null],
  after: ['tag', after, null],
  target: null,
  around: '',
})

test('a start finishes the tag renames that a crash interrupted, and renames no tag twice', async () => {
  const dir = await house.newDir()
  let device = await house.start('Laptop', dir)
  const waiting = await create(device, { title: 'Waiting', body: '#p and #p/x' })
  const done = await create(device, { title: 'Done', body: '#p/x and #p/x/x', tags: ['p/x'] })
  const unbegun = await create(device, { title: 'Unbegun', body: 'Go #travel', tags: ['travel'] })
  await house.stop(device)
  const nested = [rewrite('p', 'p/x'), rewrite('p/x', 'p/x/x')]
  const plans = [
    {
      tag: { from: 'p', to: 'p/x' },
      repairs: [waiting, done].map((id) => ({ id, rewrites: nested })),
    },
    {
      tag: { from: 'travel', to: 'trips' },
      repairs: [{ id: unbegun, rewrites: [rewrite('travel', 'trips')] }],
    },
  ]
  mkdirSync(join(dir, 'renames'), { recursive: true })
  for (const [at, plan] of plans.entries()) {
    const stored = JSON.stringify({ version: 2, changes: [], ...plan })
    writeFileSync(join(dir, `renames/${at + 1}.json`), stored)
  }
  device = await house.start('Laptop', dir)
  await until('the renames to end', () => readdirSync(join(dir, 'renames')).length === 0)
  const texts = await Promise.all([waiting, done, unbegun].map((id) => device.links.text(id)))
  expect(texts).toEqual(['#p/x and #p/x/x', '#p/x and #p/x/x', 'Go #trips'])
  const tags = Object.fromEntries((await device.notes.all()).map(({ id, tags }) => [id, tags]))
  expect([tags[done], tags[unbegun]]).toEqual([['p/x'], ['trips']])
})

test('a tag rename stores its plan before it edits a text', async () => {
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir)
  const id = await create(device, { title: 'Note', body: '#p #P/x' })
  value(await device.notes.renameAll({ what: 'tag', from: 'p', to: 'p/x' }, wait))
  expect(await device.links.text(id)).toBe('#p/x #p/x/x')
  // The folder is made for the first plan.
  expect(readdirSync(dir)).toContain('renames')
})
