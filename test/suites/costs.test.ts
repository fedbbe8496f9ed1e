import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { testOnLinux } from '../support/skipping.ts'
import { comparedFilesMin, updateCosts } from './costs.ts'
import { processorMsOf, shareProcessorTime } from './processor-time.ts'
import { gateScale } from './table.ts'

const measured = (file: string, seconds: number, more = {}) => ({
  file,
  ms: 0,
  processorMs: seconds * 1000,
  passed: 1,
  failures: [],
  skips: [],
  ...more,
})

test('files share the time of each interval by how long they ran, and all of it is counted', () => {
  const readings = [0, 300, 2_300, 3_200].map((processorMs, at) => ({
    at: at * 1_000,
    processorMs,
  }))
  const long = [[1_000, 3_000]]
  const short = [[2_000, 2_500]]
  expect(shareProcessorTime(readings, [long, short, []])).toEqual([2_900, 300, 0])
})

test('a process that leaves the tree takes nothing from a file', () => {
  const readings = [0, 900, 400, 500].map((processorMs, at) => ({ at: at * 1_000, processorMs }))
  expect(shareProcessorTime(readings, [[[0, 3_000]]])).toEqual([1_000])
})

testOnLinux('the time of a process includes a child that has ended', () => {
  const before = processorMsOf(process.pid)
  spawnSync(process.execPath, ['-e', 'while (process.cpuUsage().user < 200_000);'])
  expect(processorMsOf(process.pid) - before).toBeGreaterThanOrEqual(150)
})

test.each([
  [comparedFilesMin, 4],
  [comparedFilesMin - 1, 8],
])(
  'where %i known files take twice as long, a new one of 8 s is recorded with %i',
  (count, cost) => {
    const known = Array.from({ length: count }, (_, at) => `test/e2e/${at}.spec.ts`)
    const added = 'test/e2e/new.spec.ts'
    const costs = { full: Object.fromEntries(known.map((file) => [file, 5])), small: {} }
    const results = [...known.map((file) => measured(file, 10)), measured(added, 8)]
    expect(updateCosts(costs, results, [...known, added]).full[added]).toBe(cost)
  },
)

test('each size has its own cost, and a failed, deleted or cheap quick file records none', () => {
  const file = 'test/sim/editing.test.ts'
  const failed = 'test/e2e/failed.spec.ts'
  const cheap = 'test/shared/cheap.test.ts'
  const results = [
    measured(file, 50, { settings: { SEED: '7' } }),
    measured(file, 10, { settings: { QUIRE_SCALE: String(gateScale) } }),
    measured(file, 500, { settings: { RUNS: '1000' } }),
    measured(failed, 1, { failures: [{ title: '', message: '' }] }),
    measured(cheap, 0.9),
  ]
  const costs = { full: { [failed]: 20, 'test/e2e/deleted.spec.ts': 3 }, small: {} }
  expect(updateCosts(costs, results, [file, failed, cheap])).toEqual({
    full: { [file]: 50, [failed]: 20 },
    small: { [file]: 10 },
  })
})
