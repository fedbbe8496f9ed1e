import type { Clock } from '../../../../src-shared/basics/clock.ts'
import { sleep } from '../../../../src-shared/basics/time-slices.ts'

/** How long discovery stays on after the user last looked for devices. */
export const searchMs = 60_000
/** Devices answer the first query, or the one that follows a second later, within this time. */
export const warmUpMs = 1_500

export interface DiscoverySwitchPorts {
  readonly clock: Clock
  start(): void
  stop(): Promise<void>
}

/**
 * Runs discovery only while other devices are expected or the user looks for them. Its sockets listen on the network, which
 * makes Windows and macOS ask for permission: that must not happen before the user wants a second device.
 */
export class DiscoverySwitch {
  readonly #ports: DiscoverySwitchPorts
  #isNeeded = false
  #isClosed = false
  /** Null: discovery is off. */
  #startedAt: number | null = null
  #stopSearch: (() => void) | null = null
  #stopping: Promise<void> = Promise.resolve()

  constructor(ports: DiscoverySwitchPorts) {
    this.#ports = ports
  }

  get isOn(): boolean {
    return this.#startedAt !== null
  }

  /** Whether the group has other members or a code is shown. */
  setNeeded(isNeeded: boolean): void {
    this.#isNeeded = isNeeded
    this.#update()
  }

  /** Keeps discovery on for `searchMs`. If it was off, resolves when nearby devices have had time to answer. */
  async search(): Promise<void> {
    if (this.#isClosed) return
    const { clock } = this.#ports
    this.#stopSearch?.()
    this.#stopSearch = clock.after(searchMs, () => {
      this.#stopSearch = null
      this.#update()
    })
    this.#update()
    const waitMs = (this.#startedAt ?? 0) + warmUpMs - clock.now()
    if (waitMs > 0) await sleep(clock, waitMs)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#stopSearch?.()
    this.#update()
    await this.#stopping
  }

  #update(): void {
    const { clock, start, stop } = this.#ports
    const shouldRun = !this.#isClosed && (this.#isNeeded || this.#stopSearch !== null)
    if (shouldRun === this.isOn) return
    this.#startedAt = shouldRun ? clock.now() : null
    if (shouldRun) start()
    else this.#stopping = stop()
  }
}
