import type { Clock } from '../../../src-shared/basics/clock.ts'
import { runSlice } from '../../../src-shared/basics/time-slices.ts'

/** Delay of the first check after a start, and the interval between checks, in ms. */
export const firstRecountMs = 60_000
export const recountEveryMs = 6 * 3_600_000
/** Other work gets a turn this often, in ms. */
const recountSliceMs = 5

export interface DigestRecountPorts {
  readonly clock: Clock
  /** Recomputes the state's digest in steps; returns false if it does not match the stored digest. */
  recount(): Generator<undefined, boolean>
  failed(error: Error): void
}

/** Verifies the state's digest periodically in the background, to detect corruption in memory or on disk. */
export class DigestRecount {
  readonly #ports: DigestRecountPorts
  #stopClock: () => void

  constructor(ports: DigestRecountPorts) {
    this.#ports = ports
    this.#stopClock = ports.clock.after(firstRecountMs, () => this.#go(ports.recount()))
  }

  close(): void {
    this.#stopClock()
  }

  #go(count: Generator<undefined, boolean>): void {
    const { clock, recount, failed } = this.#ports
    let isIntact = false
    const isDone = runSlice(clock, recountSliceMs, () => {
      const step = count.next()
      isIntact = step.value === true
      return step.done === true
    })
    if (!isDone) this.#stopClock = clock.after(0, () => this.#go(count))
    else if (isIntact) this.#stopClock = clock.after(recountEveryMs, () => this.#go(recount()))
    else failed(new Error(stateDamaged))
  }
}

const stateDamaged = 'the notes in memory do not match their checksum'
