import { causeOf, type Text, TextError, type UserError } from '../../src-shared/i18n/fields.ts'
import type { Bridge, CallName, Calls } from '../../src-shared/ipc/calls.ts'
import { type EventName, type Events, eventNames } from '../../src-shared/ipc/contract.ts'
import { createStore, type Readable, when } from '../ui/store.ts'
import { startHeartbeat } from './process-check.ts'

/** State of the connection to the main process. In the desktop app it is only `open`, `lost` or `device-locked`. */
export type Connection =
  | { readonly kind: 'connecting' }
  /** `visit` increases with each reconnect; events may have been missed in between. */
  | { readonly kind: 'open'; readonly visit: number }
  | { readonly kind: 'lost'; readonly attempt: number }
  /** The token is missing, or was rejected because it is from an earlier start. */
  | { readonly kind: 'locked' }
  /** The device is encrypted, and waits for its passphrase; see device-lock.ts. */
  | { readonly kind: 'device-locked' }
  /** A different device now answers at this address; it must not receive this page's edits. */
  | { readonly kind: 'elsewhere' }

/** The call got no answer; whether it was done is not known. */
export class LostConnection extends Error {
  override readonly name = 'LostConnection'
}

/** For calls that are made again after a reconnect: rethrows every error but a lost connection. */
export function unlessLost(error: unknown): undefined {
  if (!(error instanceof LostConnection)) throw error
}

/** The main process rejected the call as invalid: a bug in the window, or a version mismatch. */
export class CallProblem extends TextError {
  override readonly name = 'CallProblem'
  readonly kind: string
  constructor(kind: string, text: Text) {
    super(text)
    this.kind = kind
  }
}

/** Network, timers and randomness, injected so that tests can control them. */
export interface SocketPorts {
  connect(token: string): SocketLike
  /** Whether the main process takes the token: a failed WebSocket does not say why it failed. */
  acceptsToken(token: string): Promise<'yes' | 'no' | 'silent'>
  after(ms: number, call: () => void): () => void
  /** Monotonic time, in ms. */
  now(): number
  /** In [0, 1). */
  random(): number
  /** Calls to a silent process wait instead of failing. Only for an owner that closes the socket if the silence lasts. */
  readonly waitsWhileSilent?: boolean
}

export interface SocketLike {
  send(data: string): void
  close(): void
  onopen: (() => void) | null
  onmessage: ((event: { readonly data: unknown }) => void) | null
  onclose: (() => void) | null
}

export interface SocketBridge extends Bridge {
  readonly connection: Readable<Connection>
  /** Skips the back-off, for example when the user asks or the network returns. */
  retryNow(): void
  /** Reconnects with a new token. */
  unlock(token: string): void
}

export const firstRetryMs = 250
export const retryMsMax = 8_000

export function socketBridge(token: string | null, ports: SocketPorts): SocketBridge {
  const bridge = new ReconnectingBridge(token, ports)
  bridge.connect()
  return bridge
}

interface PendingCall {
  readonly resolve: (response: never) => void
  readonly reject: (reason: Error) => void
}

class ReconnectingBridge implements SocketBridge {
  readonly connection = createStore<Connection>({ kind: 'connecting' })
  readonly #ports: SocketPorts
  readonly #pending = new Map<number, PendingCall>()
  readonly #listeners = new Map<EventName, Set<(event: never) => void>>()
  #token: string | null
  #socket: SocketLike | null = null
  #lastId = 0
  #connections = 0
  #attempt = 0
  #cancelRetry: (() => void) | null = null
  #stopHeartbeat: () => void = () => {}
  #install: string | null = null
  /** The last socket that has answered as the right device. */
  #verified: SocketLike | null = null

  constructor(token: string | null, ports: SocketPorts) {
    this.#token = token
    this.#ports = ports
  }

  call<N extends CallName>(name: N, request: Calls[N]['params']): Promise<Calls[N]['result']> {
    const isDecided = (): boolean => this.connection.get().kind !== 'connecting'
    // The window takes commands from its first render on, which comes before the connection.
    if (!isDecided()) {
      return new Promise((resolve) =>
        when(this.connection, isDecided, () => resolve(this.call(name, request))),
      )
    }
    const socket = this.#socket
    const mayWait = this.#ports.waitsWhileSilent === true && socket === this.#verified
    if (socket === null || (this.connection.get().kind !== 'open' && !mayWait)) {
      return Promise.reject(new LostConnection('not connected to Quire'))
    }
    return this.#send(socket, name, request)
  }

