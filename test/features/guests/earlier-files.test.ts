/** The records of a phone and of its host, in each earlier version. */
import { expect, test } from 'vitest'
import { readGuest, writeGuest } from '../../../src-main/app/guest/guest-file.ts'
import { phonesFile } from '../../../src-main/features/guests/phones/phones-file.ts'
import { makeDurableDir } from '../../../src-main/storage/disk/durable.ts'
import { readJsonFile, writeJsonFile } from '../../../src-main/storage/disk/json-file.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

const id = '7411015423632293'
const hostId = '3855333542699691'
const phone = {
  id,
  name: 'Ann’s phone',
  tokenHash: '5e'.repeat(32),
  isRevoked: false,
  lastContact: '2026-05-01T12:00:25.374Z',
  brought: { [hostId]: { ['a'.repeat(32)]: 7 } },
}
const revoked = {
  ...phone,
  id: '8469008438315588',
  isRevoked: true,
  lastContact: null,
  brought: {},
}
const listener = { isOn: true, port: 8443, proxy: 'https://notes.example', host: '127.0.0.1' }

function fieldsOf(disk: LyingDisk, path: string): unknown {
  return JSON.parse(Buffer.from(disk.files().get(path)).toString())
}

test('guest.json of version 1 names its log by the host’s id, as the host does, and is written as version 2', async () => {
  const first = {
    id,
    hostId,
    clusterId: '1d6e600f412a049dd22cfa2e2a487eed',
    dir: 'group-b',
  } as const
  const disk = new LyingDisk()
  disk.tamper('guest.json', Buffer.from(JSON.stringify({ version: 1, ...first })))
  const migrated = { ...first, copy: hostId, mergedAt: null }
  expect(await readGuest(disk)).toEqual(ok(migrated))
  await writeGuest(disk, migrated)
  expect(fieldsOf(disk, 'guest.json')).toEqual({ version: 2, ...migrated })
})

test.each([
  [1, { listener, guests: [phone, revoked] }],
  [2, { listener, guests: [{ ...phone, reads: 5 }, revoked] }],
])(
  'phones.json of version %i opens whole, and is written as version 3',
  async (version, stored) => {
    const disk = new LyingDisk()
    await makeDurableDir(disk, 'phones')
    disk.tamper(phonesFile.path, Buffer.from(JSON.stringify({ version, ...stored })))
    // `served` must stay absent: an empty one would make each phone's log count as forked.
    expect(await readJsonFile(disk, phonesFile)).toEqual(ok(stored))
    await writeJsonFile(disk, phonesFile, stored)
    expect(fieldsOf(disk, phonesFile.path)).toEqual({ version: 3, ...stored })
  },
)
