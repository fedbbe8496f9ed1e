import { expect, test } from 'vitest'
import { logWriteTriesMax } from '../../../src-main/storage/framing/limits.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { diskKinds } from '../../support/sealed.ts'
import { scaled, stride } from '../../support/volume.ts'
import { entries, entry, hardState, open, opened } from './support/opening.ts'

const acknowledged = entries(1, 2)
const batch = [...entries(3, 4), entry(5, 2, 'the longest of them '.repeat(8))]

interface Cut {
  readonly sectorBytes: number
  /** What the disk takes of the batch at first. */
  readonly shortBytes: number
  /** The call after the first write at which the power goes. */
  readonly cutAt: number
}

/** The power goes somewhere in a save whose first write is short. Null: the save was over before. */
async function cutInSave({ sectorBytes, shortBytes, cutAt }: Cut, wrap): Promise<LyingDisk | null> {
  const disk = new LyingDisk(sectorBytes)
  const { journal } = await opened(wrap(disk))
  await journal.save(hardState(1, 0), acknowledged)
  const from = disk.calls
  disk.fault = ({ number }) => {
    if (number === from + 1) return { kind: 'short', bytes: shortBytes }
    return number === from + 1 + cutAt ? { kind: 'cut' } : null
  }
  const save = journal.save(hardState(2, 0), batch)
  return save.then(
    () => null,
    () => disk,
  )
}

/** Every subset of what was pending where there are few, else each with and without one, and with one alone. */
function* images(disk: LyingDisk): Generator<LyingDisk> {
  const { pending } = disk
  if (pending <= 6) {
    for (let persistedMask = 0; persistedMask < 2 ** pending; persistedMask++)
      yield disk.crash((n) => ((persistedMask >> n) & 1) === 1)
    return
  }
  for (const survives of [true, false]) yield disk.crash(() => survives)
  for (let one = 0; one < pending; one++) {
    yield disk.crash((n) => n === one)
    yield disk.crash((n) => n !== one)
  }
}

test.each(diskKinds.flatMap(([kind, wrap]) => [64, 512, 4096].map((bytes) => [bytes, kind, wrap])))(
  '[scenario 33] [J9] a power cut at any moment of a short write is never reported as damage, with sectors of %d bytes (%s)',
  async (sectorBytes, _kind, wrap) => {
    let cuts = 0
    for (let shortBytes = 1; shortBytes < 330; shortBytes += 7 * stride) {
      for (let cutAt = 1; ; cutAt++) {
        const disk = await cutInSave({ sectorBytes, shortBytes, cutAt }, wrap)
        if (disk === null) break
        cuts += 1
        for (const after of images(disk)) {
          const outcome = await open(wrap(after))
          const where = `${shortBytes} bytes, cut at call ${cutAt}`
          expect(outcome.ok ? 'opened' : outcome.error, where).toBe('opened')
          const found = outcome.ok ? outcome.value.recovered.entries : []
          expect(found.length).toBeGreaterThanOrEqual(acknowledged.length)
          expect([...acknowledged, ...batch].slice(0, found.length)).toEqual(found)
        }
      }
    }
    expect(cuts).toBeGreaterThan(scaled(100))
  },
)

/** The batch meets so many short writes, one after the other. */
async function savedAfter(shorts: number): Promise<{ disk: LyingDisk; save: Promise<void> }> {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 0), acknowledged)
  let left = shorts
  disk.fault = ({ verb }) => {
    return verb === 'write' && left-- > 0 ? { kind: 'short', bytes: 100 + left } : null
  }
  return { disk, save: journal.save(null, batch) }
}

test('[scenario 33] [J9] a batch is written again after short writes, and a crash finds it', async () => {
  const { disk, save } = await savedAfter(logWriteTriesMax - 1)
  await save
  const { recovered, notices } = await opened(disk.crash(() => false))
  expect(recovered.entries).toEqual([...acknowledged, ...batch])
  expect(notices).toEqual([])
})

test('[scenario 33] [J9] a disk that never accepts a whole batch counts as full, and none of the batch is acknowledged', async () => {
  const { disk, save } = await savedAfter(logWriteTriesMax)
  await expect(save).rejects.toMatchObject({ name: 'DiskFailed', failure: 'full' })
  expect((await opened(disk.crash(() => true))).recovered.entries.slice(0, 2)).toEqual(acknowledged)
  expect((await opened(disk.crash(() => false))).recovered.entries).toEqual(acknowledged)
})
