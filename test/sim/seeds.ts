import { expect } from 'vitest'
import { add, noTotals, type Totals } from './group.ts'
import { runSeed } from './run.ts'

/** Runs seeds from `first` on. The first that violates an invariant fails the test, with the command that reproduces it. */
export async function runSeeds(first: number, count: number): Promise<Totals> {
  const totals = noTotals()
  for (let seed = first; seed < first + count; seed++) {
    const report = await runSeed(seed)
    expect(report.violations, `npm run sim -- --seed ${seed} --trace`).toEqual([])
    add(totals, report)
  }
  return totals
}
