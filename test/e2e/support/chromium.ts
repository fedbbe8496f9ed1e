import { accessSync, constants } from 'node:fs'
import { delimiter, join } from 'node:path'
import { chromium } from '@playwright/test'

const names = [
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'chrome',
  'microsoft-edge',
]
const paths = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  '/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
  'C:/Program Files/Google/Chrome/Application/chrome.exe',
  'C:/Program Files (x86)/Microsoft/Edge/Application/msedge.exe',
]

export const testBrowserArgs = [
  '--no-sandbox',
  // The headless shell otherwise rounds each letter to whole pixels, unlike the full browser.
  '--font-render-hinting=none',
  // Compiled code is kept for the next test. A page lives too briefly to repay early optimizing or collecting.
  '--js-flags=--no-flush-bytecode --invocation-count-for-maglev=3000 --invocation-count-for-turbofan=30000 --min-semi-space-size=32',
]

/** The Chromium, Chrome or Edge of this machine, or else Playwright's own; `QUIRE_CHROMIUM` names another. */
export function findChromium(): string {
  const named = process.env.QUIRE_CHROMIUM
  if (named && !isExecutable(named)) throw new Error(`QUIRE_CHROMIUM names no program: ${named}`)
  if (named) return named
  const [found] = fullBrowsers()
  if (found === undefined) {
    throw new Error(
      'The tests need Chromium, Chrome or Edge, and none was found. Install one, run `npx playwright install chromium`, ' +
        'or name one: QUIRE_CHROMIUM=/path/to/chromium',
    )
  }
  return found
}

/** The same engine without the browser's own interface, if it is installed: a test then takes half the processor time. */
export function findTestBrowser(): string {
  return testBrowsers()[0] ?? findChromium()
}

/** Every browser that the tests could use, the best first. */
export function testBrowsers(): string[] {
  if (process.env.QUIRE_CHROMIUM) return [findChromium()]
  const shells = onPath(['chromium-headless-shell', 'chrome-headless-shell']).filter(isExecutable)
  return [...shells, ...fullBrowsers()]
}

function fullBrowsers(): string[] {
  return [...onPath(names), ...paths, chromium.executablePath()].filter(isExecutable)
}

function onPath(programs: readonly string[]): string[] {
  const folders = (process.env.PATH ?? '').split(delimiter)
  return folders.flatMap((folder) => programs.map((name) => join(folder, name)))
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}
