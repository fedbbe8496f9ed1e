import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import {
  applied,
  errorOf,
  Household,
  textOf,
  until,
  value,
  wait,
} from '../../app/support/devices.ts'
import { FastClock } from '../../app/support/fast-clock.ts'
import { membersOn } from '../../app/support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const roleOf = async (seenBy: Device, id: string) =>
  (await seenBy.status()).members.find((member) => member.id === id && !member.removed)?.role

const leads = (device: Device, among: readonly Device[]) =>
  until('it leads, as all know', async () => {
    const all = await Promise.all(among.map((each) => each.status()))
    return all.every(({ cluster }) => cluster.leaderId === device.id)
  })

/** A, B and C vote, C sleeps, D joined meanwhile and is a copy. */
async function frozen() {
  const dirs = [await house.newDir(), await house.newDir()] as const
  const [a, b] = await house.group('A', 'B')
  if (a === undefined || b === undefined) throw new Error('two')
  const c = await house.start('C', dirs[0])
  await house.pair(a, c)
  await house.settled([a, b, c])
  const idOfC = c.id
  await house.stop(c)
  await until('C is known to be asleep', async () => {
    const member = (await a.status()).members.find(({ id }) => id === idOfC)
    return member?.online === false
  })
  const d = await house.start('D', dirs[1])
  await house.pair(a, d)
  const { id } = applied(await a.notes.create({ body: 'while C slept' }, wait))
  await until('D has it', async () => (await textOf(d, id)) === 'while C slept')
  return { a, b, d, idOfC, dirOfC: dirs[0], note: id }
}

test('C sleeps while D joins, wakes and learns of D; D becomes voter and leader; A dies, and C and D continue', async () => {
  const { a, b, d, dirOfC, note } = await frozen()
  // A fourth voter would need three of four: it stays a copy while three are enough.
  expect(await roleOf(a, d.id)).toBe('learner')
  const c = await house.start('C', dirOfC)
  await until('C knows D', async () => (await roleOf(c, d.id)) === 'learner')
  await until('C has what it missed', async () => (await textOf(c, note)) === 'while C slept')
  await until('C is known to have it', async () => {
    const seen = (await a.status()).members.find(({ id }) => id === c.id)
    return seen?.online === true && seen.matchIndex === (await a.status()).cluster.commitIndex
  })
  value(await membersOn(a).remove(b.id, d.id))
  expect(await roleOf(a, d.id)).toBe('voter')
  // On a busy machine a transfer may time out; the user is then told to try again.
  await until('D takes over', async () => (await membersOn(a).lead(d.id)).ok)
  await leads(d, [a, c, d])
  await house.stop(a)
  applied(await c.notes.putText(note, { body: 'C and D go on', baseRev: null }, wait))
  await until('D has it', async () => (await textOf(d, note)) === 'C and D go on')
})

test('C sleeps while D joins and never returns; once C is removed, D replaces it as a voter at once', async () => {
  const { a, b, d, idOfC } = await frozen()
  await until('D is known to be up to date', async () => {
    const { members, cluster } = await b.status()
    const member = members.find(({ id }) => id === d.id)
    return member?.online === true && member.matchIndex === cluster.commitIndex
  })
  value(await membersOn(b).remove(idOfC))
  expect(await roleOf(b, d.id)).toBe('voter')
  await house.settled([a, b, d])
  await house.stop(a)
  applied(await b.notes.create({ body: 'B and D go on' }, wait))
})

test('an offline learner cannot replace a voter, and the rejected request changes nothing', async () => {
  const { a, b, d } = await frozen()
  await house.stop(d)
  await until('D is known to be asleep', async () => {
    const member = (await a.status()).members.find(({ id }) => id === d.id)
    return member?.online === false
  })
  // C sleeps too, so B is needed; and with C removed D still is no help.
  expect(errorOf(await membersOn(a).remove(b.id, d.id))).toMatchObject({ kind: 'not-now' })
  const members = (await a.status()).members.filter(({ removed }) => !removed)
  expect(members).toHaveLength(4)
})

