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

/** For the files of other projects, which the repository does not hold. */
export function missingData(path: string): string {
  const what = isDownloadable(path) ? 'third-party data' : 'data that has no public source'
  return `${what} is missing: ${path}`
}

/** Prints the skips. False: the run has to fail. */
export function reportSkips(skips: readonly { title: string; reason: string }[]): boolean {
  const isAllowed = (reason: string) =>
    process.env.QUIRE_STRICT_SKIPS !== '1' || expected.some((pattern) => pattern.test(reason))
  for (const { title, reason } of skips)
    console.info(`${isAllowed(reason) ? 'skipped' : 'UNEXPECTED SKIP'}: ${title}: ${reason}`)
  return skips.every(({ reason }) => isAllowed(reason))
}
