import { availableParallelism, totalmem } from 'node:os'

/** A browser and a few devices. */
const bytesPerWorker = 1024 ** 3

/** How many test files run at once: one on each core, as far as the memory goes. */
export function workersFor(cores = availableParallelism(), memoryBytes = totalmem()): number {
  return Math.max(1, Math.min(cores, Math.floor(memoryBytes / bytesPerWorker)))
}
