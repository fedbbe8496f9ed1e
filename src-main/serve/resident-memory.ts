import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

/** When to collect garbage, in ms after start: once startup is over and unread texts have left memory, which a slow disk delays. */
export const settledMs: readonly number[] = [15_000, 50_000, 100_000]

/**
 * Forces a garbage collection. A headless device runs for months on a small machine, and V8 would otherwise keep the heap that
 * it grew for the garbage of startup.
 */
export function keepMemorySmall(): void {
  setFlagsFromString('--expose-gc')
  const collect: unknown = runInNewContext('gc')
  // Evicted texts leave half-empty pages, which an ordinary collection keeps.
  setFlagsFromString('--compact-on-every-full-gc')
  if (typeof collect === 'function') collect()
  setFlagsFromString('--no-compact-on-every-full-gc')
}
