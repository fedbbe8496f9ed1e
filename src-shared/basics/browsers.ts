/**
 * The oldest browsers that run the window and a phone's worker. The `lib` of each tsconfig.json names only what these have, and
 * an older one keeps the phone app that it has, or is turned away. So this file must run there too.
 */
export const oldestBrowsers = { safari: '18.4', chrome: '140' } as const

const { safari, chrome } = oldestBrowsers

/** In the bundler's words. */
export const browserTargets = [`chrome${chrome}`, `safari${safari}`, `ios${safari}`]

/** Of what the code uses, these came last to Safari, Chrome and Firefox. */
export function isBrowserTooOld(): boolean {
  return !('Iterator' in globalThis && 'toHex' in Uint8Array.prototype && 'escape' in RegExp)
}
