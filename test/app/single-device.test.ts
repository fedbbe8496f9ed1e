import { afterEach, expect, test } from 'vitest'
import type { ListNotes, NotePage } from '../../src-main/core/notes/reading/note-list.ts'
import { applied, errorOf, Household, until, value, wait } from './support/devices.ts'
import { notesOn } from './support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const plain = { linearizable: false } as const

test('a fresh device is a group of one, and accepts a note at once', async () => {
  const device = await house.start('Laptop')
  const { id, rev } = applied(await device.notes.create({ body: '# Hello\nworld' }, wait))
  expect(rev).toBe(1)
  const note = value(await device.notes.read(id, plain))
  expect(note).toMatchObject({ body: '# Hello\nworld', draft: null, pending: 0 })
  expect(note.summary).toMatchObject({ title: 'Hello', titleDerived: true, preview: 'world' })
  expect(note.summary.durability).toEqual({ state: 'saved', holders: 1, members: 1 })
  const status = await device.status()
  expect(status.device.role).toBe('leader')
  expect(status.sentence).toBe('All notes are saved on this device.')
  expect(status.trouble).toBeNull()
})

test('all data is still there after a restart', async () => {
  const dir = await house.newDir()
  const first = await house.start('Laptop', dir)
  const { id } = applied(await first.notes.create({ title: 'Kept', body: 'one' }, wait))
  applied(await first.notes.putText(id, { body: 'one two', baseRev: 1 }, wait))
  applied(await first.notes.edit(id, { tags: ['b', 'a'], pinned: true }, wait))
  const before = await first.status()
  await house.stop(first)
  const second = await house.start('Other name', dir)
  const after = await second.status()
  expect(after.device).toMatchObject({ id: before.device.id, name: 'Laptop' })
  expect(second.peerAddress).toBe(first.peerAddress)
  const note = await until('it is applied again', async () => {
    const read = await second.notes.read(id, plain)
    return read.ok && read.value.summary.pinned ? read.value : null
  })
  expect(note).toMatchObject({ body: 'one two', pending: 0 })
  expect(note.summary).toMatchObject({ title: 'Kept', rev: 2, tags: ['a', 'b'], pinned: true })
  expect(applied(await second.notes.putText(id, { body: 'three', baseRev: null }, wait)).rev).toBe(
    3,
  )
})

test('a notice from the shell is shown until it is read, also after a restart', async () => {
  const dir = await house.newDir()
  const caution = 'The key lies open.'
  const noticed = async (device: Awaited<ReturnType<typeof house.start>>) => {
    const { details } = await device.status()
    return details.find(({ label }) => label === 'Notices')?.value
  }
  const first = await house.start('Laptop', dir, { caution })
  expect((await first.status()).caution).toBe(caution)
  await house.stop(first)
  const second = await house.start('Laptop', dir, { caution })
  expect((await second.status()).caution).toBe(caution)
  second.dismiss('caution')
  expect((await second.status()).caution).toBe(null)
  await house.stop(second)
  const third = await house.start('Laptop', dir, { caution })
  expect((await third.status()).caution).toBe(null)
  expect(await noticed(third)).toContain(caution)
})

test('opening a directory in use fails with an error that names it', async () => {
  const dir = await house.newDir()
  await house.start('Laptop', dir)
  const error = await house.start('Second', dir).catch((error: Error) => error.message)
  expect(error).toContain('in-use')
  expect(error).toContain(dir)
})

test('a write that changes nothing returns the current revision', async () => {
  const device = await house.start('Laptop')
  const { id } = applied(await device.notes.create({ body: 'same' }, wait))
  expect(applied(await device.notes.putText(id, { body: 'same', baseRev: 1 }, wait)).rev).toBe(1)
  expect(applied(await device.notes.edit(id, { pinned: false }, wait)).rev).toBe(1)
  expect((await device.status()).outbox.pending).toBe(0)
})

test('an edit of an older revision merges and never overwrites', async () => {
  const device = await house.start('Laptop')
  const { id } = applied(await device.notes.create({ body: 'apples\nmilk\n' }, wait))
  applied(await device.notes.putText(id, { body: 'apples\nbread\nmilk\n', baseRev: 1 }, wait))
  applied(
    await notesOn(device).changeText(id, { baseRev: 1, changes: [12, [0, 'eggs', '']] }, wait),
  )
  applied(await device.notes.putText(id, { body: 'pears\nmilk\n', baseRev: 1 }, wait))
  const { body } = value(await device.notes.read(id, plain))
  expect(body).toBe('pears\nbread\nmilk\neggs\n')
})

