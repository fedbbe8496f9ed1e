/** `node test/suites/main.ts SUITE [ARGUMENT…]`, behind `npm test` and the other suites. Vitest and Playwright get the arguments. */
import { buildReleasesFor } from '../support/releases.ts'
import { obtainBrowser } from './browser.ts'
import { filesOfRun } from './files.ts'
import { build, check, playwrightConfig, run, testEnv } from './programs.ts'
import { runPlaywright, runVitest } from './reports.ts'
import { runSuite } from './run-suite.ts'
import { formatSummary } from './summary.ts'
import { gateScale } from './table.ts'

const [suite, ...given] = process.argv.slice(2)
const shard = process.env.QUIRE_SHARD
const args = shard ? [`--shard=${shard}`, ...given] : given
// Under Wine, a name may be that of any file.
const selection = suite === 'wine' && given.length > 0 ? 'vitest' : suite
const env = {
  ...(suite === 'gate' && { QUIRE_SCALE: String(gateScale) }),
  ...(suite === 'wine' && { QUIRE_WINE: '1' }),
  ...process.env,
  ...testEnv,
  QUIRE_SUITE: selection,
}
const files = filesOfRun(env)
// With arguments, either program may have no file that fits.
const vitestArgs = args.length > 0 ? [...args, '--passWithNoTests'] : []
const playwrightArgs = args.length > 0 ? [...args, '--pass-with-no-tests'] : []
// The other suites follow `npm test`, which has checked types and lint.
const needsCheck = suite === 'quick' && (!shard || shard.startsWith('1/'))

const report = await runSuite(files, {
  check: needsCheck ? () => run(check) : null,
  async build() {
    const [isBuilt] = await Promise.all([run(build), buildReleasesFor(files)])
    return isBuilt
  },
  vitest: (workers, lane) =>
    runVitest(['--allowOnly=false', `--maxWorkers=${workers}`, ...vitestArgs], {
      ...env,
      QUIRE_LANE: lane,
    }),
  obtainBrowser,
  playwright: (workers, browser) =>
    runPlaywright([playwrightConfig, '--forbid-only', `--workers=${workers}`, ...playwrightArgs], {
      ...env,
      QUIRE_CHROMIUM: browser,
    }),
  env,
})
console.info(`\nThe suite took ${Math.round(process.uptime())} s.\n${formatSummary(report, env)}`)
if (report.failures.length > 0) process.exitCode = 1
