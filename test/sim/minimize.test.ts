import { expect, test } from 'vitest'
import { Dice } from './editing/dice.ts'
import { faultsOf, minimized, runsMax } from './minimize.ts'
import { drawProfile, type Profile, quietProfile } from './profile.ts'

const given: Profile = {
  ...drawProfile(new Dice(5)),
  founders: 3,
  troubleMs: 8_000,
  lossPercent: 20,
  crashEveryMs: 300,
  cutEveryMs: 900,
}

test('minimizing keeps only the faults needed for the violation', async () => {
  const breaks = async ({ lossPercent, crashEveryMs, troubleMs }: Profile) =>
    lossPercent > 0 && crashEveryMs > 0 && troubleMs >= 2_000 ? 'one vote a term' : null
  const profile = await minimized(given, breaks)
  expect(profile).toEqual({
    ...quietProfile,
    kind: given.kind,
    lossPercent: 20,
    crashEveryMs: 300,
    troubleMs: 2_000,
  })
  expect(faultsOf(profile as Profile)).toMatchObject({ lossPercent: 20, crashEveryMs: 300 })
})

test('a different violation found while minimizing does not count', async () => {
  const breaks = async ({ lossPercent }: Profile) => (lossPercent > 0 ? 'logs match' : 'another')
  expect((await minimized(given, breaks))?.lossPercent).toBe(20)
})

test('a passing seed is left unchanged, and the search terminates', async () => {
  expect(await minimized(given, async () => null)).toBe(null)
  let runs = 0
  await minimized(given, async () => (++runs % 2 === 1 ? 'logs match' : null))
  expect(runs).toBeLessThanOrEqual(runsMax + 1)
})
