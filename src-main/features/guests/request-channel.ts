import type { Clock } from '../../../src-shared/basics/clock.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import { decodeFrame, encodeFrame } from '../../network/transport/frame.ts'
import { frameBytesMax, requestsInFlightMax } from '../../network/transport/limits.ts'
import type { RequestResult } from '../../network/transport/network.ts'
import type { PeerReply } from '../../network/transport/peer-requests.ts'
import { PendingRequests } from '../../network/transport/pending-requests.ts'
import { notNow, tooMany } from './protocol.ts'

/** One end of a connection that delivers binary messages in order, such as a WebSocket. */
export interface MessageSocket {
  send(message: Uint8Array): void
  close(): void
}

/** What the owner of a socket reports of it. */
export interface SocketListener {
  receive(message: Uint8Array): void
  /** Also for a socket that has been silent for too long. */
  close(): void
}

export interface ChannelPorts {
  readonly socket: MessageSocket
  readonly clock: Clock
  readonly log: Log
  answer(name: string, body: unknown, bytes: number): PeerReply | Promise<PeerReply>
  closed(): void
}

/** Requests and responses in both directions, in the members' frames. Any other message closes the socket [V14]. */
export class RequestChannel implements SocketListener {
  readonly #ports: ChannelPorts
  readonly #requests: PendingRequests
  #unanswered = 0
  /** Requests that were sent, and to which no response has come, not even a late one. */
  #awaited = 0
  #isClosed = false

  constructor(ports: ChannelPorts) {
    this.#ports = ports
    this.#requests = new PendingRequests(ports.clock, 0)
  }

  /** Always resolves, at the latest with a timeout. */
  request(name: string, body: unknown, timeoutMs: number): Promise<RequestResult> {
    if (this.#isClosed) return Promise.resolve(fail({ kind: 'unreachable' }))
    if (this.#requests.isFull) return Promise.resolve(fail({ kind: 'too-many' }))
    const { id, response } = this.#requests.open(timeoutMs)
    const frame = encodeFrame({ kind: 'request', id, name, body: body ?? null })
    if (frame.length > frameBytesMax) this.#requests.fail(id, { kind: 'too-large' })
    else {
      this.#awaited++
      this.#ports.socket.send(frame)
    }
    return response
  }

  receive(message: Uint8Array): void {
    if (this.#isClosed) return
    const decoded = message.length > frameBytesMax ? null : decodeFrame(message)
    const frame = decoded?.ok ? decoded.value : null
    if (frame?.kind === 'request') void this.#respond(frame, message.length)
    else if (frame?.kind === 'response' && this.#awaited-- > 0) {
      this.#requests.resolve(frame.id, frame.response)
    } else this.close()
  }

  close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#requests.failAll('lost')
    this.#ports.socket.close()
    this.#ports.closed()
  }

  async #respond(
    { id, name, body }: { readonly id: number; readonly name: string; readonly body: unknown },
    bytes: number,
  ): Promise<void> {
    const { answer, socket, log } = this.#ports
    let response: PeerReply = fail(tooMany)
    try {
      if (++this.#unanswered <= requestsInFlightMax) response = await answer(name, body, bytes)
    } catch (error) {
      log.warn(`guests: cannot answer ${name}: ${String(error)}`)
      response = fail(notNow)
    }
    this.#unanswered--
    if (!this.#isClosed) socket.send(encodeFrame({ kind: 'response', id, response }))
  }
}
