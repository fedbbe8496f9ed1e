import { expect, test } from 'vitest'
import { projectFiles } from '../support/project-files.ts'
import {
  covers,
  filesOf,
  filesOfRun,
  isBrowserTest,
  mayRunInBackground,
  suiteOf,
  testFiles,
} from './files.ts'
import { background, foreground, suites } from './table.ts'

test('every test file belongs to a suite: give its folder or its name a row in table.ts', () => {
  expect(testFiles().filter((file) => suiteOf(file) === null)).toEqual([])
  expect([...filesOf('quick'), ...filesOf('gate'), ...filesOf('sweep')].sort()).toEqual(testFiles())
})

test('every row of the table is unique, and covers a test file', () => {
  const rows = Object.values(suites).flat()
  const files = testFiles()
  expect(rows.filter((row, at) => rows.indexOf(row) !== at)).toEqual([])
  expect(rows.filter((row) => !files.some((file) => covers(row, file)))).toEqual([])
})

test('every row for the background covers a slow file, and none a browser test', () => {
  const files = [...filesOf('gate'), ...filesOf('sweep')]
  const rows = [...background, ...foreground]
  expect(rows.filter((row) => !files.some((file) => covers(row, file)))).toEqual([])
  expect(files.filter(mayRunInBackground).filter(isBrowserTest)).toEqual([])
})

test.each([
  ['test/shared/new.test.ts', 'quick'],
  ['test/processes/new.test.ts', 'sweep'],
  ['test/processes/serve-start.test.ts', 'quick'],
  ['test/e2e/new.spec.ts', 'sweep'],
  ['test/processes/upgrade.test.ts', 'gate'],
  ['test/new/new.test.ts', null],
  ['test/new.test.ts', null],
  ['docs/new.test.ts', null],
  ['test/renderer/new.test.tsx', null],
])('the suite of %s is %s', (file, suite) => {
  expect(suiteOf(file)).toBe(suite)
})

test('the quick suite has browser tests, and tests of every module of the main process', () => {
  const files = filesOf('quick')
  const modules = projectFiles('src-main').flatMap(
    (file) => /^src-main\/(app|[\w-]+\/[\w-]+)\//.exec(file)?.[1] ?? [],
  )
  const tested = (among: string[]) =>
    [...new Set(modules)].filter((name) => among.some((file) => file.startsWith(`test/${name}/`)))
  expect(tested(files).length).toBeGreaterThan(20)
  expect(tested(files)).toEqual(tested(testFiles()))
  expect(files.some(isBrowserTest)).toBe(true)
})

test('the sweep has all that the gate leaves out, and repeats only its generated tests', () => {
  const swept = filesOfRun({ QUIRE_SUITE: 'sweep' })
  const gate = [...filesOf('quick'), ...filesOf('gate')]
  expect([...new Set([...gate, ...swept])].sort()).toEqual(testFiles())
  // By fast-check, by volume.ts, and through a file beside it.
  for (const file of ['shared/notes/title', 'sim/editing', 'shared/merging/repeating/generated'])
    expect(swept).toContain(`test/${file}.test.ts`)
  expect(swept).not.toContain('test/tidy.test.ts')
})

test.each(['gate', 'sweep'])('the two lanes of the %s have each of its files once', (suite) => {
  const inLane = (lane?: string) => filesOfRun({ QUIRE_SUITE: suite, QUIRE_LANE: lane })
  expect([...inLane('foreground'), ...inLane('background')].sort()).toEqual(inLane())
  expect(inLane('background')).toContain('test/sim/editing.test.ts')
  expect(inLane('foreground').filter(mayRunInBackground)).toEqual([])
})

test('without a suite all files may run, and an unknown suite is an error', () => {
  expect(filesOfRun({})).toEqual(testFiles())
  expect(() => filesOfRun({ QUIRE_SUITE: 'slow' })).toThrow('There is no suite slow.')
})
