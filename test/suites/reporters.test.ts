/** The real Vitest and Playwright, on sample files outside the project. */
import { execFile } from 'node:child_process'
import { mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { playwright, playwrightReporters, root, vitest, vitestReporters } from './programs.ts'
import { mergeByFile } from './results.ts'
import { runFiles } from './run-folder.ts'
import VitestReporter, { unnamedRunMsMax } from './vitest-reporter.ts'

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'quire-reporters-')))
symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction')
afterAll(() => rmSync(folder, { recursive: true }))

function runSilently(args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<boolean> {
  return new Promise((resolve) => {
    const options = { cwd: root, env: { ...process.env, ...env } }
    execFile(process.execPath, args, options, (error) => resolve(error === null))
  })
}

async function resultsOf(program: readonly string[]) {
  const { hasSucceeded, results } = await runFiles(program, [], {}, runSilently)
  expect(hasSucceeded).toBe(false)
  return Object.fromEntries(mergeByFile(results).map((result) => [basename(result.file), result]))
}

test('a file that does not end is named', () => {
  vi.useFakeTimers()
  const print = vi.spyOn(console, 'info').mockReturnValue()
  onTestFinished(() => {
    vi.useRealTimers()
    print.mockRestore()
  })
  new VitestReporter().onTestModuleQueued({ moduleId: join(root, 'test/stuck.test.ts') })
  vi.advanceTimersByTime(unnamedRunMsMax - 1)
  expect(print).not.toHaveBeenCalled()
  vi.advanceTimersByTime(1)
  expect(print).toHaveBeenCalledWith('Still running: test/stuck.test.ts')
})

test('Vitest reports passes, skips and failures, also those outside a test', async () => {
  writeFileSync(join(folder, 'broken.test.mjs'), `throw new Error('cannot load')`)
  writeFileSync(
    join(folder, 'mixed.test.mjs'),
    `test('passes', () => { Promise.reject(new Error('stray')) })
    test('skips', ({ skip }) => skip('it needs a printer'))
    test('fails', () => { throw new Error('wrong') })
    describe('group', () => {
      beforeAll(() => { throw new Error('no device') })
      test('never runs', () => {})
    })`,
  )
  const options = ['--root', folder, '--globals', '--no-cache', '.test.']
  expect(await resultsOf([...vitest, ...vitestReporters, ...options])).toMatchObject({
    'broken.test.mjs': { passed: 0, failures: [{ title: '', message: 'cannot load' }] },
    'mixed.test.mjs': {
      passed: 1,
      skips: ['it needs a printer'],
      failures: [
        { title: 'group', message: 'no device' },
        { title: 'fails', message: 'wrong' },
        { title: '', message: 'Unhandled error: stray' },
      ],
    },
  })
})

test('Playwright reports passes, skips, failures, and the tests that a failure has kept from running', async () => {
  writeFileSync(
    join(folder, 'mixed.spec.cjs'),
    `const { test } = require('@playwright/test')
    test('passes', () => {})
    test('skips', () => test.info().skip(true, 'it needs a printer'))
    test.describe.serial('group', () => {
      test('fails', () => { throw new Error('wrong') })
      test('never runs', () => {})
    })`,
  )
  const options = ['--config', folder, '--output', join(folder, 'output'), 'mixed.spec']
  expect(
    await resultsOf([...playwright, 'test', ...playwrightReporters, ...options]),
  ).toMatchObject({
    'mixed.spec.cjs': {
      passed: 1,
      skips: ['it needs a printer'],
      failures: [
        { title: 'group > fails', message: 'Error: wrong' },
        { title: 'group > never runs', message: 'The test did not run.' },
      ],
    },
  })
})
