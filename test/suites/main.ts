/** `npm test`, `npm run test:gate` and the other suites, and what `npm run test:windows` runs under Wine. */
import { reportSkips } from '../support/expected-skips.ts'
import { buildReleasesFor } from '../support/releases.ts'
import { obtainBrowser } from './browser.ts'
import { fullSeconds, gateSeconds } from './costs.ts'
import { filesOf, filterByNames, isBrowserTest, splitArguments, testFiles } from './files.ts'
import { failedRuns, saveResults } from './last-results.ts'
import {
  build,
  check,
  playwrightReporters,
  playwrightTest,
  run,
  testEnv,
  vitest,
  vitestReporters,
} from './programs.ts'
import { runFiles } from './run-folder.ts'
import { runSuite } from './run-suite.ts'
import { filesOfShard, parseShard, sweepFiles, sweepParts } from './schedule.ts'
import { envWith, type Settings, settingsOf } from './settings.ts'
import { gateScale } from './table.ts'

const [suite, ...args] = process.argv.slice(2)
const { names, passedOn } = splitArguments(args)
const isFiltered = passedOn.length > 0
// Either program may have no file that fits.
const vitestArgs = isFiltered ? [...passedOn, '--passWithNoTests'] : []
const playwrightArgs = isFiltered ? [...passedOn, '--pass-with-no-tests'] : []

interface Plan {
  readonly files: readonly string[]
  readonly settings: Settings
  readonly needsCheck?: boolean
}

function planRuns(): Plan[] {
  const settings = settingsOf(process.env)
  switch (suite) {
    case 'failed': {
      const plans = failedRuns(filterByNames(testFiles(), names))
      if (plans.length === 0) console.info('No test file failed in its last run.')
      return plans.length === 0 ? [{ files: [], settings }] : plans
    }
    case 'wine': {
      const usual = [...filesOf('quick'), 'test/entry/launch/package.test.ts']
      const files = names.length > 0 ? filterByNames(testFiles(), names) : usual
      return [{ files: files.filter((file) => !isBrowserTest(file)), settings }]
    }
    case 'quick':
    case 'all':
      // The other suites follow `npm test`, which has checked types and lint.
      return [
        {
          files: select(filesOf(suite)),
          settings,
          needsCheck: parseShard(process.env.QUIRE_SHARD).index === 1,
        },
      ]
    case 'slow':
      return [{ files: select(filesOf(suite)), settings }]
    case 'gate':
      return [
        {
          files: select(filesOf(suite), gateSeconds),
          settings: { QUIRE_SCALE: String(gateScale), ...settings },
        },
      ]
    // sweep.ts starts this in its copy, with the part as the argument.
    case 'sweep':
      return [
        {
          files: takeShard(args[0] === 'all' ? sweepFiles() : sweepParts()[Number(args[0]) - 1]),
          settings,
        },
      ]
    default:
      throw new Error(`There is no suite ${suite}.`)
  }
}

function select(files: readonly string[], secondsOf = fullSeconds): string[] {
  for (const name of names)
    if (filterByNames(files, [name]).length === 0)
      console.warn(`No test file of this suite has “${name}” in its path.`)
  return takeShard(filterByNames(files, names), secondsOf)
}

function takeShard(all: readonly string[], secondsOf = fullSeconds): string[] {
  const shard = parseShard(process.env.QUIRE_SHARD)
  const files = filesOfShard(all, shard, secondsOf)
  if (shard.count > 1)
    console.info(`Shard ${shard.index}/${shard.count}: ${files.length} of ${all.length} files`)
  return files
}

function runPlan({ files, settings, needsCheck }: Plan): Promise<boolean> {
  const env = { ...testEnv, ...envWith(settings) }
  return runSuite(files, {
    check: needsCheck ? () => run(check) : null,
    build: async () => {
      const [isBuilt] = await Promise.all([run(build), buildReleasesFor(files)])
      return isBuilt
    },
    vitest: (files, workers, isBackground) =>
      runFiles(
        [
          ...vitest,
          ...vitestReporters,
          '--allowOnly=false',
          `--maxWorkers=${workers}`,
          ...vitestArgs,
        ],
        files,
        {
          ...env,
          QUIRE_WINE: suite === 'wine' ? '1' : undefined,
          QUIRE_BACKGROUND: isBackground ? '1' : undefined,
        },
      ),
    obtainBrowser,
    playwright: (files, workers, browser) =>
      runFiles(
        [
          ...playwrightTest,
          ...playwrightReporters,
          '--forbid-only',
          `--workers=${workers}`,
          ...playwrightArgs,
        ],
        files,
        { ...env, QUIRE_CHROMIUM: browser },
      ),
    reportSkips,
    saveResults: (results) => saveResults(results.map((result) => ({ ...result, settings }))),
    isFiltered,
    env: { ...process.env, ...env },
    print: console.info,
  })
}

let plans: Plan[]
try {
  plans = planRuns()
} catch (error) {
  console.error((error as Error).message)
  process.exit(2)
}
for (const plan of plans) if (!(await runPlan(plan))) process.exitCode = 1
