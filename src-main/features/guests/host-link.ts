import type { Random } from '../../../src-shared/basics/random.ts'
import type { HostAddress } from '../../../src-shared/ipc/guest.ts'
import { sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'
import { HostAddresses, type StoredOrigins } from './host-addresses.ts'
import { type DialPorts, dialHost, originOf } from './host-socket.ts'
import { type HostMessage, nonceBytes, type Pairing, proofOf } from './link-protocol.ts'
import type { MessageSocket, SocketListener } from './request-channel.ts'

/** The wait before dialing all addresses again doubles from the first to the second. */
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
}

export interface HostLinkPorts extends DialPorts {
  readonly random: Random
  readonly pairing: Pick<Pairing, 'id' | 'token' | 'hostName'>
  /** Where the app was installed from: "https://HOST:PORT". */
  readonly origin: string
  /** Absent: it knows only `origin`. */
  readonly stored?: StoredOrigins
  /** As it was stored. */
  readonly lastContact: number | null
  readonly guest: {
    connect(socket: MessageSocket): SocketListener
    catchUp(): void
    /** Called after each round in which a known address did not know the token, and no other welcomed it. */
    onForgotten(): void
  }
  /** The connection, the host's name or an address has changed. */
  changed(): void
}

/** Keeps a guest connected to its host, from its construction until `close`. */
export class HostLink {
  readonly #ports: HostLinkPorts
  readonly #addresses: HostAddresses
  /** The rest of this round. They are dialed one at a time, because the host drops a phone's socket for its next. */
  #untried: string[] = []
  #status: LinkStatus
  #socket: MessageSocket | null = null
  /** Null until the host has welcomed the phone. */
  #channel: SocketListener | null = null
  /** An address of this round has said that it does not know the token. */
  #isUnknown = false
  #welcomedAt = 0
  #waitMs = redialMsMin
  #cancelRedial: () => void = () => undefined
  #isClosed = false

  constructor(ports: HostLinkPorts) {
    this.#ports = ports
    const { lastContact, origin, pairing, stored = { origin, keptOrigins: [] } } = ports
    this.#addresses = new HostAddresses(origin, stored)
    this.#status = { connection: 'offline', lastContact, hostName: pairing.hostName }
    this.#startRound()
  }

  get status(): LinkStatus & StoredOrigins {
    return { ...this.#status, ...this.#addresses.stored }
  }

  get addresses(): readonly HostAddress[] {
    return this.#addresses.list()
  }

  /** Dials now, unless the connection is evidently alive. `address`, as typed, is tried first. False: it is no address. */
  reconnect(address?: string): boolean {
    const former = this.#addresses.stored.origin
    const origin = address === undefined ? former : originOf(address, this.#ports.origin)
    if (origin === null) return false
    // The monotonic clock may stand still while a phone sleeps.
    const silentMs = this.#wallMs() - (this.#status.lastContact ?? 0)
    const isAlive = this.#channel !== null && silentMs < doubtfulMs
    if (this.#isClosed || (isAlive && origin === former)) return true
    this.#hangUp()
    this.#addresses.forgetStates()
    if (address !== undefined) this.#addresses.add(origin)
    this.#waitMs = redialMsMin
    this.#startRound()
    this.#ports.changed()
    return true
  }

  close(): void {
    this.#isClosed = true
    this.#hangUp()
  }

  #hangUp(): void {
    this.#isUnknown = false
    this.#untried = []
    this.#socket?.close()
    this.#cancelRedial()
  }

  #startRound(): void {
    this.#untried = this.#addresses.round()
    this.#isUnknown = false
    this.#dialNext()
  }

  #dialNext(): void {
    const origin = this.#untried.shift()
    if (origin === undefined) return this.#redialLater()
    const { id, token } = this.#ports.pairing
    const connect = { kind: 'connect', id, token } as const
    // A mistyped address may lead to a stranger with a valid certificate. Until it has answered this challenge, it gets no token.
    let nonce = this.#addresses.isKnown(origin)
      ? null
      : this.#ports.random.bytes(nonceBytes).toHex()
    const first = nonce === null ? connect : ({ kind: 'challenge', id, nonce } as const)
    this.#addresses.dialing(origin)
    const socket = dialHost(this.#ports, origin, first, {
      heard: () => {
        if (this.#channel !== null) this.#status = { ...this.#status, lastContact: this.#wallMs() }
      },
      message: (message) => {
        if (nonce === null) return this.#receive(socket, origin, message)
        if (message.kind !== 'proof' || message.proof !== proofOf(sha256Hex(token), nonce))
          return socket.close(true)
        nonce = null
        socket.say(connect)
      },
      binary: (message) => this.#channel?.receive(message),
      closed: (isRefused) => this.#onClosed(origin, isRefused),
    })
    this.#socket = socket
  }

  #receive(socket: MessageSocket, origin: string, message: HostMessage): void {
    if (message.kind === 'news') this.#ports.guest.catchUp()
    else if (message.kind === 'unknown') this.#isUnknown = true
    else if (message.kind === 'revoked') {
      this.#report({ connection: 'revoked' })
      this.#hangUp()
    } else if (message.kind === 'welcome' && this.#channel === null) {
      const { hostName } = message
      this.#untried = []
      this.#isUnknown = false
      this.#addresses.recordSuccess(origin)
      this.#welcomedAt = this.#ports.clock.now()
      this.#channel = this.#ports.guest.connect(socket)
      this.#report({ connection: 'connected', lastContact: this.#wallMs(), hostName })
    }
  }

  #onClosed(origin: string, isRefused: boolean): void {
    const { clock } = this.#ports
    const channel = this.#channel
    this.#socket = null
    this.#channel = null
    channel?.close()
    if (this.#isClosed) return
    if (channel === null)
      this.#addresses.recordFailure(origin, isRefused ? 'refused' : 'unreachable')
    else this.#addresses.forgetStates()
    if (channel !== null && clock.now() - this.#welcomedAt >= steadyMs) this.#waitMs = redialMsMin
    this.#dialNext()
    this.#report(this.#status.connection === 'connected' ? { connection: 'offline' } : {})
  }

  #redialLater(): void {
    if (this.#status.connection === 'revoked') return
    if (this.#isUnknown) this.#ports.guest.onForgotten()
    this.#cancelRedial = this.#ports.clock.after(this.#waitMs, () => {
      this.#startRound()
      this.#ports.changed()
    })
    this.#waitMs = Math.min(2 * this.#waitMs, redialMsMax)
  }

  #report(change: Partial<LinkStatus>): void {
    this.#status = { ...this.#status, ...change }
    this.#ports.changed()
  }

  #wallMs(): number {
    return Date.parse(this.#ports.clock.wall())
  }
}
