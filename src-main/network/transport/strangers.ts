import type { Socket } from 'node:net'
import { strangersMax, strangersPerHostMax } from './limits.ts'

/**
 * Unauthenticated connections, limited per host and in total. At the limit a new connection evicts the oldest, so that an
 * attacker cannot block others by keeping connections open.
 */
export class Strangers {
  /** By the other end's "HOST:PORT", the oldest first. */
  readonly #all = new Map<string, Socket>()

  add(from: string, socket: Socket): void {
    const host = hostOf(from)
    const neighbors = [...this.#all.keys()].filter((each) => hostOf(each) === host)
    if (neighbors.length >= strangersPerHostMax) this.#close(neighbors[0])
    else if (this.#all.size >= strangersMax) this.#close(this.#all.keys().next().value)
    this.#all.set(from, socket)
  }

  /** Call when the connection has closed or is authenticated. */
  delete(from: string): void {
    this.#all.delete(from)
  }

  #close(from: string | undefined): void {
    if (from === undefined) return
    const socket = this.#all.get(from)
    this.#all.delete(from)
    socket?.destroy()
  }
}

function hostOf(address: string): string {
  return address.slice(0, address.lastIndexOf(':'))
}
