/** `SEED` is the seed of the first case and `RUNS` the number of cases of each kind. With `RUNS`, the counts are printed. */
import { expect, test } from 'vitest'
import { merge } from '../../../src-shared/merging/merge.ts'
import { isRunCountGiven, seedRange } from '../../support/volume.ts'
import { caseOf, kinds } from './data/cases.ts'

const seeds = seedRange(250, 45)

test.each(kinds)(
  '%s: operations that do not clash give the data with both applied, or a listed conflict',
  { timeout: 3_600_000 },
  (kind) => {
    const counts = { exact: 0, exactButListed: 0, listed: 0 }
    const wrong: string[] = []
    for (const seed of seeds) {
      const { texts, operations, isExact } = caseOf(seed, kind)
      const { text, conflicts } = merge(...texts)
      if (isExact(text)) counts[conflicts.length === 0 ? 'exact' : 'exactButListed']++
      else if (conflicts.length > 0) counts.listed++
      else wrong.push([`SEED=${seed}`, operations.join('\n'), ...texts, text].join('\n=====\n'))
    }
    if (isRunCountGiven) console.log(kind, { ...counts, wrong: wrong.length })
    expect(wrong.length, wrong[0]).toBe(0)
    // A merge that lists a conflict every time would pass otherwise.
    expect(counts.listed).toBeLessThanOrEqual(Math.ceil(seeds.length / 20))
  },
)
