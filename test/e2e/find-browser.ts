/** The first step of `npm test`, so that a missing browser does not show only after the other tests. */
import { findTestBrowser } from './support/chromium.ts'

try {
  console.log(`Browser: ${findTestBrowser()}`)
} catch (error) {
  console.error(error.message)
  process.exitCode = 1
}
