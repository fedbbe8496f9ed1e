/** Requests that are marked as an assistant's. */

import type { HonoRequest } from 'hono'
import { percentDecodedOrNull } from '../../../src-shared/base/utf8.ts'
import {
  clientHeader,
  connectionHeader,
  connectionIdPattern,
} from '../../../src-shared/ipc/assistants.ts'
import { actingFor } from '../../app/device/acting-device.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { Route } from '../operations/operation.ts'
import { invalid } from '../operations/parameters.ts'
import { ProblemError } from '../operations/problem.ts'

/** These change nothing but single notes, which can be taken back. */
const allowedRoutes = /^GET |^\w+ \/v1\/(notes|daily|tasks|views)(\/|$)/

/** The device that serves this request. Throws a `ProblemError`. */
export function deviceFor(device: Device, route: Route, request: HonoRequest): Device {
  const id = request.header(connectionHeader)
  if (id === undefined) return device
  if (!connectionIdPattern.test(id)) invalid(connectionHeader, 'a UUID in lower case')
  const client = percentDecodedOrNull(request.header(clientHeader) ?? '')
  if (client === null) invalid(clientHeader, 'a percent-encoded name')
  if (!allowedRoutes.test(route.name))
    throw new ProblemError(
      'not-now',
      'An assistant cannot do this, because it could not be taken back.',
    )
  return actingFor(device, { id, client })
}
