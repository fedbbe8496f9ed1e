import { expect } from 'vitest'
import { add, noTotals, type Totals } from './group.ts'
import { runSeed } from './run.ts'

/** The first seed that violates an invariant fails the test, with the command that reproduces it. */
export async function runSeeds(seeds: readonly number[]): Promise<Totals> {
  const totals = noTotals()
  for (const seed of seeds) {
    const report = await runSeed(seed)
    expect(report.violations, `npm run sim -- --seed ${seed} --trace`).toEqual([])
    add(totals, report)
  }
  return totals
}
