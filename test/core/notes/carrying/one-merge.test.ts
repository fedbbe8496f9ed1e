/**
 * [G10] The path by which two edits reach each other changes neither the text nor the conflicts. `SEED` and `RUNS` choose the
 * generated cases.
 */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { merge } from '../../../../src-shared/merging/merge.ts'
import { entries } from '../../../shared/merging/entries.ts'
import { everyday } from '../../../shared/merging/everyday.ts'
import { humanCase, inventedWords } from '../../../shared/merging/human-edits.ts'
import { lists } from '../../../shared/merging/lists.ts'
import { markup } from '../../../shared/merging/markup.ts'
import { neighbors } from '../../../shared/merging/neighbors.ts'
import { splits } from '../../../shared/merging/splits.ts'
import { tables } from '../../../shared/merging/tables.ts'
import { Dice } from '../../../sim/editing/dice.ts'
import { areShown, wordingsOf } from '../../../support/shown-conflicts.ts'
import { scaledList, seedRange } from '../../../support/volume.ts'
import { type Edits, ways } from './ways.ts'

const otherSide = { first: 'second', second: 'first' } as const

function swapped({ base, first, second, takesBack }: Edits): Edits {
  return { base, first: second, second: first, takesBack: otherSide[takesBack] }
}

/** What `merge` alone gives. */
function expectedOf(edits: Edits) {
  const { base, first, second, takesBack } = edits
  const { text, conflicts } = merge(base, first, second)
  const last = takesBack ? merge(edits[takesBack], text, base).text : text
  return {
    met: [text, text],
    parted: [last, last],
    texts: [last, last, last, last],
    conflicts: conflicts.map((each) => wordingsOf(each, [base, first, second], text)),
  }
}

async function expectOneResult(given: readonly Edits[]): Promise<void> {
  const cases = given.flatMap((edits) => [edits, swapped(edits)])
  const expected = cases.map(expectedOf)
  const firstShown = []
  const sidesOf = (conflicts) => conflicts.map(({ first, second }) => [first, second])
  for (const [way, play] of Object.entries(ways)) {
    for (const [at, outcome] of (await play(cases)).entries()) {
      const { base, first, second } = cases[at]
      const label = `${way}: ${JSON.stringify(cases[at])}`
      firstShown[at] ??= outcome.conflicts
      expect.soft(outcome, label).toEqual({ ...expected[at], conflicts: firstShown[at] })
      const isShown = areShown(expected[at].conflicts, sidesOf(outcome.conflicts))
      expect.soft(isShown, `${label} ${JSON.stringify(outcome.conflicts)}`).toBe(true)
      const results = `${outcome.met[0]}\n${outcome.texts[0]}`
      expect.soft(inventedWords(results, [base, first, second]), label).toEqual([])
    }
  }
}

test('a dose that both changed by one digit', () =>
  expectOneResult([{ base: 'Take 5 mg\n', first: 'Take 15 mg\n', second: 'Take 50 mg\n' }]))

test('an item that both added and one then deletes', () => {
  const both = '- [ ] tea\n- [ ] milk\n'
  const edits = { base: '- [ ] tea\n', first: both, second: both }
  return expectOneResult([{ ...edits, takesBack: 'first' }])
})

// The merger's own tests have each of these cases, so a scaled run takes only some of them along every path.
test('the cases of cases.json', () => {
  const file = new URL('../../../shared/merging/cases.json', import.meta.url)
  const { cases } = JSON.parse(readFileSync(file, 'utf8'))
  return expectOneResult(scaledList(cases).map(({ base, a, b }) => ({ base, first: a, second: b })))
})

test.each(Object.entries({ everyday, entries, markup, lists, neighbors, splits, tables }))(
  'the merge cases: %s',
  (_, cases) =>
    expectOneResult(
      scaledList(cases).map(({ base, one, other }) => ({ base, first: one, second: other })),
    ),
)

const batchSize = 50
const seeds = seedRange(100)

test.each(seeds.filter((_, at) => at % batchSize === 0))('generated cases from seed %i', (from) => {
  const batch = seeds.filter((seed) => seed >= from && seed < from + batchSize)
  const cases = batch.map((seed) => {
    const dice = new Dice(seed)
    const takesBack = dice.pick([undefined, 'first', 'second'] as const)
    return { ...humanCase(() => dice.below(2 ** 32) / 2 ** 32), takesBack }
  })
  return expectOneResult(cases)
})
