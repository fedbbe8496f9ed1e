import { setImmediate as nextTurn } from 'node:timers/promises'
import { type Slice, timeSlices } from '../../../src-shared/basics/time-slices.ts'

/** The device's other work gets a turn after this long, in ms. */
const turnMsMax = 5

/** For a loop of an import that may never have to wait. */
export function turns(): Slice {
  return timeSlices(performance, turnMsMax, nextTurn)
}
