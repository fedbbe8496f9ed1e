/** Note history on real devices: stored where it was made, and fetched where a snapshot left it out. */

import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { snapshotBytes } from '../../../src-main/consensus/replica/snapshots.ts'
import type { HistoryPage } from '../../../src-shared/ipc/history.ts'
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
import { scaled } from '../../support/volume.ts'
import { importLoose } from '../import/loose-files.ts'

let household = new Household()

afterEach(async () => {
  await household.close()
  household = new Household()
})

const page = { limit: 100, cursor: null }

test('versions are listed, read and restored, and an unknown version is rejected', async () => {
  const device = await household.start('Laptop')
  const { id } = applied(await device.notes.create({ body: 'one' }, wait))
  await device.notes.putText(id, { body: 'one two', baseRev: null }, wait)
  await device.notes.edit(id, { title: 'Numbers' }, wait)
  const { versions, isComplete } = value(await versionsOf(device).list(id, page))
  expect(versions.map(({ rev, deviceId }) => [rev, deviceId])).toEqual([
    [2, device.id],
    [1, device.id],
  ])
  expect(isComplete).toBe(true)
  expect(value(await versionsOf(device).read(id, 1))).toMatchObject({ rev: 1, text: 'one' })
  expect(applied(await versionsOf(device).revert(id, 1, wait)).rev).toBe(3)
  expect(await textOf(device, id)).toBe('one')
  expect(errorOf(await versionsOf(device).read(id, 4)).kind).toBe('not-found')
  expect(errorOf(await versionsOf(device).revert(id, 0, wait)).kind).toBe('not-found')
  expect(errorOf(await versionsOf(device).list('a'.repeat(32), page)).kind).toBe('not-found')
  expect(
    errorOf(await versionsOf(device).resolve(id, { review: '2', as: 'both' }, wait)).kind,
  ).toBe('not-now')
  expect(value(await versionsOf(device).reviews(id))).toEqual([])
})

test('an uncommitted note has an empty history and is not reported as unknown', async () => {
  const laptop = await household.start('Laptop')
  const desktop = await household.start('Desktop')
  await household.pair(laptop, desktop)
  await household.settled([laptop, desktop])
  await household.stop(desktop)
  const { id } = value(await laptop.notes.create({ body: 'alone' }, { ms: 0 }))
  expect(value(await versionsOf(laptop).list(id, page))).toMatchObject({
    versions: [],
    isComplete: true,
  })
})

test('history survives a restart and is deleted when its note is purged', async () => {
  const dir = await household.newDir()
  const device = await household.start('Laptop', dir)
  const { id } = applied(await device.notes.create({ body: 'one' }, wait))
  for (let n = 0; n < 70; n++)
    await device.notes.putText(id, { body: `one ${n}`, baseRev: null }, wait)
  await household.stop(device)
  const again = await household.start('Laptop', dir)
  expect(value(await versionsOf(again).list(id, page)).versions).toHaveLength(71)
  expect(value(await versionsOf(again).read(id, 2)).text).toBe('one 0')
  const file = join(dir, 'history', `${id}.hist`)
  expect(existsSync(file)).toBe(true)
  await notesOn(again).purge(id, wait)
  await until('the file is gone', () => !existsSync(file))
})

test('a device that receives a snapshot fetches the notes’ history automatically', async () => {
  const laptop = await household.start('Laptop')
  const { id } = applied(await laptop.notes.create({ body: 'one' }, wait))
  for (let n = 0; n < 70; n++)
    await laptop.notes.putText(id, { body: `one ${n}`, baseRev: null }, wait)
  // So much that the log is cut and a snapshot stands for it.
  for (let n = 0; n < 3; n++) await laptop.notes.create({ body: `${n}`.repeat(6 * 2 ** 20) }, wait)
  const dir = await household.newDir()
  const joiner = await household.start('Desktop', dir)
  await household.pair(laptop, joiner)
  await until('the note is there', async () => (await textOf(joiner, id)) === 'one 69')
  await until('its past is on the disk', () => existsSync(join(dir, 'history', `${id}.hist`)))
  const here = value(await versionsOf(joiner).list(id, page))
  const there = value(await versionsOf(laptop).list(id, page))
  expect(here).toEqual<HistoryPage>(there)
  expect(value(await versionsOf(joiner).read(id, 3)).text).toBe('one 1')
})

test('an import keeps its first versions when the app is closed right after it', async () => {
  const dir = await household.newDir()
  const device = await household.start('Laptop', dir)
  const count = scaled(3_000)
  const bytes = Buffer.from('x'.repeat((1.2 * snapshotBytes) / count))
  const files = Array.from({ length: count }, (_, n) => ({ path: `${n}.md`, bytes }))
  value(await importLoose(device, '', files))
  await household.stop(device)
  const again = await household.start('Laptop', dir)
  const [note] = await again.notes.all()
  value(await versionsOf(again).list(note?.id ?? '', page)) // waits for what is being written
  const written = readdirSync(join(dir, 'history')).filter((name) => name.endsWith('.hist'))
  expect(written.length).toBe(count)
})