  #send<N extends CallName>(
    socket: SocketLike,
    name: N,
    request: Calls[N]['params'],
  ): Promise<Calls[N]['result']> {
    this.#lastId += 1
    const id = this.#lastId
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { resolve, reject })
      socket.send(JSON.stringify({ id, call: name, ask: request }))
    })
  }

  subscribe<N extends EventName>(name: N, listener: (event: Events[N]) => void): () => void {
    const listeners = this.#listeners.get(name) ?? new Set()
    this.#listeners.set(name, listeners)
    listeners.add(listener)
    return () => void listeners.delete(listener)
  }

  connect(): void {
    this.#cancelRetry?.()
    this.#cancelRetry = null
    if (this.#token === null) return this.connection.set({ kind: 'locked' })
    const socket = this.#ports.connect(this.#token)
    this.#socket = socket
    // If it has closed already, the next socket retries.
    socket.onopen = () => void this.#onOpen(socket).catch(unlessLost)
    socket.onmessage = (event) => this.#onMessage(event.data)
    socket.onclose = () => void this.#onClose(socket)
  }

  retryNow(): void {
    if (this.#cancelRetry !== null) this.connect()
  }

  unlock(token: string): void {
    this.#token = token
    this.#attempt = 0
    this.connection.set({ kind: 'connecting' })
    this.connect()
  }

  /** Before any other call, checks that the device is the same as on the previous connection. */
  async #onOpen(socket: SocketLike): Promise<void> {
    const { install } = await this.#send(socket, 'status/alive', null)
    if (socket !== this.#socket) return
    if (this.#install !== null && install !== this.#install) {
      return this.connection.set({ kind: 'elsewhere' })
    }
    this.#install = install
    this.#verified = socket
    this.#markOpen()
    this.#stopHeartbeat = startHeartbeat({
      ping: () => this.#send(socket, 'status/alive', null),
      after: (ms, call) => this.#ports.after(ms, call),
      now: () => this.#ports.now(),
      // Keep the socket: sent calls stay queued in order, and are answered when the process resumes.
      silent: () => this.connection.set({ kind: 'lost', attempt: 1 }),
      back: () => this.#markOpen(),
    })
  }

  #markOpen(): void {
    this.#attempt = 0
    this.#connections += 1
    this.connection.set({ kind: 'open', visit: this.#connections })
  }

  async #onClose(socket: SocketLike): Promise<void> {
    if (socket !== this.#socket) return
    this.#stopHeartbeat()
    const wasOpen = this.connection.get().kind === 'open'
    this.#socket = null
    this.#attempt += 1
    this.connection.set({ kind: 'lost', attempt: this.#attempt })
    const lost = [...this.#pending.values()]
    this.#pending.clear()
    for (const { reject } of lost) reject(new LostConnection('the connection was lost'))
    const token = this.#token
    const accepted = wasOpen || token === null ? 'silent' : await this.#ports.acceptsToken(token)
    // During the await, the user may have entered another token or retried.
    if (this.#socket !== null || token !== this.#token) return
    if (accepted === 'no') this.connection.set({ kind: 'locked' })
    else this.#cancelRetry = this.#ports.after(this.#backOff(), () => this.connect())
  }

  /** Capped exponential back-off. Jitter keeps several windows from reconnecting at the same moment. */
  #backOff(): number {
    const ms = Math.min(retryMsMax, firstRetryMs * 2 ** (this.#attempt - 1))
    return Math.round(ms * (0.75 + this.#ports.random() * 0.25))
  }

  #onMessage(data: unknown): void {
    const frame = parseFrame(data)
    if (frame === null) return
    if ('hear' in frame) {
      // Drop the event: it may be from another device, and the stores reload their state on reconnect.
      if (this.connection.get().kind !== 'open') return
      for (const listener of this.#listeners.get(frame.hear) ?? []) listener(frame.event as never)
      return
    }
    const pending = this.#pending.get(frame.id)
    this.#pending.delete(frame.id)
    if (frame.problem === undefined) pending?.resolve(frame.answer as never)
    else pending?.reject(new CallProblem(frame.problem.kind, causeOf(frame.problem)))
  }
}

/** The field names are part of the documented protocol. */
type Frame =
  | { readonly hear: EventName; readonly event: unknown }
  | {
      readonly id: number
      readonly answer?: unknown
      readonly problem?: UserError
    }

/** Null for unknown frames, which a newer main process may send. */
function parseFrame(data: unknown): Frame | null {
  // A phone's worker posts an answer with bytes as an object.
  const frame = (typeof data === 'string' ? JSON.parse(data) : data) as Record<string, unknown>
  if (typeof frame.hear === 'string') {
    return Object.hasOwn(eventNames, frame.hear) ? (frame as unknown as Frame) : null
  }
  return typeof frame.id === 'number' ? (frame as unknown as Frame) : null
}
