import { type DialPorts, dialHost, originOf } from './host-socket.ts'
import type { HostMessage, Pairing } from './link-protocol.ts'
import type { MessageSocket, SocketListener } from './request-channel.ts'

/** The wait before dialing again doubles from the first to the second. */
const redialMsMin = 250
export const redialMsMax = 8_000
/** Only a connection that lasted so long resets the wait. */
const steadyMs = 5_000
/** A connection that has been silent for so long is replaced on request: the phone may have slept. */
export const doubtfulMs = 3_000

export interface LinkStatus {
  readonly connection: 'connected' | 'offline' | 'revoked'
  /** Milliseconds since 1970. It advances without a call of `changed`. */
  readonly lastContact: number | null
  readonly hostName: string
  /** "https://HOST:PORT" */
  readonly origin: string
}

export interface HostLinkPorts extends DialPorts {
  readonly pairing: Pick<Pairing, 'id' | 'token' | 'hostName'>
  readonly origin: string
  /** As it was stored. */
  readonly lastContact: number | null
  readonly guest: { connect(socket: MessageSocket): SocketListener; catchUp(): void }
  /** The connection, the host's name or the origin has changed. */
  changed(): void
}

/** Keeps a guest connected to its host, from its construction until `close`. */
export class HostLink {
  readonly #ports: HostLinkPorts
  #status: LinkStatus
  #socket: MessageSocket | null = null
  /** Null until the host has welcomed the phone. */
  #channel: SocketListener | null = null
  #welcomedAt = 0
  #waitMs = redialMsMin
  #cancelRedial: () => void = () => undefined
  #isClosed = false

  constructor(ports: HostLinkPorts) {
    this.#ports = ports
    const { lastContact, origin, pairing } = ports
    this.#status = { connection: 'offline', lastContact, hostName: pairing.hostName, origin }
    this.#dial()
  }

  get status(): LinkStatus {
    return this.#status
  }

  /** Dials now, unless the connection is evidently alive. `address`, as typed, is used from now on. False: it is no address. */
  reconnect(address?: string): boolean {
    const former = this.#status.origin
    const origin = address === undefined ? former : originOf(address, former)
    if (origin === null) return false
    // The monotonic clock may stand still while a phone sleeps.
    const silentMs = this.#wallMs() - (this.#status.lastContact ?? 0)
    const isAlive = this.#channel !== null && silentMs < doubtfulMs
    if (this.#isClosed || (isAlive && origin === former)) return true
    this.#socket?.close()
    if (origin !== former) this.#report({ origin })
    this.#waitMs = redialMsMin
    this.#dial()
    return true
  }

  close(): void {
    this.#isClosed = true
    this.#cancelRedial()
    this.#socket?.close()
  }

  #dial(): void {
    const { id, token } = this.#ports.pairing
    const first = { kind: 'connect', id, token } as const
    this.#cancelRedial()
    const socket = dialHost(this.#ports, this.#status.origin, first, {
      heard: () => {
        if (this.#channel !== null) this.#status = { ...this.#status, lastContact: this.#wallMs() }
      },
      message: (message) => this.#receive(socket, message),
      binary: (message) => this.#channel?.received(message),
      closed: () => this.#onClosed(),
    })
    this.#socket = socket
  }

  #receive(socket: MessageSocket, message: HostMessage): void {
    if (message.kind === 'news') this.#ports.guest.catchUp()
    else if (message.kind === 'revoked') {
      this.#report({ connection: 'revoked' })
      socket.close()
    } else if (message.kind === 'welcome' && this.#channel === null) {
      const { hostName } = message
      this.#welcomedAt = this.#ports.clock.now()
      this.#channel = this.#ports.guest.connect(socket)
      this.#report({ connection: 'connected', lastContact: this.#wallMs(), hostName })
    }
  }

  #onClosed(): void {
    const { clock } = this.#ports
    const channel = this.#channel
    this.#socket = null
    this.#channel = null
    channel?.close()
    if (this.#isClosed || this.#status.connection === 'revoked') return
    if (channel !== null && clock.now() - this.#welcomedAt >= steadyMs) this.#waitMs = redialMsMin
    this.#cancelRedial = clock.after(this.#waitMs, () => this.#dial())
    this.#waitMs = Math.min(2 * this.#waitMs, redialMsMax)
    if (channel !== null) this.#report({ connection: 'offline' })
  }

  #report(change: Partial<LinkStatus>): void {
    this.#status = { ...this.#status, ...change }
    this.#ports.changed()
  }

  #wallMs(): number {
    return Date.parse(this.#ports.clock.wall())
  }
}
