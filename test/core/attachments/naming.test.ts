import { expect, test } from 'vitest'
import { DataFiles } from '../../../src-main/core/attachments/data-notes/data-files.ts'
import { PendingChanges } from '../../../src-main/core/attachments/pending/pending-changes.ts'
import { ConditionWaiter } from '../../../src-main/logic/scheduling/condition-waiter.ts'
import { type FileRecord, fileKey, type NamedFile } from '../../../src-shared/files/file.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { quiet } from '../../support/replica-world.ts'
import { fileOf, World } from './carried/world.ts'

const soup: NamedFile = {
  source: '',
  path: 'soup.png',
  hash: 'a'.repeat(64),
  size: 3,
  type: 'image/png',
}

/** A device that can agree with nobody; the names are what others gave meanwhile. */
function alone(
  disk: LyingDisk,
  files = new Map<string, FileRecord>(),
  saved = { commit: 0 },
): PendingChanges {
  const clock = new ManualClock()
  const ports = {
    beforeNaming: async () => undefined,
    disk,
    clock,
    selfId: '1',
    log: quiet,
    conditions: new ConditionWaiter(clock),
    state: () => ({ files, members: new Map() }),
    applied: () => saved.commit,
    savedCommit: () => saved.commit,
    mayPropose: () => false,
    isClosed: () => false,
    changed: () => undefined,
    propose: () => {
      throw new Error('nobody leads')
    },
  }
  return new PendingChanges(ports, { dataFiles: DataFiles.from([]) })
}

test('an uncommitted file name is proposed again after a restart', async () => {
  const disk = new LyingDisk()
  await alone(disk).naming.assignAll([soup])
  const next = alone(disk.crash(() => false))
  await next.open()
  expect(next.naming.pending).toEqual([soup])
})

test('a committed name stays on disk until the local log records the commit', async () => {
  const disk = new LyingDisk()
  const files = new Map<string, FileRecord>()
  const saved = { commit: 6 }
  const pending = alone(disk, files, saved)
  const afterTickAndCrash = async () => {
    pending.tick()
    await new Promise(setImmediate)
    const next = alone(disk.crash(() => false))
    await next.open()
    return next.naming.pending
  }
  await pending.naming.assignAll([soup])
  files.set(fileKey(soup), { ...soup, state: 'active', client: '1', at: '', changedAt: 7 })
  expect(await afterTickAndCrash()).toEqual([soup])
  saved.commit = 7
  expect(await afterTickAndCrash()).toEqual([])
})

test('a file whose name was taken meanwhile gets its fallback name', async () => {
  const files = new Map<string, FileRecord>()
  const pending = alone(new LyingDisk(), files)
  await pending.naming.assignAll([soup])
  const theirs = {
    ...soup,
    hash: 'b'.repeat(64),
    state: 'active',
    client: '2',
    at: '',
    changedAt: 7,
  }
  files.set(fileKey(soup), theirs as FileRecord)
  pending.tick()
  // Also while the new name is being written.
  expect(pending.hasAny).toBe(true)
  await expect
    .poll(() => pending.naming.pending.map(({ path }) => path))
    .toEqual([`soup-${soup.hash.slice(0, 10)}.png`])
})

test('purging an image does not purge another image that now has its name', async () => {
  const theirs = {
    ...soup,
    hash: 'b'.repeat(64),
    state: 'active',
    client: '2',
    at: '',
    changedAt: 7,
  }
  const pending = alone(new LyingDisk(), new Map([[fileKey(soup), theirs as FileRecord]]))
  expect(await pending.naming.mark(soup, 'purged')).toBe(false)
})

test('a content that was replaced right after its addition gets no second name', async () => {
  const files = new Map<string, FileRecord>()
  const pending = alone(new LyingDisk(), files)
  await pending.naming.assignAll([soup])
  const [added] = pending.naming.records
  const former = { ...added, path: 'soup (replaced).png', state: 'trashed', changedAt: 8 } as const
  files.set(fileKey(former), former)
  files.set(fileKey(soup), { ...added, hash: 'b'.repeat(64), client: '2', changedAt: 8 })
  pending.tick()
  await new Promise(setImmediate)
  expect(pending.naming.pending).toEqual([])
})

test.each(['before', 'after'])(
  'a file arrives once if the majority is lost unnoticed, just %s the device has checked for it',
  async (when) => {
    const world = await World.of(3)
    const [device, other] = world.devices
    device.hasLeader = true
    world.hasMajority = when === 'after'
    world.uncommitted = []
    const attaching = device.attach('soup.png', 'Soup')
    await world.run([device], 5)
    const name = await attaching
    // The leader's log still has the proposals when the others return.
    for (const entry of world.uncommitted) world.commit(entry)
    world.uncommitted = null
    world.hasMajority = true
    await world.reachGroup([device, other])
    expect([device.paths, other.paths]).toEqual([[name], [name]])
    expect(await device.shows(name)).toBe('Soup')
    if (when === 'before') expect(world.added).toHaveLength(1)
  },
)

test('new content that was saved offline follows a rename', async () => {
  const world = await World.of(2)
  const [away] = world.devices
  world.add(fileOf('a.png', 'Map'))
  away.catchUp()
  await away.attachments.replace('a.png', [Buffer.from('New map')])
  const renamed = fileOf('b.png', 'Map')
  for (const file of [renamed, away.attachments.unchanged.paths.markerFor('a.png', renamed)])
    world.add(file)
  away.catchUp()
  await world.reachGroup([away])
  expect(away.paths).toEqual([expect.stringContaining('b (replaced'), 'b.png'])
  expect(await away.shows('b.png')).toBe('New map')
})
