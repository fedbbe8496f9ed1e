import type { Reporter, Suite, TestCase, TestError } from '@playwright/test/reporter'
import type { Span } from './processor-time.ts'
import { type FileResult, failedResult } from './results.ts'
import { projectPath, reportResult } from './run-folder.ts'

/** Reports each file to the runner when its last test has ended. */
// biome-ignore lint/style/noDefaultExport: a Playwright reporter is a default export.
export default class PlaywrightReporter implements Reporter {
  /** The tests of each unfinished file that have not ended. */
  readonly #remaining = new Map<Suite, Set<TestCase>>()
  #fileCount = 0

  onBegin(_config: unknown, root: Suite): void {
    for (const file of root.suites.flatMap((project) => project.suites))
      this.#remaining.set(file, new Set(file.allTests()))
    this.#fileCount = this.#remaining.size
  }

  onTestEnd(test: TestCase): void {
    for (const [file, tests] of this.#remaining) {
      if (!tests.delete(test) || tests.size > 0) continue
      this.#remaining.delete(file)
      const endedCount = this.#fileCount - this.#remaining.size
      reportResult(resultOf(file), `browser ${endedCount}/${this.#fileCount}`)
    }
  }

  onError(error: TestError): void {
    reportResult(failedResult('browser', messageOf(error)))
  }
}

function messageOf(error: TestError): string {
  return error.message ?? error.value ?? ''
}

function resultOf(file: Suite): FileResult {
  const failures: { title: string; message: string }[] = []
  const skips: string[] = []
  let passed = 0
  let ms = 0
  for (const test of file.allTests()) {
    for (const { duration } of test.results) ms += Math.max(0, duration)
    if (test.outcome() === 'expected') passed++
    else if (test.outcome() === 'skipped' && test.expectedStatus === 'skipped') {
      const skip = test.annotations.find(({ type }) => type === 'skip')
      skips.push(skip?.description ?? 'no reason is given')
    } else {
      const title = test.titlePath().slice(file.titlePath().length).join(' > ')
      const errors = test.results.flatMap((result) => result.errors.map(messageOf))
      failures.push({ title, message: errors.join('\n') || 'The test did not run.' })
    }
  }
  const spans = file
    .allTests()
    .flatMap(({ results }) => results)
    .map(({ startTime, duration }): Span => [startTime.getTime(), startTime.getTime() + duration])
  return { file: projectPath(file.location?.file ?? ''), ms, spans, passed, failures, skips }
}
