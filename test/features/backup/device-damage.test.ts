/** Damage on the device loses only the damaged item, and never fails the backup. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { makeBackup } from '../../../src-main/features/backup/make-backup.ts'
import { withBackup } from '../../../src-main/features/backup/read.ts'
import { verifyBackup } from '../../../src-main/features/backup/trial.ts'
import { freeze } from '../../../src-main/logic/replicated/state.ts'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import { systemRandom } from '../../../src-main/storage/host/system-random.ts'
import { applied, errorOf, Household, textOf, value, wait } from '../../app/support/devices.ts'
import { at, EvictionBench } from '../../app/support/eviction.ts'
import { backupsOn, versionsOf } from '../../app/support/operations.ts'
import { noteId } from '../../storage/store/examples.ts'
import { cheap, filesIn, fill, passphrase, soup } from './support.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const flipped = (bytes: Uint8Array) =>
  bytes.map((byte, n) => (n === bytes.length >> 1 ? ~byte : byte))

test('damaged note and history files do not stop a backup', async () => {
  const dir = await house.newDir()
  const first = await house.start('Laptop', dir)
  const id = await fill(first)
  const sound = applied(await first.notes.create({ body: 'Beans' }, wait)).id
  applied(await first.notes.appendText(sound, 'and rice', wait))
  await house.stop(first)
  const files = filesIn(dir).filter((file) => file.includes(id))
  expect(files).toHaveLength(2)
  for (const file of files) writeFileSync(file, flipped(readFileSync(file)))
  const device = await house.start('Laptop', dir)
  const made = value(await backupsOn(device).create(await house.newDir()))
  expect(made).toMatchObject({ verified: true, notes: 2, missingNotes: 0 })
  const restored = await house.start('New', undefined, { restoreFrom: made.path })
  expect(await textOf(restored, id)).toBe(soup)
  expect(value(await versionsOf(restored).read(sound, 1)).text).toBe('Beans')
})

test('a text that no file has any more, and an attachment on a bad sector, are left out and counted', async () => {
  const bench = await EvictionBench.begin()
  const metadata = { title: null, tags: [], fields: {}, origin: null, client: '7', seq: 1, at }
  for (const [number, body] of ['Lost', 'Kept'].entries())
    await bench.run({ kind: 'note.create', noteId: noteId(number), body, ...metadata })
  await bench.settle()
  for (const name of bench.disk.files().keys())
    if (name.startsWith('snap/') || name.includes(noteId(0))) bench.disk.tamper(name, null)
  const input = {
    clusterId: 'a'.repeat(32),
    index: 2,
    term: 1,
    notes: 2,
    trashed: 0,
    state: freeze(bench.machine.state),
    pending: [],
    pendingFiles: [],
    fileChanges: [],
    files: [{ source: '', path: 'scan.png', hash: 'b'.repeat(64), size: 9, type: 'image/png' }],
    whole: (note) => bench.texts.wholeIfReadable(note),
    histories: async (ids) => ids.map(() => []),
    content: async () =>
      (async function* () {
        yield Buffer.from('scan')
        throw new DiskFailed('broken', 'scan', 'EIO')
      })(),
  }
  const { signal } = new AbortController()
  const scratch = join(await house.newDir(), 'trial')
  const path = await makeBackup(
    await house.newDir(),
    input,
    { createdAt: at, device: 'Laptop', isScheduled: false, keys: null, signal },
    (partial) =>
      verifyBackup(partial, {}, { clock: systemClock, random: systemRandom, scratch, signal }),
    { clock: systemClock, signal, platform: process.platform },
  )
  await withBackup(path, {}, async (backup) => {
    expect(backup.manifest).toMatchObject({ missingNotes: 1, missingFiles: 1 })
    expect((await backup.note(noteId(1)))?.body).toBe('Kept')
  })
  expect(bench.failures).toEqual([])
})

test.each([undefined, passphrase])(
  'Verify names a damaged attachment by its name',
  async (secret) => {
    const device = await house.start('Laptop', undefined, cheap)
    await fill(device)
    const { path } = value(await backupsOn(device).create(await house.newDir(), secret))
    const [stored] = filesIn(join(path, '../files'))
    writeFileSync(stored, flipped(readFileSync(stored)))
    expect(errorOf(await backupsOn(device).verify(path)).message).toBe(
      'The backup is damaged: the attachment “pond.png” is missing or doesn’t match its checksum.',
    )
  },
)
