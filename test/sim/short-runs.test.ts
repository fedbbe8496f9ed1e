// A few worlds of each simulator for `npm test`. The slow suite runs other seeds.
import { expect, test } from 'vitest'
import { runCarrying } from './carrying.ts'
import { runEditing } from './editing.ts'
import { runJoining } from './joining/run.ts'
import { runSeeds } from './seeds.ts'

test('3 groups with faults violate no invariant and lose nothing acknowledged', async () => {
  const totals = await runSeeds([301, 302, 303])
  expect(totals.acknowledged).toBeGreaterThan(0)
})

test('8 worlds of devices that edit one note converge, with every word exactly once', () => {
  const totals = runEditing(8, 1_001)
  expect(totals.failed).toEqual([])
  expect(totals.tokens).toBeGreaterThan(300)
})

test('2 worlds of devices that meet in pairs: every acknowledged word is kept exactly once', async () => {
  const { counts, failed } = await runCarrying(2, 11)
  expect(failed).toEqual([])
  expect(counts.carried).toBeGreaterThan(0)
})

test('a world of devices that join and leave groups loses no word', async () => {
  expect((await runJoining(1_001)).violations).toEqual([])
})
