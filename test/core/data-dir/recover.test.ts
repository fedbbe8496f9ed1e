import { access, readdir } from 'node:fs/promises'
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
import { membersOn, notesOn, versionsOf } from '../../app/support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

/** Three devices in known directories; the first one is given back running, after the others were stopped. */
async function bereft() {
  const dirs = [await house.newDir(), await house.newDir(), await house.newDir()] as const
  const a = await house.start('A', dirs[0])
  const b = await house.start('B', dirs[1])
  await house.pair(a, b)
  await house.settled([a, b])
  const c = await house.start('C', dirs[2])
  await house.pair(a, c)
  await house.settled([a, b, c])
  const { id } = applied(
    await b.notes.create({ title: 'T', body: 'one\ntwo\n', tags: ['x'] }, wait),
  )
  applied(await b.notes.putText(id, { body: 'one\ntwo\nthree\n', baseRev: 1 }, wait))
  const { id: trashed } = applied(await c.notes.create({ body: 'thrown away' }, wait))
  applied(await notesOn(c).trash(trashed, wait))
  await until('A has it all', async () => {
    const read = await a.notes.read(trashed, { linearizable: false })
    return (await textOf(a, id)) === 'one\ntwo\nthree\n' && read.ok && read.value.summary.trashed
  })
  await house.stop(b)
  await house.stop(c)
  await until('nobody leads', async () => (await a.status()).cluster.leaderId === null)
  return { a, dirs, id, trashed }
}

const isAlone = (device: Device) =>
  until('it is a group of one', async () => {
    const { members, cluster } = await device.status()
    const present = members.filter(({ removed }) => !removed)
    return present.length === 1 && cluster.leaderId === device.id
  })

test('with two of three lost, the third founds a new group with all notes and its unsent edits', async () => {
  const { a, dirs, id, trashed } = await bereft()
  const before = await a.status()
  const rev = value(await a.notes.read(id, { linearizable: false })).summary.rev
  value(await a.notes.putText(id, { body: 'one\ntwo\nthree\nfour\n', baseRev: null }, { ms: 0 }))
  value(await a.notes.edit(id, { title: 'Given', tags: ['x', 'y'] }, { ms: 0 }))
  const fresh = value(await a.notes.create({ body: 'only here' }, { ms: 0 }))
  const opened = value(await a.windows.open(id, 'w'))

  const would = await a.group.recovering()
  expect(would).toMatchObject({ allowed: true, confirm: 'A' })
  expect(would.lines.slice(0, 2)).toEqual([
    'Nothing is known to be missing on this device.',
    'This device starts a new group with all its notes, without B and C.',
  ])
  expect(errorOf(await a.group.recover('a'))).toMatchObject({ kind: 'malformed' })
  expect((await a.status()).cluster.id).toBe(before.cluster.id)

  const { backup } = value(await a.group.recover(' A '))
  expect((await readdir(backup)).sort()).toEqual(
    expect.arrayContaining(['identity', 'outbox', 'wal']),
  )
  await isAlone(a)
  const after = await a.status()
  expect(after.cluster.id).not.toBe(before.cluster.id)
  expect(after.device.id).not.toBe(before.device.id)
  await until('what was pending is agreed', async () => {
    const text = await textOf(a, id)
    return text === 'one\ntwo\nthree\nfour\n' && (await textOf(a, fresh.id)) === 'only here'
  })
  const note = value(await a.notes.read(id, { linearizable: true }))
  expect(note.summary).toMatchObject({ title: 'Given', tags: ['x', 'y'], rev: rev + 1 })
  const thrown = value(await a.notes.read(trashed, { linearizable: false }))
  expect(thrown.summary.trashed).toBe(true)
  const { versions, isComplete } = value(await versionsOf(a).list(id, { limit: 10, cursor: null }))
  expect(versions.map((version) => version.rev)).toEqual([3, 2, 1])
  expect(isComplete).toBe(true)
  expect(a.windows.pull(id, opened.version)?.steps).toEqual([])
  expect(after.cluster.appliedIndex).toBeGreaterThanOrEqual(before.cluster.appliedIndex)

  await house.stop(a)
  const again = await house.start('A', dirs[0])
  await isAlone(again)
  expect(await textOf(again, id)).toBe('one\ntwo\nthree\nfour\n')
  const parent = (await again.status()).details.find(({ label }) => label === 'Recovered from')
  expect(parent?.value).toContain(before.cluster.id)
})

test('a member of the old group is rejected, rejoins by code, and its unsent edits arrive', async () => {
  const { a, dirs, id } = await bereft()
  value(await a.group.recover('A'))
  await isAlone(a)
  applied(await a.notes.putText(id, { body: 'ONE\ntwo\nthree\n', baseRev: null }, wait))
  const b = await house.start('B', dirs[1])
  value(await b.notes.putText(id, { body: 'one\ntwo\nTHREE\n', baseRev: null }, { ms: 0 }))
  const local = value(await b.notes.create({ body: 'of B alone' }, { ms: 0 }))
  expect((await b.status()).cluster.leaderId).toBe(null)
  expect((await a.status()).members.filter(({ removed }) => !removed)).toHaveLength(1)
  const { detail } = value(await b.pairing.open())
  expect(detail).toContain('On a device of this group, this code only reconnects the two.')
  expect(detail).toContain('leaves its group with A and C')
  await house.pair(a, b, true)
  await house.settled([a, b])
  for (const device of [a, b]) {
    await until(
      'both edits are in it',
      async () => (await textOf(device, id)) === 'ONE\ntwo\nTHREE\n',
    )
    await until('and the new note', async () => (await textOf(device, local.id)) === 'of B alone')
  }
})

test('recovery is rejected while there is a majority, and in a group of one', async () => {
  const [a, b] = await house.group('A', 'B')
  if (a === undefined || b === undefined) throw new Error('two')
  expect((await a.group.recovering()).allowed).toBe(false)
  expect(errorOf(await a.group.recover('A'))).toMatchObject({ kind: 'not-now' })
  const alone = await house.start('Alone')
  await isAlone(alone)
  expect(errorOf(await alone.group.recover('Alone'))).toMatchObject({ kind: 'not-now' })
})

test('a removed device is erased when its name is typed: nothing of it stays, and it starts afresh', async () => {
  const dir = await house.newDir()
  const a = await house.start('A')
  const b = await house.start('B', dir)
  await house.pair(a, b)
  await house.settled([a, b])
  const { id } = applied(await a.notes.create({ body: 'to be wiped from B' }, wait))
  await until('B has it', async () => (await textOf(b, id)) === 'to be wiped from B')
  expect(errorOf(await b.group.erase('B'))).toMatchObject({ kind: 'not-now' })
  value(await membersOn(a).remove(b.id))
  await until('it knows', async () => (await b.status()).device.role === 'removed')
  const removed = b.id
  expect(errorOf(await b.group.erase('yes'))).toMatchObject({ kind: 'malformed' })
  expect(await textOf(b, id)).toBe('to be wiped from B')
  value(await b.group.erase('B'))
  await isAlone(b)
  expect(b.id).not.toBe(removed)
  expect(await b.notes.all()).toEqual([])
  await expect(readdir(`${dir}/old/${removed}/wal`)).resolves.toEqual([])
  await expect(access(`${dir}/old/${removed}/identity/identity.json`)).rejects.toThrow()
  await house.pair(a, b)
  await until('B has it again', async () => (await textOf(b, id)) === 'to be wiped from B')
})
