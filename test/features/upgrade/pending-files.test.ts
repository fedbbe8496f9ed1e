/** Pending changes to attachments of each kind, as 0.7.0 stored them. make-pending-files-fixture.ts has made them. */
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { gunzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { Household, until, value } from '../../app/support/devices.ts'
import { unpack } from './fixture.ts'

const fixture = JSON.parse(
  String(gunzipSync(readFileSync(join(import.meta.dirname, 'pending-files.json.gz')))),
)
const shown = fixture.shown.map(({ path, hash, trashed }) => ({ path, hash, trashed }))
const house = new Household()
afterAll(() => house.close())

/** With the hash of the bytes that each gives. */
async function filesOn(device) {
  const files = []
  for (const { path, size, isTrashed } of await device.files.list({ note: null, unused: null })) {
    const bytes = await buffer(value(await device.files.open(path)).stream(0, size))
    files.push({ path, hash: createHash('sha256').update(bytes).digest('hex'), trashed: isTrashed })
  }
  return files
}

test('they are shown as that release showed them, stay on disk unchanged, and commit after a recovery', async () => {
  const stored = Object.keys(fixture.files).filter((path) => path.startsWith('names/'))
  expect(new Set(stored.map((path) => path.replace(/\d+$/, 'N')))).toEqual(
    new Set(
      ['N', 'carried-N', 'replace-N', 'change-N', 'brought-trash.json'].map(
        (name) => `names/${name}`,
      ),
    ),
  )
  const dir = unpack(fixture, await house.newDir())
  const device = await house.start('Laptop', dir)
  expect(await filesOn(device)).toEqual(shown)
  for (const path of stored)
    expect(readFileSync(join(dir, path), 'base64')).toBe(fixture.files[path])

  value(await device.group.recover('Laptop'))
  const { attachments, proposer } = await device.member()
  await until(
    'all is committed',
    () => !attachments.pending.hasAny && proposer.sizes.commands === 0,
  )
  await until(
    'the queues are empty',
    () => !readdirSync(join(dir, 'names')).some((name) => /\d$/.test(name)),
  )
  const files = await filesOn(device)
  expect(files).toEqual(expect.arrayContaining(shown))
  const former = files.filter(({ path }) => !shown.some((each) => each.path === path))
  expect(former).toMatchObject(
    Array(2).fill({ path: expect.stringContaining('bill (replaced'), trashed: true }),
  )
})
