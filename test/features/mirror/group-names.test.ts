/** [I10] [I16] `RUNS=200 SEED=7 npx vitest run test/features/mirror/group-names.test.ts` tries other seeds. */
import * as fc from 'fast-check'
import { test } from 'vitest'
import { cases } from '../../support/volume.ts'
import { runApart, runSynced, syncedSteps, timesApart } from './support/group-names-model.ts'
import { base, board, diary, newFiles } from './support/new-files.ts'

const kinds = fc.constantFrom(
  ...newFiles,
  ['note from a template with prose', 'md', diary] as const,
  ['canvas from a template', 'canvas', board] as const,
)
const options = cases(20)

test('files of three names in two mirrors each stay their own note', { timeout: 3_600_000 }, () =>
  fc.assert(
    fc.property(kinds, timesApart, ([, ending, textWith], times) =>
      runApart(ending, textWith, times),
    ),
    options,
  ),
)

test('a new file from a template is not folded into a namesake whose file has a number', () => {
  const create = { op: 'create', name: 'Untitled', pick: 0, isSeen: false }
  const unused = { op: 'new', name: 'Plan', pick: 0, isSeen: false }
  return runApart('md', diary, [
    { steps: [[unused], [create]], firstPicks: [0, 0], kill: null },
    { steps: [[], []], firstPicks: [0, 0], kill: { device: 0, after: 0 } },
  ])
})

test('a save reaches the group if its note’s creation was sent alone, and again in a bundle', () => {
  const steps = ['crash', 'write', 'create'].map((op) => ({
    op,
    name: 'Untitled',
    pick: 0,
    isSeen: false,
  }))
  return runApart('base', base, [{ steps: [steps, []], firstPicks: [0, 0], kill: null }])
})

test('each file of two mirrors that another tool syncs is one note', { timeout: 3_600_000 }, () =>
  fc.assert(
    fc.property(kinds, syncedSteps, ([, ending, textWith], steps) =>
      runSynced(ending, textWith, steps),
    ),
    options,
  ),
)
