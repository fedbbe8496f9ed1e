import { expect, test } from 'vitest'
import { recover } from '../../../src-main/core/data-dir/recover.ts'
import { StateMachine } from '../../../src-main/core/state/machine.ts'
import { FrozenClock } from '../../storage/wal/support/frozen-clock.ts'
import { entries, hardState, metadata, opened } from '../../storage/wal/support/opening.ts'
import { flipBit, LyingDisk } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'

const nothing = () => undefined
const newMachine = () =>
  new StateMachine({
    applied: nothing,
    settled: nothing,
    members: nothing,
    restored: nothing,
    outdated: nothing,
  })

test('a corrupt spare snapshot does not delay the start and is reported later', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  for (const index of [3, 6]) {
    await journal.saveSnapshot(metadata(index), newMachine().freeze(), 0)
  }
  await journal.close()
  const [spare] = await disk.list('snap')
  flipBit(disk, `snap/${spare?.name}`, 8 * 100)

  const clock = new FrozenClock()
  const machine = newMachine()
  const warned = [] as string[]
  const log = {
    debug: nothing,
    info: nothing,
    warn: (line: string) => void warned.push(line),
    error: nothing,
  }
  const recovered = await recover({ disk, clock, random: seededRandom(1), log, machine })
  if (!recovered.ok) throw new Error(recovered.error.message)
  const { notices, journal: again } = recovered.value
  expect([machine.index, notices]).toEqual([6, []])
  clock.ring()
  await again.close()
  const message = `snap/${spare?.name}: It is damaged: `
  expect(notices).toEqual([expect.stringContaining(message)])
  expect(warned).toEqual([expect.stringContaining(message)])
})
