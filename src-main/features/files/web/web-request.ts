/** The one way in which a device requests something from the web: it checks every address, also after each redirect. */
import type { LookupAddress, LookupOptions } from 'node:dns'
import { lookup } from 'node:dns/promises'
import { once } from 'node:events'
import { type ClientRequest, get as getPlain, type IncomingMessage } from 'node:http'
import { get as getSecure } from 'node:https'
import { isIP } from 'node:net'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { causeOf, TextError } from '../../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import { type AddressScope, scopeOf } from './address-scope.ts'
import {
  getThroughProxy,
  type HttpProxy,
  type ProxyResolver,
  type RequestLimits,
  systemTrust,
} from './proxy.ts'

const redirectsMax = 5

export interface WebOptions {
  readonly scopeOf: (address: string) => AddressScope
  readonly resolve: (name: string, options?: LookupOptions) => Promise<LookupAddress[]>
  readonly proxyFor: ProxyResolver
  /** How long the server may be silent, and how long the whole download may take with its redirects, in ms. */
  readonly silentMsMax: number
  readonly totalMsMax: number
  /** For an address that the user has not chosen: only servers that are known to be public are contacted. */
  readonly isPublicOnly: boolean
  /** Ends the download early. */
  readonly signal?: AbortSignal
}

const defaults: WebOptions = {
  scopeOf,
  resolve: (name, options) => lookup(name, { ...options, all: true }),
  proxyFor: async () => null,
  silentMsMax: 20_000,
  totalMsMax: 120_000,
  isPublicOnly: false,
}

export interface WebResponse {
  /** After all redirects. */
  readonly url: URL
  /** Its status is 200. The caller must read or destroy it. */
  readonly response: IncomingMessage
  /** One of the servers on the way was public, or may have been. */
  readonly isPublic: boolean
}

export const interrupted = message(
  'web-image.interrupted',
  'The download stalled or the connection was lost. Try again.',
)

/** The address may be a private one, such as a NAS, but no public server may redirect there. The error is a whole sentence. */
export async function requestFromWeb(
  address: string,
  accept: string,
  given: Partial<WebOptions>,
): Promise<Outcome<WebResponse, Message>> {
  const options = { ...defaults, ...given }
  const signal = deadlineAfter(options.totalMsMax, options.signal)
  const headers = { accept, 'user-agent': 'Mozilla/5.0 (compatible; Quire)' }
  const limits = { signal, timeout: options.silentMsMax }
  let isPublic = false
  let url = URL.parse(address)
  for (let left = redirectsMax; ; left--) {
    if (url === null || !/^https?:$/.test(url.protocol) || url.username + url.password !== '')
      return fail(message('web-image.not-web', 'This link isn’t a web address.'))
    const { host } = url
    const checkAddress = createAddressCheck(options, isPublic)
    const request: WebRequest = { url, headers, limits, checkAddress }
    const proxied = await proxyRoute(url, options)
    const sending =
      proxied === null ? sendDirectly(request, options) : sendByProxy(request, proxied, options)
    const response = await responseTo(sending, signal).catch((error: Error) => error)
    if (response instanceof Error)
      return fail(
        message('web-image.unreachable', 'Couldn’t reach {host}: {cause}.', {
          host,
          cause: causeOf(response),
        }),
      )
    const servers = proxied?.addresses ?? [response.socket.remoteAddress]
    isPublic ||=
      servers.length === 0 ||
      servers.some((server) => server === undefined || options.scopeOf(server) === 'public')
    const { statusCode = 0 } = response
    if (statusCode === 200) return ok({ url, response, isPublic })
    response.destroy()
    const { location } = response.headers
    if (statusCode < 300 || statusCode >= 400 || location === undefined || left === 0)
      return fail(
        message('web-image.status', '{host} responded with status {status}.', {
          host,
          status: statusCode,
        }),
      )
    url = URL.parse(location, url.href)
  }
}

/** Within `AbortSignal.any`, an `AbortSignal.timeout` may be collected as garbage before it fires. */
function deadlineAfter(ms: number, early: AbortSignal | undefined): AbortSignal {
  const deadline = new AbortController()
  setTimeout(() => deadline.abort(), ms).unref()
  return early === undefined ? deadline.signal : AbortSignal.any([deadline.signal, early])
}

/** Gives the reason why an IP address must not be contacted. */
type AddressCheck = (ip: string) => Message | null

function createAddressCheck(options: WebOptions, isAfterPublic: boolean): AddressCheck {
  return (ip) => {
    const scope = options.scopeOf(ip)
    if (scope === 'own') return message('web-image.own-address', 'it points to this computer')
    if (scope === 'public') return null
    if (isAfterPublic)
      return message('web-image.private-address', 'a public server redirects to a private address')
    return options.isPublicOnly ? message('web.not-public', 'it is a private address') : null
  }
}

interface WebRequest {
  readonly url: URL
  readonly headers: Readonly<Record<string, string>>
  readonly limits: RequestLimits
  readonly checkAddress: AddressCheck
}

interface ProxyRoute {
  readonly proxy: HttpProxy
  /** The server's addresses. Empty if only the proxy can resolve its name. */
  readonly addresses: readonly string[]
}

async function proxyRoute(url: URL, { proxyFor, resolve }: WebOptions): Promise<ProxyRoute | null> {
  const proxy = await proxyFor(url.href).catch(() => null)
  if (proxy === null) return null
  const found = await resolve(hostOf(url)).catch(() => [])
  return { proxy, addresses: found.map(({ address }) => address) }
}

function hostOf(url: URL): string {
  return url.hostname.replace(/^\[|\]$/g, '')
}

async function sendByProxy(
  { url, headers, limits, checkAddress }: WebRequest,
  { proxy, addresses }: ProxyRoute,
  { isPublicOnly }: WebOptions,
): Promise<ClientRequest> {
  if (isPublicOnly && addresses.length === 0)
    throw new TextError(message('web.unknown-address', 'only the proxy knows its address'))
  const reason = addresses.map(checkAddress).find((each) => each !== null)
  if (reason !== undefined) throw new TextError(reason)
  return getThroughProxy(proxy, url, limits, headers)
}

async function sendDirectly(
  { url, headers, limits, checkAddress }: WebRequest,
  { resolve }: WebOptions,
): Promise<ClientRequest> {
  const reason = isIP(hostOf(url)) === 0 ? null : checkAddress(hostOf(url))
  if (reason !== null) throw new TextError(reason)
  const get = url.protocol === 'https:' ? getSecure : getPlain
  return get(url, {
    agent: false,
    ...limits,
    headers,
    ...systemTrust(),
    lookup: (name, options, done) =>
      void resolve(name, options).then(
        (found) => {
          const allowed = found.filter((each) => checkAddress(each.address) === null)
          const [first] = allowed
          if (first === undefined)
            return done(new TextError(checkAddress(found[0]?.address ?? '') ?? ''), [])
          if (options.all === true) done(null, allowed)
          else done(null, first.address, first.family)
        },
        (error: Error) => done(error, []),
      ),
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
