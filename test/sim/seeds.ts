import { expect } from 'vitest'
import { add, noTotals, type Totals } from './group.ts'
import { runSeed } from './run.ts'

/** By the real clock: how long seeds are run, one after the other; a busy machine runs fewer. */
const secondsMax = 15
/** And so many at least. */
const seedsMin = 8

/** Runs seeds from `first` on; the first that breaks a rule fails the test and says how to see it again. */
export async function runSeeds(first: number, count: number): Promise<Totals> {
  const totals = noTotals()
  const until = performance.now() + secondsMax * 1_000
  for (let seed = first; seed < first + count; seed++) {
    if (seed >= first + seedsMin && performance.now() >= until) break
    const report = await runSeed(seed)
    expect(report.violations, `npm run sim -- --seed ${seed} --trace`).toEqual([])
    add(totals, report)
  }
  return totals
}
