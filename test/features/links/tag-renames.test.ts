import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { RenameRunner } from '../../../src-main/features/links/renaming/rename-runner.ts'
import { inlineTagsUndo } from '../../../src-shared/ipc/links.ts'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { linksOn, notesOn } from '../../app/support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const create = async (device, note) => applied(await device.notes.create(note, wait)).id
async function untilDone(device): Promise<void> {
  const { log } = (await device.member()).renames
  await until('the renames to end', () => log.jobs.every(({ stage }) => stage === 'done'))
}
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
  await untilDone(device)
  const texts = await Promise.all([waiting, done, unbegun].map((id) => linksOn(device).text(id)))
  expect(texts).toEqual(['#p/x and #p/x/x', '#p/x and #p/x/x', 'Go #trips'])
  const tags = Object.fromEntries((await device.notes.all()).map(({ id, tags }) => [id, tags]))
  expect([tags[done], tags[unbegun]]).toEqual([['p/x'], ['trips']])
})

test('a start finishes a tag rename in `tags` properties, each once', async () => {
  const dir = await house.newDir()
  let device = await house.start('Laptop', dir)
  const note = (tags: string, below = '') => `---\ntags: [${tags}]\nby: p\n---\n${below}`
  const cases = [
    [note('p, p/y, q', '#p'), note('p/x, p/x/y, q', '#p/x')],
    [note('p/x, p/x/y'), note('p/x, p/x/y')],
    [note('travel, travel/rail'), note('trips, trips/rail')],
    [note('trips, travel'), note('trips')],
  ]
  const ids = await Promise.all(cases.map(([body]) => create(device, { title: 'Note', body })))
  await house.stop(device)
  const repairs = ids.map((id) => ({ id, rewrites: [] }))
  const plans = [
    {
      tag: { from: 'p', to: 'p/x' },
      repairs: [{ id: ids[0], rewrites: [rewrite('p', 'p/x')] }, repairs[1]],
    },
    { tag: { from: 'travel', to: 'trips' }, repairs: repairs.slice(2) },
  ]
  mkdirSync(join(dir, 'renames'), { recursive: true })
  for (const [at, plan] of plans.entries()) {
    const stored = JSON.stringify({ version: 2, changes: [], ...plan })
    writeFileSync(join(dir, `renames/${at + 1}.json`), stored)
  }
  device = await house.start('Laptop', dir)
  await untilDone(device)
  const texts = await Promise.all(ids.map((id) => linksOn(device).text(id)))
  expect(texts).toEqual(cases.map(([, renamed]) => renamed))
})

test('a tag rename stores its plan before it edits a text', async () => {
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir)
  const id = await create(device, { title: 'Note', body: '#p #P/x' })
  value(await notesOn(device).renameAll({ what: 'tag', from: 'p', to: 'p/x' }, wait))
  expect(await linksOn(device).text(id)).toBe('#p/x #p/x/x')
  // The folder is made for the first plan.
  expect(readdirSync(dir)).toContain('renames')
})

test.each([
  ['tag', 'too-large', false],
  ['tag', 'not-now', false],
  ['tag', 'not-found', true],
  ['heading', 'too-large', false],
  ['links', 'too-large', true],
])('a %s rewrite that fails with %s gives ok: %s', async (form, kind, isOk) => {
  const runner = new RenameRunner({
    bulk: { log: { update: async () => false } },
    clock: { after: () => () => undefined },
    newToken: () => 'job',
    progressed: () => undefined,
    committed: async () => false,
    writeBlocker: () => null,
    slices: () => async () => undefined,
    write: async () => ({ ok: false, error: { kind } }),
  })
  expect(
    (await runner.run({ changes: [], repairs: [{ kind: form, id: 'n' }], files: [] })).ok,
  ).toBe(isOk)
})

test('a rename that was rejected, or not saved before a crash, changes nothing at the next start', async () => {
  const dir = await house.newDir()
  let device = await house.start('Laptop', dir)
  const id = await create(device, { title: 'Note', body: '#a', tags: ['a'], notebook: 'Work' })
  await create(device, { title: 'Home', body: '[[Work/Note]]' })
  const journal = join(dir, 'renames')
  const { log } = (await device.member()).renames
  const update = log.update.bind(log)
  // The disk takes the request and the plan, but not the entry.
  log.update = async (job, change) =>
    change(log.jobs[0])?.entry === undefined && update(job, change)
  const changes = [
    { what: 'tag', from: 'a', to: 'b' },
    { what: 'tag', from: 'a', to: 'a/b' },
    { what: 'notebook', from: 'Work', to: 'Job' },
  ]
  for (const change of changes)
    expect((await notesOn(device).renameAll(change, wait)).error.kind).toBe('stopped')
  expect(readdirSync(journal)).toEqual([])
  await house.stop(device)
  // An earlier release left the plan of such a rename if it crashed then.
  for (const [at, to] of ['b', 'a/b'].entries()) {
    const plan = {
      version: 2,
      tag: { from: 'a', to },
      witness: { id, filing: '["Work",["a"]]' },
      changes: [],
      repairs: [{ id, rewrites: [rewrite('a', to)] }],
    }
    writeFileSync(join(journal, `${at + 1}.json`), JSON.stringify(plan))
  }
  device = await house.start('Laptop', dir)
  await until('the plans to go', () => readdirSync(journal).length === 0)
  expect(await linksOn(device).text(id)).toBe('#a')
  expect(await notesOn(device).summaries([id])).toMatchObject([{ tags: ['a'], notebook: 'Work' }])
})

test('a start rewrites the texts of a nested rename whose properties were renamed', async () => {
  const dir = await house.newDir()
  let device = await house.start('Laptop', dir)
  const id = await create(device, { title: 'Note', body: '#a', tags: ['a/b'] })
  await house.stop(device)
  const plan = {
    version: 2,
    tag: { from: 'a', to: 'a/b' },
    witness: { id, filing: '[null,["a"]]' },
    changes: [],
    repairs: [{ id, rewrites: [rewrite('a', 'a/b')] }],
  }
  mkdirSync(join(dir, 'renames'))
  writeFileSync(join(dir, 'renames/1.json'), JSON.stringify(plan))
  device = await house.start('Laptop', dir)
  await untilDone(device)
  expect(await linksOn(device).text(id)).toBe('#a/b')
  expect(await notesOn(device).summaries([id])).toMatchObject([{ tags: ['a/b'] }])
})

test('undo of a tag merge restores the renamed tags in edited texts, and keeps new ones', async () => {
  const device = await house.start('Laptop')
  const cases = [
    ['#a #b', '#b #b #b', '#a #b #b'],
    ['#a #b', '#b', '#a'],
    ['#a', '#b and #b', '#a and #b'],
  ]
  const ids = await Promise.all(cases.map(([body]) => create(device, { title: 'Note', body })))
  value(await notesOn(device).renameAll({ what: 'tag', from: 'a', to: 'b' }, wait))
  for (const [at, [, body]] of cases.entries()) {
    value(await device.notes.putText(ids[at], { body, baseRev: null }, wait))
  }
  value(await linksOn(device).undo(inlineTagsUndo))
  const texts = await Promise.all(ids.map((id) => linksOn(device).text(id)))
  expect(texts).toEqual(cases.map(([, , undone]) => undone))
})
