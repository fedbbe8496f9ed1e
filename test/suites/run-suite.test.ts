import { beforeEach, expect, test, vi } from 'vitest'
import { emptyReport, type Report } from './reports.ts'
import { runSuite, type SuitePorts } from './run-suite.ts'
import { formatSummary, messageCharactersMax } from './summary.ts'

const twoPassed: Report = { ...emptyReport, passed: 2 }
const noBrowser = async () => ({ path: null, reason: 'no browser is installed' })
const printed: string[] = []

beforeEach(() => {
  printed.length = 0
  const print = vi.spyOn(console, 'info').mockImplementation((line) => printed.push(line))
  return () => print.mockRestore()
})

async function summaryWith(ports: Partial<SuitePorts>, files = ['a.test.ts', 'b.spec.ts']) {
  const report = await runSuite(files, {
    check: async () => true,
    build: async () => true,
    vitest: async () => twoPassed,
    playwright: async () => twoPassed,
    obtainBrowser: async () => ({ path: 'chromium' }),
    env: {},
    ...ports,
  })
  return formatSummary(report, {})
}

test('a green run ends with the totals of both programs', async () => {
  expect(await summaryWith({})).toBe('4 passed, 0 failed, 0 skipped')
})

test.each<[string, Partial<SuitePorts>, number]>([
  ['the check fails', { check: async () => false }, 4],
  ['the build fails', { build: async () => false }, 0],
  ['no test ran', { vitest: async () => emptyReport, playwright: async () => emptyReport }, 0],
])('the run fails if %s', async (_case, ports, passed) => {
  expect((await summaryWith(ports)).split('\n').at(-1)).toBe(
    `${passed} passed, 1 failed, 0 skipped`,
  )
})

test.each([
  [2, 'background starts, foreground starts, foreground ends, browser starts, background ends'],
  [8, 'Vitest starts, browser starts, Vitest ends'],
])('on %i cores, after the build: %s', async (cores, expected) => {
  const events: string[] = []
  const browserStart = Promise.withResolvers<void>()
  const ports: Partial<SuitePorts> = {
    cores,
    async build() {
      await new Promise(setImmediate)
      events.push('built')
      return true
    },
    async vitest(_workers, lane) {
      events.push(`${lane ?? 'Vitest'} starts`)
      if (lane !== 'foreground') await browserStart.promise
      events.push(`${lane ?? 'Vitest'} ends`)
      return twoPassed
    },
    async playwright() {
      events.push('browser starts')
      browserStart.resolve()
      return twoPassed
    },
  }
  const summary = await summaryWith(ports, ['test/sim/new.test.ts', 'b.spec.ts', 'c.spec.ts'])
  expect(events.join(', ')).toBe(`built, ${expected}`)
  expect(summary).toBe(`${cores === 2 ? 6 : 4} passed, 0 failed, 0 skipped`)
})

test.each([
  [{}, '0 failed, 1 skipped'],
  [{ CI: 'true' }, '1 failed, 0 skipped'],
  [{ QUIRE_STRICT_SKIPS: '1' }, '1 failed, 0 skipped'],
  [{ CI: 'false' }, '0 failed, 1 skipped'],
])('with %o, a run without a browser says how to get one, and has %s', async (env, totals) => {
  expect(await summaryWith({ obtainBrowser: noBrowser, env })).toContain(`2 passed, ${totals}`)
  expect(printed.join('\n')).toMatch(/no browser is installed\nInstall Chromium/)
})

test('the summary has the start of each failure, and the command that repeats it with the same seed and scale', () => {
  const start = 'x'.repeat(messageCharactersMax)
  const failures = [
    { file: 'test/shared/a.test.ts', title: 'adds', message: `${start}y` },
    { file: 'test/e2e/b.spec.ts', title: '', message: '\u001b[31mno\nbutton' },
    { file: 'Vitest', title: '', message: 'It failed.' },
  ]
  const env = { SEED: '7', QUIRE_SCALE: '0.2', HOME: '/home' }
  expect(formatSummary({ passed: 1, skipped: 2, failures }, env).split('\n')).toEqual([
    'Failures:',
    '  test/shared/a.test.ts > adds',
    `      ${start}`,
    '  test/e2e/b.spec.ts',
    '      no',
    '      button',
    '  Vitest',
    '      It failed.',
    'To repeat them:',
    '  QUIRE_SCALE=0.2 SEED=7 npx vitest run test/shared/a.test.ts',
    '  QUIRE_SCALE=0.2 SEED=7 npm run test:window -- test/e2e/b.spec.ts',
    '1 passed, 3 failed, 2 skipped',
  ])
})
