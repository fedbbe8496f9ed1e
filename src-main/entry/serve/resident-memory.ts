import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import type { Clock } from '../../../src-shared/base/clock.ts'

/** When to collect garbage, in ms after start: once startup is over and unread texts have left memory, which a slow disk delays. */
const settledMs: readonly number[] = [15_000, 50_000, 100_000]

/** A collection stops the process long enough to delay a key. So it waits until no note has changed for this long, in ms. */
export const pauseMs = 10_000

/** Plans the collections. Returns the function to call whenever a note changes. */
export function keepMemorySmall(clock: Clock, collect = collectGarbage): () => void {
  let changedAt = Number.NEGATIVE_INFINITY
  let isDue = false
  const attempt = (): void => {
    isDue = clock.now() - changedAt < pauseMs
    if (isDue) clock.after(pauseMs, attempt)
    else collect()
  }
  for (const ms of settledMs) clock.after(ms, () => isDue || attempt())
  return () => {
    changedAt = clock.now()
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
