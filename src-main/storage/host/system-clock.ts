import type { Clock } from '../../../src-shared/basics/clock.ts'
import { every } from './intervals.ts'

/**
 * Node reads no socket or file while any timer is due, so loops that pause between their time slices could keep each other's timers
 * due for seconds. A timer of up to this many ms therefore calls back only after that reading.
 */
export const pauseMsMax = 16

/** The real clock. Other modules get their timers only through it. */
export const systemClock: Clock = {
  now: () => performance.now(),

  wall: () => new Date().toISOString(),

  after(ms, call) {
    let immediate: NodeJS.Immediate | undefined
    const afterReading = (): void => {
      immediate = setImmediate(call)
    }
    const timer = setTimeout(ms > pauseMsMax ? call : afterReading, ms)
    return () => {
      clearTimeout(timer)
      clearImmediate(immediate)
    }
  },

  every,
}
