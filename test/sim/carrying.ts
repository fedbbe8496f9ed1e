/** `npm run sim -- carrying --runs N [--seed N] [--pauses true|false] [--trace]`: pending edits that pass between devices without a majority. */
import { lateReturns } from './carrying/late-returns.ts'
import { CarryingWorld } from './carrying/world.ts'
import { firstSeed } from './group.ts'
import { pausesOf } from './wall-clock.ts'

export interface CarryingTotals {
  readonly counts: Record<string, number>
  /** Seeds that went wrong, with their faults. */
  readonly failed: string[]
}

export async function runCarrying(
  runs: number,
  first = 1,
  trace: ((line: string) => void) | null = null,
  hasPauses = (_seed: number) => false,
): Promise<CarryingTotals> {
  const totals: CarryingTotals = { counts: {}, failed: [] }
  for (let seed = first; seed < first + runs; seed++) {
    const crashed = (error) => ({ counts: {}, faults: [String(error.stack ?? error)] })
    const world = await new CarryingWorld(seed, trace, hasPauses(seed)).run().catch(crashed)
    const returns = await lateReturns(seed).catch(crashed)
    const counts = { ...world.counts, ...returns.counts }
    const faults = [...world.faults, ...returns.faults]
    for (const [name, count] of Object.entries(counts)) {
      totals.counts[name] = (totals.counts[name] ?? 0) + count
    }
    if (faults.length > 0) totals.failed.push(`seed ${seed}: ${faults.slice(0, 3).join('; ')}`)
  }
  return totals
}

/** Exit code 0 when nothing went wrong. */
export async function carrying(options: ReadonlyMap<string, string>): Promise<number> {
  const runs = Number(options.get('runs') ?? (options.has('trace') ? 1 : 300))
  const first = firstSeed(options, Date.now())
  console.log(`carrying: first seed: ${first}`)
  const said = new Set<string>()
  const trace = (line: string) => {
    // A note's state is printed when it is new.
    if (!line.includes('@') || !said.has(line)) console.log(line)
    said.add(line)
  }
  const { counts, failed } = await runCarrying(
    runs,
    first,
    options.has('trace') ? trace : null,
    pausesOf(options),
  )
  for (const line of failed.slice(0, 20)) console.log(line.slice(0, 1_500))
  console.log(JSON.stringify({ runs, failed: failed.length, ...counts }))
  return failed.length === 0 ? 0 : 1
}
