import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import { systemRandom } from '../../../src-main/storage/host/system-random.ts'
import { type OpenedJournal, openJournal } from '../../../src-main/storage/wal/open.ts'
import { applied, Household, textOf, value } from '../../app/support/devices.ts'

async function inJournal<T>(dir: string, use: (opened: OpenedJournal) => Promise<T>): Promise<T> {
  const disk = new NodeDisk(dir)
  const opened = value(await openJournal(disk, { clock: systemClock, random: systemRandom }))
  const result = await use(opened)
  await opened.journal.close()
  await disk.close()
  return result
}

test('seed 806100987: a new device whose first write kept its entry and lost the commit index still founds its group', async () => {
  const house = new Household()
  onTestFinished(() => house.close())
  const dataDir = await house.newDir()
  await house.stop(await house.start('Laptop', dataDir))
  const entries = await inJournal(dataDir, async ({ recovered }) => recovered.entries)
  rmSync(join(dataDir, 'wal'), { recursive: true })
  await inJournal(dataDir, ({ journal }) => journal.save(null, entries.slice(0, 1)))

  const device = await house.start('Laptop', dataDir)
  const { id } = applied(await device.notes.create({ body: 'first' }, { ms: 30_000 }))
  expect(await textOf(device, id)).toBe('first')
})
