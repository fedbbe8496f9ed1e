import type { Clock } from '../../../src-shared/basics/clock.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import type { PeerResponse } from './frame.ts'
import { requestsInFlightMax, requestTimeoutMsMax } from './limits.ts'
import type { RequestFailure, RequestResult } from './network.ts'
import { requestNumbers } from './request-numbers.ts'

interface Pending {
  settle(outcome: RequestResult): void
  stopClock(): void
}

/** Outstanding requests to one peer: bounded in number and in time, each settled exactly once. */
export class PendingRequests {
  readonly #clock: Clock
  readonly #pending = new Map<number, Pending>()
  readonly #nextId: () => number

  /** `boot`: how often this device has started. */
  constructor(clock: Clock, boot: number) {
    this.#clock = clock
    this.#nextId = requestNumbers(boot)
  }

  get isFull(): boolean {
    return this.#pending.size >= requestsInFlightMax
  }

  /** Returns the request id and the promise of the response. */
  open(timeoutMs: number): { id: number; response: Promise<RequestResult> } {
    const id = this.#nextId()
    const response = new Promise<RequestResult>((settle) => {
      const ms = Math.min(timeoutMs, requestTimeoutMsMax)
      const stopClock = this.#clock.after(ms, () => this.#settle(id, fail({ kind: 'timed-out' })))
      this.#pending.set(id, { settle, stopClock })
    })
    return { id, response }
  }

  /** A late or unknown response is dropped. */
  resolve(id: number, response: PeerResponse): void {
    this.#settle(id, response.ok ? response : fail({ kind: 'rejected', error: response.error }))
  }

  failAll(kind: 'lost' | 'unreachable'): void {
    for (const id of [...this.#pending.keys()]) this.#settle(id, fail({ kind }))
  }

  fail(id: number, error: RequestFailure): void {
    this.#settle(id, fail(error))
  }

  #settle(id: number, outcome: RequestResult): void {
    const pending = this.#pending.get(id)
    if (pending === undefined) return
    this.#pending.delete(id)
    pending.stopClock()
    pending.settle(outcome)
  }
}
