/** [J10] A start verifies the whole log, but keeps the data only of entries after its snapshot. */
import * as fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import type { Disk } from '../../../src-main/storage/disk/disk.ts'
import { snapshotName } from '../../../src-main/storage/snapshot/snapshot-set.ts'
import { scanDirectory } from '../../../src-main/storage/wal/scan.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { entries, hardState, metadata, opened, state } from './support/opening.ts'

const last = 12

async function diskWith(snapshots: readonly number[], segmentBytesMax: number) {
  const disk = new LyingDisk()
  const { journal } = await opened(disk, { segmentBytesMax })
  for (let n = 1; n <= last; n++) await journal.save(hardState(1, n), entries(n, n))
  for (const n of snapshots)
    await journal.saveSnapshot(metadata(n), state({ a: `${n}`.repeat(900) }), n)
  await journal.close()
  return disk
}

test('a start reads all segments into one buffer, and keeps no data that the snapshot covers', async () => {
  const disk: Disk = await diskWith([10], 1)
  const read = vi.spyOn(disk, 'read')
  const scanned = await scanDirectory(disk)
  if (!scanned.ok || scanned.value.kind !== 'log') throw new Error('there is no log')
  const { log, segments } = scanned.value.scan
  expect(log.replay.entries.filter(({ data }) => data !== null)).toEqual(entries(11, last))
  const buffers = read.mock.calls.filter(([name]) => /^wal\/\d/.test(name)).map((call) => call[3])
  expect(buffers).toHaveLength(segments.length)
  expect([...new Set(buffers)]).toEqual([expect.any(Uint8Array)])
})

test('the entries after the restored snapshot are whole, also if a newer one is damaged or unrecorded', async () => {
  const scenario = fc.record({
    snapshots: fc.subarray([2, 5, 6, 9, last]),
    segmentBytesMax: fc.constantFrom(1, 400, 100_000),
    isNewestDamaged: fc.boolean(),
    unrecorded: fc.subarray([7, 11, 20]),
  })
  await fc.assert(
    fc.property(scenario, async (given) => {
      const disk = await diskWith(given.snapshots, given.segmentBytesMax)
      const damaged = given.isNewestDamaged ? given.snapshots.slice(-1) : []
      for (const n of [...damaged, ...given.unrecorded])
        await disk.write(snapshotName(metadata(n)), 0, Buffer.from('no snapshot'))
      const start = given.snapshots.at(given.isNewestDamaged ? -2 : -1) ?? 0
      const { recovered } = await opened(disk)
      expect(recovered.snapshot?.index ?? 0).toBe(start)
      expect(recovered.entries).toEqual(entries(start + 1, last))
    }),
  )
})
