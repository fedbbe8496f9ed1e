/** `npm test`, `npm run test:slow`, `npm run test:all`, `npm run test:failed`, and what `npm run test:windows` runs under Wine. */
import { reportSkips } from '../support/expected-skips.ts'
import { obtainBrowser } from './browser.ts'
import { filesOf, filterByNames, isBrowserTest, splitArguments, testFiles } from './files.ts'
import { filterFailed, saveResults } from './last-results.ts'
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
import { filesOfShard, parseShard } from './schedule.ts'

const [suite, ...args] = process.argv.slice(2)
const { names, passedOn } = splitArguments(args)
const isFiltered = passedOn.length > 0
// Either program may have no file that fits.
const vitestArgs = isFiltered ? [...passedOn, '--passWithNoTests'] : []
const playwrightArgs = isFiltered ? [...passedOn, '--pass-with-no-tests'] : []

function planRun(): { files: string[]; needsCheck: boolean } {
  if (suite === 'failed') {
    const files = filterFailed(filterByNames(testFiles(), names))
    if (files.length === 0) console.info('No test file failed in its last run.')
    return { files, needsCheck: false }
  }
  if (suite === 'wine') {
    const usual = [...filesOf('quick'), 'test/entry/launch/package.test.ts']
    const files = names.length > 0 ? filterByNames(testFiles(), names) : usual
    return { files: files.filter((file) => !isBrowserTest(file)), needsCheck: false }
  }
  if (suite !== 'quick' && suite !== 'slow' && suite !== 'all')
    throw new Error(`There is no suite ${suite}.`)
  const shard = parseShard(process.env.QUIRE_SHARD)
  const all = filterByNames(filesOf(suite), names)
  for (const name of names)
    if (filterByNames(all, [name]).length === 0)
      console.warn(`No test file of this suite has “${name}” in its path.`)
  const files = filesOfShard(all, shard)
  if (shard.count > 1)
    console.info(`Shard ${shard.index}/${shard.count}: ${files.length} of ${all.length} files`)
  // `npm test` has checked types and lint before the slow suite.
  return { files, needsCheck: suite !== 'slow' && shard.index === 1 }
}

let plan: ReturnType<typeof planRun>
try {
  plan = planRun()
} catch (error) {
  console.error((error as Error).message)
  process.exit(2)
}

const isGreen = await runSuite(plan.files, {
  check: plan.needsCheck ? () => run(check) : null,
  build: () => run(build),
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
        ...testEnv,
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
      { ...testEnv, QUIRE_CHROMIUM: browser },
    ),
  reportSkips,
  saveResults,
  isFiltered,
  env: process.env,
  print: console.info,
})
process.exitCode = isGreen ? 0 : 1
