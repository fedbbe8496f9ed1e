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
  workers: workersFor(),
  // For a busy machine: real devices, real browsers, one on each core.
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
