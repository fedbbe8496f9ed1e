/** The rows of the tables: an operation is a handler with a window call, an HTTP route, or both. */

import type { HttpBindings } from '@hono/node-server'
import type { Context } from 'hono'
import { z } from 'zod'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import type { Frozen, Public } from '../../../src-shared/ipc/public-schema.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { NotesDevice } from '../../app/guest/notes-device.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import type { NotebookLimit } from '../../core/requests/notebook-limit.ts'
import type { Wait } from '../../core/requests/wait.ts'
import type { Parameter } from './parameters.ts'

interface Caller {
  /** All HTTP requests share one id. */
  readonly window: WindowId
  /** A route's `wait` parameter. Otherwise a write does not wait for the group, only until it is saved here. */
  readonly wait: Wait
  /** A route's `within` parameter. */
  readonly within?: NotebookLimit
}

export interface HttpCaller extends Caller {
  readonly http: Context<{ Bindings: HttpBindings }>
}

type Handler<Input, Result, From = Caller, On = Device> = (
  input: Input,
  device: On,
  caller: From,
) => Result | Promise<Result>

/** `{+name}` takes the rest of the path. */
type RouteName = `${'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'} /${string}`
type Params = Readonly<Record<string, Parameter<unknown>>>

interface Request<P = Params, Body = z.ZodType> {
  /** Of the path and the query. They are checked in this order, and before the body. */
  readonly params?: P
  /** A JSON body. */
  readonly body?: Body
  /** Stands for `body` in the OpenAPI document, if JSON Schema cannot express that. */
  readonly documentedBody?: z.ZodType
  /** The media type of a body that the handler reads itself. */
  readonly consumes?: string
}

interface Reply<Output, Value> {
  /** The public response. A field that it does not name is not sent. */
  readonly output: Output
  /** Responds with 201 instead of 200. */
  readonly isCreated?: true | ((value: Value) => boolean)
  /** Responds with 202: the change is saved only on this device so far. */
  readonly isPending?: (value: Value) => boolean
}

/** The handler returns the whole `Response`. */
interface Streamed {
  readonly produces: string
  readonly otherStatuses?: readonly number[]
}

export interface Route extends Request, Partial<Reply<z.ZodType, never> & Streamed> {
  readonly name: RouteName
  readonly summary: string
  readonly run: Handler<never, unknown, HttpCaller>
  readonly present?: (value: never, input: never) => unknown
}

export interface WindowCall {
  readonly name: string
  readonly input: z.ZodType
  /** True: the response is an `Outcome`, also for a malformed request. False: a malformed request is a bug in the window. */
  readonly mayFail: boolean
  /** What the window gets of a successful `Outcome`'s value; absent: all of it. */
  readonly toWindow?: (value: never) => unknown
  /** A guest answers it too. Its handler needs only a `NotesDevice`. */
  readonly isForGuests: boolean
  readonly run: Handler<never, unknown, Caller, never>
}

export interface Operation {
  readonly call?: WindowCall
  readonly http?: Route
}

type ValueOf<R> = R extends { ok: true; value: infer V } ? V : Exclude<R, { ok: false }>
type Values<P> = {
  [K in Exclude<keyof P, 'wait' | 'within'>]: P[K] extends Parameter<infer Value> ? Value : never
}
type None = Record<never, never>

/** `types` is never set. It carries what the window and the HTTP client know of a row. */
interface CallRow<Name, Input extends z.ZodType, Result> {
  readonly call: WindowCall & {
    readonly name: Name
    readonly types?: { readonly params: Frozen<z.output<Input>>; readonly result: Result }
  }
}

interface RouteRow<Name, P, Body, Output extends z.ZodType> {
  readonly http: Route & {
    readonly name: Name
    readonly types?: { params: keyof P; body: Frozen<Body>; result: Public<Output> }
  }
}

interface Routable<Input extends z.ZodType, Value> {
  /**
   * Serves the same handler over HTTP. Without `body`, a POST, PUT or PATCH takes those fields of the input that are not in
   * `params`. `present` is needed if the handler's value does not fit `output`.
   */
  route<
    const Name extends RouteName,
    Output extends z.ZodType,
    P extends Params = None,
    Body extends z.ZodType = z.ZodType<BodyRest<Name, Input, P>, BodyRest<Name, Input, P>>,
  >(
    name: Name,
    summary: string,
    spec: Request<P, Body> &
      Reply<Output, Value> & {
        present?(value: Value, input: z.output<Input>): Public<Output>
      } & NoInfer<
        Requires<[Value] extends [Public<Output>] ? true : false, 'present'> &
          Requires<Supplies<Values<P> & z.output<Body>, z.output<Input>>, 'params or body'>
      >,
  ): this & RouteRow<Name, P, z.input<Body>, Output>
}

