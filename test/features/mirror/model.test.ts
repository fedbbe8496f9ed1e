/** `RUNS=2000 SEED=7 npx vitest run test/features/mirror/model.test.ts` tries other seeds. */

import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { test } from 'vitest'
import { cases, scaledList } from '../../support/volume.ts'
import { Model } from './support/model.ts'
import { cloudSteps, disk, steps, watching } from './support/model-steps.ts'

test.for([
  ['no word is lost, no note doubles, and an idle mirror writes nothing', steps],
  ['[I15] unreadable files change none of that, stop nothing, and are left alone', cloudSteps],
] as const)('%s', { timeout: 3_600_000 }, ([, input]) =>
  fc.assert(
    fc.property(disk, input, (kind, all) => Model.run(kind, all)),
    cases(100),
  ),
)

test('[I26] nor does a watcher that loses notifications', { timeout: 3_600_000 }, () =>
  fc.assert(
    fc.property(disk, fc.oneof(steps, cloudSteps), watching, (kind, all, how) =>
      Model.run(kind, all, how),
    ),
    cases(100),
  ),
)

const found = JSON.parse(readFileSync(new URL('support/found-cases.json', import.meta.url), 'utf8'))

test.for(Object.entries(found))('%s', ([, { kind, steps }]) =>
  Model.run(
    kind,
    steps.map(([op, a, b, ms, race, cloud]) => ({ op, a, b, ms, race, cloud })),
  ),
)

test.for(
  scaledList(
    Array.from({ length: 40 }, (_, call) => call),
    20,
  ),
)('a note goes to Trash as its file moves, and stays one note after a crash at call %i', (call) => {
  const step = (op: string, b: number, ms = 0) => ({ op, a: 0, b, ms, race: 0 })
  const before = [step('new', 6), step('move', 5), step('trash', 0, 500)]
  return Model.run('sensitive', [...before, step('crash', call), step('create', 0, 2_500)])
})
