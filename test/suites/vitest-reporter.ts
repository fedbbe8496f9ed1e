import type { Reporter, SerializedError, TestModule } from 'vitest/node'
import { failedResult } from './results.ts'
import { projectPath, reportResult } from './run-folder.ts'

/** A loop that never yields also blocks its test's timeout. So a file that runs this long is named in the output. */
export const unnamedRunMsMax = 10 * 60_000

/** Reports each file to the runner as it ends. */
// biome-ignore lint/style/noDefaultExport: Vitest loads a reporter's default export.
export default class VitestReporter implements Reporter {
  #fileCount = 0
  #endedCount = 0
  readonly #timers = new Map<string, NodeJS.Timeout>()
  readonly #starts = new Map<string, number>()

  onTestRunStart(files: readonly unknown[]): void {
    this.#fileCount = files.length
  }

  onTestModuleQueued({ moduleId }: TestModule): void {
    this.#starts.set(moduleId, Date.now())
    const warn = (): void => console.info(`Still running: ${projectPath(moduleId)}`)
    this.#timers.set(moduleId, setInterval(warn, unnamedRunMsMax).unref())
  }

  onTestModuleEnd(module: TestModule): void {
    clearInterval(this.#timers.get(module.moduleId))
    const failures = [module, ...module.children.allSuites()].flatMap((suite) =>
      suite.errors().map(({ message }) => ({
        title: suite.type === 'suite' ? suite.fullName : '',
        message: String(message),
      })),
    )
    const hasSetUpFailed = failures.length > 0
    const skips: string[] = []
    let passed = 0
    for (const test of module.children.allTests()) {
      const result = test.result()
      if (result.state === 'passed') passed++
      else if (result.state !== 'skipped') {
        const message = result.errors?.map((error) => error.message).join('\n')
        failures.push({ title: test.fullName, message: message ?? 'The test did not end.' })
      } else if (result.note || !hasSetUpFailed) skips.push(result.note ?? 'no reason is given')
    }
    const file = projectPath(module.moduleId)
    const { duration, collectDuration } = module.diagnostic()
    const step = process.env.QUIRE_BACKGROUND ? 'background' : 'Vitest'
    const progress = `${step} ${++this.#endedCount}/${this.#fileCount}`
    const spans = [[this.#starts.get(module.moduleId) ?? Date.now(), Date.now()] as const]
    reportResult({ file, ms: duration + collectDuration, spans, passed, failures, skips }, progress)
  }

  onTestRunEnd(_modules: unknown, unhandled: readonly SerializedError[]): void {
    for (const { VITEST_TEST_PATH: path, message } of unhandled) {
      const file = typeof path === 'string' ? projectPath(path) : 'Vitest'
      reportResult(failedResult(file, `Unhandled error: ${message}`))
    }
  }
}
