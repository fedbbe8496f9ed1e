/** Runs a member's disk workload in its own process, and prints each acknowledged write until it is killed. */
import { writeSync } from 'node:fs'
import { DiskFailed } from '../../src-main/storage/disk/disk.ts'
import { NodeDisk } from '../../src-main/storage/host/node-disk.ts'
import { seededRandom } from '../support/seeded-random.ts'
import { afterOp, type Model, type Op } from './model.ts'
import { beginIncarnation, type Incarnation, nextOp, passTime, perform } from './workload.ts'

const [directory = '', seed = '1', count = '1'] = process.argv.slice(2)
const random = seededRandom(Number(seed))
const time = seededRandom(Number(seed) + 1)
const disk = new NodeDisk(directory)

/** After a failure the disk may succeed again, but nothing may be acknowledged any more. */
async function tryAgain(journal: Incarnation['journal'], model: Model, op: Op): Promise<void> {
  for (let again = 0; again < 3; again++) {
    await perform(journal, model, op).then(
      () => writeSync(1, 'acknowledged after a failure\n'),
      () => undefined,
    )
  }
  await journal.close()
}

try {
  const incarnation = await beginIncarnation(disk)
  let { model } = incarnation
  writeSync(1, 'acknowledged 0\n')
  for (let n = 1; n <= Number(count); n++) {
    const op = nextOp(model, random)
    passTime(incarnation.clock, time)
    try {
      await perform(incarnation.journal, model, op)
    } catch (cause) {
      if (op.saves.length > 0) await tryAgain(incarnation.journal, model, op)
      throw cause
    }
    writeSync(1, `acknowledged ${n}\n`)
    model = afterOp(model, op)
  }
  await incarnation.journal.close()
} catch (cause) {
  if (!(cause instanceof DiskFailed) && !String(cause).includes('refused')) throw cause
  writeSync(1, 'stopped\n')
}
