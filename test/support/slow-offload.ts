import { pack, unpack } from '../../src-main/app/threads/packing.ts'
import type { Offload } from '../../src-main/logic/scheduling/offload.ts'
import type { Clock } from '../../src-shared/basics/clock.ts'

/**
 * Simulates a worker thread: it copies arguments and results, and is slow enough for other events to interleave. Simulated pastes
 * use it.
 */
export function slowOffload(clock: Pick<Clock, 'after'>): Offload {
  return {
    lengthMin: 60_000,
    run: async (work, ...args) => {
      const copies = sent(args)
      await new Promise<void>((resume) => clock.after(40, resume))
      return sent(work(...copies))
    },
    pause: () => new Promise((resume) => clock.after(1, resume)),
  }
}

function sent<T>(value: T): T {
  return unpack(structuredClone(pack(value)))
}
