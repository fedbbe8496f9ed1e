/** Fetches pictures that a note links to by URL. A request tells the server that the note is being read, so the user must opt in. */
import { lookup } from 'node:dns'
import { lookup as resolveName } from 'node:dns/promises'
import { once } from 'node:events'
import { type ClientRequest, get as getPlain, type IncomingMessage } from 'node:http'
import { get as getSecure } from 'node:https'
import { isIP } from 'node:net'
import { type Outcome, ok } from '../../../../src-shared/base/outcome.ts'
import { percentDecodedOrNull } from '../../../../src-shared/base/utf8.ts'
import { kindBytes, mediaKindOf, typeOf } from '../../../../src-shared/files/media.ts'
import { causeOf, sentences, TextError } from '../../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import { fileNameOf } from '../../../../src-shared/markdown/paths.ts'
import { type ApiError, failWith, type Result } from '../../../core/requests/errors.ts'
import { type AddressScope, scopeOf } from './address-scope.ts'
import {
  getThroughProxy,
  type HttpProxy,
  type ProxyResolver,
  type RequestLimits,
  systemTrust,
} from './proxy.ts'

const webPictureBytesMax = 100 * 1024 * 1024
const redirectsMax = 5

export interface WebImageOptions {
  readonly scopeOf: (address: string) => AddressScope
  readonly proxyFor: ProxyResolver
  /** How long the server may be silent, and how long the whole download may take with its redirects, in ms. */
  readonly silentMsMax: number
  readonly totalMsMax: number
}

const defaults: WebImageOptions = {
  scopeOf,
  proxyFor: async () => null,
  silentMsMax: 20_000,
  totalMsMax: 120_000,
}

export interface WebImage {
  readonly type: string
  /** The file name from the URL. */
  readonly name: string
  /** Throws if the connection breaks, the time is up or the size exceeds `webPictureBytesMax`. */
  readonly bytes: AsyncIterable<Uint8Array>
}

/** A picture may lie on a private address, such as a NAS, but no public server may redirect there. */
export async function webPicture(
  address: string,
  given: Partial<WebImageOptions> = {},
): Result<WebImage> {
  const options = { ...defaults, ...given }
  const deadline = AbortSignal.timeout(options.totalMsMax)
  const limits = { signal: deadline, timeout: options.silentMsMax }
  let wasPublic = false
  const checkAddress = (ip: string): Message | null => {
    const scope = options.scopeOf(ip)
    if (scope === 'own') return message('web-image.own-address', 'it points to this computer')
    return scope === 'private' && wasPublic
      ? message('web-image.private-address', 'a public server redirects to a private address')
      : null
  }
  let url = URL.parse(address)
  for (let left = redirectsMax; ; left--) {
    if (url === null || !/^https?:$/.test(url.protocol) || url.username !== '') {
      return fetchFailure(message('web-image.not-web', 'This link isn’t a web address.'))
    }
    const { host } = url
    const proxied = await proxyRoute(url, options.proxyFor)
    const sending =
      proxied === null
        ? sendDirectly(url, checkAddress, limits)
        : sendByProxy(url, proxied, checkAddress, limits)
    const response = await responseTo(sending, deadline).catch((error: Error) => error)
    if (response instanceof Error)
      return fetchFailure(
        message('web-image.unreachable', 'Couldn’t reach {host}: {cause}.', {
          host,
          cause: causeOf(response),
        }),
      )
    const { statusCode = 0, headers } = response
    if (statusCode === 200) return imageIn(url, response)
    const server = proxied === null ? response.socket.remoteAddress : proxied.addresses[0]
    wasPublic ||= server === undefined || options.scopeOf(server) === 'public'
    response.destroy()
    const isMoved = statusCode >= 300 && statusCode < 400 && headers.location !== undefined
    if (!isMoved || left === 0)
      return fetchFailure(
        message('web-image.status', '{host} responded with status {status}.', {
          host,
          status: statusCode,
        }),
      )
    url = URL.parse(headers.location ?? '', url.href)
  }
}

/** Gives the reason why an IP address must not be contacted. */
type AddressCheck = (ip: string) => Message | null

const requestHeaders = { accept: 'image/*', 'user-agent': 'Mozilla/5.0 (compatible; Quire)' }

