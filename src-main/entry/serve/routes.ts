/** Serves the routes of the operation tables and the streams. */
import type { HttpBindings } from '@hono/node-server'
import type { Hono, HonoRequest } from 'hono'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { percentDecodedOrNull } from '../../../src-shared/basics/utf8.ts'
import {
  clientHeader,
  connectionHeader,
  connectionIdPattern,
} from '../../../src-shared/ipc/assistants.ts'
import { actingFor, writingWithin } from '../../app/device/acting-device.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import { unlessAlone, waitHeader } from '../../core/requests/wait.ts'
import type { HttpCaller, Operation, Route } from '../operations/operation.ts'
import { operations } from '../operations/operations.ts'
import { invalid, wait } from '../operations/parameters.ts'
import { ProblemError, unwrap } from '../operations/problem.ts'
import { isRefused, lockedError } from '../operations/while-locked.ts'
import { requireNote } from '../operations/within.ts'
import { readJson } from './body.ts'
import { openApiRoute } from './openapi.ts'
import { json, publicFields } from './responses.ts'
import { type StreamPorts, streams } from './streams.ts'

export type Api = Hono<{ Bindings: HttpBindings }>

export function allRoutes(ports: StreamPorts): readonly Route[] {
  const rows: readonly Operation[] = [...operations, ...streams(ports)]
  const routes = rows.flatMap(({ http }) => http ?? [])
  return [...routes, openApiRoute(routes)]
}

export function addRoutes(app: Api, device: Device, ports: StreamPorts): void {
  for (const route of allRoutes(ports)) {
    const [method = '', path = ''] = route.name.split(' ')
    const pattern = path.replace(/\{\+.*/, '*').replace(/\{(\w+)\}/g, ':$1')
    app.on(method, pattern, (http) => respond(route, deviceFor(device, route, http.req), http))
  }
}

async function respond(route: Route, device: Device, http: HttpCaller['http']): Promise<Response> {
  const { params = {}, body, output, present, isCreated, isPending } = route
  refuseIfLocked(route, device)
  if (params.within === undefined && http.req.query('within') !== undefined)
    throw new ProblemError('malformed', `within: ${route.name} cannot be limited to notebooks`)
  const read = Object.entries(params).map(([name, each]) => [name, each.read(http.req, name)])
  const { wait: asked = 0, within, ...given } = Object.fromEntries(read)
  const fields = body && ((await readJson(http.env.incoming, body)) as object)
  const input = { ...fields, ...given } as never
  const isLimited = within !== undefined && 'id' in given
  if (isLimited) await requireNote(device, within, given.id)
  const ms = (await skipsWait(route, device, http.req)) ? 0 : asked
  const isLimitedWrite = within !== undefined && params.wait === wait
  const serving = isLimitedWrite ? writingWithin(device, within) : device
  refuseIfLocked(route, device) // its body may have taken long
  const result = await route.run(input, serving, { window: 'http', wait: { ms }, within, http })
  // The note may have been moved out while it was read.
  if (isLimited && route.name.startsWith('GET')) await requireNote(device, within, given.id)
  if (output === undefined) return result as Response
  // A read may have waited. A write has taken effect, and must say so.
  if (route.name.startsWith('GET')) refuseIfLocked(route, device)
  const value = (isOutcome(result) ? unwrap(result) : result) as never
  const status = isPending?.(value) ? 202 : isCreated === true || isCreated?.(value) ? 201 : 200
  return json(publicFields(output, present ? present(value, input) : value, device.log), status)
}

function refuseIfLocked({ name }: Route, { lock }: Device): void {
  if (isRefused(name, lock)) throw new ProblemError(lockedError.kind, lockedError.message)
}

/** The `wait` of a search is not one for other devices. */
async function skipsWait(route: Route, device: Device, request: HonoRequest): Promise<boolean> {
  const given = request.header(waitHeader)
  if (given === undefined || route.params?.wait !== wait) return false
  if (given !== unlessAlone) invalid(waitHeader, unlessAlone)
  return (await device.member()).majority.isLongMissing
}

function isOutcome(result: unknown): result is Outcome<unknown, ApiError> {
  return typeof result === 'object' && result !== null && 'ok' in result
}

/** What an assistant may call. These change nothing but single notes, which can be taken back. */
const assistantRoutes = /^GET |^\w+ \/v1\/(notes|daily|tasks|views)(\/|$)/

/** The device that serves this request, which may be marked as an assistant's. Throws a `ProblemError`. */
function deviceFor(device: Device, route: Route, request: HonoRequest): Device {
  const id = request.header(connectionHeader)
  if (id === undefined) return device
  if (!connectionIdPattern.test(id)) invalid(connectionHeader, 'a UUID in lower case')
  const client = percentDecodedOrNull(request.header(clientHeader) ?? '')
  if (client === null) invalid(clientHeader, 'a percent-encoded name')
  if (!assistantRoutes.test(route.name))
    throw new ProblemError(
      'not-now',
      'An assistant cannot do this, because it could not be taken back.',
    )
  return actingFor(device, { id, client })
}
