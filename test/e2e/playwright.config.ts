import { defineConfig } from '@playwright/test'
import { findTestBrowser } from './support/chromium.ts'

export default defineConfig({
  testDir: '..',
  testMatch: ['e2e/*.spec.ts', 'entry/shell/*.spec.ts'],
  outputDir: '../../test-results',
  globalSetup: './support/build.ts',
  fullyParallel: true,
  workers: 2,
  // For a busy machine: real devices, real browsers, two at a time.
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
