/** Requests as a browser on this system would send them: through its proxy, and with its certificates. */
import { once } from 'node:events'
import { type ClientRequest, get, type OutgoingHttpHeaders, request } from 'node:http'
import { get as getSecure } from 'node:https'
import { isIP } from 'node:net'
import tls from 'node:tls'

export interface HttpProxy {
  readonly host: string
  readonly port: number
}

/** The system's proxy for an address; null: connect directly. */
export type ProxyResolver = (url: string) => Promise<HttpProxy | null>

/** Reads a proxy auto-configuration result, such as "PROXY cache:3128; DIRECT". Other kinds of proxy are passed over. */
export function parseProxyList(list: string): HttpProxy | null {
  for (const entry of list.split(';').map((each) => each.trim())) {
    if (entry === 'DIRECT') return null
    const [, host, port] = /^PROXY \[?(.+?)\]?:(\d+)$/.exec(entry) ?? []
    if (host !== undefined) return { host, port: Number(port) }
  }
  return null
}

/** Building a context takes tens of milliseconds, so it is kept. */
const contexts = new WeakMap<typeof tls.getCACertificates, tls.SecureContext>()

/** Adds the system's roots to Node's own, for proxies and scanners that inspect TLS. */
export function systemTrust(): { readonly secureContext: tls.SecureContext } {
  const read = tls.getCACertificates
  const secureContext =
    contexts.get(read) ?? tls.createSecureContext({ ca: [...read('default'), ...systemRoots()] })
  contexts.set(read, secureContext)
  return { secureContext }
}

/** On Windows, reading the store can throw (nodejs/node#61636). Node's own roots still serve most sites. */
function systemRoots(): string[] {
  try {
    return tls.getCACertificates('system')
  } catch {
    return []
  }
}

/** `timeout`: how long the other side may be silent, in ms. */
export interface RequestLimits {
  readonly signal: AbortSignal
  readonly timeout: number
}

export async function getThroughProxy(
  proxy: HttpProxy,
  url: URL,
  { signal, timeout }: RequestLimits,
  given: OutgoingHttpHeaders,
): Promise<ClientRequest> {
  const headers = { ...given, host: url.host }
  if (url.protocol === 'http:') {
    const path = `${url.origin}${url.pathname}${url.search}`
    return get({ ...proxy, path, headers, signal, timeout, agent: false })
  }
  const path = `${url.hostname}:${url.port || 443}`
  const tunnel = request({
    ...proxy,
    method: 'CONNECT',
    path,
    headers: { host: path },
    signal,
    agent: false,
  })
  const [{ statusCode }, socket] = await once(tunnel.end(), 'connect')
  if (statusCode !== 200) {
    socket.destroy()
    throw new Error(`proxy: HTTP ${statusCode}`)
  }
  const host = url.hostname.replace(/^\[|\]$/g, '')
  const name = isIP(host) === 0 ? { host, servername: host } : { host }
  const createConnection = () => tls.connect({ socket, ...name, ...systemTrust() })
  return getSecure(url, { headers, signal, createConnection }).setTimeout(timeout)
}
