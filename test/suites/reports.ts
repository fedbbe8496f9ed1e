/** Runs Vitest or Playwright, and reads the report that it writes as JSON. */
import { existsSync, mkdtempDisposableSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter'
import type { JsonTestResults } from 'vitest/node'
import { playwright, root, run, vitest } from './programs.ts'

export interface Failure {
  /** A test file, or the name of a step that has failed outside any file. */
  readonly file: string
  /** Empty for an error outside the tests. */
  readonly title: string
  readonly message: string
}

export interface Report {
  readonly passed: number
  readonly skipped: number
  readonly failures: readonly Failure[]
}

export const emptyReport: Report = { passed: 0, skipped: 0, failures: [] }

export function failedStep(name: string, message = 'It failed. Its output is above.'): Report {
  return { ...emptyReport, failures: [{ file: name, title: '', message }] }
}

export function runVitest(
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  runProgram = run,
): Promise<Report> {
  const reporters = ['default', 'json', join(root, 'test/support/skip-reporter.ts')]
  const options = reporters.map((reporter) => `--reporter=${reporter}`)
  return reportOf('Vitest', fromVitest, (file) =>
    runProgram([...vitest, ...options, `--outputFile.json=${file}`, ...args], env),
  )
}

export function runPlaywright(
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  runProgram = run,
): Promise<Report> {
  return reportOf('Playwright', fromPlaywright, (file) =>
    runProgram([...playwright, 'test', '--add-reporter=json', ...args], {
      ...env,
      PLAYWRIGHT_JSON_OUTPUT_FILE: file,
    }),
  )
}

/** An unhandled error, an unexpected skip and a crash show only in the exit code. */
async function reportOf<Json>(
  name: string,
  read: (json: Json) => Report,
  runInto: (file: string) => Promise<boolean>,
): Promise<Report> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'quire-report-'))
  const file = join(folder.path, 'report.json')
  const hasSucceeded = await runInto(file)
  if (!existsSync(file)) return failedStep(name, 'It wrote no report. Its output is above.')
  const report = read(JSON.parse(readFileSync(file, 'utf8')))
  if (hasSucceeded || report.failures.length > 0) return report
  return { ...report, failures: failedStep(name).failures }
}

function fromVitest(json: JsonTestResults): Report {
  const failures = json.testResults
    .filter(({ status }) => status === 'failed')
    .flatMap(({ name, message, assertionResults }) => {
      const file = projectPath(name)
      const failed = assertionResults.filter(({ status }) => status === 'failed')
      if (failed.length === 0) return [{ file, title: '', message }]
      return failed.map(({ fullName, failureMessages }) => ({
        file,
        title: fullName,
        message: failureMessages?.join('\n') ?? '',
      }))
    })
  const skipped = json.numPendingTests + json.numTodoTests
  return { passed: json.numPassedTests, skipped, failures }
}

function fromPlaywright({ config, suites, stats }: JSONReport): Report {
  const failuresIn = (suite: JSONReportSuite): Failure[] => [
    ...suite.specs
      .filter(({ ok }) => !ok)
      .map(({ file, title, tests }) => ({
        file: projectPath(join(config.rootDir, file)),
        title,
        message: tests[0]?.results[0]?.error?.message ?? '',
      })),
    ...(suite.suites ?? []).flatMap(failuresIn),
  ]
  return { passed: stats.expected, skipped: stats.skipped, failures: suites.flatMap(failuresIn) }
}

function projectPath(absolutePath: string): string {
  return relative(root, absolutePath).replaceAll('\\', '/')
}
