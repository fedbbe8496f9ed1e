/** `npm run sim -- histories FOLDER… [--pairs N]`: merges real edits from git histories, whose right result is known. */
import { merge } from '../../src-shared/merging/merge.ts'
import type { MergedText } from '../../src-shared/merging/merged-text.ts'
import { type EditPair, pairsIn } from './histories/pairs.ts'

/** From best to worst. */
const verdicts = ['exact', 'white space', 'conflict', 'silent difference'] as const
type Verdict = (typeof verdicts)[number]

const exactShareMin = 0.995

export function judge({ text, conflicts }: MergedText, expected: string): Verdict {
  if (conflicts.length > 0) return 'conflict'
  if (text === expected) return 'exact'
  const collapse = (each: string) => each.trim().replace(/\s+/g, ' ')
  return collapse(text) === collapse(expected) ? 'white space' : 'silent difference'
}

export function isPassing(all: readonly Verdict[]): boolean {
  const exact = all.filter((verdict) => verdict === 'exact')
  return exact.length / all.length >= exactShareMin && !all.includes('silent difference')
}

/** The worse verdict of the two orders of arrival. */
function judgePair({ base, first, second, expected }: EditPair): Verdict {
  const both = [merge(base, first, second), merge(base, second, first)]
  return verdicts[Math.max(...both.map((merged) => verdicts.indexOf(judge(merged, expected))))]
}

function summarize(all: readonly Verdict[]): string {
  const counts = verdicts.map((name) => `${name}: ${all.filter((each) => each === name).length}`)
  return [`pairs: ${all.length}`, ...counts].join(', ')
}

/** Returns the exit code. */
export function histories(
  options: ReadonlyMap<string, string>,
  folders: readonly string[],
  print: (line: string) => void = console.log,
): number {
  const pairsMax = Number(options.get('pairs') ?? Infinity)
  if (folders.length === 0 || !(pairsMax >= 1)) {
    print('Usage: npm run sim -- histories FOLDER… [--pairs N]')
    return 2
  }
  const all = folders.flatMap((folder) => {
    const found: Verdict[] = []
    for (const pair of pairsIn(folder)) {
      const verdict = judgePair(pair)
      if (verdict !== 'exact') print(`${verdict}: ${pair.name}`)
      if (found.push(verdict) >= pairsMax) break
    }
    print(`${folder}: ${summarize(found)}`)
    return found
  })
  print(summarize(all))
  return isPassing(all) ? 0 : 1
}
