/** [ER1] After erasing, no file of any data folder holds a deleted word, except those that the manual lists. */
import { expect, test } from 'vitest'
import { logScrubEveryMs } from '../../../src-main/app/guest/guest-eraser.ts'
import { rest } from '../link-keeping/support.ts'
import {
  deleteMarkers,
  eraseNow,
  expectOnlyListed,
  expectRest,
  untilApplied,
  withMarkers,
} from './markers.ts'

test('erasing at once leaves only the listed words, also on a device that learns of it by a snapshot', () =>
  withMarkers(async (cast, planted) => {
    const [a, b, c] = cast.computers
    const snapshotIndex = async () =>
      (await c.device.member()).files.storage.snapshotMetadata().index
    const before = await snapshotIndex()
    await c.done('quitting', c.device.close())
    cast.world.end(c.machine, false)
    await b.waitFor('a leader', () => cast.world.mayPropose(b.machine))
    await deleteMarkers(b, planted)
    await untilApplied(b, a)
    for (const on of [a, b]) {
      await eraseNow(on)
      await expectOnlyListed(on)
    }
    await cast.world.run(logScrubEveryMs + 3_000)
    await expectOnlyListed(cast.phones[0])

    // Until a start, Raft has the latest entries in memory.
    for (const on of [a, b]) await on.restart('power-cut')
    await c.start()
    await untilApplied(b, c)
    expect(await snapshotIndex()).toBeGreaterThan(before)
    await eraseNow(c)
    await expectOnlyListed(c)
    await rest(cast)
    for (const on of cast.all) {
      await expectOnlyListed(on)
      await expectRest(on, planted)
    }
  }))
