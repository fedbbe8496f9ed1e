/** The recorded cost of each test file, in processor seconds. They are committed, so that every machine computes the same from them. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { suiteOf } from './files.ts'
import type { StoredResult } from './last-results.ts'
import { gateScale } from './table.ts'

export interface Costs {
  /** At full size. */
  readonly full: Readonly<Record<string, number>>
  /** At the gate's scale, for the files that it runs after the quick suite. */
  readonly small: Readonly<Record<string, number>>
}

export const costsFile = join(import.meta.dirname, 'durations.json')
export const recordedCosts: Costs = JSON.parse(readFileSync(costsFile, 'utf8'))

/** A cheaper file of the quick suite is not recorded, and counts as their average. */
const recordedSecondsMin = 1
const defaultSeconds = { quick: 0.15, slow: 10 }

export function fullSeconds(file: string, costs = recordedCosts): number {
  return (
    costs.full[file] ??
    costs.small[file] ??
    defaultSeconds[suiteOf(file) === 'quick' ? 'quick' : 'slow']
  )
}

export function gateSeconds(file: string, costs = recordedCosts): number {
  return costs.small[file] ?? fullSeconds(file, costs)
}

export function totalSeconds(
  files: readonly string[],
  secondsOf: (file: string) => number,
): number {
  return files.reduce((sum, file) => sum + secondsOf(file), 0)
}

/**
 * The costs of the files, after these results. Machines differ, so the results are converted to the speed of the one that made the
 * first record: a typical file keeps its cost.
 */
export function updateCosts(
  costs: Costs,
  results: readonly StoredResult[],
  files: readonly string[],
): Costs {
  const full = measuredAt(undefined, results)
  const small = measuredAt(String(gateScale), results)
  const factor = median([...ratios(costs.full, full), ...ratios(costs.small, small)]) ?? 1
  const update = (
    recorded: Costs['full'],
    measured: Map<string, number>,
    among: readonly string[],
  ) =>
    Object.fromEntries(
      among.flatMap((file) => {
        const seconds = measured.has(file) ? measured.get(file) * factor : recorded[file]
        const isListed =
          suiteOf(file) === 'quick' ? seconds >= recordedSecondsMin : seconds !== undefined
        return isListed ? [[file, Math.round(seconds * 10) / 10]] : []
      }),
    )
  return {
    full: update(costs.full, full, files),
    small: update(
      costs.small,
      small,
      files.filter((file) => suiteOf(file) === 'gate'),
    ),
  }
}

function measuredAt(
  scale: string | undefined,
  results: readonly StoredResult[],
): Map<string, number> {
  return new Map(
    results
      .filter(({ settings }) => settings?.QUIRE_SCALE === scale && settings?.RUNS === undefined)
      .filter(({ passed, failures }) => passed > 0 && failures.length === 0)
      .filter(({ processorMs }) => processorMs !== undefined)
      .map(({ file, processorMs }) => [file, processorMs / 1000]),
  )
}

function ratios(recorded: Costs['full'], measured: Map<string, number>): number[] {
  return [...measured]
    .filter(([file, seconds]) => recorded[file] >= recordedSecondsMin && seconds > 0)
    .map(([file, seconds]) => recorded[file] / seconds)
}

/** A few files say nothing about the machine: they may be the ones that have changed. */
export const comparedFilesMin = 20

function median(values: readonly number[]): number | null {
  if (values.length < comparedFilesMin) return null
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]
}
