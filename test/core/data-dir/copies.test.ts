import { expect, test } from 'vitest'
import { type Copy, deleteCopy, findCopies } from '../../../src-main/core/data-dir/copies.ts'
import { formerGroups } from '../../../src-main/core/data-dir/former-groups.ts'
import { writeParent } from '../../../src-main/core/data-dir/parent-file.ts'
import { createIdentity, soloIdentity } from '../../../src-main/network/identity/identity.ts'
import { fileVault } from '../../../src-main/network/identity/vault.ts'
import { diskUnder } from '../../../src-main/storage/disk/disk-under.ts'
import { folderOf } from '../../../src-shared/basics/paths.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'

const hash = 'ab'.repeat(32)
const note = 'cd'.repeat(16)
const copied = {
  'old/17': ['identity/met.json', 'wal/mark', `notes/${note}.json`, 'notes/derived/1.seg'].map(
    (file) => `old/17/${file}`,
  ),
  'old/before-recovery-18': ['old/before-recovery-18/outbox/0000000001.log'],
  'old/before-upgrade': [`old/before-upgrade/history/${note}.hist`],
  'old/differing-at-*.zip': ['old/differing-at-12.zip', 'old/differing-at-40.zip'],
  'set-aside/*': ['set-aside/0000000001-0000000001-0000004096'],
  'notes/aside/*.json': [`notes/aside/${note}-1.json`],
  'history/aside/*': [`history/aside/${note}-11`, `history/aside/${note}-${note}`],
  'files/damaged/*': [`files/damaged/${hash}`],
  'outbox/*.log.damaged': ['outbox/0000000001.log.damaged'],
  'outbox/*.log.torn': ['outbox/0000000002.log.torn'],
  'inbox/unsaved-*.md': ['inbox/unsaved-2026-03-01T09-30-00-000Z-7.md'],
}
/** Live files beside the copies, and files of the user's. */
const others = [
  'outbox/0000000003.log',
  'outbox/0000000004.log.tmp',
  `inbox/${note}.md`,
  `notes/${note}.json`,
  `history/${note}.hist`,
  `files/${hash}`,
  'wal/mark',
  'old/thesis.zip',
  'old/Photos/beach.jpg',
  'old/17/read me.txt',
]

async function put(disk: LyingDisk, name: string): Promise<void> {
  await disk.makeDir(folderOf(name))
  await disk.write(name, 0, Buffer.from(`The PIN is 4711 in ${name}`))
}

async function filled(): Promise<LyingDisk> {
  const disk = new LyingDisk()
  for (const name of [...Object.values(copied).flat(), ...others]) await put(disk, name)
  const archive = diskUnder(disk, 'old/17')
  await createIdentity(archive, fileVault, soloIdentity(seededRandom(1), 'Desk'))
  await writeParent(archive, [{ clusterId: 'a'.repeat(32), index: 9 }], '2026-03-01T09:30:00.000Z')
  return disk.copy()
}

const namesOf = (copies: readonly Copy[]) =>
  copies.flatMap(({ files }) => files.map(({ name }) => name)).sort()

async function deleteAll(disk: LyingDisk, copies: readonly Copy[]): Promise<void> {
  for (const copy of copies) await deleteCopy(disk, copy, () => false)
}

test('each kind of copy is found, without live files, foreign ones, or those that name a former group', async () => {
  const copies = await findCopies(await filled())
  expect(copies.map(({ path }) => path)).toEqual(Object.keys(copied))
  expect(new Set(copies.map(({ kind }) => kind)).size).toBe(copies.length)
  expect(namesOf(copies)).toEqual(Object.values(copied).flat().sort())
})

test('a copy keeps its id until one of its files changes', async () => {
  const disk = await filled()
  const changed = async (change: () => Promise<unknown>) => {
    const before = new Set((await findCopies(disk)).map(({ id }) => id))
    await change()
    return (await findCopies(disk)).filter(({ id }) => !before.has(id)).map(({ path }) => path)
  }
  expect(await changed(() => put(disk, 'outbox/0000000005.log'))).toEqual([])
  expect(await changed(() => put(disk, 'set-aside/snapshot'))).toEqual(['set-aside/*'])
  expect(await changed(() => disk.truncate('old/17/wal/mark', 3))).toEqual(['old/17'])
})

test('a kill or a power cut at any step costs no other file, and the rest of the copy is listed again', async () => {
  const whole = await filled()
  const groups = await formerGroups(whole)
  expect(groups).toHaveLength(2)
  const isChosen = ({ kind }: Copy) => kind !== 'before-upgrade' && kind !== 'damaged-edits'
  const chosen = (await findCopies(whole)).filter(isChosen)
  const doomed = namesOf(chosen)
  const survivors = new Map([...whole.files()].filter(([name]) => !doomed.includes(name)))
  let steps = 0
  for (let isDone = false; !isDone; steps++) {
    const disk = whole.copy()
    disk.fault = ({ number }) => (number > steps ? { kind: 'cut' } : null)
    isDone = await deleteAll(disk, chosen).then(
      () => true,
      () => false,
    )
    const images = [disk.copy(), disk.crash(() => false), disk.crash((at) => at % 2 === 1)]
    for (const image of images) {
      const left = doomed.filter((name) => image.files().has(name))
      if (isDone) expect(left).toEqual([])
      const rest = (await findCopies(image)).filter(isChosen)
      expect(namesOf(rest)).toEqual(left)
      expect(await formerGroups(image)).toEqual(groups)
      await deleteAll(image, rest)
      expect(image.crash(() => false).files()).toEqual(survivors)
    }
  }
  expect(steps).toBeGreaterThan(doomed.length)
})

test('a full disk does not keep a copy from being deleted', async () => {
  const disk = await filled()
  disk.capacity = 0
  await deleteAll(disk, await findCopies(disk))
  expect(await findCopies(disk)).toEqual([])
})
