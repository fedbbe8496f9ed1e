import { expect, test } from 'vitest'
import { LyingDisk } from '../../support/lying-disk.ts'
import { diskKinds } from '../../support/sealed.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { firstSeed, scaled, stride } from '../../support/volume.ts'
import { afterOp, differs, type Model, outcomesOf } from '../../torture/model.ts'
import { beginIncarnation, nextOp, perform, segmentBytes } from '../../torture/workload.ts'
import { entries, opened } from './support/opening.ts'

const ops = 30

/** Works with one call failing once; answers how far it came and what may be found then. */
async function workWithFailure(
  disk: LyingDisk,
  k: number,
  wrap,
): Promise<{ allowed: Model[]; isFailed: boolean }> {
  const random = seededRandom(firstSeed(3))
  const incarnation = await beginIncarnation(wrap(disk))
  let { model } = incarnation
  const from = disk.calls
  disk.fault = ({ number }) => (number === from + k ? { kind: 'fail', failure: 'broken' } : null)
  for (let n = 0; n < ops; n++) {
    const op = nextOp(model, random)
    incarnation.clock.ring()
    try {
      await perform(incarnation.journal, model, op)
    } catch {
      for (let again = 0; again < 3; again++) {
        await expect(incarnation.journal.save(null, entries(1, 1))).rejects.toThrow()
        await expect(perform(incarnation.journal, model, op)).rejects.toThrow()
      }
      await incarnation.journal.close()
      return { allowed: outcomesOf(model, op), isFailed: true }
    }
    model = afterOp(model, op)
  }
  await incarnation.journal.close().catch(() => undefined)
  return { allowed: [model], isFailed: false }
}

test.each(diskKinds)(
  '[scenario 34] EIO once at any call: nothing is acknowledged afterwards, and a restart finds all that was (%s)',
  async (_kind, wrap) => {
    let failed = 0
    for (let k = 1; k < 180; k += stride) {
      const disk = new LyingDisk()
      disk.failedSyncDrops = k % 2 === 0
      const { allowed, isFailed } = await workWithFailure(disk, k, wrap)
      if (isFailed) failed += 1
      const restarted = [disk.crash(() => false), disk.crash(() => true), disk.copy()]
      for (const again of restarted) {
        const { journal, recovered } = await opened(wrap(again), { segmentBytesMax: segmentBytes })
        expect(await differs(recovered, journal, allowed), `call ${k}`).toBeNull()
      }
    }
    expect(failed).toBeGreaterThan(scaled(60))
  },
)
