import type { Reporter } from 'vitest/node'

/** Lists the tests that were skipped with a reason, which the default reporter only counts. */
export const skipReporter: Reporter = {
  onTestRunEnd(modules) {
    for (const module of modules) {
      for (const test of module.children.allTests('skipped')) {
        const result = test.result()
        if (result.state === 'skipped' && result.note !== undefined) {
          console.info(`skipped: ${test.fullName}: ${result.note}`)
        }
      }
    }
  },
}
