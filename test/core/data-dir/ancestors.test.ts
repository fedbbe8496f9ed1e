import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readCompletedParent } from '../../../src-main/core/data-dir/former-groups.ts'
import { foundFrom } from '../../../src-main/core/data-dir/founding.ts'
import { ancestorsOf, parentFile, readParent } from '../../../src-main/core/data-dir/parent-file.ts'
import { newState } from '../../../src-main/logic/replicated/state.ts'
import { createIdentity, soloIdentity } from '../../../src-main/network/identity/identity.ts'
import { invitedAncestorsMax } from '../../../src-main/network/identity/pairing.ts'
import { decodePairing, encodePairing } from '../../../src-main/network/identity/pairing-message.ts'
import { fileVault } from '../../../src-main/network/identity/vault.ts'
import { diskUnder } from '../../../src-main/storage/disk/disk-under.ts'
import { replaceFile } from '../../../src-main/storage/disk/durable.ts'
import { member } from '../../network/transport/examples.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'

const at = '2026-03-01T09:30:00.000Z'
const [first, second, third] = ['a', 'b', 'c'].map((letter, number) => ({
  clusterId: letter.repeat(32),
  index: 10 * (number + 1),
}))
const fixtureOf = (version: number) =>
  readFileSync(new URL(`./parent-${version}.fixture`, import.meta.url), 'utf8')

const writeFirstVersion = (disk, parent) =>
  replaceFile(disk, parentFile.path, Buffer.from(JSON.stringify({ version: 1, ...parent, at })))

/** As 0.6.0 leaves it after three recoveries: each group names its parent. */
async function recoveredThrice(): Promise<LyingDisk> {
  const disk = new LyingDisk()
  await disk.makeDir('identity')
  await writeFirstVersion(disk, third)
  const archives = [[second, first], [third, second], [first]]
  for (const [number, [{ clusterId }, parent]] of archives.entries()) {
    await disk.makeDir(`old/${number}`)
    const archive = diskUnder(disk, `old/${number}`)
    const identity = { ...soloIdentity(seededRandom(number), 'Desk'), clusterId }
    await createIdentity(archive, fileVault, identity)
    if (parent !== undefined) await writeFirstVersion(archive, parent)
  }
  return disk
}

const stored = (disk: LyingDisk) => String(disk.files().get(parentFile.path))

test('a recovery stores the old group in front of its ancestors', async () => {
  const disk = new LyingDisk()
  const random = seededRandom(1)
  const identity = await createIdentity(disk, fileVault, soloIdentity(random, 'Desk'))
  const from = {
    clusterId: third.clusterId,
    state: newState(),
    committedIndex: third.index,
    logEnd: { index: third.index + 2, term: 1 },
  }
  const founding = { from, ancestors: [second, first], identity, name: 'Desk', addresses: [], at }
  await foundFrom(disk, { clock: new ManualClock(), random }, founding)
  expect(ancestorsOf(await readParent(disk))).toEqual([third, second, first])
})

test('a start fills in the ancestors from old/, and stores them as version 3', async () => {
  const disk = await recoveredThrice()
  expect(JSON.parse(stored(disk))).toEqual({ version: 1, ...third, at })
  expect(ancestorsOf(await readCompletedParent(disk))).toEqual([third, second, first])
  expect(stored(disk)).toBe(fixtureOf(3))
  await disk.remove(`old/0/${parentFile.path}`)
  expect(ancestorsOf(await readCompletedParent(disk))).toEqual([third, second, first])
})

test.each([2, 3])('the fixture of version %i opens', async (version) => {
  const disk = await recoveredThrice()
  await replaceFile(disk, parentFile.path, Buffer.from(fixtureOf(version)))
  expect(ancestorsOf(await readParent(disk))).toEqual([third, second, first])
})

test('a start on a full disk knows the ancestors, though it cannot store them', async () => {
  const disk = await recoveredThrice()
  disk.fault = ({ verb }) => (verb === 'write' ? { kind: 'fail', failure: 'full' } : null)
  expect(ancestorsOf(await readCompletedParent(disk))).toEqual([third, second, first])
  expect(JSON.parse(stored(disk)).version).toBe(1)
})

test('an invitation carries `invitedAncestorsMax` ancestors, and is valid without a longer list', () => {
  const received = (count: number) => {
    const ancestors = Array.from({ length: count }, () => first)
    const group = { clusterId: third.clusterId, members: [member('1')] }
    const invitation = { ...group, id: '7', bring: true, ancestors }
    return decodePairing(encodePairing({ kind: 'invitation', invitation })).invitation
  }
  expect(received(invitedAncestorsMax).ancestors).toHaveLength(invitedAncestorsMax)
  expect(received(invitedAncestorsMax + 1)).toMatchObject({ id: '7', ancestors: undefined })
})
