import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import type { PhonePorts } from '../../app/guest/phone.ts'
import { noOffload } from '../../logic/scheduling/offload.ts'
import { every } from '../../storage/host/intervals.ts'
import { setImmediate as nextTurn } from './node/timers.ts'

const clock: Clock = {
  now: () => performance.now(),
  wall: () => new Date().toISOString(),
  after(ms, call) {
    if (ms > 0) {
      const timer = setTimeout(call, Math.ceil(ms))
      return () => clearTimeout(timer)
    }
    let isCanceled = false
    void nextTurn().then(() => isCanceled || call())
    return () => {
      isCanceled = true
    }
  },
  every,
}

const random: Random = {
  bytes: (length) => crypto.getRandomValues(new Uint8Array(length)),
  below(bound) {
    // Values from the last, partial round of `bound` would favor the low results.
    const limit = 2 ** 48 - (2 ** 48 % bound)
    for (;;) {
      const value = random.bytes(6).reduce((sum, byte) => sum * 256 + byte, 0)
      if (value < limit) return value % bound
    }
  },
}

/** The world of a worker, but for its disk. Long texts are worked on inline: the page has a thread of its own. */
export const workerPorts: Omit<PhonePorts, 'disk' | 'restart' | 'wasFull'> = {
  clock,
  random,
  offload: noOffload,
  origin: location.origin,
  openSocket: (url) => new WebSocket(url),
  // biome-ignore lint/suspicious/noConsole: a worker has no other log
  log: { debug: () => undefined, info: () => undefined, warn: console.warn, error: console.error },
}
