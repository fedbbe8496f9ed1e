/**
 * `npm run sim -- --seeds N [--seed S] [--minutes M] [--workers W]`: simulates whole groups under faults, one for each seed. The
 * seeds are new each time, unless `--seed` gives the first. For a single seed, `--trace` prints its events, `--minimise` removes the
 * faults that its failure does not need, and `--profile JSON` runs it with only the given faults.
 */
import { availableParallelism } from 'node:os'
import { minimizeSeed } from './minimize.ts'
import { type Profile, quietProfile } from './profile.ts'
import type { Report } from './run.ts'
import { runShards, type Seeds } from './shards.ts'
import { type WorldName, worlds } from './worlds.ts'

export interface Totals {
  seeds: number
  events: number
  crashRestarts: number
  partitions: number
  exchanged: number
  passedRuns: number
  passedSnapshots: number
  acknowledged: number
  reads: number
  undecided: number
  violations: number
}

export function noTotals(): Totals {
  return {
    seeds: 0,
    events: 0,
    crashRestarts: 0,
    partitions: 0,
    exchanged: 0,
    passedRuns: 0,
    passedSnapshots: 0,
    acknowledged: 0,
    reads: 0,
    undecided: 0,
    violations: 0,
  }
}

export function add(totals: Totals, report: Report): void {
  totals.seeds++
  totals.events += report.events
  totals.crashRestarts += report.crashRestarts
  totals.partitions += report.partitions
  totals.exchanged += report.exchanged
  totals.passedRuns += report.passedRuns ?? 0
  totals.passedSnapshots += report.passedSnapshots ?? 0
  totals.acknowledged += report.acknowledged
  totals.reads += report.reads
  totals.undecided += report.undecided
  totals.violations += report.violations.length
}

/**
 * The first seed comes from the clock, because repeating seeds finds nothing new. It advances by ten a second, faster than a machine
 * runs them.
 */
export function firstSeed(options: ReadonlyMap<string, string>, wallMs: number): number {
  return Number(options.get('seed') ?? Math.floor(wallMs / 100) % 2 ** 31)
}

/** Exit code 0 when nothing went wrong. */
export async function group(
  options: ReadonlyMap<string, string>,
  world: WorldName = 'group',
): Promise<number> {
  const first = firstSeed(options, Date.now())
  console.log(`first seed: ${first}`)
  const minutes = options.get('minutes')
  const endless = minutes === undefined ? 1 : Number.MAX_SAFE_INTEGER
  const count = Number(options.get('seeds') ?? endless)
  const until =
    minutes === undefined ? Number.MAX_SAFE_INTEGER : Date.now() + Number(minutes) * 60_000
  const started = performance.now()
  const totals = noTotals()
  const counts: Record<string, number> = {}
  const onReport = (report: Report): void => {
    add(totals, report)
    for (const [what, times] of Object.entries(report.counts ?? {}))
      counts[what] = (counts[what] ?? 0) + times
    for (const violation of report.violations) console.log(`seed ${report.seed}: ${violation}`)
    if (report.violations.length > 0 && !options.has('trace'))
      console.log(`  npm run sim -- ${world} --seed ${report.seed} --trace`)
  }
  if (options.has('minimise') && world === 'group') {
    console.log(await minimizeSeed(first))
    return 0
  }
  const faultProfile = options.get('profile')
  const profile: Profile | undefined =
    faultProfile === undefined ? undefined : { ...quietProfile, ...JSON.parse(faultProfile) }
  if (options.has('trace'))
    onReport(await worlds[world](first, (line) => console.log(line), profile))
  else if (options.has('first')) await untilFirst({ world, first, count, until }, totals, onReport)
  else if (count === 1) onReport(await worlds[world](first, undefined, profile))
  else {
    const workers = Number(options.get('workers') ?? availableParallelism())
    await runShards({ world, first, count, until }, onReport, workers)
  }
  const seconds = (performance.now() - started) / 1_000
  const eventsPerSecond = Math.round(totals.events / seconds)
  const rssMb = Math.round(process.memoryUsage().rss / 2 ** 20)
  const speed = { seconds: Math.round(seconds), eventsPerSecond, rssMb }
  console.log(JSON.stringify({ ...totals, ...counts, ...speed }))
  return totals.violations === 0 ? 0 : 1
}

/** Runs seeds in order and prints each, up to the first that fails. */
async function untilFirst(
  work: Seeds,
  totals: Totals,
  onReport: (report: Report) => void,
): Promise<void> {
  const end = work.first + work.count
  for (let seed = work.first; seed < end && Date.now() < work.until; seed++) {
    console.log(`seed ${seed}`)
    onReport(await worlds[work.world](seed))
    if (totals.violations > 0) return
  }
}
