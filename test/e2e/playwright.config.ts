import { defineConfig } from '@playwright/test'
import { filesOfRun, isBrowserTest } from '../suites/files.ts'
import { workersFor } from '../suites/workers.ts'
import '../support/no-battery.ts'
import { findTestBrowser, testBrowserArgs } from './support/chromium.ts'
import { compiledName, compileTests } from './support/compile-tests.ts'

const files = filesOfRun().filter(isBrowserTest)
const compiledFolder = await compileTests(files)

export default defineConfig({
  testDir: '..',
  // Playwright does not compile these again.
  build: { external: ['**/.data/browser-tests/**'] },
  projects: [{ testDir: compiledFolder, testMatch: files.map(compiledName) }],
  outputDir: '../../test-results',
  globalSetup: './support/build.ts',
  fullyParallel: true,
  // One more than the cores: tests with real devices wait much of their time.
  workers: workersFor() + 1,
  // Against what hangs for good. On a busy machine, the phone's app alone can take over 20 s to install.
  timeout: 300_000,
  expect: { timeout: 60_000 },
  reporter: [['list'], ['./support/skip-reporter.ts']],
  use: {
    viewport: { width: 1280, height: 800 },
    locale: 'en-GB',
    timezoneId: 'Europe/Berlin',
    launchOptions: {
      executablePath: findTestBrowser(),
      args: testBrowserArgs,
    },
  },
})
