import { type BrowserSearch, skipLine } from './browser.ts'

type Step = () => Promise<boolean>

export interface SuitePorts {
  readonly check: Step | null
  readonly build: Step
  readonly vitest: Step
  /** What has failed in Vitest. */
  takeFailures(): string
  obtainBrowser(): Promise<BrowserSearch>
  playwright(browser: string): Promise<boolean>
  readonly env: NodeJS.ProcessEnv
  print(line: string): void
}

/** Runs the steps of a suite, and ends with their results and times. True if it passed. */
export async function runSuite(ports: SuitePorts): Promise<boolean> {
  const results: string[] = []
  const timed = async (name: string, step: Step): Promise<boolean> => {
    const start = performance.now()
    const hasPassed = await step()
    const seconds = Math.round((performance.now() - start) / 1000)
    results.push(`${name} ${hasPassed ? 'passed' : 'FAILED'} in ${seconds} s`)
    return hasPassed
  }
  if (ports.check !== null && !(await timed('check', ports.check))) return false
  if (!(await timed('build', ports.build))) return false
  const hasVitestPassed = await timed('Vitest', ports.vitest)
  const failures = ports.takeFailures()
  const browser = await ports.obtainBrowser()
  const hasBrowserPassed =
    browser.path === null
      ? !isCi(ports.env)
      : await timed('browser', () => ports.playwright(browser.path))
  if (!hasVitestPassed) ports.print(`\nFailed in Vitest:\n${failures}`)
  ports.print(`\n${results.join(', ')}`)
  if (browser.path === null)
    ports.print(`${hasBrowserPassed ? '' : 'Error in CI: '}${skipLine(browser.reason)}`)
  return hasVitestPassed && hasBrowserPassed
}

function isCi(env: NodeJS.ProcessEnv): boolean {
  return env.QUIRE_STRICT_SKIPS === '1' || !['', '0', 'false'].includes(env.CI ?? '')
}
