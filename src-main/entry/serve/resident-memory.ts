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

/** Other work, such as a join or a backup, is followed by a collection if the process has stayed this much larger. */
export const grownBytesMin = 24 * 1024 * 1024
/** V8 frees the collected buffers in another thread, which gets this long, in ms. */
const sweepingMs = 1_000

/** Schedules garbage collections. Returns the function to call whenever a note changes. */
export function keepMemorySmall(
  clock: Clock,
  collect = collectGarbage,
  activeMs = (): number => performance.eventLoopUtilization().active,
  residentBytes = process.memoryUsage.rss,
): () => void {
  let changedAt = Number.NEGATIVE_INFINITY
  let isDue = false
  let isWaitingForRest = false
  const attempt = (): void => {
    isDue = !isWaitingForRest && clock.now() - changedAt < pauseMs
    if (isDue) clock.after(pauseMs, attempt)
    else if (!isWaitingForRest) collect()
  }
  const settling = settledMs.map((ms) => clock.after(ms, () => isDue || attempt()))
  let pauses = 0
  let activeBefore = activeMs()
  let leastBytes = residentBytes()
  clock.every(pauseMs, () => {
    const active = activeMs()
    pauses = active - activeBefore > restingActiveMsMax ? 0 : pauses + 1
    activeBefore = active
    const bytes = residentBytes()
    leastBytes = Math.min(leastBytes, bytes)
    if (isWaitingForRest) limitGrowth(pauses < restingPausesMin)
    if (pauses < restingPausesMin) return
    if (!isWaitingForRest && bytes - leastBytes < grownBytesMin) return
    // This collection leaves nothing for those of the start.
    for (const cancel of settling) cancel()
    leastBytes = Number.POSITIVE_INFINITY
    isWaitingForRest = false
    if (!isDue) attempt()
  })
  let changes = 0
  return () => {
    const now = clock.now()
    changes = now - changedAt < pauseMs ? changes + 1 : 1
    changedAt = now
    if (changes === manyChangesMin) {
      isWaitingForRest = true
      pauses = 0
    }
    // An import's heap becomes large well within one pause.
    if (changes % manyChangesMin === 0) limitGrowth(isWaitingForRest)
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
  setTimeout(returnFreedMemory, sweepingMs).unref()
}

/** glibc keeps freed memory that lies between live blocks, which is tens of MiB after a transfer. False: there is no glibc, or no `node:ffi`. */
export function returnFreedMemory(): boolean {
  if (process.platform !== 'linux') return false
  const { emitWarning } = process
  // That the module is experimental means nothing to a user: without it, the memory only stays.
  process.emitWarning = () => undefined
  try {
    const libc = process.getBuiltinModule('node:ffi').dlopen(null, {
      malloc_trim: { arguments: ['pointer'], return: 'i32' },
    })
    libc.functions.malloc_trim(0n)
    return true
  } catch {
    return false
  } finally {
    process.emitWarning = emitWarning
  }
}
