/** `npm test`, `npm run test:slow` and `npm run test:all`. */
import { obtainBrowser } from './browser.ts'
import { takeFailures } from './failures.ts'
import { npmScript, playwrightTest, run, vitest } from './programs.ts'
import { runSuite } from './run-suite.ts'

const [suite, ...filters] = process.argv.slice(2)
if (suite !== 'quick' && suite !== 'slow' && suite !== 'all')
  throw new Error(`There is no suite ${suite}.`)
const env = { QUIRE_SUITE: suite }
// Node reads these certificates at every start, and Vitest's tests start many programs that reach no other machine.
const vitestEnv = { ...env, NODE_EXTRA_CA_CERTS: undefined }
// As in `npm run test:window -- NAME`, but either program may have no file of that name.
const vitestFilters = filters.length > 0 ? [...filters, '--passWithNoTests'] : []
const playwrightFilters = filters.length > 0 ? [...filters, '--pass-with-no-tests'] : []

const isGreen = await runSuite({
  // `npm test` has checked types and lint before the slow suite.
  check: suite === 'slow' ? null : () => run(npmScript('check')),
  build: () => run(npmScript('build')),
  vitest: () => run([...vitest, ...vitestFilters], vitestEnv),
  takeFailures,
  obtainBrowser,
  playwright: (path) =>
    run([...playwrightTest, ...playwrightFilters], { ...env, QUIRE_CHROMIUM: path }),
  env: process.env,
  print: console.info,
})
process.exitCode = isGreen ? 0 : 1
