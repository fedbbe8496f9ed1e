import { performance } from 'node:perf_hooks'
import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import type { Clock } from '../../../src-shared/basics/clock.ts'

/** When to collect garbage, in ms after start: once startup is over and unread texts have left memory, which a slow disk delays. */
const settledMs: readonly number[] = [15_000, 50_000, 100_000]

/** A garbage collection stops the process long enough to delay a key. So it waits until no note has changed for this long, in ms. */
export const pauseMs = 10_000

/** This many changes without a pause are an import or a catch-up, which leaves as much garbage as a start. */
export const manyChangesMin = 2_000
/**
 * After many changes, the collection waits until the files are written and the texts evicted, because compaction briefly doubles the
 * live heap. That is assumed after this many periods of `pauseMs` in which the event loop was nearly idle.
 */
export const restingPausesMin = 4
export const restingActiveMsMax = 500

/** V8 lets its heap grow fourfold between collections. Until the process is idle, a heap above this size grows by `busyGrowthPercent`. */
export const largeHeapBytes = 80 * 1024 * 1024
export const busyGrowthPercent = 50
/** A still larger heap grows by the same number of bytes, but at least by this much. */
export const busyGrowthPercentMin = 12

/** Schedules garbage collections. Returns the function to call whenever a note changes. */
export function keepMemorySmall(
  clock: Clock,
  collect = collectGarbage,
  activeMs = (): number => performance.eventLoopUtilization().active,
): () => void {
  let changedAt = Number.NEGATIVE_INFINITY
  let isDue = false
  let isWaitingForRest = false
  const attempt = (): void => {
    isDue = !isWaitingForRest && clock.now() - changedAt < pauseMs
    if (isDue) clock.after(pauseMs, attempt)
    else if (!isWaitingForRest) collect()
  }
  for (const ms of settledMs) clock.after(ms, () => isDue || attempt())
  const collectAtRest = (pauses: number, activeBefore: number): void => {
    isWaitingForRest = pauses < restingPausesMin
    limitGrowth(isWaitingForRest)
    if (!isWaitingForRest) return void (isDue || attempt())
    clock.after(pauseMs, () => {
      const active = activeMs()
      collectAtRest(active - activeBefore > restingActiveMsMax ? 0 : pauses + 1, active)
    })
  }
  let changes = 0
  return () => {
    const now = clock.now()
    changes = now - changedAt < pauseMs ? changes + 1 : 1
    changedAt = now
    if (changes === manyChangesMin && !isWaitingForRest) collectAtRest(0, activeMs())
    // An import's heap becomes large well within one pause.
    else if (changes % manyChangesMin === 0) limitGrowth(isWaitingForRest)
  }
}

/** 0 leaves it to V8. */
export function growthPercent(isBusy: boolean, heapBytes: number): number {
  if (!isBusy || heapBytes <= largeHeapBytes) return 0
  return Math.max(
    busyGrowthPercentMin,
    Math.round((busyGrowthPercent * largeHeapBytes) / heapBytes),
  )
}

function limitGrowth(isBusy: boolean): void {
  const percent = growthPercent(isBusy, getHeapStatistics().used_heap_size)
  setFlagsFromString(`--heap-growing-percent=${percent}`)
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
