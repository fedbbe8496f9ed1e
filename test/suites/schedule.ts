/** Divides the files of a run by their expected durations. Those are committed, so that every machine computes the same shards. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isBrowserTest, suiteOf } from './files.ts'

export const durationsFile = join(import.meta.dirname, 'durations.json')
const durations: Record<string, number> = JSON.parse(readFileSync(durationsFile, 'utf8'))

/** For files that durations.json does not list: they are new, or short. */
const defaultSeconds = { quick: 0.5, slow: 10 }

export function expectedSeconds(file: string): number {
  durations[file] ??= defaultSeconds[suiteOf(file) ?? 'quick']
  return durations[file]
}

function sortLongestFirst(files: readonly string[]): string[] {
  return files.toSorted().sort((a, b) => expectedSeconds(b) - expectedSeconds(a))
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
export function filesOfShard(files: readonly string[], { index, count }: Shard): string[] {
  const selected: string[] = []
  for (const isBrowser of [false, true]) {
    const loads = new Array<number>(count).fill(0)
    for (const file of sortLongestFirst(
      files.filter((each) => isBrowserTest(each) === isBrowser),
    )) {
      const least = Math.min(...loads)
      const shard = loads.indexOf(least)
      loads[shard] = least + expectedSeconds(file)
      if (shard === index - 1) selected.push(file)
    }
  }
  return selected
}
