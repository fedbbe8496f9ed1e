import { reportSkips } from '../support/expected-skips.ts'
import type { BrowserSearch } from './browser.ts'
import { isBrowserTest, type Lane, mayRunInBackground } from './files.ts'
import { emptyReport, failedStep, type Report } from './reports.ts'
import { sumOf } from './summary.ts'
import { shareWorkers, takesTurns, workersFor } from './workers.ts'

type Script = () => Promise<boolean>

export interface SuitePorts {
  readonly check: Script | null
  readonly build: Script
  vitest(workers: number, lane?: Lane): Promise<Report>
  obtainBrowser(): Promise<BrowserSearch>
  playwright(workers: number, browser: string): Promise<Report>
  /** Absent: this machine's. */
  readonly cores?: number
  readonly env: NodeJS.ProcessEnv
}

/** Checks, builds, and runs the tests. The programs select their files themselves; `files` decides how they share the cores. */
export async function runSuite(files: readonly string[], ports: SuitePorts): Promise<Report> {
  // Parts of the check, the build and Vitest's start each use only one core, so they overlap.
  const checked = ports.check?.() ?? true
  const tests = (await ports.build()) ? await runTests(files, ports) : failedStep('npm run build')
  const report = sumOf([tests, (await checked) ? emptyReport : failedStep('npm run check')])
  const isEmpty = report.passed + report.skipped + report.failures.length === 0
  return isEmpty ? failedStep('The suite', 'No test of it fits the arguments.') : report
}

/**
 * Runs Vitest and Playwright side by side, if the machine has the cores for it. If they take turns, each leaves the cores idle while
 * its tests wait, and a second Vitest fills that time.
 */
async function runTests(files: readonly string[], ports: SuitePorts): Promise<Report> {
  const { cores = workersFor() } = ports
  const browserFiles = files.filter(isBrowserTest)
  const workers = shareWorkers(files.length - browserFiles.length, browserFiles.length, cores)
  const runBrowser = () => runBrowserTests(browserFiles, workers.browser, ports)
  if (!takesTurns(browserFiles.length, cores))
    return sumOf(await Promise.all([ports.vitest(workers.vitest), runBrowser()]))
  const background = files.some(mayRunInBackground)
    ? ports.vitest(cores, 'background')
    : emptyReport
  return sumOf([
    await ports.vitest(workers.vitest, 'foreground'),
    await runBrowser(),
    await background,
  ])
}

async function runBrowserTests(
  files: readonly string[],
  workers: number,
  ports: SuitePorts,
): Promise<Report> {
  if (files.length === 0) return emptyReport
  const browser = await ports.obtainBrowser()
  if (browser.path !== null) return ports.playwright(workers, browser.path)
  // The files are not loaded, so each counts as one test.
  reportSkips(files.map((title) => ({ title, reason: browser.reason })))
  const { QUIRE_STRICT_SKIPS: strict, CI: ci = '' } = ports.env
  if (strict === '1' || !['', '0', 'false'].includes(ci))
    return failedStep('Playwright', `CI needs a browser: ${browser.reason}.`)
  return { ...emptyReport, skipped: files.length }
}
