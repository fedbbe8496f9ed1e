import type { IncomingMessage, Server } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import type { WebSocket } from 'ws'
import { assert } from '../../../src-shared/basics/assert.ts'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { PairingLink } from '../identity/pairing.ts'
import { formatAddress, maskAddress } from './address.ts'
import type { ChannelProof, SecureChannel } from './channel.ts'
import { handshakeMs, headerBytesMax, rejectionLogLinesMax } from './limits.ts'
import { PeerLink } from './link.ts'
import { pairingLink } from './pairing-link.ts'
import { Strangers } from './strangers.ts'
import {
  bytesProtocol,
  judgeUpgrade,
  memberProtocol,
  type Protocol,
  pairingProtocol,
  queueProtocol,
  upgrader,
} from './upgrade.ts'

export interface ListenerOptions {
  /** Host null: every address of this machine. Port 0: any free port, which is reused on reopening. */
  readonly listen: { readonly host: string | null; readonly port: number }
  /** This machine's addresses, best first. Called each time we advertise them. */
  readonly hosts: () => readonly string[]
  /** "HOST:PORT" at which this device is reached from outside its network, as the user has named it. */
  readonly publicAddress?: string | undefined
  /** This machine's IPv6 zone ids. Omit if link-local addresses do not matter. */
  readonly zones?: () => readonly string[]
  readonly clock: Clock
  readonly log: Log
}

export interface ListenError {
  readonly kind: 'in-use' | 'failed'
  readonly message: string
}

/** A link before its hello. Call `vouched` after a valid hello, to free its slot among unauthenticated connections. */
export interface Incoming {
  readonly link: PeerLink
  vouched(): void
}

type Acceptor = (link: PairingLink) => void

/** Authorizes and receives incoming connections of members. */
export interface MemberGate {
  /** Whether the key is in the member table. Tombstones count, so that a removed device can learn of its removal. */
  knows(pin: string): boolean
  /** A link was refused because of its key. */
  refused?(pin: string): void
  accept(incoming: Incoming): void
  /** Receives a file transfer connection (pipes.ts). False refuses it. */
  acceptPipe(pin: string, stream: Duplex): boolean
}

/**
 * The one port that other devices connect to. It limits sockets, checks upgrades and passes links to handlers, which authorize
 * the peer. It belongs to the install, not to a membership, so a device keeps its address when it joins a group. It is open
 * only for a group or a pairing, and presents the key used there.
 */
