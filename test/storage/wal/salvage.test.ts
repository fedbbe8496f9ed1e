import { expect, test } from 'vitest'
import { salvage } from '../../../src-main/storage/wal/salvage.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { contentOf, entries, hardState, metadata, opened, state } from './support/opening.ts'

/** Nine entries, and what they amounted to after the third and after the sixth. */
async function specimen(): Promise<LyingDisk> {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  await journal.saveSnapshot(metadata(3), state({ note: 'older' }), 0)
  await journal.saveSnapshot(metadata(6), state({ note: 'newer' }), 0)
  await journal.close()
  return disk
}

async function saved(disk: LyingDisk) {
  const { index, records, entries } = await salvage(disk)
  return { index, content: await contentOf(records), entries }
}

test('salvage reads the newest snapshot and then the entries after it', async () => {
  const disk = await specimen()
  expect(await saved(disk)).toEqual({
    index: 6,
    content: { note: 'newer' },
    entries: entries(7, 9),
  })
})

test('salvage falls back to the previous snapshot and more of the log', async () => {
  const disk = await specimen()
  const newest = (await disk.list('snap')).at(-1)?.name ?? ''
  disk.tamper(`snap/${newest}`, new Uint8Array(100))
  expect(await saved(disk)).toEqual({
    index: 3,
    content: { note: 'older' },
    entries: entries(4, 9),
  })
})
