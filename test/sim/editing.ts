/** `npm run sim -- editing --runs N [--seed N] [--pauses true|false]`: devices that type into the same notes, under every kind of fault. */
import { type DiaryOutcome, runDiary } from './editing/diary.ts'
import { type Outcome, World } from './editing/world.ts'
import { firstSeed } from './group.ts'
import { pausesOf } from './wall-clock.ts'

export interface Totals {
  readonly runs: number
  tokens: number
  commands: number
  crashes: number
  installs: number
  receipts: number
  reviews: number
  lost: number
  duplicated: number
  invented: number
  diverged: number
  /** Diary entries with repeated lines, and those that did not stay whole. */
  entries: number
  fused: number
  /** Seeds that went wrong, with what they threw if they did. */
  readonly failed: string[]
}

/** Runs the worlds of the seeds from `first` on. */
export function runEditing(runs: number, first = 1, hasPauses = (_seed: number) => false): Totals {
  const totals: Totals = {
    runs,
    tokens: 0,
    commands: 0,
    crashes: 0,
    installs: 0,
    receipts: 0,
    reviews: 0,
    lost: 0,
    duplicated: 0,
    invented: 0,
    diverged: 0,
    entries: 0,
    fused: 0,
    failed: [],
  }
  for (let seed = first; seed < first + runs; seed++) {
    const outcome = runSeed(seed, hasPauses(seed))
    if (typeof outcome === 'string') {
      totals.diverged++
      totals.failed.push(`seed ${seed}: ${outcome}`)
      continue
    }
    totals.tokens += outcome.tokens
    totals.commands += outcome.commands
    totals.crashes += outcome.crashes
    totals.installs += outcome.installs
    totals.receipts += outcome.receipts
    totals.reviews += outcome.reviews
    totals.lost += outcome.lost
    totals.duplicated += outcome.duplicated
    totals.invented += outcome.invented
    totals.diverged += outcome.diverged
    totals.entries += outcome.entries
    totals.fused += outcome.fused
    const { lost, duplicated, diverged, invented, fused } = outcome
    if (lost + duplicated + diverged + invented + fused > 0) {
      totals.failed.push(`seed ${seed}: ${JSON.stringify(outcome)}`)
    }
  }
  return totals
}

function runSeed(seed: number, hasPauses: boolean): (Outcome & DiaryOutcome) | string {
  try {
    return { ...new World(seed, hasPauses).run(), ...runDiary(seed) }
  } catch (error) {
    return error instanceof Error ? (error.stack ?? error.message) : String(error)
  }
}

/** Exit code 0 when nothing went wrong. */
export function editing(options: ReadonlyMap<string, string>): number {
  const runs = Number(options.get('runs') ?? 300)
  const started = performance.now()
  const first = firstSeed(options, Date.now())
  console.log(`first seed: ${first}`)
  const totals = runEditing(runs, first, pausesOf(options))
  const seconds = ((performance.now() - started) / 1000).toFixed(1)
  for (const line of totals.failed.slice(0, 10)) console.log(line)
  const { tokens, commands, crashes, installs, receipts, reviews } = totals
  const { lost, duplicated, diverged, invented } = totals
  console.log(`runs: ${runs}, tokens: ${tokens}, entries: ${commands}, seconds: ${seconds}`)
  console.log(`crashes: ${crashes}, snapshots installed: ${installs}`)
  console.log(`diary entries: ${totals.entries}, fused: ${totals.fused}`)
  console.log(`merge receipts: ${receipts}, reviewed: ${reviews}`)
  console.log(
    `lost: ${lost}, duplicated: ${duplicated}, diverged: ${diverged}, invented: ${invented}`,
  )
  return totals.failed.length === 0 ? 0 : 1
}
