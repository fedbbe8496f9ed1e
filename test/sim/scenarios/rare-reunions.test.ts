/** Reunions that few seeds draw. */
import { expect, test } from 'vitest'
import { play } from '../alone/reunion/play.ts'

test.each([
  [811902476, 'a carrier lags with a server that forgot how far the log is committed'],
  [487681381, 'beside a huge version, one that only takes a blank line away is left out'],
])('seed %i: %s', async (seed) => {
  await play(seed)
})

test.each([
  [811903033, 'is shown in passing', { isUnnoticed: true, isBusy: false }],
  [5014, 'is the base of a second merge', { isUnnoticed: true, isBusy: true }],
])('seed %i: a version that was proposed in the moment of a cut %s', async (seed, _, given) => {
  const counts = await play(seed, given)
  expect(counts['proposed-at-the-cut']).toBeGreaterThan(0)
})

test('beside a huge version, History has each change merged into the version before it', async () => {
  await play(487690034, { backlog: 'huge' })
})

test('a device that connects in the middle of a bundle stays in its group', async () => {
  await play(487691034, { backlog: 'huge' })
})
