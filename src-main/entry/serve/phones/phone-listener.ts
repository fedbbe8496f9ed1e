/**
 * The listener for phones. It shares no route with the local API. One port speaks both TLS and, for the setup page alone, plain HTTP,
 * so that a firewall needs one rule. Behind the user's proxy it speaks only plain HTTP.
 */
import { once } from 'node:events'
import { createServer as createHttpServer, type IncomingMessage } from 'node:http'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { TLSSocket } from 'node:tls'
import type { HttpBindings } from '@hono/node-server'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { PhoneListenerState } from '../../../../src-shared/ipc/phones.ts'
import { socketPath } from '../../../features/guests/link-protocol.ts'
import type {
  ListenerError,
  ListenerRequest,
  PhoneListener,
} from '../../../features/guests/phones/listener-port.ts'
import { headerBytesMax } from '../../../network/transport/limits.ts'
import { pathOf } from '../gate.ts'
import { requestListener } from '../request-listener.ts'
import { phoneAsset } from './phone-assets.ts'
import { PhoneConnections, type Stranger } from './phone-connections.ts'
import { manifestPath, nameManifest } from './phone-manifest.ts'
import type { PhoneSite } from './phone-site.ts'
import { phoneSockets } from './phone-sockets.ts'

/** The first byte of a TLS connection (RFC 8446 §5.1). */
const handshakeRecord = 22

export interface PhoneListenerOptions {
  /** The built window's folder. */
  readonly assets: string
  /** Replaces the addresses of this machine. */
  readonly hosts?: () => readonly string[]
}

export async function startPhoneListener(
  options: PhoneListenerOptions,
  request: ListenerRequest,
): Promise<Outcome<PhoneListener, ListenerError>> {
  // The code for certificates is large, and a proxy needs none of it.
  const own = request.proxy === null ? await import('./phone-site.ts') : null
  const site = await own?.PhoneSite.open(request, options.hosts)
  if (site?.ok === false) return site
  const listener = new Listener(options.assets, request, site?.value ?? null)
  const error = await listener.listen()
  return error === null ? ok(listener) : fail(error)
}

class Listener implements PhoneListener {
  readonly #assets: string
  readonly #request: ListenerRequest
  /** Null behind a proxy. */
  readonly #site: PhoneSite | null
  readonly #connections: PhoneConnections
  readonly #strangers = new WeakMap<Duplex, Stranger>()
  readonly #server: Server = createServer({ noDelay: true }, (socket) => this.#accept(socket))
  /** It never listens: it is given the connections. */
  readonly #http = createHttpServer({ maxHeaderSize: headerBytesMax, keepAliveTimeout: 0 })
  #port = 0

  constructor(assets: string, request: ListenerRequest, site: PhoneSite | null) {
    this.#assets = assets
    this.#request = request
    this.#site = site
    this.#connections = new PhoneConnections(request.clock)
    const respond = requestListener(
      (fetched, bindings) => this.#respond(fetched, (bindings as HttpBindings).incoming),
      // Electron's protocol handlers need the real Request and Response.
      { overrideGlobalObjects: false },
    )
    this.#http.on('request', (incoming, outgoing) => {
      const stranger = this.#strangers.get(incoming.socket)
      if (!stranger?.beginRequest()) return
      outgoing.once('close', stranger.endRequest)
      void respond(incoming, outgoing)
    })
    const upgrade = phoneSockets(request)
    this.#http.on('upgrade', (incoming, stream, head) => {
      const stranger = this.#strangers.get(stream)
      stream.on('error', () => stream.destroy())
      if (stranger && this.#isSecure(incoming) && pathOf(incoming.url ?? '') === socketPath) {
        upgrade({ request: incoming, stream, head, stranger, mayPair: this.#mayPair(incoming) })
      } else stream.end('HTTP/1.1 404 Not Found\r\nConnection: close\r\nContent-Length: 0\r\n\r\n')
    })
  }

  get state(): PhoneListenerState {
    const port = this.#port
    if (this.#site !== null) return this.#site.stateAt(port)
    const { proxy } = this.#request
    const appUrl = `${proxy}/`
    return {
      appUrl,
      addressUrls: [],
      uncoveredAddresses: [],
      setupUrl: appUrl,
      fingerprint: null,
      proxy,
      port,
    }
  }

  /** Null: it listens. */
  async listen(): Promise<ListenerError | null> {
    const { host, ports, log } = this.#request
    let error: ListenerError | null = null
    for (const port of ports) {
      error = await once(this.#server.listen({ port, host: host ?? undefined }), 'listening').then(
        () => null,
        (cause: NodeJS.ErrnoException) => portError(port, cause),
      )
      if (error === null) break
    }
    if (error !== null) return error
    this.#port = (this.#server.address() as AddressInfo).port
    this.#server.on('error', (cause) => log.warn(`serve: phone listener: ${cause.message}`))
    this.#site?.announce()
    return null
  }

  async refresh(): Promise<void> {
    if (await this.#site?.refresh()) this.#request.changed()
  }

  async replaceRoot(): Promise<void> {
    await this.#site?.replaceRoot()
    this.#connections.closeAll()
    this.#request.changed()
  }

  async close(): Promise<void> {
    const closed = once(this.#server.close(), 'close')
    this.#connections.closeAll()
    await Promise.all([closed, this.#site?.close()])
  }

  #accept(socket: Socket): void {
    const stranger = this.#connections.admit(socket)
    if (stranger === null) return
    socket.once('readable', () => {
      const first: Buffer | null = socket.read()
      if (first === null) return void socket.destroy()
      socket.unshift(first)
      const secureContext = first[0] === handshakeRecord ? this.#site?.context : undefined
      const stream = secureContext
        ? new TLSSocket(socket, { isServer: true, secureContext })
        : socket
      this.#strangers.set(stream, stranger)
      this.#http.emit('connection', stream)
    })
  }

  #isSecure({ socket }: IncomingMessage): boolean {
    return this.#site === null || socket instanceof TLSSocket
  }

  /** Connecting needs no such check: it takes a token, and a cached app keeps its origin when the host's address changes. */
  #mayPair({ headers: { origin, host } }: IncomingMessage): boolean {
    return origin === undefined || origin === (this.#request.proxy ?? `https://${host}`)
  }

  async #respond(request: Request, incoming: IncomingMessage): Promise<Response> {
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      return refusal(405, 'Method not allowed', { allow: 'GET, HEAD', connection: 'close' })
    }
    const setup = await this.#site?.setup(request, this.#port)
    if (setup) return setup
    const path = pathOf(request.url) ?? ''
    const asset = this.#isSecure(incoming) ? await phoneAsset(this.#assets, path) : null
    if (asset === null) return refusal(404, 'Not found')
    return path === manifestPath ? nameManifest(asset, request, this.#request) : asset
  }
}

function refusal(status: number, text: string, headers: Record<string, string> = {}): Response {
  return new Response(text, { status, headers: { 'content-type': 'text/plain', ...headers } })
}

function portError(port: number, { code, message: cause }: NodeJS.ErrnoException): ListenerError {
  return {
    kind: 'port',
    message:
      code === 'EADDRINUSE'
        ? message(
            'phones.port-busy',
            'Phones can’t connect, because another program is using port {port}. Close that program, or choose another port.',
            { port: String(port) },
          )
        : message(
            'phones.port-failed',
            'Phones can’t connect, because Quire can’t listen on port {port} ({cause}).',
            { port: String(port), cause: code ?? cause },
          ),
  }
}
