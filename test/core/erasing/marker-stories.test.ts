/** [ER1] The marker words go without a request too, and after a kill at any point. */
import { test } from 'vitest'
import { eraseTimes } from '../../../src-main/core/erasing/eraser.ts'
import { rest } from '../link-keeping/support.ts'
import {
  deleteMarkers,
  expectOnlyListed,
  expectRest,
  untilApplied,
  withMarkers,
} from './markers.ts'

const erasedMs = eraseTimes.quietMs + 15_000

test('waiting is enough, also for a computer and a phone that were off meanwhile', () =>
  withMarkers(async (cast, planted) => {
    const [a, b] = cast.computers
    const [phone] = cast.phones
    for (const on of [a, phone]) on.kill()
    await cast.world.run(5_000)
    await deleteMarkers(b, planted)
    await cast.world.run(erasedMs)
    for (const on of [a, phone]) await on.start()
    await rest(cast, erasedMs)
    for (const on of cast.all) {
      await expectOnlyListed(on)
      await expectRest(on, planted)
    }
  }))

test.each([0, 10, 40, 700, 1_100])('all are killed %i ms after the deletion', (ms) =>
  withMarkers(async (cast, planted) => {
    const [a, b, c] = cast.computers
    await deleteMarkers(b, planted)
    await untilApplied(b, a, c)
    await cast.world.run(ms)
    for (const on of cast.all) on.kill()
    for (const on of cast.all) await on.start()
    await rest(cast, erasedMs)
    for (const on of cast.all) {
      await expectOnlyListed(on)
      await expectRest(on, planted)
    }
  }),
)
