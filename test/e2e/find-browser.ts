/** The first step of `npm test`, so that a missing browser does not show only after the other tests. */
import { findChromium, findTestBrowser } from './support/chromium.ts'

try {
  console.log(`Browser: ${[...new Set([findChromium(), findTestBrowser()])].join(', ')}`)
} catch (error) {
  console.error(error.message)
  process.exitCode = 1
}
