import type { Socket } from 'node:net'
import type { Clock } from '../../../../src-shared/basics/clock.ts'
import { countsOf } from '../../../../src-shared/basics/collections.ts'
import { RateLimit } from '../../../features/guests/allowance.ts'

/** With those of the local API they fit a limit of 1,024 descriptors. */
export const connectionsMax = 96
/** The time for the handshake and a request, for the next request, and for a socket's token or code. */
export const strangerMsMax = 10_000
/** The time for reading one response. */
export const responseMsMax = 120_000
/** Unanswered requests on one connection. A browser sends one at a time. */
export const pipelinedMax = 4
/** For each address. An installation fetches some hundred files at once. */
export const requestsAtOnceMax = 4_096
export const requestsPerSecondMax = 512
/** A connection counts as so many requests, because of its handshake. */
export const connectionCost = 8
const addressesMax = 256

/** A connection that has shown neither a token nor the code. */
export interface Stranger {
  /** False: it is one too many, and the connection is closed. */
  beginRequest(): boolean
  endRequest(): void
  /** From now on it has no deadline, and is never evicted. */
  proven(): void
}

/** Limits what anybody on the network can make the listener spend. */
export class PhoneConnections {
  readonly #clock: Clock
  readonly #open = new Set<Socket>()
  /** With their addresses, oldest first. */
  readonly #strangers = new Map<Socket, string>()
  readonly #rates = new Map<string, RateLimit>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Null: the connection is refused, and closed. */
  admit(socket: Socket): Stranger | null {
    const address = socket.remoteAddress ?? ''
    socket.on('error', () => socket.destroy())
    if (!this.#rateOf(address).take(connectionCost)) {
      socket.destroy()
      return null
    }
    let pending = 0
    let cancel = (): void => undefined
    const allow = (ms: number): void => {
      cancel()
      if (this.#strangers.has(socket)) cancel = this.#clock.after(ms, () => this.#drop(socket))
    }
    this.#open.add(socket)
    this.#strangers.set(socket, address)
    socket.once('close', () => {
      cancel()
      this.#drop(socket)
    })
    allow(strangerMsMax)
    if (this.#open.size > connectionsMax) this.#evict()
    return {
      beginRequest: () => {
        if (++pending > pipelinedMax || !this.#rateOf(address).take(1)) this.#drop(socket)
        allow(responseMsMax)
        return !socket.destroyed
      },
      endRequest: () => allow(--pending > 0 ? responseMsMax : strangerMsMax),
      proven: () => {
        cancel()
        this.#strangers.delete(socket)
      },
    }
  }

  closeAll(): void {
    for (const socket of [...this.#open]) this.#drop(socket)
  }

  /** The oldest stranger of the address that has the most, so that one machine cannot keep others out. */
  #evict(): void {
    const counts = countsOf(this.#strangers.values())
    const most = Math.max(...counts.values())
    for (const [socket, address] of this.#strangers) {
      if (counts.get(address) === most) return this.#drop(socket)
    }
  }

  #drop(socket: Socket): void {
    this.#open.delete(socket)
    this.#strangers.delete(socket)
    socket.destroy()
  }

  #rateOf(address: string): RateLimit {
    const rate =
      this.#rates.get(address) ??
      new RateLimit(this.#clock, requestsAtOnceMax, requestsPerSecondMax)
    this.#rates.delete(address)
    this.#rates.set(address, rate)
    const [stalest] = this.#rates.keys()
    if (this.#rates.size > addressesMax && stalest !== undefined) this.#rates.delete(stalest)
    return rate
  }
}
