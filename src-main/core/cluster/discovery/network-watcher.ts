import type { Clock } from '../../../../src-shared/base/clock.ts'

/** Poll interval for network changes; Node gets no notification of them. */
export const pollMs = 2_000

/** Calls `changed` when the fingerprint of this machine's networks changes. Returns the function that stops watching. */
export function watchNetworks(
  clock: Clock,
  fingerprint: () => string,
  changed: () => void,
): () => void {
  let last = fingerprint()
  return clock.every(pollMs, () => {
    const before = last
    last = fingerprint()
    if (last !== before) changed()
  })
}
