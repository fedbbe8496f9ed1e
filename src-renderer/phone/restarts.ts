import { createStore, type Readable } from '../ui/store.ts'

/** More workers than this within so many ms mean that another one will not help. */
export const workersMax = 3
export const workersWithinMs = 30_000

interface Restarts {
  /** Call for each worker that is started. */
  add(): void
  readonly isFailing: Readable<boolean>
}

export function countRestarts(now: () => number): Restarts {
  const isFailing = createStore(false)
  let starts: readonly number[] = []
  return {
    isFailing,
    add: () => {
      starts = [...starts.filter((at) => now() - at < workersWithinMs), now()]
      isFailing.set(starts.length > workersMax)
    },
  }
}
