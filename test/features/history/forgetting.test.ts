/** Deleting a note's older versions: on every device, including offline and new ones, but never the versions that a review needs. */

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import {
  applied,
  errorOf,
  Household,
  textOf,
  until,
  value,
  wait,
} from '../../app/support/devices.ts'
import { notesOn, versionsOf } from '../../app/support/operations.ts'

let household = new Household()

afterEach(async () => {
  await household.close()
  household = new Household()
})

const page = { limit: 100, cursor: null }

/** A note whose revision n says "secret n". */
async function written(device: Awaited<ReturnType<Household['start']>>, revs: number) {
  const { id } = applied(await device.notes.create({ body: 'secret 1' }, wait))
  for (let rev = 2; rev <= revs; rev++) {
    applied(await device.notes.putText(id, { body: `secret ${rev}`, baseRev: null }, wait))
  }
  return id
}

test('pruned versions are deleted on all devices and from disk, also after a restart', async () => {
  const dirs = [await household.newDir(), await household.newDir()] as const
  const laptop = await household.start('Laptop', dirs[0])
  const id = await written(laptop, 12)
  const desktop = await household.start('Desktop', dirs[1])
  await household.pair(laptop, desktop)
  const files = dirs.map((dir) => join(dir, 'history', `${id}.hist`))
  await until('both have its past', () => files.every((file) => existsSync(file)))
  expect(value(await versionsOf(desktop).list(id, page)).kept).toMatchObject({
    from: 1,
    policy: 'everything',
  })
  expect(applied(await versionsOf(desktop).forget(id, 9, wait)).rev).toBe(12)
  for (const device of [laptop, desktop]) {
    const history = await until('it is forgotten', async () => {
      const found = value(await versionsOf(device).list(id, page))
      return found.versions.length === 4 && found
    })
    expect(history).toMatchObject({ isComplete: true, kept: { from: 9, policy: 'since' } })
    expect(history.kept.at).toBe(history.versions.at(-1)?.at)
    expect(value(await versionsOf(device).read(id, 9)).text).toBe('secret 9')
    expect(errorOf(await versionsOf(device).read(id, 8)).kind).toBe('not-found')
    expect(errorOf(await versionsOf(device).revert(id, 8, wait)).kind).toBe('not-found')
    expect(await textOf(device, id)).toBe('secret 12')
  }
  await until('both files are cut', () =>
    files.every((file) => !readFileSync(file, 'utf8').includes('"create"')),
  )
  await household.stop(desktop)
  const again = await household.start('Desktop', dirs[1])
  expect(value(await versionsOf(again).list(id, page)).versions.map(({ rev }) => rev)).toEqual([
    12, 11, 10, 9,
  ])
  expect(applied(await versionsOf(again).revert(id, 9, wait)).rev).toBe(13)
})

test('a later joiner gets only the retained versions, and an offline device prunes on reconnecting', async () => {
  const dir = await household.newDir()
  const laptop = await household.start('Laptop')
  const id = await written(laptop, 12)
  const sleeper = await household.start('Desktop', dir)
  await household.pair(laptop, sleeper)
  await until('it has it', async () => (await textOf(sleeper, id)) === 'secret 12')
  await household.settled([laptop, sleeper])
  const file = join(dir, 'history', `${id}.hist`)
  await until('its past is there', () => existsSync(file))
  const third = await household.start('NAS')
  await household.pair(laptop, third)
  await household.settled([laptop, sleeper, third])
  await until(
    'all have said what they read',
    async () => (await versionsOf(laptop).forget(id, 1, wait)).ok,
  )
  await household.stop(sleeper)
  applied(await versionsOf(laptop).forget(id, 11, wait))
  const joiner = await household.start('Phone')
  await household.pair(laptop, joiner)
  const back = await household.start('Desktop', dir)
  for (const device of [third, joiner, back]) {
    await until('only what is kept', async () => {
      const { versions, isComplete } = value(await versionsOf(device).list(id, page))
      return isComplete && versions.length === 2
    })
    expect(value(await versionsOf(device).read(id, 11)).text).toBe('secret 11')
  }
})

test('pruning rejects an unknown version, is idempotent, and cannot be reversed', async () => {
  const device = await household.start('Laptop')
  const id = await written(device, 3)
  expect(errorOf(await versionsOf(device).forget(id, 0, wait)).kind).toBe('does-not-fit')
  expect(errorOf(await versionsOf(device).forget(id, 4, wait)).kind).toBe('does-not-fit')
  expect(errorOf(await versionsOf(device).forget('a'.repeat(32), 1, wait)).kind).toBe('not-found')
  const forget = async (before: number) => {
    const written = value(await versionsOf(device).forget(id, before, wait))
    return written.state === 'applied' ? written.index : 0
  }
  const first = await forget(1)
  expect(value(await versionsOf(device).list(id, page)).versions).toHaveLength(3)
  const index = await forget(3)
  expect(index).toBeGreaterThan(first)
  for (const before of [1, 2, 3]) expect(await forget(before)).toBe(index)
  expect(value(await versionsOf(device).list(id, page)).versions.map(({ rev }) => rev)).toEqual([3])
  await notesOn(device).trash(id, wait)
  expect(value(await versionsOf(device).list(id, page)).kept.from).toBe(3)
  await notesOn(device).restore(id, wait)
  applied(await device.notes.putText(id, { body: 'on it goes', baseRev: null }, wait))
  expect(value(await versionsOf(device).list(id, page)).versions).toHaveLength(2)
  applied(await notesOn(device).purge(id, wait))
  expect(errorOf(await versionsOf(device).forget(id, 1, wait)).kind).toBe('not-found')
})
