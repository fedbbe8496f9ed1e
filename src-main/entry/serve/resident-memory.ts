import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import type { Clock } from '../../../src-shared/base/clock.ts'

/** When to collect garbage, in ms after a start or after many changes: once that is over and unread texts have left memory, which a slow disk delays. */
const settledMs: readonly number[] = [15_000, 50_000, 100_000]

/** A collection stops the process long enough to delay a key. So it waits until no note has changed for this long, in ms. */
export const pauseMs = 10_000

/** This many changes without a pause are an import or a catch-up, which leaves as much garbage as a start. */
export const manyChangesMin = 2_000

/** Plans the collections. Returns the function to call whenever a note changes. */
export function keepMemorySmall(clock: Clock, collect = collectGarbage): () => void {
  let changedAt = Number.NEGATIVE_INFINITY
  let isDue = false
  const attempt = (): void => {
    isDue = clock.now() - changedAt < pauseMs
    if (isDue) clock.after(pauseMs, attempt)
    else collect()
  }
  const plan = (sinceMs: number) =>
    settledMs.map((ms) => clock.after(ms - sinceMs, () => isDue || attempt()))
  let planned = plan(0)
  const planInPause = (): void => {
    const quietMs = clock.now() - changedAt
    if (quietMs < pauseMs) return void clock.after(pauseMs - quietMs, planInPause)
    for (const cancel of planned) cancel()
    planned = plan(pauseMs)
  }
  let changes = 0
  return () => {
    const now = clock.now()
    changes = now - changedAt < pauseMs ? changes + 1 : 1
    changedAt = now
    if (changes === manyChangesMin) planInPause()
  }
}

/**
 * Forces a garbage collection. A headless device runs for months on a small machine, and V8 would otherwise keep the heap that
 * it grew for the garbage of startup.
 */
function collectGarbage(): void {
  setFlagsFromString('--expose-gc')
  const collect: unknown = runInNewContext('gc')
  // Evicted texts leave half-empty pages, which an ordinary collection keeps.
  setFlagsFromString('--compact-on-every-full-gc')
  if (typeof collect === 'function') collect()
  setFlagsFromString('--no-compact-on-every-full-gc')
}
