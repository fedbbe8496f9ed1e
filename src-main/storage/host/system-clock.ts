import type { Clock } from '../../../src-shared/base/clock.ts'
import { every } from './intervals.ts'

/** The real clock. Other modules get their timers only through it. */
export const systemClock: Clock = {
  now: () => performance.now(),

  wall: () => new Date().toISOString(),

  after(ms, call) {
    const timer = setTimeout(call, ms)
    return () => clearTimeout(timer)
  },

  every,
}
