import type { Clock } from '../../src-shared/base/clock.ts'
import { every } from './intervals.ts'

/** The real time. Timers live here and nowhere else. */
export const systemClock: Clock = {
  now: () => performance.now(),

  wall: () => new Date().toISOString(),

  after(ms, call) {
    const timer = setTimeout(call, ms)
    return () => clearTimeout(timer)
  },

  every,
}
