import { expect, test } from 'vitest'
import { DeferringDisk, deferredBytesMax } from '../../../src-main/storage/disk/deferring-disk.ts'
import type { Disk } from '../../../src-main/storage/disk/disk.ts'
import { OverlayDisk } from '../../../src-main/storage/disk/overlay-disk.ts'
import { diskContract } from '../../support/contracts/disk.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { firstSeed } from '../../support/volume.ts'

diskContract('an overlay', async () => new OverlayDisk(new LyingDisk()))

async function deferring() {
  const base = new LyingDisk()
  for (const dir of ['group-a', 'group-b']) await base.makeDir(dir)
  const disk = new DeferringDisk(base, () => undefined)
  disk.defer('group-a', 'group-b')
  return { base, disk }
}

test('deferred changes read like stored ones, and are stored once there is space [V26]', async () => {
  const random = seededRandom(firstSeed())
  const { base, disk } = await deferring()
  const model = (await deferring()).base
  const name = () => `group-a/${'abc'[random.below(3)]}`
  for (let step = 0; step < 1_000; step++) {
    const file = name()
    const other = name()
    const at = random.below(20)
    const bytes = random.bytes(1 + random.below(20))
    const call = [
      (each: Disk) => each.write(file, at, bytes),
      async (each: Disk) => [...(await each.read(file, at, at + bytes.length))],
      (each: Disk) => each.truncate(file, at),
      (each: Disk) => (file === other ? each.remove(file) : each.rename(file, other)),
      (each: Disk) => each.list('group-a'),
    ][random.below(5)]
    const outcomeOn = (each: Disk) => call(each).catch(({ failure }) => failure)
    expect(await outcomeOn(disk)).toEqual(await outcomeOn(model))
    if (random.below(10) === 0) base.capacity = random.below(90)
    if (random.below(10) === 0) await disk.flush()
  }
  base.capacity = Infinity
  await disk.flush()
  expect([await disk.stopDeferring(), base.files()]).toEqual([true, model.files()])
})

test('it defers up to its limit, and nothing outside the group’s directory', async () => {
  const { base, disk } = await deferring()
  const refuses = (name: string) =>
    expect(disk.write(name, 0, Uint8Array.of(1))).rejects.toMatchObject({ failure: 'full' })
  await refuses('group-b/log')
  base.capacity = 0
  await refuses('draft')
  await disk.write('group-a/log', 0, new Uint8Array(deferredBytesMax))
  await refuses('group-a/log')
  expect(await disk.stopDeferring()).toBe(false)
})
