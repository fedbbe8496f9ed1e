import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Hono } from 'hono'
import type { Device } from '../../app/device/open-device.ts'
import { appVersion, versionHeader } from '../../app/version.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import { noSuchRoute, ProblemError, problemResponse } from '../operations/problem.ts'
import { handlers } from '../operations/window-handlers.ts'
import { serveAsset } from './assets.ts'
import { type Connections, connectionsMax, limitConnections } from './connections.ts'
import { checkBearer, checkOrigin, type GateVerdict, pathOf } from './gate.ts'
import { PageKeys } from './page-keys.ts'
import { requestListener } from './request-listener.ts'
import { type Api, addRoutes } from './routes.ts'
import { closeSilentConnections } from './silent-connections.ts'
import { windowSockets } from './window-socket.ts'

/** The longest request is an import of 512 MiB. */
const requestTimeoutMs = 600_000
/**
 * Keep-alive timeout. After a suspension, Node closes expired connections before it reads the requests that arrived on them
 * meanwhile, so this is longer than most suspensions.
 */
export const idleTimeoutMs = 120_000
/** How often Node checks the timeouts. Kept long, because each check wakes an idle process. */
const timeoutCheckMs = 5_000

export interface ApiServer {
  /** "http://127.0.0.1:PORT" */
  readonly url: string
  close(): Promise<void>
}

interface Options {
  readonly device: Device
  readonly port: number
  readonly token: string
  /** Directory of the built window. */
  readonly assets: string
  readonly log: Log
  /** Called before anything is answered; it may end the process. */
  readonly beforeResponse: () => void
}

interface RouteOptions extends Omit<Options, 'port' | 'assets'> {
  readonly assets: string | null
  readonly keys: PageKeys
  readonly connections: Connections
}

/** The local API and the window's files, on loopback only. */
export async function startServer(options: Options): Promise<ApiServer> {
  const connections = limitConnections()
  const shared = { ...options, connections, keys: new PageKeys() }
  const server = await listen(routes(shared), options, connections)
  const { port } = server.address() as AddressInfo
  const windows = windowSockets({ ...shared, handlers: handlers(options.device) })
  server.on('upgrade', (request, socket, head) => windows.upgrade(request, socket, head))
  return {
    url: `http://127.0.0.1:${port}`,
    close: () => {
      windows.close()
      return closeNow(server)
    },
  }
}

/** Also ends the requests that are under way. */
export function closeNow(server: Server): Promise<void> {
  return new Promise((resolve) => server.close(() => resolve()).closeAllConnections())
}

/** The same calls for the private channel, without the window. The server does not listen yet. */
export function createChannelServer(device: Device, token: string): Server {
  const app = routes({
    device,
    token,
    assets: null,
    log: device.log,
    beforeResponse: () => device.checkOwner(),
    keys: new PageKeys(),
    connections: limitConnections(),
  })
  // Electron's protocol handlers need the real Request and Response.
  const handler = requestListener(app.fetch, { overrideGlobalObjects: false })
  // Only this user can connect, and an import from a slow disk may take hours.
  return createServer({ requestTimeout: 0 }, handler)
}

async function listen(app: Api, { port, log }: Options, connections: Connections): Promise<Server> {
  const serverOptions = {
    headersTimeout: idleTimeoutMs,
    requestTimeout: requestTimeoutMs,
    keepAliveTimeout: idleTimeoutMs,
    connectionsCheckingInterval: timeoutCheckMs,
  }
  const hostname = '127.0.0.1'
  const handler = requestListener(app.fetch, { hostname })
  const server = createServer(serverOptions, (request, response) => {
    if (connections.admitRequest(request.socket, response)) void handler(request, response)
  })
  server.on('connection', connections.onOpened)
  closeSilentConnections(server)
  await once(server.listen({ port, host: hostname, backlog: 4 * connectionsMax }), 'listening')
  // For example, no file descriptor is left for a new connection. Open connections keep working.
  return server.on('error', (error) => log.warn(`serve: listener error: ${error.message}`))
}

function routes(options: RouteOptions): Api {
  const { device, token, assets, connections } = options
  const app: Api = new Hono()
  app.use('*', async (c, next) => {
    options.beforeResponse()
    const verdict = checkOrigin(c.req.header('host') ?? null, c.req.header('origin') ?? null)
    return verdict === 'pass' ? next() : gateErrorResponse(verdict)
  })
  app.use('/v1/*', async (c, next) => {
    const verdict = checkBearer(token, c.req.header('authorization') ?? null)
    if (verdict !== 'pass') return gateErrorResponse(verdict)
    connections.proven(c.env.incoming.socket)
    c.env.outgoing.setHeader(versionHeader, appVersion)
    await device.whenOpen()
    return next()
  })
  addRoutes(app, device, options)
  rejectOtherMethods(app)
  app.all('/v1/*', () => {
    throw noSuchRoute()
  })
  if (assets !== null) app.get('*', (c) => serveAsset(assets, pathOf(c.req.url) ?? ''))
  app.all('*', () => problemResponse('wrong-method', 'pages are read-only'))
  app.onError((error) => {
    if (error instanceof ProblemError) return problemResponse(error.kind, error.message)
    options.log.error(`serve: a request failed: ${error.stack ?? error.message}`)
    return problemResponse('broken', 'Something went wrong. Your saved notes are safe.')
  })
  return app
}

/** Known paths answer unsupported methods with 405 and an Allow header (RFC 9110 §15.5.6). */
function rejectOtherMethods(app: Api): void {
  const methods = new Map<string, Set<string>>()
  for (const { path, method } of app.routes) {
    if (method === 'ALL') continue
    methods.set(path, (methods.get(path) ?? new Set()).add(method))
  }
  for (const [path, known] of methods) {
    const allow = [...known].sort().join(', ')
    app.all(path, () => {
      const response = problemResponse('wrong-method', `allowed methods: ${allow}`)
      response.headers.set('allow', allow)
      return response
    })
  }
}

const reasons: Readonly<Record<Exclude<GateVerdict, 'pass'>, string>> = {
  'foreign-host': 'The Host header must be 127.0.0.1:PORT or localhost:PORT.',
  'foreign-origin': 'Pages from other origins can’t use this API.',
  'no-token': 'Send "Authorization: Bearer TOKEN". The token is in api.json.',
}

function gateErrorResponse(verdict: Exclude<GateVerdict, 'pass'>): Response {
  const response = problemResponse(verdict, reasons[verdict])
  response.headers.set('connection', 'close')
  if (verdict === 'no-token') response.headers.set('www-authenticate', 'Bearer')
  return response
}
