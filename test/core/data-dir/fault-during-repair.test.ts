/** A start repairs the effects of a fault. A second fault during or after that repair must do no harm either. */
import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import { settleLayout, takeOver } from '../../../src-main/core/data-dir/layout.ts'
import { removeStaleFiles } from '../../../src-main/core/data-dir/stale-files.ts'
import { Contents } from '../../../src-main/storage/contents/contents.ts'
import { replaceFile } from '../../../src-main/storage/disk/durable.ts'
import { withRoom } from '../../../src-main/storage/wal/reserve.ts'
import { entries, open, opened } from '../../storage/wal/support/opening.ts'
import { LyingDisk, luck } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange } from '../../support/volume.ts'

type Call = Parameters<LyingDisk['fault']>[0]

const ignore = () => undefined
const settings = Buffer.from('{"name":"Laptop"}')
const writeSettings = (disk: LyingDisk) => replaceFile(disk, 'settings.json', settings)

function cutAt(disk: LyingDisk, isIt: (call: Call) => boolean): void {
  disk.fault = (call) => (isIt(call) ? { kind: 'cut' } : null)
}

function cutAfterRename(disk: LyingDisk): void {
  let isRenamed = false
  cutAt(disk, ({ verb }) => {
    const isOver = isRenamed
    isRenamed ||= verb === 'rename'
    return isOver
  })
}

/** Of all that was not synced, only the last change survives: a file's name without its bytes. */
function withNameAlone(disk: LyingDisk): LyingDisk {
  return disk.crash((at) => at === disk.pending - 1)
}

function everyCrash(disk: LyingDisk): LyingDisk[] {
  const length = 2 ** Math.min(disk.pending, 8)
  return Array.from({ length }, (_, survivorMask) =>
    disk.crash((at) => ((survivorMask >> at) & 1) === 1),
  )
}

function filled(disk: LyingDisk): LyingDisk {
  const copy = disk.copy()
  copy.capacity = [...disk.files().values()].reduce((sum, { length }) => sum + length, 0)
  return copy
}

test('half-written settings removed by a start do not later replace new ones', async () => {
  const first = new LyingDisk()
  await writeSettings(first)
  cutAt(first, ({ verb }) => verb === 'sync')
  await writeSettings(first).catch(ignore)
  const disk = withNameAlone(first)
  await removeStaleFiles(disk)
  cutAfterRename(disk)
  await writeSettings(disk).catch(ignore)
  for (const after of everyCrash(disk)) expect(after.files().get('settings.json')).toEqual(settings)
})

test('a half-made log segment removed by a start does not later replace a new one', async () => {
  const first = new LyingDisk()
  const small = { segmentBytesMax: 200 }
  const { journal } = await opened(first, small)
  await journal.save(null, entries(1, 5))
  cutAt(first, ({ verb, name }) => verb === 'sync' && name.endsWith('.tmp'))
  await journal.save(null, entries(6, 6)).catch(ignore)
  const disk = withNameAlone(first)
  const again = await opened(disk, small)
  cutAfterRename(disk)
  await again.journal.save(null, entries(6, 6)).catch(ignore)
  for (const after of everyCrash(disk)) {
    expect((await opened(after)).recovered.entries).toEqual(entries(1, 5))
  }
})

test('a copy of the mark that a killed process had not synced is not torn together with the other', async () => {
  const disk = new LyingDisk(64)
  const isMarkSync = ({ verb, name }: Call) => verb === 'sync' && name === 'wal/mark'
  const { journal } = await opened(disk)
  await journal.save(null, entries(1, 3))
  await new Promise<void>((killed) => {
    let syncs = 0
    disk.fault = (call) => (isMarkSync(call) && ++syncs === 2 ? new Promise(() => killed()) : null)
    void journal.close()
  })
  disk.fault = () => null
  const again = await opened(disk)
  await again.journal.save(null, entries(4, 4))
  cutAt(disk, isMarkSync)
  await again.journal.close().catch(ignore)
  for (const seed of seedRange(50))
    await expect(
      opened(disk.crash(luck(seededRandom(seed)))),
      `seed ${seed}`,
    ).resolves.toBeDefined()
})

test('on a full disk a half-made reserve file is freed for the next start', async () => {
  const roomy = new LyingDisk()
  await writeSettings(roomy)
  await (await opened(roomy)).journal.close()
  const full = filled(roomy)
  await withRoom(full, () => writeSettings(full))
  cutAt(full, ({ verb, name }) => verb === 'sync' && name === 'wal/reserve.tmp')
  await open(full)
  const disk = filled(full)
  await expect(withRoom(disk, () => writeSettings(disk))).resolves.toBeUndefined()
})

test('an interrupted erase is finished on a full disk', async () => {
  const roomy = new LyingDisk()
  await opened(roomy)
  await roomy.makeDir('joining/wal')
  await replaceFile(roomy, 'joining/wal/reserve', new Uint8Array(4_096))
  cutAt(roomy, ({ verb }) => verb === 'makeDir')
  await takeOver(roomy, 'former', true).catch(ignore)
  const disk = filled(roomy)
  await settleLayout(disk)
  expect([...disk.files().keys()]).toEqual([])
})

test('a fetch resumed after a failed fsync is intact after a power cut', async () => {
  const disk = new LyingDisk()
  const bytes = Buffer.alloc(2_000, 7)
  const hash = createHash('sha256').update(bytes).digest('hex')
  const arriving = () => new Contents({ disk, warn: ignore }).receive(hash, bytes.length)
  const first = await arriving()
  await first?.append(bytes)
  disk.fault = ({ verb }) => (verb === 'sync' ? { kind: 'fail', failure: 'broken' } : null)
  await first?.finish().catch(ignore)
  disk.fault = () => null
  await (await arriving())?.finish()
  expect(
    disk
      .crash(() => true)
      .files()
      .get(`files/${hash}`),
  ).toEqual(bytes)
})
