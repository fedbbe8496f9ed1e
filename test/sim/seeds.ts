/** Runs seeds inside a test. A failure names the command that repeats just its seed. */
import { expect } from 'vitest'
import { scaled } from '../support/volume.ts'
import type { Report } from './run.ts'
import { type WorldName, worlds } from './worlds.ts'

type Counts = Readonly<Record<string, number>>

/** `args` make `npm run sim` do the same as `play`. */
export async function withCommand<Result>(
  args: string,
  play: () => Result | Promise<Result>,
): Promise<Result> {
  try {
    return await play()
  } catch (cause) {
    throw new Error(`npm run sim -- ${args}\n${cause.message}`, { cause })
  }
}

export function assertNoFaults(faults: readonly string[]): void {
  if (faults.length > 0) throw new Error(faults.join('\n'))
}

export function runWorld(name: WorldName, seed: number): Promise<Report> {
  return withCommand(`${name} --seed ${seed} --trace`, async () => {
    const report = await worlds[name](seed)
    assertNoFaults(report.violations)
    return report
  })
}

/** Guards against a vacuous pass: each kind of event has happened in some run. At a small scale, that share of the kinds has. */
export function expectKinds(kinds: readonly string[], runs: readonly Counts[]): void {
  const missing = kinds.filter((kind) => !runs.some((counts) => counts[kind] > 0))
  const missingMax = Math.max(0, kinds.length - scaled(kinds.length))
  expect(missing.length, `never happened: ${missing.join(', ')}`).toBeLessThanOrEqual(missingMax)
}
