/**
 * How much a generated test tries, and with which seeds. `QUIRE_SCALE` multiplies every volume: the gate sets it below 1. `SEED`
 * replaces every fixed seed: the sweep draws a new one in each run. `RUNS` sets the number of cases outright.
 */

function readSetting(name: string, isValid: (value: number) => boolean): number | null {
  const text = process.env[name]
  if (text === undefined || text === '') return null
  if (!isValid(Number(text))) throw new Error(`${name} cannot be “${text}”.`)
  return Number(text)
}

const scale = readSetting('QUIRE_SCALE', (value) => value > 0 && Number.isFinite(value)) ?? 1
const givenSeed = readSetting('SEED', Number.isSafeInteger)
const givenRuns = readSetting('RUNS', (value) => Number.isSafeInteger(value) && value > 0)

/** Whether the run tries less than the full volume, as the gate does. */
export const isScaledDown = scale < 1

/** Whether `RUNS` is set. Some tests then print their statistics. */
export const isRunCountGiven = givenRuns !== null

/** A size, such as a number of notes or steps. `least` keeps it above a limit that the test has to cross. */
export function scaled(full: number, least = 1): number {
  return Math.max(least, Math.ceil(full * scale))
}

/** A number of generated cases. */
export function runCount(full: number): number {
  return givenRuns ?? scaled(full)
}

/** For a guard against a vacuous pass: `perRun` times the cases that were run, which must happen at least once. */
export function expectedAtLeast(perRun: number, runs: number): number {
  return Math.max(1, Math.floor(perRun * runs))
}

export function firstSeed(fixed = 1): number {
  return givenSeed ?? fixed
}

export function seedRange(full: number, fixed = 1): number[] {
  return Array.from({ length: runCount(full) }, (_, at) => firstSeed(fixed) + at)
}

/** Seeds to try besides chosen ones. There are none without `SEED`. */
export function newSeeds(full: number): number[] {
  return givenSeed === null ? [] : seedRange(full)
}

/** The options of a fast-check property. */
export function cases(full = 100, fixed = 1): { seed: number; numRuns: number } {
  return { seed: firstSeed(fixed), numRuns: runCount(full) }
}

/** All of a long list, such as permutations or places to crash, or an even selection that includes its first item. */
export function scaledList<Item>(all: readonly Item[], least = 1): Item[] {
  const count = Math.min(all.length, scaled(all.length, least))
  return Array.from({ length: count }, (_, at) => all[Math.floor((at * all.length) / count)])
}

/** The step of a loop over every place, such as each byte or disk call: 1 at the full volume. */
export const stride = Math.max(1, Math.round(1 / scale))
