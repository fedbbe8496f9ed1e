/** A device that comes back undoes nothing that was done meanwhile, and loses nothing that was done on it. */
import { cp, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { notesOn, run, versionsOf } from '../../app/support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

async function create(device: Device, body: string, more = {}): Promise<string> {
  return applied(await device.notes.create({ body, ...more }, wait)).id
}

async function recoverWithout(device: Device, name: string, lost: Device): Promise<void> {
  await house.stop(lost)
  await until('it may recover', async () => (await device.group.recovering()).allowed)
  value(await device.group.recover(name))
}

/** Resolves to the group's notes by their texts. */
async function add(host: Device, joiner: Device) {
  await house.pair(host, joiner, true)
  await until('all is sent', async () => (await joiner.status()).outbox.pending === 0)
  const notes = await joiner.notes.all()
  const texts = await Promise.all(notes.map(({ id }) => textOf(joiner, id)))
  expect(new Set(texts).size).toBe(notes.length)
  return Object.fromEntries(notes.map((note, at) => [texts[at], note]))
}

async function filesOf(device: Device): Promise<string[]> {
  return (await device.files.list({ note: null, unused: null })).map(({ path }) => path).sort()
}

test('[E25] a laptop that turns up after two recoveries brings its edits, and nothing that was deleted', async () => {
  const dir = await house.newDir()
  const desk = await house.start('Desk')
  const lost = await house.start('Laptop', dir)
  const bill = await create(desk, 'Bill', { tags: ['unpaid', 'home'], pinned: true })
  const secret = await create(desk, 'Secret')
  const draft = await create(desk, 'Draft')
  const plan = await create(desk, 'Plan')
  for (const name of ['scan.txt', 'photo.txt'])
    value(await desk.files.put(name, [toUtf8(name)], wait))
  await house.pair(desk, lost)
  await house.settled([desk, lost])
  await recoverWithout(desk, 'Desk', lost)
  applied(await desk.notes.edit(bill, { tags: ['home'], pinned: false }, wait))
  for (const id of [secret, draft]) value(await notesOn(desk).purge(id, wait))
  applied(await notesOn(desk).trash(plan, wait))
  for (const name of ['scan.txt', 'photo.txt']) {
    value(await desk.files.mark(name, 'trashed'))
    value(await desk.files.mark(name, 'purged'))
  }
  value(await desk.files.put('photo.txt', [toUtf8('another photo')], wait))
  // The second recovery is made by a device that has never been in the first group.
  const next = await house.start('Next')
  await house.pair(desk, next)
  await house.settled([desk, next])
  await recoverWithout(next, 'Next', desk)

  const laptop = await house.start('Laptop', dir)
  for (const [id, body] of [
    [draft, 'Draft, finished'],
    [plan, 'Plan B'],
  ])
    value(await laptop.notes.putText(id, { baseRev: null, body }, { ms: 0 }))
  const notes = await add(next, laptop)
  expect(Object.keys(notes).sort()).toEqual(['Bill', 'Draft, finished', 'Plan B'])
  expect(notes.Bill).toMatchObject({ tags: ['home'], pinned: false })
  expect(notes['Plan B']).toMatchObject({ id: plan, trashed: false })
  const revived = notes['Draft, finished']
  expect(revived.id).not.toBe(draft)
  expect(revived.trashed).toBe(false)
  expect(await filesOf(laptop)).toEqual(['photo.txt'])
  const event = await until('the report', async () => {
    const { events } = await run(laptop, 'activity/list', { cursor: null, limit: 100 })
    return events.find(({ kind }) => kind === 'revived')
  })
  expect(event.notes).toEqual([revived.id])
})

test.each(['the old laptop', 'the new laptop'])(
  '[E24] a copied laptop keeps its move and its tag when %s adds the other',
  async (host) => {
    const dir = await house.newDir()
    const copy = await house.newDir()
    const first = await house.start('Laptop', dir)
    const bill = await create(first, 'Bill', { tags: ['unpaid'], notebook: 'Inbox' })
    const secret = await create(first, 'Secret')
    await house.stop(first)
    await cp(dir, copy, { recursive: true })
    const old = await house.start('Laptop', dir)
    const fresh = await house.start('Laptop', copy)
    applied(await fresh.notes.edit(bill, { tags: ['paid'], notebook: 'Archive' }, wait))
    value(await notesOn(fresh).purge(secret, wait))
    value(await fresh.files.put('receipt.txt', [toUtf8('receipt')], wait))
    applied(await old.notes.edit(bill, { pinned: true }, wait))

    const isOldHost = host === 'the old laptop'
    const notes = await (isOldHost ? add(old, fresh) : add(fresh, old))
    expect(notes.Bill).toMatchObject({ tags: ['paid'], notebook: 'Archive', pinned: true })
    // No recovery has recorded when the two parted, so the joiner's deletion is not final.
    expect(notes.Secret?.trashed).toBe(isOldHost ? true : undefined)
    await until('the file', async () => (await filesOf(old)).join() === 'receipt.txt')
  },
)

test('[E24] a note whose history is on neither side keeps the move and the tag change of a returning device', async () => {
  const dirs = [await house.newDir(), await house.newDir()]
  const before = [await house.start('Desk', dirs[0]), await house.start('Laptop', dirs[1])]
  const bill = await create(before[0], 'Bill', { notebook: 'Inbox', tags: ['unpaid'] })
  await house.pair(before[0], before[1])
  await house.settled(before)
  await recoverWithout(before[0], 'Desk', before[1])
  const away = await house.start('Laptop', dirs[1])
  await recoverWithout(away, 'Laptop', before[0])
  await house.stop(away)
  // As if the note had come to both in a snapshot, from a device that was lost before it passed the history on.
  for (const dir of dirs) await rm(join(dir, 'history'), { recursive: true })
  const desk = await house.start('Desk', dirs[0])
  const laptop = await house.start('Laptop', dirs[1])
  applied(await laptop.notes.edit(bill, { notebook: 'Done', tags: [] }, wait))
  expect(await add(desk, laptop)).toMatchObject({ Bill: { notebook: 'Done', tags: [] } })
})

const shopping = (items: string) => `Shopping\n\n${items.replaceAll(' ', '\n\n')}\n`

/** Laptop and Home have added jam to a list and are off. Work has recovered without it. */
async function leftWithJam() {
  const dirs = [await house.newDir(), await house.newDir(), await house.newDir()]
  const before = [
    await house.start('Work', dirs[0]),
    await house.start('Laptop', dirs[1]),
    await house.start('Home', dirs[2]),
  ]
  const id = await create(before[0], shopping('bread'))
  const write = async (device: Device, versions: string[], waiting = wait) => {
    for (const items of versions)
      value(await device.notes.putText(id, { baseRev: null, body: shopping(items) }, waiting))
  }
  for (const joiner of before.slice(1)) await house.pair(before[0], joiner)
  await house.settled(before)
  await house.stop(before[0])
  await write(before[1], ['bread jam'])
  await until('Home has it', async () => (await textOf(before[2], id)) === shopping('bread jam'))
  for (const device of before.slice(1)) await house.stop(device)
  const work = await house.start('Work', dirs[0])
  await until('it may recover', async () => (await work.group.recovering()).allowed)
  value(await work.group.recover('Work'))
  return { dirs, id, work, write }
}

/** Each list has the successive versions of one note, which starts with bread. */
const sharedEdits = [
  { name: 'has nothing else', result: 'bread milk tea jam' },
  {
    name: 'has written more',
    second: ['bread jam rice', 'bread jam rice oil'],
    result: 'bread milk tea jam rice oil',
  },
  {
    name: 'and the first have written more',
    first: ['bread jam salt'],
    second: ['bread jam rice'],
    result: 'bread milk tea jam salt rice',
  },
  { name: 'has deleted it', second: ['bread'], result: 'bread milk tea' },
  {
    name: 'returns after the group has deleted it',
    between: ['bread milk tea'],
    second: ['bread jam rice'],
    result: 'bread milk tea rice',
  },
  {
    name: 'has changed a line that the group has changed too',
    between: ['rolls milk tea jam'],
    second: ['toast jam'],
    result: 'rolls toast milk tea jam',
    conflicts: 1,
  },
]

test.each(sharedEdits)(
  '[E24] an edit that two returning devices hold is merged once if the second $name',
  async ({ first = [], second = [], between = [], result, conflicts = 0 }) => {
    const { dirs, id, work, write } = await leftWithJam()
    await write(work, ['bread milk', 'bread milk tea'])

    const laptop = await house.start('Laptop', dirs[1])
    await write(laptop, first, { ms: 0 })
    await add(work, laptop)
    await write(laptop, between)
    const home = await house.start('Home', dirs[2])
    await write(home, second, { ms: 0 })
    const [text] = Object.keys(await add(work, home))
    expect(text.split(/\s+/).sort()).toEqual(shopping(result).split(/\s+/).sort())
    expect(value(await versionsOf(home).reviews(id))).toHaveLength(conflicts)
  },
)

test.each([
  { name: 'once', second: [], result: ['bread jam'] },
  { name: 'again with new words', second: ['bread rice'], result: ['bread jam', 'bread rice'] },
])('[E25] a deleted note that two devices have edited returns $name', async (story) => {
  const { dirs, id, work, write } = await leftWithJam()
  value(await notesOn(work).purge(id, wait))
  await add(work, await house.start('Laptop', dirs[1]))
  const home = await house.start('Home', dirs[2])
  await write(home, story.second, { ms: 0 })
  expect(Object.keys(await add(work, home)).sort()).toEqual(story.result.map(shopping))
})
