import { defineConfig } from '@playwright/test'
import { filesOf, isBrowserTest, suiteOfRun } from '../suites/files.ts'
import { workersFor } from '../suites/workers.ts'
import { findTestBrowser } from './support/chromium.ts'

export default defineConfig({
  testDir: '..',
  testMatch: filesOf(suiteOfRun()).filter(isBrowserTest),
  outputDir: '../../test-results',
  globalSetup: './support/build.ts',
  fullyParallel: true,
  // One more than the cores: tests with real devices wait much of their time.
  workers: workersFor() + 1,
  // For a busy machine: real devices, real browsers.
  timeout: 180_000,
  expect: { timeout: 20_000 },
  reporter: [['list'], ['./support/skip-reporter.ts']],
  use: {
    viewport: { width: 1280, height: 800 },
    locale: 'en-GB',
    timezoneId: 'Europe/Berlin',
    launchOptions: {
      executablePath: findTestBrowser(),
      // The headless shell otherwise rounds each letter to whole pixels, unlike the full browser.
      args: ['--no-sandbox', '--font-render-hinting=none'],
    },
  },
})
