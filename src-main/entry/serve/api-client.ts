/** A client for the local API, over TCP or the private channel. It uses `node:http`: `fetch` loads slowly and gives up on long calls. */

import { stat } from 'node:fs/promises'
import { type IncomingMessage, type OutgoingHttpHeaders, request } from 'node:http'
import { connect } from 'node:net'
import { Readable } from 'node:stream'
import { json } from 'node:stream/consumers'
import {
  type AssistantConnection,
  clientHeader,
  connectionHeader,
} from '../../../src-shared/ipc/assistants.ts'
import { appVersion, versionHeader } from '../../app/version.ts'
import { unlessAlone, waitHeader } from '../../core/requests/wait.ts'
import { isOlderVersion } from '../../network/identity/releases.ts'
import type { Routes } from '../operations/operations.ts'
import { type ChannelAddress, readApiFile, readChannelFile } from './api-file.ts'

export type ApiAddress = ChannelAddress | { readonly api: string; readonly token: string }

/** A device as a command or a tool has found it. */
export interface Connection {
  readonly api: ApiClient
  /** The device was opened for this use, and talks to no other device. */
  readonly isOffline: boolean
  /** How long a write waits for the other devices, in ms. */
  readonly wait: number
}

/** A request that failed. `kind` is the end of the problem's `type`, or `disconnected`. */
export class ApiError extends Error {
  readonly kind: string

  constructor(kind: string, message: string) {
    super(message)
    this.kind = kind
  }
}

export type ApiResult<Name extends keyof Routes> = Routes[Name]['result']
export type ApiParams<Name extends keyof Routes> = {
  readonly [Key in Routes[Name]['params']]?: string | number | boolean | readonly string[]
} & Record<PathParams<Name>, string | number>

/** The routes that take this parameter. */
export type RouteWith<Param extends string> = {
  [Name in keyof Routes]: Param extends Routes[Name]['params'] ? Name : never
}[keyof Routes]

type PathParams<Path> = Path extends `${string}{${infer Key}}${infer Rest}`
  ? (Key extends `+${infer Name}` ? Name : Key) | PathParams<Rest>
  : never

/** Only what the route needs is required. */
export type ApiArguments<Name extends keyof Routes> = [keyof Routes[Name]['body']] extends [never]
  ? [PathParams<Name>] extends [never]
    ? [params?: ApiParams<Name>, upload?: Readable]
    : [params: ApiParams<Name>, upload?: Readable]
  : [params: ApiParams<Name>, body: Routes[Name]['body']]

interface Upload {
  readonly body?: string | Readable
  readonly headers?: OutgoingHttpHeaders
  readonly signal?: AbortSignal
}

/** Keeps a client's name within the size of a header. */
const sentNameLengthMax = 256

export class ApiClient {
  readonly address: ApiAddress
  readonly #headers: OutgoingHttpHeaders
  #version: string | null = null

  constructor(address: ApiAddress, headers: OutgoingHttpHeaders = {}) {
    this.address = address
    this.#headers = headers
  }

  /** Whether the last response came from a release before this one. Those before 0.9.0 name no version. */
  get isOlder(): boolean {
    return this.#version === null || isOlderVersion(this.#version, appVersion)
  }

  /** A client whose changes the device records, so that they can be taken back. */
  actingFor({ id, client }: AssistantConnection): ApiClient {
    const name = encodeURIComponent(client.slice(0, sentNameLengthMax).replace(/\p{Cs}/gu, ''))
    return this.#with({ [connectionHeader]: id, [clientHeader]: name })
  }

  /** A client whose writes are answered at once if too few devices have been online for a minute. */
  waitingUnlessAlone(): ApiClient {
    return this.#with({ [waitHeader]: unlessAlone })
  }

