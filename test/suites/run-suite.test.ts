import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { missingData } from '../support/expected-skips.ts'
import { downloadFolder } from '../support/third-party.ts'
import { failedRuns, readLastResults, saveResults } from './last-results.ts'
import { type FileResult, failedResult, messageCharactersMax } from './results.ts'
import { runSuite, type SuitePorts } from './run-suite.ts'

function resultOf(file: string, more: Partial<FileResult> = {}): FileResult {
  return { file, ms: 1_000, passed: 2, failures: [], skips: [], ...more }
}

/** A program that reports these results, and exits with 0. */
const reporting =
  (...results: FileResult[]) =>
  async () => ({ hasSucceeded: true, results })
const passAll = (files: readonly string[]) => reporting(...files.map((file) => resultOf(file)))()
const noBrowser = async () => ({ path: null, reason: 'no browser is installed' })

async function runWith(ports: Partial<SuitePorts>, files = ['a.test.ts', 'b.spec.ts']) {
  const lines: string[] = []
  const failed: string[] = []
  const isGreen = await runSuite(files, {
    check: async () => true,
    build: async () => true,
    vitest: passAll,
    playwright: passAll,
    obtainBrowser: async () => ({ path: 'chromium' }),
    reportSkips(skips) {
      lines.push(...skips.map(({ title, reason }) => `${title}: ${reason}`))
      return true
    },
    saveResults(results) {
      for (const { file, failures } of results) if (failures.length > 0) failed.push(file)
    },
    env: {},
    print: (line) => lines.push(line),
    ...ports,
  })
  return { isGreen, failed, output: lines.join('\n'), lastLine: lines.at(-1) }
}

test('a green run ends with the number of tests and the totals', async () => {
  const { isGreen, output } = await runWith({})
  expect(isGreen).toBe(true)
  expect(output).toMatch(/\n4 tests in 2 files, \d+ s in all\n4 passed, 0 failed, 0 skipped$/)
})

const simulation = 'test/sim/new.test.ts'
const mutants = 'test/sim/mutants.test.ts'
const mixedFiles = [simulation, mutants, 'b.spec.ts', 'c.spec.ts']

test.each([
  [2, { front: [mutants], back: [simulation] }],
  [8, { front: [simulation, mutants] }],
])('on %i cores, Vitest runs %o', async (cores, expected) => {
  const runs: Record<string, readonly string[]> = {}
  const vitest: SuitePorts['vitest'] = (files, _workers, isBackground) => {
    runs[isBackground ? 'back' : 'front'] = files
    return passAll(files)
  }
  const { lastLine } = await runWith({ cores, vitest }, mixedFiles)
  expect(runs).toEqual(expected)
  expect(lastLine).toBe('8 passed, 0 failed, 0 skipped')
})

test('the browser does not wait for the background, and a file that is left out there fails the run', async () => {
  let endBackground = (): void => undefined
  const ended = new Promise<void>((resolve) => {
    endBackground = resolve
  })
  const ports: Partial<SuitePorts> = {
    cores: 2,
    vitest: (files, _workers, isBackground) =>
      isBackground ? ended.then(reporting()) : passAll(files),
    playwright: (files) => {
      setImmediate(endBackground)
      return passAll(files)
    },
  }
  expect(await runWith(ports, mixedFiles)).toMatchObject({ isGreen: false, failed: [simulation] })
})

test('options may make a program leave files out', async () => {
  const { isGreen, lastLine } = await runWith({ isFiltered: true, vitest: reporting() })
  expect([isGreen, lastLine]).toEqual([true, '2 passed, 0 failed, 0 skipped'])
})

test.each<[string, Partial<SuitePorts>, number, string[]]>([
  ['the check fails', { check: async () => false }, 4, []],
  ['the build fails', { build: async () => false }, 0, []],
  ['Vitest leaves a file out', { vitest: reporting() }, 2, ['a.test.ts']],
  ['Playwright leaves a file out', { playwright: reporting() }, 2, ['b.spec.ts']],
  [
    'a file has no test',
    { vitest: reporting(resultOf('a.test.ts', { passed: 0 })) },
    2,
    ['a.test.ts'],
  ],
  [
    'an error is reported after its file has passed',
    { vitest: reporting(resultOf('a.test.ts'), failedResult('a.test.ts', 'late')) },
    4,
    ['a.test.ts'],
  ],
  [
    'a program fails although its tests pass',
    { vitest: async () => ({ hasSucceeded: false, results: [resultOf('a.test.ts')] }) },
    4,
    [],
  ],
])('the run fails if %s', async (_case, ports, passed, failed) => {
  const lastLine = `${passed} passed, 1 failed, 0 skipped`
  expect(await runWith(ports)).toMatchObject({ isGreen: false, lastLine, failed })
})

