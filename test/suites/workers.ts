import { availableParallelism, totalmem } from 'node:os'

/** A browser and a few devices. */
const bytesPerWorker = 1024 ** 3

/** How many test files run at once: one on each core, as far as the memory goes. */
export function workersFor(cores = availableParallelism(), memoryBytes = totalmem()): number {
  return Math.max(1, Math.min(cores, Math.floor(memoryBytes / bytesPerWorker)))
}

/**
 * Shares the workers between Vitest and Playwright, by the number of files that each has. A browser test computes most of its
 * time, and a test with real devices waits for much of it, so Vitest gets more. On two cores, either keeps both busy after
 * the other has ended.
 */
export function shareWorkers(
  vitestFiles: number,
  browserFiles: number,
  cores = workersFor(),
): { vitest: number; browser: number } {
  if (vitestFiles === 0) return { vitest: 0, browser: cores + 1 }
  if (browserFiles === 0) return { vitest: cores + 2, browser: 0 }
  const browser = Math.min(browserFiles, Math.floor(cores / 2) + 1)
  return { vitest: cores + 3 - browser, browser }
}
