import type { Clock } from '../../../src-shared/base/clock.ts'

/** Poll interval for network changes; Node gets no notification of them. */
export const pollMs = 2_000

export interface NetworkWatcherPorts {
  readonly clock: Clock
  /** A fingerprint of this machine's networks. */
  networks(): string
  /** Called when the fingerprint changes. */
  moved(): void
}

/** Detects changes of this machine's networks and addresses by polling. */
export class NetworkWatcher {
  readonly #ports: NetworkWatcherPorts
  readonly #stopTimer: () => void
  #networks: string

  constructor(ports: NetworkWatcherPorts) {
    this.#ports = ports
    this.#networks = ports.networks()
    this.#stopTimer = ports.clock.every(pollMs, () => this.#poll())
  }

  close(): void {
    this.#stopTimer()
  }

  #poll(): void {
    const networks = this.#ports.networks()
    if (networks === this.#networks) return
    this.#networks = networks
    this.#ports.moved()
  }
}
