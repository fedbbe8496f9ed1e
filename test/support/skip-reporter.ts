import type { Reporter, TestModule } from 'vitest/node'
import { reportSkips } from './expected-skips.ts'

/** Lists the skipped tests, which the default reporter only counts. Without a reason, a filter has usually left them out. */
// biome-ignore lint/style/noDefaultExport: Vitest loads a reporter's default export.
export default class SkipReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const isStrict = process.env.QUIRE_STRICT_SKIPS === '1'
    const skips = modules
      .flatMap((module) => [...module.children.allTests('skipped')])
      .map((test) => ({ title: test.fullName, reason: test.result().note ?? '' }))
    if (!reportSkips(skips.filter(({ reason }) => isStrict || reason !== ''))) process.exitCode = 1
  }
}
