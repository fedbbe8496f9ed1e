import { expect, test } from 'vitest'
import { runSuite } from './run-suite.ts'

async function runWith({ failing = '', browser = 'chromium' as string | null, env = {} }) {
  const steps: string[] = []
  const lines: string[] = []
  const step = (name: string) => async () => {
    steps.push(name)
    return name !== failing
  }
  const isGreen = await runSuite({
    check: step('check'),
    build: step('build'),
    vitest: step('vitest'),
    takeFailures: () => 'a.test.ts > adds: expected 1 to be 2',
    playwright: step('playwright'),
    obtainBrowser: async () =>
      browser === null ? { path: null, reason: 'none is installed' } : { path: browser },
    env,
    print: (line) => lines.push(line),
  })
  return { isGreen, steps: steps.join(' '), lastLine: lines.at(-1), lineBefore: lines.at(-2) }
}

test.each([
  ['', true, 'check build vitest playwright'],
  ['check', false, 'check'],
  ['build', false, 'check build'],
  ['vitest', false, 'check build vitest playwright'],
  ['playwright', false, 'check build vitest playwright'],
])('with a failure in “%s”, the suite is green: %s', async (failing, isGreen, steps) => {
  expect(await runWith({ failing })).toMatchObject({ isGreen, steps })
})

test('the end of the output names what failed in Vitest', async () => {
  expect((await runWith({ failing: 'vitest' })).lineBefore).toBe(
    '\nFailed in Vitest:\na.test.ts > adds: expected 1 to be 2',
  )
  expect((await runWith({})).lineBefore).toBeUndefined()
})

test('without a browser the suite passes, and its last line says what was skipped and how to get one', async () => {
  expect(await runWith({ browser: null })).toEqual({
    isGreen: true,
    steps: 'check build vitest',
    lineBefore: expect.stringMatching(/Vitest passed in \d+ s$/),
    lastLine: expect.stringMatching(
      /^The browser tests were skipped: none is installed\. Install /,
    ),
  })
  expect((await runWith({ browser: null, failing: 'vitest' })).isGreen).toBe(false)
})

test.each([
  [{ CI: 'true' }, false],
  [{ QUIRE_STRICT_SKIPS: '1' }, false],
  [{ CI: 'false' }, true],
])('with %o, a run without a browser is green: %s', async (env, isGreen) => {
  expect((await runWith({ browser: null, env })).isGreen).toBe(isGreen)
})
