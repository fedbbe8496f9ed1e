import { expect } from 'vitest'
import type { TortureOptions, TortureResult } from './torture.ts'

/** Runs the short form of a torture, and returns its counts. A failure names the command that repeats it. */
export async function runShort(
  name: string,
  torture: (options: TortureOptions) => Promise<TortureResult>,
  seed: number,
): Promise<TortureResult['counts']> {
  const { QUIRE_SCALE } = process.env
  const setting = QUIRE_SCALE ? `QUIRE_SCALE=${QUIRE_SCALE} ` : ''
  const lines = [`${setting}npm run torture -- ${name} --seed ${seed} --short`]
  const print = (line: string) => lines.push(line)
  const { counts, failures } = await torture({ seed, effort: 'short', print }).catch((cause) => {
    throw new Error([...lines, cause.message].join('\n'), { cause })
  })
  expect(failures, lines.join('\n')).toEqual([])
  return counts
}
