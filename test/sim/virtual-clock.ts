import type { Clock } from '../../src-shared/basics/clock.ts'
import type { Incarnation } from './agenda.ts'
import type { Schedule } from './schedule.ts'

export interface Wrongness {
  readonly driftPercent: number
  /** How far the date is off: somebody set it, or the battery was empty. */
  readonly wallOffMs: number
}

/** One process's clock: the world's time with a slight drift. Its timers die with the process. */
export function virtualClock(
  schedule: Schedule,
  incarnation: Incarnation,
  { driftPercent, wallOffMs }: Wrongness,
): Clock {
  // Never nothing: who looks again when its time has come, and finds it a moment early, must not look forever.
  const stretched = (ms: number): number => Math.max(1, Math.ceil(ms * 10 * (100 + driftPercent)))

  function after(ms: number, call: () => void): () => void {
    let isCanceled = false
    schedule.after(stretched(Math.max(0, ms)), 'timer', incarnation, () => {
      if (!isCanceled) call()
    })
    return () => {
      isCanceled = true
    }
  }

  return {
    now: () => schedule.now / 1_000 + incarnation.aheadMs,
    wall: () => wallAt(schedule.now / 1_000 + incarnation.aheadMs + wallOffMs),
    after,
    every(ms, call) {
      let cancel: () => void = () => undefined
      // Armed again after it has fired: beats that were missed in a pause are dropped.
      const beat = (): void => {
        cancel = after(ms, beat)
        if (schedule.now >= incarnation.starvedUntil) call()
      }
      cancel = after(ms, beat)
      return () => cancel()
    },
  }
}

/** Noon of the first of May 2026, and on. */
const began = Date.UTC(2026, 4, 1, 12)

function wallAt(ms: number): string {
  return new Date(began + Math.floor(ms)).toISOString()
}
