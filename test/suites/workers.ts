import { availableParallelism, totalmem } from 'node:os'

/** A browser and a few devices. */
const bytesPerWorker = 1024 ** 3

/** How many test files run at once: one on each core, as far as the memory goes. */
export function workersFor(cores = availableParallelism(), memoryBytes = totalmem()): number {
  return Math.max(1, Math.min(cores, Math.floor(memoryBytes / bytesPerWorker)))
}

/**
 * Whether Vitest and Playwright run one after the other. On two cores, several browsers leave so little to the devices of other tests
 * that those miss their deadlines.
 */
export function takesTurns(browserFiles: number, cores = workersFor()): boolean {
  return cores <= 2 && browserFiles > 1
}

/**
 * Shares the workers between Vitest and Playwright, by the number of files that each has. A browser test computes most of its
 * time, and a test with real devices waits for much of it, so Vitest gets more.
 */
export function shareWorkers(
  vitestFiles: number,
  browserFiles: number,
  cores = workersFor(),
): { vitest: number; browser: number } {
  if (vitestFiles === 0) return { vitest: 0, browser: cores + 1 }
  if (browserFiles === 0) return { vitest: cores + 2, browser: 0 }
  if (takesTurns(browserFiles, cores)) return { vitest: cores + 2, browser: cores + 1 }
  const browser = Math.min(browserFiles, Math.floor(cores / 2) + 1)
  return { vitest: cores + 3 - browser, browser }
}
