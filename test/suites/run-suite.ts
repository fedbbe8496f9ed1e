import type { BrowserSearch } from './browser.ts'
import { isBrowserTest, mayRunInBackground } from './files.ts'
import {
  countTests,
  type FileResult,
  failedResult,
  formatCount,
  formatFailures,
  formatSlowest,
  formatTotals,
  mergeByFile,
  remedyFor,
} from './results.ts'
import type { ProgramRun } from './run-folder.ts'
import { repeatCommand, settingsOf } from './settings.ts'
import { shareWorkers, takesTurns, workersFor } from './workers.ts'

type Step = () => Promise<boolean>

export interface SuitePorts {
  readonly check: Step | null
  readonly build: Step
  vitest(files: readonly string[], workers: number, isBackground: boolean): Promise<ProgramRun>
  obtainBrowser(): Promise<BrowserSearch>
  playwright(files: readonly string[], workers: number, browser: string): Promise<ProgramRun>
  /** Prints the skips. False if they fail the run. */
  reportSkips(skips: readonly { title: string; reason: string }[]): boolean
  saveResults(results: readonly FileResult[]): void
  /** Whether the programs were given arguments by which they may leave files out. */
  readonly isFiltered?: boolean
  /** Absent: this machine's. */
  readonly cores?: number
  readonly env: NodeJS.ProcessEnv
  print(line: string): void
}

/** Runs the files, and ends with a summary. True if each of them ran, and nothing failed. */
export async function runSuite(files: readonly string[], ports: SuitePorts): Promise<boolean> {
  const start = performance.now()
  const steps = new Steps()
  // Parts of the check, the build and Vitest's start each use only one core, so they overlap.
  const checked = ports.check === null ? null : steps.runScript('check', ports.check)
  const isBuilt = await steps.runScript('build', ports.build)
  if (isBuilt) await runTests(files, steps, ports)
  await checked

  const slowest = formatSlowest(steps.results)
  if (slowest.length > 0) ports.print(`\nSlowest files:\n${slowest.join('\n')}`)
  const results = mergeByFile([...steps.results, ...checkSkips(steps.results, ports)])
  const failures = formatFailures(results)
  if (failures.length > 0) ports.print(`\nFailures:\n${failures.join('\n')}`)
  const fileResults = results.filter(({ file }) => files.includes(file))
  ports.saveResults(fileResults)
  const commands = fileResults
    .filter((result) => hasFailure([result]))
    .map(({ file }) => `  ${repeatCommand(file, settingsOf(ports.env))}`)
  if (commands.length > 0)
    ports.print(
      `\nRun “npm run test:failed” to repeat the failed files, or:\n${commands.join('\n')}`,
    )
  const tests = formatCount(countTests(fileResults), 'test')
  ports.print(`\n${steps.times.join(', ')}`)
  ports.print(
    `${tests} in ${formatCount(fileResults.length, 'file')}, ${secondsSince(start)} s in all`,
  )
  ports.print(formatTotals(results))
  return failures.length === 0
}

/** Collects the results and times of a run's steps. */
class Steps {
  readonly results: FileResult[] = []
  readonly times: string[] = []

  runScript(name: string, step: Step): Promise<boolean> {
    return this.run(name, [], async () => {
      const hasSucceeded = await step()
      const failure = failedResult(name, `“npm run ${name}” failed. Its output is above.`)
      return { hasSucceeded, results: hasSucceeded ? [] : [failure] }
    })
  }

  async run(
    name: string,
    files: readonly string[],
    program: () => Promise<ProgramRun>,
  ): Promise<boolean> {
    const start = performance.now()
    const run = await program()
    const ran = new Set(
      run.results.filter((each) => countTests([each]) > 0).map(({ file }) => file),
    )
    const results = [...run.results]
    for (const file of files)
      if (!ran.has(file))
        results.push(failedResult(file, 'The file did not run to its end, or has no test.'))
    if (!run.hasSucceeded && !hasFailure(results))
      results.push(failedResult(name, 'This step failed. Its output is above.'))
    this.results.push(...results)
    this.times.push(
      `${name} ${hasFailure(results) ? 'FAILED' : 'passed'} in ${secondsSince(start)} s`,
    )
    return !hasFailure(results)
  }
}

/**
 * Runs Vitest and Playwright side by side, if the machine has the cores for it. If they take turns, each leaves the cores idle while
 * its tests wait, and a second Vitest fills that time.
 */
async function runTests(files: readonly string[], steps: Steps, ports: SuitePorts): Promise<void> {
  const { cores = workersFor() } = ports
  const browserFiles = files.filter(isBrowserTest)
  const isInTurns = takesTurns(browserFiles.length, cores)
  const backgroundFiles = isInTurns && !ports.isFiltered ? files.filter(mayRunInBackground) : []
  const vitestFiles = files.filter(
    (file) => !isBrowserTest(file) && !backgroundFiles.includes(file),
  )
  const workers = shareWorkers(vitestFiles.length, browserFiles.length, cores)
  const required = (among: readonly string[]) => (ports.isFiltered ? [] : among)
  const runVitest = async (): Promise<void> => {
    if (vitestFiles.length === 0) return
    await steps.run('Vitest', required(vitestFiles), () =>
      ports.vitest(vitestFiles, workers.vitest, false),
    )
  }
  const runBackground = async (): Promise<void> => {
    if (backgroundFiles.length === 0) return
    await steps.run('background', backgroundFiles, () => ports.vitest(backgroundFiles, cores, true))
  }
  const runPlaywright = async (): Promise<void> => {
    if (browserFiles.length === 0) return
    const browser = await ports.obtainBrowser()
    if (browser.path === null)
      steps.results.push(
        ...browserFiles.map((file) => resultWithoutBrowser(file, browser.reason, ports.env)),
      )
    else
      await steps.run('browser', required(browserFiles), () =>
        ports.playwright(browserFiles, workers.browser, browser.path),
      )
  }
  const vitestRun = runVitest()
  const backgroundRun = runBackground()
  if (isInTurns) await vitestRun
  await Promise.all([vitestRun, backgroundRun, runPlaywright()])
}

/** The file is not loaded, so it counts as one test. */
function resultWithoutBrowser(file: string, reason: string, env: NodeJS.ProcessEnv): FileResult {
  const isCi = env.QUIRE_STRICT_SKIPS === '1' || !['', '0', 'false'].includes(env.CI ?? '')
  if (isCi) return failedResult(file, `CI needs a browser: ${reason}. ${remedyFor(reason)}`)
  return { file, ms: 0, passed: 0, failures: [], skips: [reason] }
}

/** Prints the skips, grouped by their remedy. Returns a failure for each that the run does not allow. */
function checkSkips(results: readonly FileResult[], ports: SuitePorts): FileResult[] {
  const groups = results.flatMap(({ file, skips }) =>
    [...new Set(skips)].map((reason) => {
      const tests = formatCount(skips.filter((each) => each === reason).length, 'test')
      return { file, title: `${file} (${tests})`, reason, remedy: remedyFor(reason) }
    }),
  )
  const failed: FileResult[] = []
  for (const remedy of new Set(groups.map((group) => group.remedy))) {
    ports.print('')
    for (const group of groups.filter((each) => each.remedy === remedy))
      if (!ports.reportSkips([group]))
        failed.push(failedResult(group.file, `Unexpected skip: ${group.reason}`))
    ports.print(remedy)
  }
  return failed
}

function hasFailure(results: readonly FileResult[]): boolean {
  return results.some(({ failures }) => failures.length > 0)
}

function secondsSince(start: number): number {
  return Math.round((performance.now() - start) / 1000)
}
