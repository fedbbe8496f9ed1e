import { availableParallelism, totalmem } from 'node:os'

/** A browser and a few devices. */
const bytesPerWorker = 1024 ** 3

/** How many test files run at once: one on each core, as far as the memory goes. */
export function workersFor(cores = availableParallelism(), memoryBytes = totalmem()): number {
  return Math.max(1, Math.min(cores, Math.floor(memoryBytes / bytesPerWorker)))
}

/**
 * Shares the workers between Vitest and Playwright, by the seconds of work that each has. There are two more than cores, because
 * tests with real devices wait much of their time. The smaller share is rounded up, so the program that ends last has at least
 * half of the workers, and the cores stay busy.
 */
export function shareWorkers(
  vitestSeconds: number,
  browserSeconds: number,
  cores = workersFor(),
): { vitest: number; browser: number } {
  const total = cores + 2
  const share = Math.min(vitestSeconds, browserSeconds) / (vitestSeconds + browserSeconds || 1)
  const fewer = Math.max(1, Math.min(Math.ceil(total * share), Math.floor(total / 2)))
  return vitestSeconds < browserSeconds
    ? { vitest: fewer, browser: total - fewer }
    : { vitest: total - fewer, browser: fewer }
}
