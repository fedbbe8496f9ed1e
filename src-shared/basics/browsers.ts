/**
 * The oldest browsers that run the window and a phone's worker. The `lib` of each tsconfig.json names only what these have, and
 * src-renderer/ui/old-browser.ts turns older ones away.
 */
export const oldestBrowsers = { safari: '18.4', chrome: '140' } as const

const { safari, chrome } = oldestBrowsers

/** In the bundler's words. */
export const browserTargets = [`chrome${chrome}`, `safari${safari}`, `ios${safari}`]
