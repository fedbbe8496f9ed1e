import type { Clock } from './clock.ts'

/** Resolves after at least `ms`. With 0, it gives other work a turn. */
export function sleep(clock: Pick<Clock, 'after'>, ms = 0): Promise<void> {
  return new Promise((resume) => clock.after(ms, resume))
}

/** Repeats `step` for about `ms`, and at least once. True: it has reported that the work is done. */
export function runSlice(clock: Pick<Clock, 'now'>, ms: number, step: () => boolean): boolean {
  const began = clock.now()
  while (!step()) if (clock.now() - began >= ms) return false
  return true
}

/** Call at each step of a long loop. Returns a promise to await when the time slice is over, else null. */
export type Slice = (now?: number) => Promise<void> | null

/** Begins a loop that gives other work a turn every `ms`. `pause` resolves in a later turn. */
export function timeSlices(
  clock: Pick<Clock, 'now'>,
  ms: number,
  pause: () => Promise<unknown>,
): Slice {
  let began = clock.now()
  return (now = clock.now()) => {
    if (now - began < ms) return null
    return pause().then(() => {
      began = clock.now()
    })
  }
}

/** Long work that yields wherever other work may take a turn. */
export type Steps<Result> = Generator<void, Result>

/** Does all steps in this turn. */
export function runSteps<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const step = steps.next()
    if (step.done) return step.value
  }
}

export async function runStepsInSlices<Result>(
  steps: Steps<Result>,
  slice: Slice,
): Promise<Result> {
  for (;;) {
    const step = steps.next()
    if (step.done) return step.value
    const waiting = slice()
    if (waiting !== null) await waiting
  }
}
