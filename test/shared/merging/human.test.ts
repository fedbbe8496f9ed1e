/** `SEED` is the seed of the first case and `RUNS` the number of cases of each test. */
import { expect, test } from 'vitest'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange } from '../../support/volume.ts'
import { humanCase, humanEdit, humanNote, inventedWords } from './human-edits.ts'
import { faultsOf, repeatedLines } from './human-faults.ts'

function expectNoFaults(check: (random: () => number) => { faults: string[] }): void {
  const wrong: unknown[] = []
  for (const seed of seedRange(300, 59)) {
    const { below } = seededRandom(seed)
    const checked = check(() => below(2 ** 32) / 2 ** 32)
    if (checked.faults.length > 0) wrong.push({ seed, ...checked })
  }
  expect(wrong).toEqual([])
}

test('no word is invented, and none is lost or doubled without a conflict', {
  timeout: 3_600_000,
}, () => {
  expectNoFaults((random) => {
    const texts = humanCase(random)
    return { ...texts, faults: faultsOf(texts) }
  })
})

test('a change that both sides made appears once, or a conflict is listed', {
  timeout: 3_600_000,
}, () => {
  expectNoFaults((random) => {
    const base = humanNote(random)
    const common = humanEdit(base, random)
    const texts = { ...humanCase(random, common), base }
    return { ...texts, faults: [...faultsOf(texts), ...repeatedLines(common, texts)] }
  })
})

test('the checker reports a number that was spliced from two others, but not a list’s numbering', () => {
  const sides = ['1. Take 15 mg at 10:30', '1. Take 50 mg at 9:15, 1 or 5 times']
  expect(inventedWords('2. Take 150 mg at 10:15, 1.5 times', sides)).toEqual([
    '150',
    '10:15',
    '1.5',
  ])
})
