/** All that a tool can ask of the device: routes that take `within`, which is always sent. */
import type { NotebookLimit } from '../../core/requests/notebook-limit.ts'
import {
  type ApiArguments,
  ApiError,
  type ApiResult,
  type Connection,
  type RouteWith,
} from '../serve/api-client.ts'

type LimitedRoute = RouteWith<'within'>
type WriteRoute = Extract<LimitedRoute, RouteWith<'wait'>> &
  `${'POST' | 'PATCH' | 'DELETE'} ${string}`

/** A device that has stopped may finish a rename at its next start. */
const uncertainKinds = ['disconnected', 'broken', 'stopped']

/** Serves one call of a tool. */
export class DeviceAccess {
  readonly notebooks: NotebookLimit
  readonly #connection: Connection

  constructor(connection: Connection, notebooks: NotebookLimit) {
    this.#connection = connection
    this.notebooks = notebooks
  }

  /** Whether to wait for long notes. A device that is opened for one call would otherwise never get further. */
  completeness(asked: boolean | undefined): { readonly complete: boolean } {
    return { complete: asked ?? this.#connection.isOffline }
  }

  read<Name extends Exclude<LimitedRoute, WriteRoute>>(
    route: Name,
    ...rest: ApiArguments<Name>
  ): Promise<ApiResult<Name>> {
    return this.#call(route, rest, {})
  }

  /** A lost answer is not reported as `disconnected`, which would have the call repeated. */
  async write<Name extends WriteRoute>(
    route: Name,
    ...rest: ApiArguments<Name>
  ): Promise<ApiResult<Name>> {
    try {
      return await this.#call(route, rest, { wait: this.#connection.wait })
    } catch (error) {
      if (!(error instanceof ApiError && uncertainKinds.includes(error.kind))) throw error
      throw new Error(
        `The change may or may not have been saved, so look at the note before you repeat the call. Cause: ${error.message}`,
      )
    }
  }

  /** The answer to a write. */
  describeWrite(
    written: { readonly id: string; readonly state?: string | undefined },
    details: object = {},
  ): string {
    const when = this.#connection.isOffline
      ? 'the next time Quire runs'
      : 'when the other devices are online'
    const status =
      written.state === 'saved' ? `Saved on this device. It will sync ${when}.` : 'Saved.'
    return JSON.stringify({ status, id: written.id, ...details })
  }

  #call<Name extends LimitedRoute>(
    route: Name,
    rest: ApiArguments<Name>,
    more: object,
  ): Promise<ApiResult<Name>> {
    const [params, body] = rest as [object?, unknown?]
    const limited = [{ ...params, ...more, within: this.notebooks }, body] as unknown
    return this.#connection.api.call(route, ...(limited as ApiArguments<Name>))
  }
}
