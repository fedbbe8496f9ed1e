import { isDownloadable } from './third-party.ts'

/** With `QUIRE_STRICT_SKIPS=1`, as in `.ci/run`, a run fails if it skips a test for any other reason than these. */
const expected = [
  // `.ci/run` sets this after both ways to get the runtime have failed.
  ...(process.env.QUIRE_NO_ELECTRON === '1' ? [/^Electron’s runtime is not installed$/] : []),
  // A folder that was named must have all that can be downloaded.
  ...(process.env.QUIRE_TEST_DATA ? [] : [/^third-party data is missing/]),
  /^data that has no public source is missing/,
  // Debian has no package of it.
  /^it needs PowerShell$/,
]

/** How to get what a skipped test needs. The first pattern that fits the reason counts. */
const remedies: readonly (readonly [RegExp, string])[] = [
  [/third-party data/, 'Run “npm run test:data” to download the public test data.'],
  [/no public source/, 'Some data cannot be downloaded: see “Third-party data” in test/README.md.'],
  [/git history/, 'Use a whole clone, or run “git fetch --unshallow”.'],
  [/Electron’s runtime/, 'Run “node node_modules/electron/install.js”.'],
  [
    /^no browser|does not start$/,
    'Install Chromium, Chrome or Edge, or run “npx playwright install --with-deps chromium”.',
  ],
]
const generalRemedy =
  'Run “.ci/run” as root on Debian: it installs the programs that the tests need.'

function remedyFor(reason: string): string {
  return remedies.find(([pattern]) => pattern.test(reason))?.[1] ?? generalRemedy
}

/** For the files of other projects, which the repository does not hold. */
export function missingData(path: string): string {
  const what = isDownloadable(path) ? 'third-party data' : 'data that has no public source'
  return `${what} is missing: ${path}`
}

/** Prints the skips and their remedies. False: the run has to fail. */
export function reportSkips(skips: readonly { title: string; reason: string }[]): boolean {
  const isAllowed = (reason: string) =>
    process.env.QUIRE_STRICT_SKIPS !== '1' || expected.some((pattern) => pattern.test(reason))
  for (const { title, reason } of skips)
    console.info(`${isAllowed(reason) ? 'skipped' : 'UNEXPECTED SKIP'}: ${title}: ${reason}`)
  for (const remedy of new Set(skips.map(({ reason }) => remedyFor(reason)))) console.info(remedy)
  return skips.every(({ reason }) => isAllowed(reason))
}