  #with(headers: OutgoingHttpHeaders): ApiClient {
    return new ApiClient(this.address, { ...this.#headers, ...headers })
  }

  /** `params` go into the route's path or its query. A `Readable` body is sent as it is, any other as JSON. Throws an `ApiError`. */
  async call<Name extends keyof Routes>(
    route: Name,
    ...rest: ApiArguments<Name>
  ): Promise<ApiResult<Name>> {
    const [params = {}, body] = rest as [Record<string, unknown>?, unknown?]
    let [method = '', path = ''] = route.split(' ')
    const query = new URLSearchParams()
    for (const [name, value] of Object.entries(params)) {
      const filled = path.replace(new RegExp(`{\\+?${name}}`), encodeURIComponent(String(value)))
      if (filled === path && value !== undefined) {
        for (const each of [value].flat()) query.append(name, String(each))
      }
      path = filled
    }
    const headers = { 'content-type': 'application/json' }
    const upload =
      body === undefined || body instanceof Readable
        ? { body }
        : { headers, body: JSON.stringify(body) }
    return readJson(await this.stream(method, query.size > 0 ? `${path}?${query}` : path, upload))
  }

  /** Resolves when a successful response begins. */
  async stream(method: string, path: string, upload: Upload = {}): Promise<IncomingMessage> {
    const { address } = this
    const { body, signal } = upload
    const headers = {
      ...this.#headers,
      ...upload.headers,
      ...(typeof body === 'string' && { 'content-length': Buffer.byteLength(body) }),
      authorization: `Bearer ${address.token}`,
    }
    const options = { method, headers, signal, agent: false }
    // A socket has no port, but the API requires one in the Host header.
    const sent =
      'api' in address
        ? request(address.api + path, options)
        : request({ ...options, socketPath: address.socket, path, host: 'localhost', port: 1 })
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      sent.on('response', resolve).on('error', () => reject(disconnectionError()))
      if (body === undefined || typeof body === 'string') sent.end(body)
      else body.on('error', (error) => sent.destroy(void reject(error))).pipe(sent)
    })
    this.#version = response.headersDistinct[versionHeader]?.[0] ?? null
    if ((response.statusCode ?? 0) < 300) return response
    const problem = await readJson<{ type?: unknown; detail?: unknown } | null>(response)
    sent.destroy()
    throw new ApiError(String(problem?.type).split(':').at(-1) ?? '', String(problem?.detail))
  }
}

type NotePage = ApiResult<'GET /v1/notes'>

const notesPerPage = 10_000

/** The first `count` notes of a list, which `read` requests page by page. */
export async function notesOfPages(
  read: (page: { limit: number; cursor: string }) => Promise<NotePage>,
  count = Number.POSITIVE_INFINITY,
): Promise<NotePage['notes']> {
  let notes: NotePage['notes'] = []
  for (let cursor: string | null = ''; cursor !== null && notes.length < count;) {
    const page = await read({ limit: Math.min(notesPerPage, count - notes.length), cursor })
    notes = notes.concat(page.notes)
    cursor = page.cursor
  }
  return notes
}

function readJson<T>(response: IncomingMessage): Promise<T> {
  return json(response).catch(() => Promise.reject(disconnectionError())) as Promise<T>
}

function disconnectionError(): ApiError {
  return new ApiError('disconnected', 'Quire stopped responding. Check that it’s still running.')
}

/** Connects to the desktop app or headless device that runs on the directory. Null if there is none. */
export async function findRunningDevice(
  dataDir: string,
  signal?: AbortSignal,
): Promise<ApiClient | null> {
  for (const address of await Promise.all([localChannel(dataDir), readApiFile(dataDir)])) {
    if (address === null) continue
    // A killed process leaves its file behind, and another program may have its port by now.
    const client = new ApiClient(address)
    const probe = await client
      .stream('GET', '/v1/pairing', { signal })
      .then((response) => readJson<{ state?: unknown } | null>(response))
      .catch((error: unknown) =>
        error instanceof ApiError && error.kind === 'locked' ? { state: 'locked' } : null,
      )
    if (typeof probe?.state === 'string') return client
  }
  return null
}

/** After a crash and a restart of the machine, another user could create a socket of the same name. */
export async function localChannel(dataDir: string): Promise<ChannelAddress | null> {
  const channel = await readChannelFile(dataDir)
  if (channel === null || process.platform === 'win32') return channel
  const socket = await stat(channel.socket).catch(() => null)
  return socket?.uid === channel.uid ? channel : null
}

/** Tests whether a process listens, even one that is too busy to respond, by connecting and disconnecting. */
export function knock(socket: string): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = connect(socket, () => {
      probe.destroy()
      resolve(true)
    })
    probe.on('error', () => resolve(false))
  })
}
