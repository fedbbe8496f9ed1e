import type { Duplex } from 'node:stream'
import type { RawData, WebSocket } from 'ws'
import type { ChannelProof } from './channel.ts'
import { decodeFrame, encodeFrame, type PeerFrame } from './frame.ts'
import { type Bye, plainBye } from './hello.ts'

/** Why a link has ended that the other side dropped without a word. */
export const brokenReason = 'the connection broke'

/** Close codes of our own (RFC 6455 §7.4.2 leaves 4000 to 4999 to applications). The bye frame says more. */
const closeCode = 4000

export interface LinkHandlers {
  frame(frame: PeerFrame): void
  /** A frame, ping or pong has arrived. */
  onActivity(): void
  /** The peer has answered `mark`, so all earlier frames have arrived. */
  marked?(mark: number): void
  /** Called once, as the last event. */
  closed(reason: string): void
}

/**
 * One WebSocket to another device, after the upgrade. It closes on a frame that does not decode; the link's owner checks the
 * peer's identity and everything else.
 */
export class PeerLink {
  /** "HOST:PORT" of the other end of the socket. */
  readonly address: string
  readonly proof: ChannelProof
  /** True for an outgoing connection. */
  readonly isDialed: boolean
  readonly #socket: WebSocket
  readonly #stream: Duplex
  #handlers: LinkHandlers | null = null
  #reason = ''
  #isClosed = false
  #isIgnoringFrames = false

  constructor(options: {
    socket: WebSocket
    stream: Duplex
    address: string
    proof: ChannelProof
    isDialed: boolean
  }) {
    this.address = options.address
    this.proof = options.proof
    this.isDialed = options.isDialed
    this.#socket = options.socket
    this.#stream = options.stream
    this.#socket.on('message', (data, isBinary) => this.#receive(data, isBinary))
    this.#socket.on('pong', (data) => {
      this.#handlers?.onActivity()
      if (data.length > 0) this.#handlers?.marked?.(Number(data.toString('latin1')))
    })
    // Not by the library, which would answer first: `onActivity` may find that another process owns the directory by now.
    this.#socket.on('ping', (data) => {
      this.#handlers?.onActivity()
      if (this.isOpen) this.#socket.pong(data)
    })
    this.#socket.on('error', (error: NodeJS.ErrnoException) =>
      this.#explain(error.code ?? error.message),
    )
    this.#socket.on('close', (code) => this.#onClosed(code))
  }

  /** Replaces the handlers. `greet` listens first, then the PeerMember that owns the link. */
  listen(handlers: LinkHandlers): void {
    this.#handlers = handlers
    if (this.#isClosed) handlers.closed(this.#reason)
  }

  get isOpen(): boolean {
    return this.#socket.readyState === this.#socket.OPEN
  }

  /** Bytes that the network has not taken yet. */
  get bufferedBytes(): number {
    return this.#socket.bufferedAmount
  }

  /** `settled`: the network has taken the bytes, or never will. */
  send(frame: Uint8Array, settled?: () => void): void {
    if (this.isOpen) this.#socket.send(frame, { binary: true }, () => settled?.())
  }

  /** Frames sent between `cork` and `uncork` go out in one write. */
  cork(): void {
    this.#stream.cork()
  }

  uncork(): void {
    this.#stream.uncork()
  }

  ping(): void {
    if (this.isOpen) this.#socket.ping()
  }

  /** Stops reading, which applies backpressure to the peer. */
  pause(): void {
    this.#socket.pause()
  }

  resume(): void {
    this.#socket.resume()
  }

  /** A ping with a number, which comes back once all that was sent before it has arrived. */
  mark(number: number): void {
    if (this.isOpen) this.#socket.ping(String(number))
  }

  /** Sends the bye, then closes. Frames still in flight are delivered only if the link was superseded. */
  close(bye: Bye): void {
    this.#explain(bye.reason)
    if (bye.reason !== 'superseded') this.#isIgnoringFrames = true
    if (!this.isOpen) return
    this.send(encodeFrame({ kind: 'bye', bye }))
    this.#socket.close(closeCode, bye.reason)
  }

  /** Closes at once, without a bye. */
  terminate(reason: string): void {
    this.#isIgnoringFrames = true
    this.#explain(reason)
    this.#socket.terminate()
  }

  #receive(data: RawData, isBinary: boolean): void {
    if (this.#isIgnoringFrames) return
    this.#handlers?.onActivity()
    if (!isBinary) return this.reject('a text message')
    const decoded = decodeFrame(data as Buffer)
    if (!decoded.ok) return this.reject(decoded.error)
    if (decoded.value.kind === 'bye')
      this.#explain(`closed by the other device: ${decoded.value.bye.reason}`)
    this.#handlers?.frame(decoded.value)
  }

  /** Closes after a protocol violation. Later frames are ignored. */
  reject(what: string): void {
    this.#explain(what)
    this.close(plainBye('malformed'))
  }

  /** Keeps the first reason; later ones are side effects of closing. */
  #explain(reason: string): void {
    if (this.#reason === '') this.#reason = reason
  }

  #onClosed(code: number): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#explain(code === 1006 ? brokenReason : `closed with ${code}`)
    this.#handlers?.closed(this.#reason)
  }
}
