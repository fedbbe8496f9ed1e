/** Divides the files of a run by their recorded costs. */
import { isScaledDown } from '../support/volume.ts'
import { type Costs, fullSeconds, gateSeconds, recordedCosts, totalSeconds } from './costs.ts'
import { filesOf, isBrowserTest, suiteOf, testFiles } from './files.ts'
import { isGenerated } from './generated.ts'
import { checkAndBuildSeconds, sweepPartSecondsMax } from './table.ts'

/** At the size of this process's run. */
export function expectedSeconds(file: string): number {
  return isScaledDown ? gateSeconds(file) : fullSeconds(file)
}

export function gateTotalSeconds(costs: Costs = recordedCosts): number {
  const files = [...filesOf('quick'), ...filesOf('gate')]
  return checkAndBuildSeconds + totalSeconds(files, (file) => gateSeconds(file, costs))
}

/** What the gate leaves out, and what it runs only small or with fixed seeds. */
export function sweepFiles(): string[] {
  return testFiles().filter((file) => suiteOf(file) === 'sweep' || isGenerated(file))
}

/**
 * Each part has a run of neighboring files of Vitest, and one of Playwright. Unlike in shards, a new file moves only the borders, so
 * a round of the parts still reaches nearly all files when the tests change in between.
 */
export function sweepParts(
  files = sweepFiles(),
  count = Math.ceil(totalSeconds(files, fullSeconds) / sweepPartSecondsMax),
): string[][] {
  const parts = Array.from({ length: count }, (): string[] => [])
  for (const isBrowser of [false, true]) {
    const ofKind = files.filter((file) => isBrowserTest(file) === isBrowser).sort()
    const secondsPerPart = totalSeconds(ofKind, fullSeconds) / count
    let before = 0
    for (const file of ofKind) {
      const middle = before + fullSeconds(file) / 2
      parts[Math.min(count - 1, Math.floor(middle / secondsPerPart))].push(file)
      before += fullSeconds(file)
    }
  }
  return parts
}

/** What `npm run test:sweep` runs with these arguments. `next` is null if the stored number stays. */
export function choosePart(
  args: readonly string[],
  stored: string,
  count: number,
): { part: number | 'all'; next: number | null } {
  const isPart = (text: string) => /^[1-9]\d*$/.test(text) && Number(text) <= count
  const given = args.join(' ')
  if (given === 'all') return { part: 'all', next: null }
  if (isPart(given)) return { part: Number(given), next: null }
  if (given !== '')
    throw new Error(`The sweep takes “all” or a part from 1 to ${count}, not “${given}”.`)
  // The sweep may have had more parts when the number was stored.
  const part = isPart(stored.trim()) ? Number(stored) : 1
  return { part, next: (part % count) + 1 }
}

function sortLongestFirst(files: readonly string[], secondsOf = expectedSeconds): string[] {
  return files.toSorted().sort((a, b) => secondsOf(b) - secondsOf(a))
}

/** The longer half of the files, then the shorter half. */
export function splitLongFromShort(files: readonly string[]): string[][] {
  const sorted = sortLongestFirst(files)
  const middle = Math.ceil(sorted.length / 2)
  return [sorted.slice(0, middle), sorted.slice(middle)]
}

export interface Shard {
  /** From 1 on. */
  readonly index: number
  readonly count: number
}

/** Parses `QUIRE_SHARD`. Without it, the one shard is the whole. */
export function parseShard(text = ''): Shard {
  const match = /^([1-9]\d*)\/([1-9]\d*)$/.exec(text || '1/1')
  if (match === null || Number(match[1]) > Number(match[2]))
    throw new Error(`QUIRE_SHARD needs a value like 2/4, not “${text}”.`)
  return { index: Number(match[1]), count: Number(match[2]) }
}

/** Each file, longest first, goes to the shard that has the least work of its kind so far. */
export function filesOfShard(
  files: readonly string[],
  { index, count }: Shard,
  secondsOf = expectedSeconds,
): string[] {
  const selected: string[] = []
  for (const isBrowser of [false, true]) {
    const loads = new Array<number>(count).fill(0)
    for (const file of sortLongestFirst(
      files.filter((each) => isBrowserTest(each) === isBrowser),
      secondsOf,
    )) {
      const least = Math.min(...loads)
      const shard = loads.indexOf(least)
      loads[shard] = least + secondsOf(file)
      if (shard === index - 1) selected.push(file)
    }
  }
  return selected
}
