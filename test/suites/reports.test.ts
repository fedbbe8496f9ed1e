/** The real Vitest and Playwright, on sample files outside the project. */
import { execFile } from 'node:child_process'
import { mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { root } from './programs.ts'
import { runPlaywright, runVitest } from './reports.ts'

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'quire-samples-')))
symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction')
afterAll(() => rmSync(folder, { recursive: true }))

function runSilently(args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<boolean> {
  return new Promise((resolve) => {
    const options = { cwd: root, env: { ...process.env, ...env } }
    execFile(process.execPath, args, options, (error) => resolve(error === null))
  })
}

function vitestOn(name: string, source: string, env: NodeJS.ProcessEnv = {}) {
  writeFileSync(join(folder, `${name}.test.mjs`), source)
  const args = ['--root', folder, '--globals', '--no-cache', `${name}.test.`]
  return runVitest(args, { QUIRE_STRICT_SKIPS: undefined, ...env }, runSilently)
}

test('Vitest reports passes, skips and failures', async () => {
  const report = await vitestOn(
    'mixed',
    `test('passes', () => {})
    test('skips', ({ skip }) => skip('it needs a printer'))
    test('fails', () => { throw new Error('wrong') })`,
  )
  const file = expect.stringMatching(/mixed\.test\.mjs$/)
  const failure = { file, title: 'fails', message: expect.stringContaining('wrong') }
  expect(report).toEqual({ passed: 1, skipped: 1, failures: [failure] })
})

test.each([
  ['a file that does not load', `throw new Error('cannot load')`],
  ['a file without a test', ''],
  ['a failed set-up', `beforeAll(() => { throw new Error('no device') }); test('a', () => {})`],
  ['an unhandled error', `test('passes', () => { Promise.reject(new Error('stray')) })`],
  ['a worker that ends', `test('ends', () => process.kill(process.pid, 'SIGKILL'))`],
  ['an unexpected skip', `test('skips', ({ skip }) => skip('it needs a printer'))`],
])('%s is a failure', async (what, source) => {
  const report = await vitestOn(what.replaceAll(' ', '-'), source, { QUIRE_STRICT_SKIPS: '1' })
  expect(report.failures).toHaveLength(1)
})

test('a program that succeeds without a report has failed', async () => {
  const report = await runVitest([], {}, async () => true)
  expect(report.failures).toMatchObject([{ file: 'Vitest' }])
})

test('Playwright reports passes, skips and failures', async () => {
  writeFileSync(
    join(folder, 'mixed.spec.cjs'),
    `const { test } = require('@playwright/test')
    test('passes', () => {})
    test('skips', () => test.info().skip(true, 'it needs a printer'))
    test.describe('group', () => {
      test('fails', () => { throw new Error('wrong') })
    })`,
  )
  const args = ['--config', folder, '--output', join(folder, 'output'), 'mixed.spec']
  const file = expect.stringMatching(/mixed\.spec\.cjs$/)
  expect(await runPlaywright(args, {}, runSilently)).toEqual({
    passed: 1,
    skipped: 1,
    failures: [{ file, title: 'fails', message: 'Error: wrong' }],
  })
})