export class PeerListener {
  readonly #options: ListenerOptions
  readonly #upgraders = {
    [memberProtocol]: upgrader(memberProtocol),
    [pairingProtocol]: upgrader(pairingProtocol),
    [queueProtocol]: upgrader(queueProtocol),
  }
  #rejections = { minute: 0, count: 0 }
  readonly #sockets = new Set<Socket>()
  /** Keyed by remote address, because the upgraded stream may be a wrapper around the accepted socket. */
  readonly #strangers = new Strangers()
  /** Remote addresses of the connections that have not reached the upgrade yet. */
  readonly #beforeUpgrade = new Set<string>()
  #open: { readonly server: Server; readonly channel: SecureChannel } | null = null
  #port: number
  #gate: MemberGate | null = null
  /** For the protocols of devices that are not members. */
  readonly #acceptors = new Map<Protocol, Acceptor | null>()

  constructor(options: ListenerOptions) {
    this.#options = options
    this.#port = options.listen.port
  }

  /** Opens the port; after `close` it may be opened again, with another key. */
  async start(channel: SecureChannel): Promise<Outcome<null, ListenError>> {
    assert(this.#open === null, 'a listener is opened once at a time')
    const server = channel.createServer({
      maxHeaderSize: headerBytesMax,
      headersTimeout: handshakeMs,
      requestTimeout: handshakeMs,
      keepAlive: false,
      noDelay: true,
    })
    server.on('connection', (socket: Socket) => this.#onConnection(socket))
    // Plain HTTP requests get no response.
    for (const event of ['request', 'checkContinue', 'checkExpectation']) {
      server.on(event, (request: IncomingMessage) => request.socket.destroy())
    }
    server.on('upgrade', (request, socket, head) => this.#upgrade(request, socket, head))
    server.on('clientError', (_error, socket) => socket.destroy())
    this.#open = { server, channel }
    const listening = await listeningOn(server, {
      host: this.#options.listen.host,
      port: this.#port,
    })
    if (!listening.ok) {
      this.#open = null
      return listening
    }
    server.on('error', (error) => this.#options.log.warn(`net: listener error: ${error.message}`))
    this.#port = listening.value
    return ok(null)
  }

  /** The "HOST:PORT" addresses of our interfaces, best first, also while closed. Empty until a port is known. */
  get addresses(): readonly string[] {
    const port = this.#port
    if (port === 0) return []
    const { host } = this.#options.listen
    const hosts = host === null ? this.#options.hosts() : [host]
    return hosts.map((each) => formatAddress({ host: each, port }))
  }

  get publicAddress(): string | null {
    return this.#options.publicAddress ?? null
  }

  /** What members and joiners are told: the public address, then the local ones, because many routers do not forward from inside. */
  get advertised(): readonly string[] {
    const { publicAddress, addresses } = this
    return publicAddress === null ? addresses : [...new Set([publicAddress, ...addresses])]
  }

  /** See `onOurLinks`. */
  get zones(): readonly string[] {
    return this.#options.zones?.() ?? []
  }

  /** Sets the port of the next `start`. 0: any free one. */
  setPort(port: number): void {
    this.#port = port
  }

  /** 0: none yet. */
  get port(): number {
    return this.#port
  }

  get isOpen(): boolean {
    return this.#open !== null
  }

  /** Null refuses all member connections. */
  admitMembers(gate: MemberGate | null): void {
    this.#gate = gate
  }

  /** Null refuses all pairing connections. */
  admitPairing(acceptor: Acceptor | null): void {
    this.#acceptors.set(pairingProtocol, acceptor)
  }

  /** Null refuses all questions about a queued addition. */
  admitQueueChecks(acceptor: Acceptor | null): void {
    this.#acceptors.set(queueProtocol, acceptor)
  }

  async close(): Promise<void> {
    const server = this.#open?.server
    this.#open = null
    if (server === undefined) return
    const closed = new Promise<void>((settle) => server.close(() => settle()))
    for (const socket of this.#sockets) socket.destroy()
    await closed
  }

  /** Unauthenticated connections are limited in number and in time. */
  #onConnection(socket: Socket): void {
    const from = remoteAddress(socket)
    socket.on('error', () => socket.destroy())
    this.#sockets.add(socket)
    this.#strangers.add(from, socket)
    const stopClock = this.#options.clock.after(handshakeMs, () => {
      if (this.#beforeUpgrade.delete(from)) socket.destroy()
    })
    this.#beforeUpgrade.add(from)
    socket.once('close', () => {
      stopClock()
      this.#sockets.delete(socket)
      this.#strangers.delete(from)
      this.#beforeUpgrade.delete(from)
    })
  }

  #upgrade(request: IncomingMessage, stream: Duplex, head: Buffer): void {
    // Checked here and not on connect: a socket destroyed at its handshake can still reach the upgrade.
    const proof = stream.destroyed ? null : this.#open?.channel.accepted(stream)
    if (!proof?.ok) {
      this.#logRejection(`net: ${maskAddress(remoteAddress(stream))} failed the TLS handshake`)
      return void stream.destroy()
    }
    const judged = judgeUpgrade(request)
    if (!judged.ok) return this.#reject(stream, 403, judged.error)
    const protocol = judged.value
    if (protocol === bytesProtocol) return this.#pipe(stream, proof.value.pin)
    if (protocol === memberProtocol && this.#gate?.knows(proof.value.pin) === false) {
      this.#gate.refused?.(proof.value.pin)
      return this.#reject(stream, 403, 'its key does not belong to a member')
    }
    const error = this.#capacityError(protocol)
    if (error !== null) return this.#reject(stream, 503, error)
    this.#beforeUpgrade.delete(remoteAddress(stream))
    this.#upgraders[protocol].handleUpgrade(request, stream, head, (socket) => {
      this.#passOn(protocol, { socket, stream, proof: proof.value })
    })
  }

  #pipe(stream: Duplex, pin: string): void {
    if (this.#gate?.acceptPipe(pin, stream) !== true) {
      return this.#reject(stream, 403, 'its key does not belong to a connected member')
    }
    const from = remoteAddress(stream)
    this.#beforeUpgrade.delete(from)
    this.#strangers.delete(from)
  }

  #capacityError(protocol: Protocol): string | null {
    if (protocol === memberProtocol)
      return this.#gate === null ? 'this device is not in a group yet' : null
    return this.#acceptors.get(protocol) ? null : 'pairing is not open'
  }

  #passOn(
    protocol: Protocol,
    end: { socket: WebSocket; stream: Duplex; proof: ChannelProof },
  ): void {
    const address = remoteAddress(end.stream)
    if (protocol === memberProtocol) {
      const link = new PeerLink({ ...end, address, isDialed: false })
      this.#gate?.accept({ link, vouched: () => this.#strangers.delete(address) })
      return
    }
    const proven = () => this.#strangers.delete(address)
    this.#acceptors.get(protocol)?.(pairingLink({ ...end, address, proven }))
  }

  /** Rationed, or a stranger could push everything else out of the log's files. */
  #logRejection(line: string): void {
    const minute = Math.floor(this.#options.clock.now() / 60_000)
    if (minute !== this.#rejections.minute) this.#rejections = { minute, count: 0 }
    if (++this.#rejections.count <= rejectionLogLinesMax) this.#options.log.info(line)
  }

  #reject(stream: Duplex, status: 403 | 503, reason: string): void {
    this.#logRejection(
      `net: refused an upgrade from ${maskAddress(remoteAddress(stream))}: ${reason}`,
    )
    const phrase = status === 403 ? 'Forbidden' : 'Service Unavailable'
    stream.end(`HTTP/1.1 ${status} ${phrase}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`)
    stream.once('finish', () => stream.destroy())
  }
}

function remoteAddress(stream: Duplex): string {
  if (!('remoteAddress' in stream) || !('remotePort' in stream)) return ''
  return formatAddress({ host: String(stream.remoteAddress), port: Number(stream.remotePort) })
}

function listeningOn(
  server: Server,
  listen: { host: string | null; port: number },
): Promise<Outcome<number, ListenError>> {
  return new Promise((settle) => {
    const onError = (error: NodeJS.ErrnoException) => {
      const kind = error.code === 'EADDRINUSE' ? 'in-use' : 'failed'
      settle(fail({ kind, message: error.message }))
    }
    server.once('error', onError)
    server.listen(
      { port: listen.port, ...(listen.host === null ? {} : { host: listen.host }) },
      () => {
        server.off('error', onError)
        settle(ok((server.address() as AddressInfo).port))
      },
    )
  })
}
