/** Gives the system's Back button and gesture something to go back to: one entry of the browser's history for each step. */

/** Browsers keep 50 entries. Further steps share the last one. */
export const entriesMax = 20

/** Whether the current entry was made here, and not by a link or an address that the user has entered. */
export function isOwnEntry(): boolean {
  return typeof history.state?.depth === 'number'
}

/**
 * `steps` lists what Back would do, the next step first. Returns a function to call when they may have changed.
 * An entry is added with its step, and not after each Back: Chrome skips entries that were added without a touch.
 */
export function followSteps(steps: () => readonly (() => void)[]): () => void {
  const readDepth = (): number => (isOwnEntry() ? history.state.depth : 0)
  let depth = readDepth()
  let isUnwinding = false
  let isDue = false
  const adjust = (): void => {
    isDue = false
    if (isUnwinding) return
    const wanted = Math.min(steps().length, entriesMax)
    if (wanted < depth) {
      isUnwinding = true
      return history.go(wanted - depth)
    }
    if (wanted > depth && !isOwnEntry()) history.replaceState({ depth }, '')
    while (depth < wanted) {
      depth += 1
      history.pushState({ depth }, '')
    }
  }
  // Not at once: a menu that closes to open a dialog leaves the depth as it is.
  const scheduleAdjust = (): void => {
    if (!isDue) setTimeout(adjust)
    isDue = true
  }
  addEventListener('popstate', () => {
    const count = isUnwinding || !isOwnEntry() ? 0 : Math.max(0, depth - readDepth())
    isUnwinding = false
    depth = readDepth()
    for (const step of steps().slice(0, count)) step()
    scheduleAdjust()
  })
  scheduleAdjust()
  return scheduleAdjust
}
