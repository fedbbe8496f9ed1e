import { expect, test } from 'vitest'
import { fullSeconds, totalSeconds } from './costs.ts'
import { filesOf, filterByNames, isBrowserTest, splitArguments, testFiles } from './files.ts'
import {
  choosePart,
  expectedSeconds,
  filesOfShard,
  parseShard,
  splitLongFromShort,
  sweepFiles,
  sweepParts,
} from './schedule.ts'
import { sweepPartSecondsMax } from './table.ts'
import { shareWorkers, takesTurns } from './workers.ts'

const files = testFiles()

function shardsOf(among: readonly string[], count: number): string[][] {
  return Array.from({ length: count }, (_, at) =>
    filesOfShard(among, parseShard(`${at + 1}/${count}`)),
  )
}

test.each([1, 2, 3, 4, 7, 16])('%i shards cover every file exactly once', (count) => {
  for (const among of [files, files.slice(0, 2)])
    expect(shardsOf(among, count).flat().sort()).toEqual(among)
})

test('shards have about the same work, and do not depend on the order of the files', () => {
  const seconds = shardsOf(files, 4).map((shard) =>
    shard.reduce((sum, file) => sum + expectedSeconds(file), 0),
  )
  expect(Math.max(...seconds) / Math.min(...seconds)).toBeLessThan(1.1)
  expect(shardsOf(files.toReversed(), 4)).toEqual(shardsOf(files, 4))
})

test('without a shard, all files run', () => {
  for (const text of [undefined, '']) expect(parseShard(text)).toEqual({ index: 1, count: 1 })
})

test.each(['0/4', '5/4', '1/0', '2', '2/4/6', '1.5/4'])('the shard %s is an error', (text) => {
  expect(() => parseShard(text)).toThrow(`not “${text}”`)
})

test('the sweep has all that the gate leaves out, and repeats only its generated tests', () => {
  const swept = sweepFiles()
  const gate = [...filesOf('quick'), ...filesOf('gate')]
  expect([...new Set([...gate, ...swept])].sort()).toEqual(files)
  // By fast-check, by volume.ts, and through a file beside it.
  for (const file of ['shared/notes/title', 'sim/editing', 'shared/merging/repeating/generated'])
    expect(swept).toContain(`test/${file}.test.ts`)
  expect(swept).not.toContain('test/tidy.test.ts')
})

test('the parts of the sweep have each file once, and about the same work', () => {
  const parts = sweepParts()
  expect(parts.flat().sort()).toEqual(sweepFiles())
  for (const part of parts) {
    expect(totalSeconds(part, fullSeconds)).toBeLessThan(sweepPartSecondsMax * 1.2)
    expect(totalSeconds(part, fullSeconds)).toBeGreaterThan(sweepPartSecondsMax / 2)
  }
})

test('a new file leaves nearly all others in their part', () => {
  const swept = sweepFiles()
  const before = sweepParts(swept, 4)
  const after = sweepParts([...swept, 'test/e2e/a-new.spec.ts'], 4)
  const moved = before.flatMap((part, at) => part.filter((file) => !after[at].includes(file)))
  expect(moved.length).toBeLessThan(10)
})

test.each([
  [[], '1\n', { part: 1, next: 2 }],
  [[], '4\r\n', { part: 4, next: 1 }],
  [[], '5\n', { part: 1, next: 2 }],
  [[], '<<<<<<< ours', { part: 1, next: 2 }],
  [['4'], '2\n', { part: 4, next: null }],
  [['all'], '2\n', { part: 'all', next: null }],
])('with the arguments %j and %j stored, a sweep of four parts runs %o', (args, stored, choice) => {
  expect(choosePart(args, stored, 4)).toEqual(choice)
})

test.each(['0', '5', '1.5', 'mirror', '1 2'])('the part %s of four is an error', (text) => {
  expect(() => choosePart(text.split(' '), '1', 4)).toThrow(`from 1 to 4, not “${text}”`)
})

test('the longer browser files come first, and none is left out', () => {
  const ordered = splitLongFromShort(files.filter(isBrowserTest)).flat()
  const seconds = ordered.map(expectedSeconds)
  expect(seconds).toEqual(seconds.toSorted((a, b) => b - a))
  expect(ordered.sort()).toEqual(files.filter(isBrowserTest))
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

test('names select files by a part of their path', () => {
  const among = ['test/a/list.test.ts', 'test/b/list.spec.ts', 'test/b/tabs.spec.ts']
  expect(filterByNames(among, [])).toEqual(among)
  expect(filterByNames(among, ['List', 'a/list'])).toEqual(among.slice(0, 2))
  expect(filterByNames(among, ['./test/b'])).toEqual(among.slice(1))
  expect(filterByNames(among, ['b/(list|tabs)'])).toEqual(among.slice(1))
  expect(filterByNames(among, ['tbas'])).toEqual([])
})

test('with an option or a line number, Vitest and Playwright get all arguments', () => {
  expect(splitArguments(['list', 'tabs'])).toEqual({ names: ['list', 'tabs'], passedOn: [] })
  for (const args of [['list', '--shard', '1/2'], ['list.spec.ts:12']])
    expect(splitArguments(args)).toEqual({ names: [], passedOn: args })
})
