import type { Clock } from '../../../src-shared/basics/clock.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { keepAliveMs, type PairingLink } from './pairing.ts'
import { decodePairing, encodePairing, type PairingMessage } from './pairing-message.ts'

/** Limit on buffered messages. More is a protocol violation. */
const unreadMax = 4

export type Silence = 'closed' | 'timed-out' | 'malformed'

/** One side of a pairing exchange: sends messages, and receives them with a timeout. */
export class PairingSession {
  readonly link: PairingLink
  readonly #clock: Clock
  readonly #unread: PairingMessage[] = []
  #waiting: ((received: Outcome<PairingMessage, Silence>) => void) | null = null
  #over: Silence | null = null
  readonly #closing = Promise.withResolvers<void>()
  #stopKeepAlive: () => void = () => undefined
  /** Resolves when the link has closed. */
  readonly closed = this.#closing.promise

  constructor(link: PairingLink, clock: Clock) {
    this.link = link
    this.#clock = clock
    link.listen({
      message: (bytes) => this.#onMessage(bytes),
      closed: () => {
        this.#end('closed')
        this.#closing.resolve()
      },
    })
  }

  /** Nothing more will be received. */
  get isOver(): boolean {
    return this.#over !== null
  }

  send(message: PairingMessage): void {
    this.#stopKeepAlive()
    this.link.send(encodePairing(message))
  }

  /** Shows the other side that this one is still there, until it sends its next message or the conversation ends. */
  keepAlive(): void {
    if (this.isOver) return
    this.#stopKeepAlive = this.#clock.every(keepAliveMs, () =>
      this.link.send(encodePairing({ kind: 'keep-alive' })),
    )
  }

  /** The next message, buffered or arriving within `ms`. An error ends the conversation. */
  async next(ms: number): Promise<Outcome<PairingMessage, Silence>> {
    const message = this.#unread.shift()
    if (message !== undefined) return ok(message)
    if (this.#over !== null) return fail(this.#over)
    let stopClock = () => {}
    const received = await new Promise<Outcome<PairingMessage, Silence>>((settle) => {
      this.#waiting = settle
      stopClock = this.#clock.after(ms, () => this.#end('timed-out'))
    })
    stopClock()
    return received
  }

  close(): void {
    this.#stopKeepAlive()
    this.link.close()
  }

  #onMessage(bytes: Uint8Array): void {
    if (this.#over !== null) return
    const message = decodePairing(bytes)
    if (message === null || this.#unread.length >= unreadMax) return this.#end('malformed')
    if (this.#waiting === null) this.#unread.push(message)
    else this.#deliver(ok(message))
  }

  #end(reason: Silence): void {
    this.#stopKeepAlive()
    this.#over ??= reason
    this.#deliver(fail(this.#over))
    if (reason !== 'closed') this.link.close()
  }

  #deliver(received: Outcome<PairingMessage, Silence>): void {
    const waiting = this.#waiting
    this.#waiting = null
    waiting?.(received)
  }
}
