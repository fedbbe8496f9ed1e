import { once } from 'node:events'
import { createServer, request as forward, type IncomingMessage } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { WebSocket, WebSocketServer } from 'ws'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import type { CallName, Calls } from '../../../src-shared/ipc/calls.ts'
import type { Events } from '../../../src-shared/ipc/contract.ts'
import type { PairingState } from '../../../src-shared/ipc/devices.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { loadsLate } from './build.ts'

type Response<N extends CallName> = Calls[N]['result'] | undefined
type Responses = {
  [N in CallName]?: (request: Calls[N]['params']) => Response<N> | Promise<Response<N>>
}

/** Decides when something is passed on. `name`: the event or the call, for what goes to the page. */
export type Delivery = (deliver: () => void, name?: string) => void

const atOnce: Delivery = (deliver) => deliver()

/** Taken again whenever it is free, because the browser keeps compiled code by its address. */
let usualPort: number | undefined

/** A page that sends this header keeps none of the code that loads late. */
export const refetchHeader = 'x-refetch-late-code'

/** A response that never arrives. */
export const never = () => new Promise<never>(() => {})

/**
 * Stands between the pages and a real device, and passes everything on. A test can cut the connection, see the requests, and
 * override the status or single responses to show a state that is hard to produce.
 */
export class WindowProxy {
  /** Given instead of the device's response. Undefined passes the request on. */
  readonly responses: Responses = {}
  /** See `slow-device.ts`. `files`: the page's code, and attachments. */
  readonly delivery = { toDevice: atOnce, toPage: atOnce, files: atOnce }
  readonly #target: () => { readonly device: Device; readonly url: string }
  readonly #server = createServer()
  readonly #sockets = new WebSocketServer({ noServer: true })
  readonly #connections = new Set<Socket>()
  readonly #requests: { call: CallName; request: unknown }[] = []
  #status: Partial<Status> = {}
  #pairing: Partial<PairingState> = {}
  #isCut = false
  #seesLateCode = true

  constructor(target: () => { readonly device: Device; readonly url: string }) {
    this.#target = target
    this.#server.on('connection', (socket) => {
      if (this.#isCut) return void socket.destroy()
      this.#connections.add(socket)
      socket.on('close', () => this.#connections.delete(socket))
    })
    this.#server.on('request', (request, response) => {
      const { method, headers, url: path } = request
      const isRefetched = refetchHeader in headers
      if (path === '/' && !isRefetched) this.#seesLateCode = false
      const onward = forward(target().url, { method, headers, path }, (reply) => {
        if (isRefetched && loadsLate(path ?? '')) reply.headers['cache-control'] = 'no-store'
        response.writeHead(reply.statusCode ?? 502, reply.headers)
        this.delivery.files(() => reply.pipe(response))
      })
      request.pipe(onward.on('error', () => response.destroy()))
    })
    this.#server.on('upgrade', (request, socket, head) => this.#upgrade(request, socket, head))
    // A connection that is closed for idleness can meet a request that is just being sent on it.
    this.#server.keepAliveTimeout = 0
  }

  /** Resolves with the proxy's origin. */
  async listen(): Promise<string> {
    const listenOn = (port: number) => once(this.#server.listen(port, '127.0.0.1'), 'listening')
    await listenOn(usualPort ?? 0).catch(() => listenOn(0))
    const { port } = this.#server.address() as AddressInfo
    usualPort ??= port
    return `http://127.0.0.1:${port}`
  }

  /** Whether it passes everything on, unchanged and at once. */
  get isTransparent(): boolean {
    const overrides = Object.keys({ ...this.responses, ...this.#status, ...this.#pairing })
    const isSlow = Object.values(this.delivery).some((each) => each !== atOnce)
    return !this.#isCut && !isSlow && overrides.length === 0
  }

  /** False once a page may have taken such code from its cache, where it can be neither delayed nor cut off. */
  get seesLateCode(): boolean {
    return this.#seesLateCode
  }

  /** The parameters of each such call that the pages have made, in order. */
  requests(call: CallName): unknown[] {
    return this.#requests.filter((each) => each.call === call).map(({ request }) => request)
  }

  /** Overrides these fields of the status from now on. */
  async setStatus(fields: Partial<Status>): Promise<void> {
    this.#status = { ...this.#status, ...fields }
    this.emit('status', { ...(await this.#target().device.status()), ...this.#status })
  }

  /** Overrides these fields of the pairing state, until a page ends the pairing. */
  async setPairing(fields: Partial<PairingState>): Promise<void> {
    this.#pairing = { detailI18n: undefined, ...this.#pairing, ...fields }
    this.emit('pairing', { ...(await this.#target().device.pairing.state()), ...this.#pairing })
  }

  emit<N extends keyof Events>(name: N, event: Events[N]): void {
    for (const page of this.#sockets.clients) page.send(JSON.stringify({ hear: name, event }))
  }

  /** Drops all connections, and refuses new ones until `reconnect`. */
  cut(): void {
    this.#isCut = true
    for (const socket of this.#connections) socket.destroy()
  }

  reconnect(): void {
    this.#isCut = false
  }

  async close(): Promise<void> {
    this.cut()
    await new Promise((closed) => this.#server.close(closed))
  }

  /** Accepts the page only if the device does. */
  #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const protocols = request.headers['sec-websocket-protocol']?.split(/, */)
    const device = new WebSocket(this.#target().url + request.url, protocols)
    device.on('error', () => socket.destroy()).on('close', () => socket.destroy())
    socket.on('error', () => device.terminate()).on('close', () => device.terminate())
    device.on('open', () => {
      this.#sockets.handleUpgrade(request, socket, head, (page) => this.#relay(page, device))
    })
  }

  #relay(page: WebSocket, device: WebSocket): void {
    const calls = new Map<number, CallName>()
    page.on('message', async (data) => {
      const { id, call, ask: request } = JSON.parse(String(data))
      this.#requests.push({ call, request })
      void this.#dismiss(call, request)
      const override = this.responses[call]
      const response = override === undefined ? undefined : await override(request)
      if (response !== undefined) return page.send(JSON.stringify({ id, answer: response }))
      calls.set(id, call)
      this.delivery.toDevice(() => device.send(String(data)))
    })
    device.on('message', (data) => {
      const frame = JSON.parse(String(data))
      const name = frame.hear ?? calls.get(frame.id)
      const value = frame.event ?? frame.answer ?? {}
      if (name === 'status' || name === 'status/get') Object.assign(value, this.#status)
      if (name === 'pairing' || name === 'pairing/get') Object.assign(value, this.#pairing)
      this.delivery.toPage(() => page.send(JSON.stringify(frame)), name)
    })
  }

  /** What the test has overridden goes away as the device's own state would. */
  async #dismiss(call: CallName, request: keyof typeof dismissed): Promise<void> {
    if (call === 'pairing/close') this.#pairing = {}
    if (call === 'status/dismiss') await this.setStatus({ [request]: dismissed[request] })
  }
}

const dismissed = { caution: null, loss: null, upgrade: undefined, keptNotes: undefined }
