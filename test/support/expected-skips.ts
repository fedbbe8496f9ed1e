/** With `QUIRE_STRICT_SKIPS=1`, as in `.ci/run`, a run fails if it skips a test for any other reason than these. */
const expected = [
  // `.ci/run` sets this after both ways to get the runtime have failed.
  ...(process.env.QUIRE_NO_ELECTRON === '1' ? [/^Electron’s runtime is not installed$/] : []),
  /^third-party data is missing/,
]

/** For the files of other projects, which the repository does not hold. */
export const missingData = (path: string): string => `third-party data is missing: ${path}`

/** Prints the skips. False: the run has to fail. */
export function reportSkips(skips: readonly { title: string; reason: string }[]): boolean {
  const isAllowed = (reason: string) =>
    process.env.QUIRE_STRICT_SKIPS !== '1' || expected.some((pattern) => pattern.test(reason))
  for (const { title, reason } of skips)
    console.info(`${isAllowed(reason) ? 'skipped' : 'UNEXPECTED SKIP'}: ${title}: ${reason}`)
  return skips.every(({ reason }) => isAllowed(reason))
}