test('18 (etcd#15096, #19563): a learner that never connected is not promoted, and the voters survive a full restart', async () => {
  const dirs = [await house.newDir(), await house.newDir(), await house.newDir()] as const
  const a = await house.start('A', dirs[0])
  const b = await house.start('B', dirs[1])
  await house.pair(a, b)
  await house.settled([a, b])
  const c = await house.start('C', dirs[2])
  const idOfC = await house.pair(a, c)
  await house.settled([a, b, c])
  value(await membersOn(a).remove(idOfC))
  for (const device of [a, b, c]) await house.stop(device)
  const clock = new FastClock()
  const a2 = await house.start('A', dirs[0], { clock })
  const b2 = await house.start('B', dirs[1], { clock })
  await house.settled([a2, b2])
  const back = await house.start('C', dirs[2])
  await until('C knows', async () => (await back.status()).device.role === 'removed')
  const { code, address } = value(await back.pairing.open())
  const adding = a2.pairing.add({ ref: null, address, code: code ?? '', bring: true })
  await until('it is being added', async () => (await back.pairing.state()).state === 'joining')
  await house.stop(back)
  clock.hurry(5) // through the minute in which it may still come
  const added = await adding
  clock.hurry(1)
  // Added or not, by how far it got; a voter it must not be.
  const { members } = await a2.status()
  const known = members.filter(({ removed }) => !removed)
  expect(known.filter(({ role }) => role === 'voter')).toHaveLength(2)
  expect(known).toHaveLength(added.ok ? 3 : 2)
  applied(await a2.notes.create({ body: 'two are enough' }, wait))
})

test('23 (etcd FAQ, #21669): a device can be added with one of three offline, but not with one of two', async () => {
  const { a, b, d } = await frozen()
  expect(await roleOf(a, d.id)).toBe('learner')
  await house.stop(d)
  applied(await b.notes.create({ body: 'D away as well' }, wait))

  const [x, y] = await house.group('X', 'Y')
  if (x === undefined || y === undefined) throw new Error('two')
  await house.stop(y)
  await until('nobody leads', async () => (await x.status()).cluster.leaderId === null)
  const z = await house.start('Z')
  const { code, address } = value(await z.pairing.open())
  const request = { ref: null, address, code: code ?? '', bring: false }
  expect(errorOf(await x.pairing.add(request))).toMatchObject({ kind: 'not-now' })
  expect((await z.pairing.state()).state).toBe('waiting')
})

test('25: the last device cannot be removed, and removing one of two leaves a working group', async () => {
  const [a, b] = await house.group('A', 'B')
  if (a === undefined || b === undefined) throw new Error('two')
  value(await membersOn(b).remove(b.id))
  await until('A is alone', async () => (await a.status()).cluster.leaderId === a.id)
  applied(await a.notes.create({ body: 'alone' }, wait))
  expect(errorOf(await membersOn(a).remove(a.id))).toMatchObject({ kind: 'not-now' })
  expect((await membersOn(a).consequences(a.id)).allowed).toBe(false)
  applied(await a.notes.create({ body: 'still here' }, wait))
})

test('a removed device lists the edits that never reached the others', async () => {
  const dirs = [await house.newDir(), await house.newDir(), await house.newDir()] as const
  const a = await house.start('A', dirs[0])
  const b = await house.start('B', dirs[1])
  await house.pair(a, b)
  await house.settled([a, b])
  const c = await house.start('C', dirs[2])
  await house.pair(a, c)
  await house.settled([a, b, c])
  const { id } = applied(await c.notes.create({ title: 'Known', body: 'one' }, wait))
  await house.stop(a)
  await house.stop(b)
  await until('C is alone', async () => (await c.status()).cluster.leaderId === null)
  value(await c.notes.putText(id, { body: 'one, and more', baseRev: null }, { ms: 0 }))
  value(await c.notes.create({ title: 'Unknown', body: 'two' }, { ms: 0 }))
  const removed = c.id
  await house.stop(c)
  const a2 = await house.start('A', dirs[0])
  await house.start('B', dirs[1])
  await until('the two lead', async () => (await a2.status()).cluster.leaderId !== null)
  value(await membersOn(a2).remove(removed))
  const back = await house.start('C', dirs[2])
  await until('it knows', async () => (await back.status()).device.role === 'removed')
  const unsent = await membersOn(back).unsent()
  expect(unsent.map(({ title }) => title).sort()).toEqual(['Known', 'Unknown'])
  expect((await back.status()).sentence).toContain(
    '2 edits were never synced to your other devices.',
  )
  expect((await back.group.erasing()).lines.join(' ')).toContain('2 unsynced edits')
})
