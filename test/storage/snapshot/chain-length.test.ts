import { expect, test } from 'vitest'
import { readChain, type SnapshotFile } from '../../../src-main/storage/snapshot/chain.ts'
import { snapshotName } from '../../../src-main/storage/snapshot/snapshot-set.ts'
import { chainFilesMax, writeSnapshot } from '../../../src-main/storage/snapshot/snapshot-writer.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { metadata } from '../wal/support/opening.ts'

const records = (key: string) => [{ key, bytes: Buffer.from('x') }]

test('the number of files in a snapshot chain is limited, whatever their sizes', async () => {
  const disk = new LyingDisk()
  await disk.makeDir('snap')
  let chain: readonly SnapshotFile[] = []
  for (let n = 1; n <= chainFilesMax + 2; n++) {
    const content = { metadata: metadata(n), records: records(`${n}`), chain }
    const file = await writeSnapshot(disk, snapshotName({ index: n, term: 1 }), content)
    const retained = chain.slice(
      chain.findIndex(({ pointer }) => pointer.index === file.parent?.index),
    )
    // Each is taken for a large one, which nothing small is folded into.
    chain = [{ ...file, size: 2 ** 40 }, ...(file.parent === null ? [] : retained)]
    expect(chain.length).toBe(Math.min(n, chainFilesMax))
  }
  const sizes = new Map((await disk.list('snap')).map(({ name, size }) => [`snap/${name}`, size]))
  const [newest] = chain
  if (newest === undefined) throw new Error('there is a chain')
  const found = await readChain(disk, newest.pointer, { sizes, files: new Map() })
  expect(found.length).toBe(chainFilesMax)
})
