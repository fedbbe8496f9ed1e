import { expect, test } from 'vitest'
import { runCarrying } from './carrying.ts'

// `npm run sim -- carrying --runs N` runs as many as there is time for.
test('20 worlds of devices that meet in pairs: every acknowledged word is kept exactly once', async () => {
  const { counts, failed } = await runCarrying(20)
  expect(failed).toEqual([])
  // Guards against a vacuous pass: the simulation must really have carried edits and injected each kind of fault.
  expect(counts.carried).toBeGreaterThan(1_000)
  for (const name of [
    'crashes',
    'destroyed',
    'removed',
    'restored',
    'snapshots',
    'aliased',
    'retyped',
    'equalChanges',
    'takenBack',
  ]) {
    expect(counts[name], name).toBeGreaterThan(0)
  }
  for (const name of ['rescues', 'returnsByLog', 'returnsBySnapshot']) {
    expect(counts[name], name).toBeGreaterThan(0)
  }
}, 240_000)

test('a deleted item stays deleted when the parcels before its deletion are committed out of order', async () => {
  expect((await runCarrying(1, 5_900_194)).failed).toEqual([])
})
