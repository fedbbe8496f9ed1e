import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { type RawData, type WebSocket, WebSocketServer } from 'ws'
import { z } from 'zod'
import { jsonIn } from '../../../src-shared/basics/json.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import { callFrame, eventFrame, type Frame, respond } from '../operations/window-frames.ts'
import { type DeviceCallName, type Handlers, isCallName } from '../operations/window-handlers.ts'
import { jsonBytesMax } from './body.ts'
import type { Connections } from './connections.ts'
import { checkOrigin, isToken, pathOf } from './gate.ts'
import { jsonLimitError } from './json-limits.ts'
import { keyProtocolPrefix, type PageKeys } from './page-keys.ts'

export const windowPath = '/v1/window'
export const windowProtocol = 'quire.window.v1'
/** The token is sent as a subprotocol: browsers cannot set WebSocket headers, and URLs are easily logged and shared. */
export const tokenProtocolPrefix = 'quire.token.'
/** Fits the largest request: a maximal edit with every unit escaped, or several files of an import in base64. */
const windowFrameBytesMax = jsonBytesMax + 16 * 1024 * 1024
/** Send buffer limit. A page that exceeds it is disconnected; it then reconnects and asks for the state again. */
const windowBytesWaitingMax = 64 * 1024 * 1024
/** Concurrent requests per page. */
const windowRequestsMax = 256
const windowsMax = 64
const pingMs = 20_000
const tooManyRequests = userError(
  'not-now',
  message('socket.busy', 'Too many requests at once. Try again.'),
)

export interface WindowSockets {
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void
  close(): void
}

interface Options {
  readonly token: string
  readonly keys: PageKeys
  readonly device: Device
  readonly handlers: Handlers
  readonly log: Log
  readonly connections: Connections
  readonly beforeResponse: () => void
}

/** Serves the window's IPC contract over a WebSocket on loopback, for pages in a browser. */
export function windowSockets(options: Options): WindowSockets {
  const server = new WebSocketServer({
    noServer: true,
    maxPayload: windowFrameBytesMax,
    perMessageDeflate: false,
    handleProtocols: () => windowProtocol,
  })
  let opened = 0
  return {
    upgrade(request, socket, head) {
      const error = checkUpgrade(options.token, request, server.clients.size)
      if (error !== null) {
        // Destroy the socket after the reply, because the client could keep it half-open forever.
        const response = `HTTP/1.1 ${error}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`
        socket.end(response, () => socket.destroy())
        return
      }
      options.connections.proven(socket)
      server.handleUpgrade(request, socket, head, (page) => {
        opened++
        options.keys.open(page, findSubprotocol(request, keyProtocolPrefix))
        page.on('close', () => options.keys.close(page))
        serveWindow(page, `page-${opened}`, options)
      })
    },
    close() {
      for (const page of server.clients) page.close(1001, 'Quire is closing')
      server.close()
    },
  }
}

function checkUpgrade(token: string, request: IncomingMessage, open: number): string | null {
  const { host, origin } = request.headers
  const verdict = checkOrigin(host ?? null, origin ?? null)
  if (verdict !== 'pass') return '403 Forbidden'
  if (pathOf(request.url ?? '') !== windowPath) return '404 Not Found'
  if (!isToken(token, findSubprotocol(request, tokenProtocolPrefix) ?? ''))
    return '401 Unauthorized'
  if (findSubprotocol(request, windowProtocol) === undefined) return '400 Bad Request'
  return open >= windowsMax ? '503 Service Unavailable' : null
}

/** The rest of the offered subprotocol that starts with `prefix`. */
function findSubprotocol(request: IncomingMessage, prefix: string): string | undefined {
  const protocols = (request.headers['sec-websocket-protocol'] ?? '').split(',')
  const found = protocols.map((name) => name.trim()).find((name) => name.startsWith(prefix))
  return found?.slice(prefix.length)
}

function serveWindow(page: WebSocket, window: string, options: Options): void {
  const { device, handlers, log } = options
  let inFlight = 0
  let alive = true
  const send = (frame: Frame): void => {
    if (page.readyState !== page.OPEN) return
    if (page.bufferedAmount > windowBytesWaitingMax) return page.close(1013, 'not reading')
    page.send(JSON.stringify(frame))
  }
  const unsubscribe = device.subscribe((event) => {
    if (device.lock.isLocked && event.name !== 'lock') return
    const frame = eventFrame(event, window)
    if (frame !== null) send(frame)
  })
  const ping = setInterval(() => {
    if (!alive) return page.terminate()
    alive = false
    page.ping()
  }, pingMs)
  page.on('pong', () => {
    alive = true
  })
  page.on('message', (data: RawData, isBinary: boolean) => {
    options.beforeResponse()
    const frame = isBinary ? null : parseFrame(data.toString())
    if (frame === null) return page.close(1003, 'invalid request')
    if (inFlight >= windowRequestsMax) return send({ id: frame.id, problem: tooManyRequests })
    inFlight++
    void respond(frame.id, handlers[frame.call](frame.ask, window), send, log).finally(() => {
      inFlight--
    })
  })
  page.on('error', (error) => log.warn(`serve: ${window}: ${error.message}`))
  page.on('close', () => {
    clearInterval(ping)
    unsubscribe()
    device.windowClosed(window)
  })
}

const frameSchema = callFrame.extend({ call: z.custom<DeviceCallName>(isCallName) })

/** Null closes the socket: a Quire page sends only valid frames. */
function parseFrame(text: string): z.infer<typeof frameSchema> | null {
  return jsonLimitError(text) === null ? (frameSchema.safeParse(jsonIn(text)).data ?? null) : null
}
