import * as fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import { readSnapshotFile } from '../../../src-main/storage/snapshot/chain.ts'
import { SnapshotDamaged } from '../../../src-main/storage/snapshot/frame-reader.ts'
import { snapshotName } from '../../../src-main/storage/snapshot/snapshot-set.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { cases } from '../../support/volume.ts'
import { entries, hardState, metadata, opened, state } from '../wal/support/opening.ts'

test('a snapshot is verified in two buffers, with the same result as when its records are read', async () => {
  const length = fc.oneof(fc.nat(3_000), fc.nat(130_000), fc.nat(400_000))
  const property = fc.property(fc.array(length), fc.nat(), async (lengths, place) => {
    const disk = new LyingDisk()
    const { journal } = await opened(disk)
    const records = [200_000, ...lengths].map((size, n) => [`${n}`, ''.padEnd(size, `line ${n}\n`)])
    await journal.save(hardState(1, 1), entries(1, 1))
    await journal.saveSnapshot(metadata(1), state(Object.fromEntries(records)), 0)
    const name = snapshotName(metadata(1))
    const bytes = Buffer.from(disk.files().get(name) ?? [])
    const file = { name, size: bytes.length }
    const whole = await readSnapshotFile(disk, file, () => undefined)
    const read = vi.spyOn(disk, 'read')
    expect(await readSnapshotFile(disk, file)).toEqual(whole)
    expect(new Set(read.mock.calls.map((call) => call[3]).filter(Boolean)).size).toBe(2)
    const at = place % bytes.length
    await disk.write(name, at, Uint8Array.of(bytes.readUInt8(at) ^ 1))
    await expect(readSnapshotFile(disk, file)).rejects.toThrow(SnapshotDamaged)
  })
  await fc.assert(property, cases(25))
})
