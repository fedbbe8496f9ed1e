import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { NodeDisk } from '../../src-main/storage/host/node-disk.ts'
import { budgets } from '../budgets/budgets.ts'
import { ManualClock } from '../network/transport/manual-clock.ts'
import { fillDirectory, noteIdAt } from '../support/filled-directory.ts'
import { Household, until, value } from './support/devices.ts'

const house = new Household()
afterAll(() => house.close())

test('the files that are read for the first rows and the last note stay within their budget', async () => {
  const dataDir = await house.newDir()
  // Just enough entries for a snapshot, so that most texts are out of memory.
  await fillDirectory(dataDir, { notes: 300, entries: 10_050, charsPerNote: 20 })
  const before = await house.start('Laptop', dataDir)
  await (await before.member()).files.store.flush()
  await until('the stored state', () => existsSync(join(dataDir, 'notes/state.db')))
  await house.stop(before)

  const disk = new NodeDisk(dataDir)
  const spies = [vi.spyOn(disk, 'read'), vi.spyOn(disk, 'list'), vi.spyOn(disk, 'names')]
  // Time stands still, so no work that the start has put off is counted, however slow the machine is.
  const clock = new ManualClock()
  const device = await house.start('Laptop', dataDir, { disk, clock })
  const rows = await device.notes.first()
  const note = await device.windows.open(noteIdAt(0), 'w')
  const files = new Set(spies.flatMap(({ mock }) => mock.calls.map(([name]) => name)))
  const ticking = setInterval(() => clock.advance(10), 10)
  await house.stop(device).finally(() => clearInterval(ticking))

  expect(rows).not.toEqual([])
  expect(value(note).text).toContain('Note 0')
  expect(files.size, [...files].join(' ')).toBeLessThanOrEqual(budgets.startFilesRead)
})
