import type { Clock } from '../../../src-shared/basics/clock.ts'
import { jsonIn } from '../../../src-shared/basics/json.ts'
import {
  type HostMessage,
  hostMessage,
  type PhoneMessage,
  silentMsMax,
  socketPath,
} from './link-protocol.ts'
import type { MessageSocket } from './request-channel.ts'

/** From dialing to the host's first message. */
export const dialMsMax = 10_000
const watchEveryMs = 1_000

/** The part of a browser's `WebSocket` that is used. */
interface WebSocketLike {
  binaryType: string
  send(data: string | Uint8Array<ArrayBuffer>): void
  close(): void
  addEventListener(type: 'open' | 'close' | 'error', listener: () => void): void
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void
}

export interface DialPorts {
  readonly clock: Clock
  /** `(url) => new WebSocket(url)` */
  openSocket(url: string): WebSocketLike
}

interface Listener {
  /** Any message has arrived, and is passed on next. */
  heard?(): void
  message(message: HostMessage): void
  binary?(message: Uint8Array): void
  /** Called once and last, also after `close`, and never before `dialHost` has returned. `isRefused`: it was open, and the other end closed it or is not the host. */
  closed(isRefused: boolean): void
}

export interface HostSocket extends MessageSocket {
  say(message: PhoneMessage): void
  /** `isRefused` is passed on to the listener. */
  close(isRefused?: boolean): void
}

/** The phone's end of one socket. `origin` is "https://HOST:PORT". */
export function dialHost(
  { clock, openSocket }: DialPorts,
  origin: string,
  first: PhoneMessage,
  listener: Listener,
): HostSocket {
  let socket: WebSocketLike | null = null
  let wasOpen = false
  let isClosed = false
  let deadline = clock.now() + dialMsMax
  const stopWatching = clock.every(watchEveryMs, () => {
    if (clock.now() >= deadline) close()
  })
  // Does not wait for the closing handshake, which takes minutes on a dead network.
  const close = (isRefused = false): void => {
    if (isClosed) return
    isClosed = true
    stopWatching()
    socket?.close()
    listener.closed(isRefused)
  }
  const say = (message: PhoneMessage): void => socket?.send(JSON.stringify(message))
  const receive = (data: unknown): void => {
    if (isClosed) return
    deadline = clock.now() + silentMsMax
    listener.heard?.()
    if (data instanceof ArrayBuffer) return listener.binary?.(new Uint8Array(data))
    const message = hostMessage.safeParse(jsonIn(String(data))).data
    if (message?.kind === 'alive') say({ kind: 'alive' })
    else if (message !== undefined) listener.message(message)
  }
  try {
    socket = openSocket(origin.replace(/^http/, 'ws') + socketPath)
    socket.binaryType = 'arraybuffer'
    socket.addEventListener('open', () => {
      wasOpen = true
      say(first)
    })
    socket.addEventListener('message', ({ data }) => receive(data))
    socket.addEventListener('error', () => close())
    socket.addEventListener('close', () => close(wasOpen))
  } catch {
    clock.after(0, close) // A browser throws for a port or a scheme that it blocks.
  }
  return {
    send: (message) => {
      if (!isClosed) socket?.send(message as Uint8Array<ArrayBuffer>)
    },
    say,
    close,
  }
}

/**
 * The origin that a typed address means, such as "192.168.1.7", "192.168.1.7:4000" or a whole URL. Without a scheme it has that of
 * `installed`, and its port too if it names none. Null: it is no address, or would send the token unencrypted.
 */
export function originOf(typed: string, installed: string): string | null {
  // Other apps show an IPv6 address without its brackets.
  const text = typed.trim().replace(/^([\da-f]*:){2,7}[\da-f]*$/i, '[$&]')
  const { protocol, port } = new URL(installed)
  const hasScheme = text.includes('://')
  const url = URL.parse(hasScheme ? text : `${protocol}//${text}`)
  if (url === null) return null
  if (!hasScheme && !/:\d+(\/|$)/.test(text)) url.port = port
  return url.protocol === 'https:' || url.protocol === protocol ? url.origin : null
}
