import { expect, test } from 'vitest'
import { meaningsFile } from '../../../src-main/core/link-keeping/meanings-file.ts'
import { create, rest, roundMs, storedMeanings, withGroup } from './support.ts'

test('a name that the disk refused to forget is forgotten when it takes writes again', () =>
  withGroup(1, async (cast, on) => {
    await create(on, 'Biopsy', 'See [[Biopsy]].')
    const id = await create(on, 'Secret/Biopsy')
    const { keeper } = (await cast.world.memberOf(on.machine)).links
    const { disk } = on.machine
    await keeper.inBatch(async () => {
      await on.call('notes/trash', { ids: [id] })
      await cast.world.run(roundMs)
      expect(storedMeanings(on)).toContain('Secret')
      disk.isReadOnly = true
    })
    await cast.world.run(roundMs)
    expect(disk.files().get(meaningsFile.path).toString()).toContain('Secret')

    disk.isReadOnly = false
    expect(await on.done('erasing', keeper.eraseDeleted())).toBe(true)
    await rest(cast)
    expect(storedMeanings(on)).not.toContain('Secret')
  }))