type BodyRest<Name, Input extends z.ZodType, P> = Name extends `P${string}`
  ? Omit<z.output<Input>, keyof P>
  : None
type Supplies<Given, Input> = [Input] extends [null] ? true : [Given] extends [Input] ? true : false
type Requires<IsMet, Key extends string> = IsMet extends true ? unknown : Record<Key, unknown>

function row(call: WindowCall) {
  const route = (name: RouteName, summary: string, spec: Partial<Route>): Operation => {
    const body = spec.body ?? (name.startsWith('P') ? rest(call.input, spec.params) : undefined)
    return {
      call,
      http: {
        ...spec,
        name,
        summary,
        body,
        run: call.run as Handler<never, unknown, Caller, unknown>,
      },
    }
  }
  return { call, route } as never
}

function rest(input: z.ZodType, params: Params = {}): z.ZodType | undefined {
  if (!(input instanceof z.ZodObject)) return undefined
  const fields = Object.entries(input.shape).filter(([name]) => !(name in params))
  return fields.length === 0 ? undefined : z.strictObject(Object.fromEntries(fields))
}

type PartOf<From, Part> = (device: From) => Promise<Part>

function windowRows<On>(isForGuests: boolean, partOf?: PartOf<never, On>) {
  function rowOf({ run, ...call }: Omit<WindowCall, 'isForGuests'>) {
    const runOnPart: WindowCall['run'] = async (input, device, caller) =>
      run(input, (await partOf?.(device)) as never, caller)
    return row({ ...call, isForGuests, run: partOf === undefined ? run : runOnPart })
  }

  /** A window call that cannot fail. If the handler returns nothing, the response is null. */
  function call<const Name extends string, Input extends z.ZodType, Result>(
    name: Name,
    input: Input,
    run: Handler<z.output<Input>, Result, Caller, On>,
    // biome-ignore lint/suspicious/noConfusingVoidType: matches a handler that returns nothing
  ): CallRow<Name, Input, [Result] extends [void] ? null : Result> & Routable<Input, Result> {
    return rowOf({ name, input, run, mayFail: false })
  }

  /** A window call that responds with an `Outcome`. On a route, its error becomes a problem document. */
  function fallible<const Name extends string, Input extends z.ZodType, Value, Failure>(
    name: Name,
    input: Input,
    run: Handler<z.output<Input>, Outcome<Value, Failure>, Caller, On>,
  ): CallRow<Name, Input, Outcome<Value, Failure>> & Routable<Input, Value> {
    return rowOf({ name, input, run, mayFail: true })
  }

  /** Like `fallible`, but the window learns only whether it succeeded, or what `toWindow` picks. A route gets the whole value. */
  function write<const Name extends string, Input extends z.ZodType, Value, Picked = null>(
    name: Name,
    input: Input,
    run: Handler<z.output<Input>, Outcome<Value, ApiError>, Caller, On>,
    toWindow?: (value: Value) => Picked,
  ): CallRow<Name, Input, Outcome<NoInfer<Picked>, ApiError>> & Routable<Input, Value> {
    return rowOf({ name, input, run, mayFail: true, toWindow: toWindow ?? (() => null) })
  }

  return { call, fallible, write }
}

export const { call, fallible, write } = windowRows<Device>(false)

/** The same rows, for calls that a guest answers too. */
export const guest = windowRows<NotesDevice>(true)

/** Rows whose handlers get a part of the device in its place, once that part is ready. */
export const rowsOn = <Part>(partOf: PartOf<Device, Part>) => windowRows(false, partOf)
export const guestRowsOn = <Part>(partOf: PartOf<NotesDevice, Part>) => windowRows(true, partOf)
export const onMember = rowsOn((device) => device.member())
export const guestMember = guestRowsOn((device) => device.member())

/** A route without a window call. The handler returns the response, or an `Outcome` of it. */
export function route<
  const Name extends RouteName,
  Output extends z.ZodType,
  Result extends Public<Output> | Outcome<Public<Output>, ApiError>,
  P extends Params = None,
  Body extends z.ZodType = z.ZodType<None, None>,
>(
  name: Name,
  summary: string,
  spec: Request<P, Body> & {
    readonly run: Handler<Values<P> & z.output<Body>, Result, HttpCaller>
  } & Reply<Output, NoInfer<ValueOf<Result>>>,
): RouteRow<Name, P, z.input<Body>, Output> {
  return { http: { ...spec, name, summary } as never }
}

/** A route whose response is written by hand. */
export function stream<P extends Params = None, Body extends z.ZodType = z.ZodType<None>>(
  name: RouteName,
  summary: string,
  spec: Request<P, Body> &
    Streamed & { readonly run: Handler<Values<P> & z.output<Body>, Response, HttpCaller> },
): { readonly http: Route } {
  return { http: { ...spec, name, summary } }
}

/** The input of a call that needs none. */
export const nothing = z.null()