test('Vitest and Playwright run at the same time, after one build', async () => {
  const events: string[] = []
  const step = async (name: string) => {
    events.push(`${name} starts`)
    await new Promise(setImmediate)
    events.push(`${name} ends`)
    return true
  }
  const program = (files: readonly string[]) => step('program').then(() => passAll(files))
  await runWith({ build: () => step('build'), vitest: program, playwright: program })
  expect(events.join(', ')).toBe(
    'build starts, build ends, program starts, program starts, program ends, program ends',
  )
})

test('the summary repeats the start of each failure of both programs', async () => {
  const start = 'x'.repeat(messageCharactersMax)
  const { output } = await runWith({
    vitest: reporting(
      resultOf('a.test.ts', { failures: [{ title: 'adds', message: `${start}y` }] }),
    ),
    playwright: reporting(failedResult('b.spec.ts', '\u001b[31mno\nbutton')),
  })
  expect(output).toContain(
    `Failures:\n  a.test.ts > adds\n      ${start}\n  b.spec.ts\n      no\n      button\n\nRun “npm run test:failed”`,
  )
})

test('the summary lists the ten slowest files', async () => {
  const results = Array.from({ length: 11 }, (_, at) =>
    resultOf(`${at}.test.ts`, { ms: 500 + at * 1_000 }),
  )
  const { output } = await runWith(
    { vitest: reporting(...results) },
    results.map(({ file }) => file),
  )
  expect(output).toContain('Slowest files:\n  10.5 s  10.test.ts\n')
  expect(output.match(/\d+(?=\.test\.ts)/g)?.join()).toBe('10,9,8,7,6,5,4,3,2,1')
})

test('skips are listed with their reason and remedy, and fail their file if they are not allowed', async () => {
  const reason = missingData(join(downloadFolder(), 'raft/interaction'))
  const vitest = reporting(resultOf('a.test.ts', { skips: [reason, reason] }))
  expect(await runWith({ vitest })).toMatchObject({
    isGreen: true,
    output: expect.stringContaining(`a.test.ts (2 tests): ${reason}\nRun “npm run test:data”`),
    lastLine: '4 passed, 0 failed, 2 skipped',
  })
  expect(await runWith({ vitest, reportSkips: () => false })).toMatchObject({
    isGreen: false,
    failed: ['a.test.ts'],
  })
})

test.each([
  [{}, true],
  [{ CI: 'true' }, false],
  [{ QUIRE_STRICT_SKIPS: '1' }, false],
  [{ CI: 'false' }, true],
])(
  'with %o, a run without a browser says how to get one, and is green: %s',
  async (env, isGreen) => {
    const output = expect.stringMatching(/no browser is installed\W+Install Chromium/)
    expect(await runWith({ obtainBrowser: noBrowser, env })).toMatchObject({ isGreen, output })
  },
)

test('a failure prints the command that repeats it with the same seed and scale', async () => {
  const { output } = await runWith({
    vitest: reporting(failedResult('a.test.ts', 'wrong')),
    playwright: reporting(failedResult('b.spec.ts', 'wrong')),
    env: { SEED: '7', QUIRE_SCALE: '0.2', HOME: '/home' },
  })
  expect(output).toContain(
    '\n  QUIRE_SCALE=0.2 SEED=7 npx vitest run a.test.ts\n  QUIRE_SCALE=0.2 SEED=7 npm run test:window -- b.spec.ts\n',
  )
})

function newResultsPath(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quire-results-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return join(folder, 'new/results.json')
}

test('a file counts as failed until it passes, whatever runs in between', () => {
  const path = newResultsPath()
  const failed = () => failedRuns(['quick', 'slow', 'fine'], path).flatMap(({ files }) => files)
  expect(failed()).toEqual([])
  saveResults([failedResult('quick', ''), failedResult('deleted', ''), resultOf('fine')], path)
  saveResults([failedResult('slow', '')], path)
  expect(failed()).toEqual(['quick', 'slow'])
  saveResults([resultOf('quick')], path)
  expect(failed()).toEqual(['slow'])
})

test('a failure is repeated with its seed, and a pass with another seed does not clear it', () => {
  const path = newResultsPath()
  const settings = { SEED: '7' }
  saveResults([{ ...failedResult('model', ''), settings }, failedResult('plain', '')], path)
  saveResults([resultOf('model')], path)
  saveResults([{ ...resultOf('model'), settings: { SEED: '8' } }], path)
  expect(failedRuns(['model', 'plain'], path)).toEqual([
    { files: ['model'], settings },
    { files: ['plain'], settings: {} },
  ])
  saveResults([{ ...resultOf('model'), settings }], path)
  expect(failedRuns(['model'], path)).toEqual([])
  expect(readLastResults(path).map(({ file }) => file)).toEqual(['plain', 'model'])
})