interface ProxyRoute {
  readonly proxy: HttpProxy
  /** The server's addresses. Empty if only the proxy can resolve its name. */
  readonly addresses: readonly string[]
}

async function proxyRoute(url: URL, proxyFor: ProxyResolver): Promise<ProxyRoute | null> {
  const proxy = await proxyFor(url.href).catch(() => null)
  if (proxy === null) return null
  const found = await resolveName(hostOf(url), { all: true }).catch(() => [])
  return { proxy, addresses: found.map(({ address }) => address) }
}

function hostOf(url: URL): string {
  return url.hostname.replace(/^\[|\]$/g, '')
}

async function sendByProxy(
  url: URL,
  { proxy, addresses }: ProxyRoute,
  checkAddress: AddressCheck,
  limits: RequestLimits,
): Promise<ClientRequest> {
  const reason = addresses.map(checkAddress).find((each) => each !== null)
  if (reason !== undefined) throw new TextError(reason)
  return getThroughProxy(proxy, url, limits, requestHeaders)
}

async function sendDirectly(
  url: URL,
  checkAddress: AddressCheck,
  limits: RequestLimits,
): Promise<ClientRequest> {
  const reason = isIP(hostOf(url)) === 0 ? null : checkAddress(hostOf(url))
  if (reason !== null) throw new TextError(reason)
  const get = url.protocol === 'https:' ? getSecure : getPlain
  return get(url, {
    agent: false,
    ...limits,
    headers: requestHeaders,
    ...systemTrust(),
    lookup: (name, options, done) =>
      lookup(name, { ...options, all: true }, (error, found) => {
        if (error !== null) return done(error, [])
        const allowed = found.filter((each) => checkAddress(each.address) === null)
        const [first] = allowed
        if (first === undefined)
          return done(new TextError(checkAddress(found[0]?.address ?? '') ?? ''), [])
        if (options.all === true) done(null, allowed)
        else done(null, first.address, first.family)
      }),
  })
}

async function responseTo(
  sending: Promise<ClientRequest>,
  deadline: AbortSignal,
): Promise<IncomingMessage> {
  try {
    const sent = await sending
    // A request also emits errors after its response has begun; without a listener they would end the process. The body's reader gets them too.
    sent.on('error', () => undefined)
    sent.on('timeout', () =>
      sent.destroy(new TextError(message('web-image.silent', 'it didn’t respond'))),
    )
    const [response] = await once(sent, 'response')
    return response
  } catch (error) {
    throw deadline.aborted ? new TextError(message('web-image.slow', 'it took too long')) : error
  }
}

/** Detects the type from the first bytes, as for every other file, and accepts only pictures. */
async function imageIn(url: URL, response: IncomingMessage): Result<WebImage> {
  const chunks: AsyncIterator<Buffer> = response[Symbol.asyncIterator]()
  let head = Buffer.alloc(0)
  try {
    while (head.length < kindBytes) {
      const next = await chunks.next()
      if (next.done) break
      head = Buffer.concat([head, next.value])
    }
  } catch {
    return fetchFailure(
      message(
        'web-image.interrupted',
        'The download stalled or the connection was lost. Try again.',
      ),
    )
  }
  const type = typeOf(head.subarray(0, kindBytes))
  if (mediaKindOf(type) !== 'picture') {
    response.destroy()
    return fetchFailure(message('web-image.not-image', 'This link isn’t an image.'))
  }
  const written = fileNameOf(url.pathname)
  const name = (percentDecodedOrNull(written) ?? written) || url.hostname
  const bytes = bounded(head, { [Symbol.asyncIterator]: () => chunks }, response)
  return ok({ type, name, bytes })
}

async function* bounded(
  head: Buffer,
  rest: AsyncIterable<Buffer>,
  response: IncomingMessage,
): AsyncGenerator<Uint8Array> {
  try {
    let size = head.length
    yield head
    for await (const chunk of rest) {
      size += chunk.length
      if (size > webPictureBytesMax) throw new Error('it is larger than 100 MiB')
      yield chunk
    }
  } finally {
    response.destroy() // also when the reader gives up early
  }
}

function fetchFailure(cause: Message): Outcome<never, ApiError> {
  const failed = message('web-image.failed', 'Couldn’t download the image.')
  return failWith('not-now', sentences(failed, cause))
}
