/** Vitest's report is followed by hundreds of lines of browser tests, so a suite repeats its failures at the end. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import type { Reporter } from 'vitest/node'

const file = resolve(import.meta.dirname, '../../test-results/vitest-failures.txt')

/** Of each error's message. */
const charactersMax = 600

function describe(title: string, errors: readonly { readonly message: string }[]): string[] {
  return errors.map(({ message }) => `${title}: ${message.slice(0, charactersMax)}`)
}

export const failureReporter: Reporter = {
  onTestRunEnd(modules, unhandled) {
    const lines = modules.flatMap((module) => [
      ...describe(module.relativeModuleId, module.errors()),
      ...[...module.children.allTests('failed')].flatMap((test) =>
        describe(`${module.relativeModuleId} > ${test.fullName}`, test.result().errors ?? []),
      ),
    ])
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, [...lines, ...describe('Unhandled', unhandled)].join('\n'))
  },
}

/** The failures of the last run of Vitest; '' if it had none. */
export function takeFailures(): string {
  const failures = existsSync(file) ? readFileSync(file, 'utf8') : ''
  rmSync(file, { force: true })
  return failures
}
