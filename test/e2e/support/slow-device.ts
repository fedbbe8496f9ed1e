/** A busy machine: calls, responses, events and code that loads late are each delayed. `SEED=7` tries other delays. */
import { seededRandom } from '../../support/seeded-random.ts'
import { firstSeed } from '../../support/volume.ts'
import type { TestDevice } from './test-device.ts'
import type { Delivery } from './window-proxy.ts'

export const seed = firstSeed()

const delayMsMax = 1_000

export interface SlowDevice {
  /** Ends the delays. Resolves when all that was delayed has been delivered. */
  recover(): Promise<void>
}

/** Delays from now on. Calls keep their order, and so do responses and events. `name` gives each case delays of its own. */
export function slowDown(device: TestDevice, name = '', msMax = delayMsMax): SlowDevice {
  if (!device.proxy.seesLateCode) throw new Error('Call refetchLateCode() in this test’s file.')
  const random = seededRandom(
    [...name].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) >>> 0, seed),
  )
  const { delivery, responses } = device.proxy
  // Slow is not hung: by chance, two long delays would time a heartbeat out, and a browser's page would then refuse all calls.
  const { install } = device.api
  responses['status/alive'] = () => ({ install })
  const pending = new Set<Promise<void>>()
  let isSlow = true
  const stream = (): Delivery => {
    let last = Promise.resolve()
    return (deliver) => {
      const ms = isSlow ? random.below(msMax + 1) : 0
      const due = new Promise((resolve) => setTimeout(resolve, ms))
      const delivered = Promise.all([last, due]).then(() => {
        pending.delete(delivered)
        deliver()
      })
      pending.add(delivered)
      last = delivered
    }
  }
  delivery.toDevice = stream()
  delivery.toPage = stream()
  delivery.files = (deliver) => stream()(deliver)
  return {
    recover: async () => {
      isSlow = false
      await Promise.all(pending)
    },
  }
}
