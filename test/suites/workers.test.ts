import { expect, test } from 'vitest'
import { shareWorkers, takesTurns, workersFor } from './workers.ts'

test('there is one worker for each core, limited by memory, and at least one', () => {
  const gib = 1024 ** 3
  expect([workersFor(2, 24 * gib), workersFor(16, 24 * gib)]).toEqual([2, 16])
  expect([workersFor(16, 4 * gib), workersFor(4, gib / 2)]).toEqual([4, 1])
})

test.each([
  [700, 100, 2, { vitest: 4, browser: 3 }],
  [500, 1, 2, { vitest: 4, browser: 1 }],
  [500, 0, 2, { vitest: 4, browser: 0 }],
  [0, 1, 2, { vitest: 0, browser: 3 }],
  [700, 100, 1, { vitest: 3, browser: 2 }],
  [700, 100, 8, { vitest: 6, browser: 5 }],
])(
  '%i files of Vitest and %i of Playwright on %i cores get %o workers',
  (vitest, browser, cores, workers) => {
    expect(shareWorkers(vitest, browser, cores)).toEqual(workers)
  },
)

test('the programs take turns only with several browser files on two cores', () => {
  expect([takesTurns(2, 2), takesTurns(1, 2), takesTurns(2, 3)]).toEqual([true, false, false])
})