test('an invalid write is rejected with a reason and changes nothing', async () => {
  const device = await house.start('Laptop')
  const { id } = applied(await device.notes.create({ body: 'four' }, wait))
  const kind = async (pending: Promise<Parameters<typeof errorOf>[0]>) =>
    (errorOf(await pending) as { kind: string }).kind
  const change = (changes: never[] | (number | [number, ...string[]])[], baseRev = 1) =>
    notesOn(device).changeText(id, { baseRev, changes }, wait)
  expect(await kind(change([3]))).toBe('does-not-fit')
  expect(await kind(change([9, [0, 'x']]))).toBe('does-not-fit')
  expect(await kind(change([4, [0, 'x']], 2))).toBe('does-not-fit')
  expect(await kind(change([4, [0, '\ud800']]))).toBe('does-not-fit')
  const long = 'x'.repeat(8 * 1024 * 1024 + 1)
  expect(await kind(device.notes.putText(id, { body: long, baseRev: null }, wait))).toBe(
    'too-large',
  )
  expect(await kind(device.notes.create({ body: long }, wait))).toBe('too-large')
  expect(await kind(device.notes.create({ title: ' ', body: '' }, wait))).toBe('does-not-fit')
  expect(await kind(device.notes.putText('0'.repeat(32), { body: '', baseRev: null }, wait))).toBe(
    'not-found',
  )
  const { summary, body } = value(await device.notes.read(id, plain))
  expect([summary.rev, body]).toEqual([1, 'four'])
})

test('a note with only an edit date gets a creation date no later than that', async () => {
  const device = await house.start('Laptop')
  const updatedAt = '2001-02-03T04:05:06.000Z'
  const { id } = applied(await device.notes.create({ body: 'old', updatedAt }, wait))
  const { summary } = value(await device.notes.read(id, plain))
  expect(summary).toMatchObject({ createdAt: updatedAt, updatedAt })
})

test('a note is trashed, restored and purged', async () => {
  const device = await house.start('Laptop')
  const { id } = applied(await device.notes.create({ body: 'gone soon' }, wait))
  const all = { query: null, tag: null, limit: 10, cursor: null }
  applied(await notesOn(device).trash(id, wait))
  expect(value(await device.notes.list({ ...all, trashed: null })).notes).toEqual([])
  expect(value(await device.notes.list({ ...all, trashed: true })).notes).toHaveLength(1)
  applied(await notesOn(device).restore(id, wait))
  expect(value(await device.notes.list({ ...all, trashed: null })).notes).toHaveLength(1)
  applied(await notesOn(device).purge(id, wait))
  expect(errorOf(await device.notes.read(id, plain))).toMatchObject({ kind: 'not-found' })
  expect(errorOf(await notesOn(device).restore(id, wait))).toMatchObject({ kind: 'not-found' })
})

test('a note of 8 MiB is committed in parts', async () => {
  const device = await house.start('Laptop')
  const body = `${'line of text\n'.repeat(600_000)}`
  const { id } = applied(await device.notes.create({ body }, wait))
  expect(value(await device.notes.read(id, plain)).body).toBe(body)
})

test('paging through a list neither repeats nor skips notes', async () => {
  const device = await house.start('Laptop')
  const ids: string[] = []
  for (let n = 0; n < 7; n += 1) {
    ids.push(applied(await device.notes.create({ body: `note ${n}`, tags: ['t'] }, wait)).id)
  }
  const seen: string[] = []
  let cursor: string | null = null
  do {
    const request: ListNotes = { query: 'NOTE', tag: 't', trashed: null, limit: 3, cursor }
    const page: NotePage = value(await device.notes.list(request))
    seen.push(...page.notes.map(({ id }) => id))
    cursor = page.cursor
  } while (cursor !== null)
  expect([...seen].sort()).toEqual([...ids].sort())
  expect(seen).toHaveLength(7)
  const bad = { query: null, tag: null, trashed: null, limit: 3, cursor: 'bm90IG91cnM' }
  expect(errorOf(await device.notes.list(bad))).toMatchObject({ kind: 'malformed' })
})
