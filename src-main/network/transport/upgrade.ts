/** Both ends of the WebSocket upgrade, with the limits that the library's defaults leave too wide. */
import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { WebSocket, WebSocketServer } from 'ws'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { hostHeader, isLiteralHost } from './address.ts'
import type { Address } from './address-syntax.ts'
import type { ChannelProof, SecureChannel } from './channel.ts'
import { connectTo } from './connect.ts'
import {
  bufferedChunksMax,
  fragmentsMax,
  frameBytesMax,
  handshakeMs,
  headerBytesMax,
  pairingMessageBytesMax,
} from './limits.ts'

/** WebSocket subprotocols. Increment the number on an incompatible change. */
export const memberProtocol = 'quire-peer.1'
export const pairingProtocol = 'quire-pairing.1'
export const queueProtocol = 'quire-queue.1'
export type Protocol = typeof memberProtocol | typeof pairingProtocol | typeof queueProtocol
/** Raw bytes without WebSocket framing (pipes.ts). */
export const bytesProtocol = 'quire-bytes.1'
const protocols = [memberProtocol, pairingProtocol, queueProtocol, bytesProtocol] as const

/** How long the peer has to answer our close before the socket is destroyed, in ms. */
const closeTimeout = 2_000

function limits(protocol: Protocol) {
  return {
    maxPayload: protocol === memberProtocol ? frameBytesMax : pairingMessageBytesMax,
    maxFragments: fragmentsMax,
    maxBufferedChunks: bufferedChunksMax,
    // Compression allows decompression bombs and costs memory per link: not worth it on a LAN.
    perMessageDeflate: false,
    autoPong: false, // see PeerLink and pairingLink
    closeTimeout,
  }
}

/** Answers upgrades on behalf of the listener; it has no port of its own. */
export function upgrader(protocol: Protocol): WebSocketServer {
  return new WebSocketServer({ ...limits(protocol), noServer: true, clientTracking: false })
}

/**
 * Validates an upgrade request and returns its subprotocol. An Origin, a cookie or a DNS name as Host indicates a browser; our
 * devices send none of them. The error is for the log.
 */
export function judgeUpgrade(
  request: IncomingMessage,
): Outcome<Protocol | typeof bytesProtocol, string> {
  const { headers } = request
  if (headers.origin !== undefined)
    return fail('it has an Origin header, so it comes from a browser')
  if (headers.cookie !== undefined) return fail('it has a cookie, so it comes from a browser')
  if (!isLiteralHost(headers.host)) return fail('its Host header is not an IP address')
  const protocol = protocols.find((each) => each === headers['sec-websocket-protocol'])
  return protocol === undefined ? fail('it requests no known subprotocol') : ok(protocol)
}

export interface Upgraded {
  readonly socket: WebSocket
  readonly stream: Duplex
  readonly proof: ChannelProof
}

/** The error of a connection to a device that does not have the expected key. */
export const otherKey = 'it has another key'

interface UpgradeTarget {
  readonly address: Address
  readonly protocol: Protocol
  readonly ms?: number
  /** If given, a device with another key is left before the upgrade. */
  readonly pin?: string | null
}

/** Connects, completes the handshake and upgrades, all within `ms`. The error is for the log. */
export async function dialUpgrade(
  channel: SecureChannel,
  clock: Clock,
  to: UpgradeTarget,
): Promise<Outcome<Upgraded, string>> {
  const connected = await connectTo(channel, clock, {
    address: to.address,
    ms: to.ms ?? handshakeMs,
  })
  if (!connected.ok) return connected
  const { socket: stream, proof, address, deadline } = connected.value
  if (to.pin !== undefined && to.pin !== proof.pin) {
    stream.on('error', () => undefined).destroy()
    return fail(otherKey)
  }
  const socket = new WebSocket(`ws://${hostHeader(address)}/`, to.protocol, {
    ...limits(to.protocol),
    createConnection: (() => stream) as never,
    // Masking stops a proxy from reading a web page's data as HTTP (RFC 6455 §10.3). There is no page here and no proxy inside
    // TLS, and masking costs more than the rest of sending. Both ends skip an all-zero mask.
    generateMask: (mask) => void mask.fill(0),
    maxHeaderSize: headerBytesMax,
  })
  // For good: bytes that came with the upgrade can raise an error before the caller listens. A close follows every error.
  socket.on('error', () => undefined)
  const msLeft = Math.max(0, deadline - clock.now())
  const opened = await opening(socket, clock, msLeft)
  return opened.ok ? ok({ socket, stream, proof }) : opened
}

function opening(socket: WebSocket, clock: Clock, ms: number): Promise<Outcome<null, string>> {
  return new Promise((settle) => {
    const end = (outcome: Outcome<null, string>) => {
      stopClock()
      socket.off('open', onOpen)
      socket.off('error', onError)
      if (!outcome.ok) socket.terminate()
      settle(outcome)
    }
    const onOpen = () => end(ok(null))
    // Prefer the error code: the message contains the full address, which must not be logged.
    const onError = (error: NodeJS.ErrnoException) => end(fail(error.code ?? error.message))
    const stopClock = clock.after(ms, () => end(fail('no upgrade in time')))
    socket.on('open', onOpen)
    socket.on('error', onError)
  })
}
