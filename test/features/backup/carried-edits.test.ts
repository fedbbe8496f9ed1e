import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterEach, expect, test } from 'vitest'
import { readFront } from '../../../src-main/features/backup/manifest.ts'
import { carriedNotes, carriedPair, route, settledNotes } from '../../app/support/carried.ts'
import { Household, textOf, value, wait } from '../../app/support/devices.ts'
import { backupsOn } from '../../app/support/operations.ts'
import { unpack } from '../upgrade/fixture.ts'
import { carriedFixtureFile } from './support.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

test('a restored device has the carried edits, and their author does not commit them again', async () => {
  const { desktop, ofLaptop, fresh } = await carriedPair(house)
  const disk = await house.newDir()
  const { path, notes } = value(await backupsOn(desktop).create(disk))
  expect([notes, (await readFront(path)).version]).toEqual([2, 4])
  await house.stop(desktop)
  const restored = await house.start('New', undefined, { restoreFrom: path })
  expect(await settledNotes(restored)).toEqual(carriedNotes)
  const laptop = await ofLaptop.start()
  await house.pair(restored, laptop, true)
  expect(await settledNotes(laptop)).toEqual(carriedNotes)

  const without = value(await backupsOn(restored).create(disk))
  expect((await readFront(without.path)).version).toBe(4)
  const other = await house.start('Other')
  value(await other.backup.restore(path, [fresh], { wait }))
  expect(await textOf(other, fresh)).toBe(route)
})

test('the fixture of version 3 restores', async () => {
  const { files, path } = JSON.parse(String(gunzipSync(readFileSync(carriedFixtureFile))))
  const restoreFrom = join(unpack({ files }, await house.newDir()), path)
  expect(await settledNotes(await house.start('New', undefined, { restoreFrom }))).toEqual(
    carriedNotes,
  )
})
