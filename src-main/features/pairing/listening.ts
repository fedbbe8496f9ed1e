/** Opens and closes the port for other devices, reopens it when the TLS key to listen with changes, and replaces one that is taken. */
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { Credential } from '../../network/identity/credential.ts'
import type { ChannelOf } from '../../network/transport/channel.ts'
import type { CodePorts } from './code-ports.ts'

export interface PortChoice {
  /** The user has not configured a peer port, so any free one may be used. */
  readonly isPortAutomatic: boolean
  /** `port` itself if it is free, else another. */
  findFreePort(port: number): Promise<Outcome<number, unknown>>
  onPortChange(): void
}

export interface ListeningPorts extends PortChoice, Pick<CodePorts, 'clock' | 'log' | 'listener'> {
  readonly channel: ChannelOf
  /** The key to listen with; null if the port should be closed. */
  credential(): Credential | null
  /** Called after the port has opened or closed. */
  onChange(): void
}

/** Delay before closing the port, so that a member that was just removed can still learn of its removal. */
export const lingerMs = 2_000
/** Retry delay after the port could not be opened. */
export const retryMs = 5_000

/** Keeps the peer port open only while the group has other members or a pairing code is shown. */
export class Listening {
  readonly #ports: ListeningPorts
  #openWith: Credential | null = null
  /** The closing or reopening in progress. Only one runs at a time. */
  #transition: Promise<void> | null = null
  #stopTimer: (() => void) | null = null
  #isClosed = false

  constructor(ports: ListeningPorts) {
    this.#ports = ports
  }

  get isOpen(): boolean {
    return this.#openWith !== null
  }

  /** The port is open, or should be. */
  get expectsPeers(): boolean {
    return this.isOpen || this.#ports.credential() !== null
  }

  /** Opens the port if it is needed. */
  async start(): Promise<void> {
    await this.refresh()
    // The port was probed only on loopback at startup, so another program may still hold it on the network.
    if (this.expectsPeers && !this.isOpen) await this.switchPort()
  }

  /** Switches to another free port. False if the user has chosen this one, or no other can be opened. */
  async switchPort(): Promise<boolean> {
    if (!this.#ports.isPortAutomatic) return false
    this.#ports.listener.setPort(0)
    if (!(await this.refreshNow())) return false
    this.#ports.onPortChange()
    return true
  }

  /**
   * A lone device does not hold its port, so another program may have taken it since startup. If that is the device to pair with,
   * each would take the other's address for its own, and neither would dial.
   */
  async replaceTakenPort(): Promise<void> {
    const { isPortAutomatic, listener, findFreePort } = this.#ports
    if (!isPortAutomatic || this.expectsPeers) return
    const free = await findFreePort(listener.port)
    if (!free.ok || free.value === listener.port || this.expectsPeers) return
    listener.setPort(free.value)
    this.#ports.onPortChange()
  }

  /** Call when `credential` may have changed. Does not wait for a delayed close or retry. */
  refresh(): Promise<void> {
    if (this.#transition !== null) return this.#transition
    if (this.#isClosed || this.#stopTimer !== null || !this.#needsChange()) return Promise.resolve()
    if (this.#ports.credential() === null) {
      this.#scheduleTransition(lingerMs)
      return Promise.resolve()
    }
    return this.#startTransition()
  }

  /** Like `refresh`, but skips the retry delay, because the user is waiting. True if the port is open with the wanted key. */
  async refreshNow(): Promise<boolean> {
    this.#stopTimer?.()
    this.#stopTimer = null
    await this.refresh()
    while (this.#transition !== null) await this.#transition
    return this.isOpen && !this.#needsChange()
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#stopTimer?.()
    await this.#transition
    this.#openWith = null
    await this.#ports.listener.close()
  }

  #needsChange(): boolean {
    return this.#ports.credential()?.pin !== this.#openWith?.pin
  }

  #startTransition(): Promise<void> {
    this.#transition = this.#reopen().finally(() => {
      this.#transition = null
      this.#ports.onChange()
      if (this.#isClosed || !this.#needsChange() || this.#stopTimer !== null) return
      if (this.#ports.credential() === null) this.#scheduleTransition(lingerMs)
      else void this.#startTransition()
    })
    return this.#transition
  }

  async #reopen(): Promise<void> {
    const { listener, channel, log } = this.#ports
    this.#openWith = null
    await listener.close()
    const credential = this.#ports.credential()
    if (credential === null || this.#isClosed) return
    const started = await listener.start(channel(credential))
    if (started.ok) {
      this.#openWith = credential
      return
    }
    log.warn(`app: cannot open the peer port: ${started.error.message}`)
    this.#scheduleTransition(retryMs)
  }

  #scheduleTransition(ms: number): void {
    this.#stopTimer = this.#ports.clock.after(ms, () => {
      this.#stopTimer = null
      if (!this.#isClosed && this.#needsChange()) void this.#startTransition()
    })
  }
}
