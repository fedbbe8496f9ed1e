import type { FullResult, Reporter, TestCase, TestResult } from '@playwright/test/reporter'
import { reportSkips } from '../../support/expected-skips.ts'

// biome-ignore lint/style/noDefaultExport: a Playwright reporter is a default export.
export default class SkipReporter implements Reporter {
  readonly #skips: { title: string; reason: string }[] = []

  onTestEnd({ title, annotations }: TestCase, { status }: TestResult): void {
    const skip = annotations.find(({ type }) => type === 'skip')
    if (status === 'skipped' && skip) this.#skips.push({ title, reason: skip.description ?? '' })
  }

  async onEnd({ status }: FullResult): Promise<Pick<FullResult, 'status'>> {
    return { status: reportSkips(this.#skips) ? status : 'failed' }
  }
}
