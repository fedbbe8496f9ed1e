/** Every reader of notes sees carried edits, also for a note that exists only as another device's parcels. */
import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { afterEach, expect, onTestFinished, test } from 'vitest'
import { checkUp } from '../../src-main/app/doctor/inspect.ts'
import { salvageNotes } from '../../src-main/app/doctor/salvage.ts'
import { listTasks } from '../../src-main/features/tasks/tasks.ts'
import { NodeDisk } from '../../src-main/storage/host/node-disk.ts'
import { carriedPair, packed, route, saved, settledNotes } from './support/carried.ts'
import { Household, until, value, wait } from './support/devices.ts'
import { linksOn, run } from './support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

test('list, search, tasks, links, an export and the mirror show carried edits, and later edits appear once', async () => {
  const { desktop, ofLaptop, list, fresh } = await carriedPair(house)
  const page = { query: '', tag: 'maps', limit: 9, cursor: null }
  expect(value(await desktop.notes.list(page)).notes).toMatchObject([{ id: fresh, title: 'Route' }])
  for (const [query, id] of [
    ['ferry', fresh],
    ['stove', list],
  ]) {
    expect((await desktop.notes.search({ query, limit: 9 })).hits).toMatchObject([{ id }])
  }
  const { tasks } = await listTasks(await desktop.member(), { by: 'note', limit: 9 })
  expect(tasks).toMatchObject([{ noteId: fresh }])
  expect(JSON.stringify(await linksOn(desktop).of(list))).toContain(fresh)
  const other = await house.start('Other')
  const zip = Readable.from(desktop.transfer.exportZip())
  value(await (await other.transfer.importing()).upload(zip, { source: '', isConfirmed: false }))
  const exported = (await settledNotes(other)).map(([text]) => text).join()
  for (const text of [packed, route]) expect(exported).toContain(text)

  const folder = await house.newDir()
  expect((await run(desktop, 'PUT /v1/mirror', { folder })).mirror).toMatchObject({ folder })
  const file = join(folder, 'Route.md')
  const mirrored = await until('the file', () => readFile(file, 'utf8').catch(() => null))
  expect(mirrored).toContain(route)
  await writeFile(file, `${mirrored}Camp\n`)
  await until(
    'the edit',
    async () => (await desktop.notes.search({ query: 'Camp tag:maps', limit: 9 })).total === 1,
  )
  value(await linksOn(desktop).rename(list, 'Gear'))
  const laptop = await ofLaptop.start()
  await settledNotes(desktop)
  const repaired = [`${route.replace('Packing', 'Gear')}Camp\n`, ['maps'], 0]
  await expect.poll(() => settledNotes(laptop), { timeout: wait.ms }).toContainEqual(repaired)
  expect(await laptop.notes.all()).toHaveLength(2)
})

test('the status dates the oldest edit that no other device holds, and not a carried one', async () => {
  const { desktop, fresh } = await carriedPair(house)
  const since = async () => (await desktop.status()).steady.onlyHereSince
  expect(await since()).toBeUndefined()
  const before = new Date().toISOString()
  value(await desktop.notes.putText(fresh, { body: `${route}Camp\n`, baseRev: null }, saved))
  const first = await until('the date', since)
  expect(first >= before).toBe(true)
  value(await desktop.notes.create({ body: 'Later' }, saved))
  expect(await since()).toBe(first)
})

test('the doctor counts carried edits and reports their loss, and a salvage exports them', async () => {
  const { desktop, ofDesktop, fresh } = await carriedPair(house)
  value(await desktop.notes.putText(fresh, { body: `${route}Camp\n`, baseRev: null }, saved))
  // One of the carried commands is the pin of a link.
  expect((await desktop.status()).outbox).toMatchObject({ pending: 6, carried: 5 })
  await house.stop(desktop)
  const disk = new NodeDisk(ofDesktop.dir)
  onTestFinished(() => disk.close())
  const examined = async () => JSON.stringify(await checkUp(disk))
  expect(await examined()).toContain('Not synced yet: 6 edits in 2 notes.')
  const { notes } = await salvageNotes(disk)
  expect(notes.map(({ body }) => body).sort()).toEqual([packed, `${route}Camp\n`])
  await rm(join(ofDesktop.dir, 'outbox'), { recursive: true })
  expect(await examined()).toMatch(/"damaged".*6 /)
})
