/** Fetches pictures that a note links to by URL. A request tells the server that the note is being read, so the user must opt in. */
import { lookup } from 'node:dns'
import { once } from 'node:events'
import { get as getPlain, type IncomingMessage } from 'node:http'
import { get as getSecure } from 'node:https'
import { BlockList, isIP } from 'node:net'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { kindBytes, shownAs, typeOf } from '../../../src-shared/files/media.ts'
import type { Refused } from '../api/device-api.ts'

export const webPictureBytesMax = 100 * 1024 * 1024
const redirectsMax = 5
/** Idle timeout, in ms. */
const silentMsMax = 20_000

/** Loopback and link-local services often trust any caller, so a note must not be able to send them requests (SSRF). */
const ownAddresses = new BlockList()
ownAddresses.addSubnet('127.0.0.0', 8, 'ipv4')
ownAddresses.addSubnet('0.0.0.0', 8, 'ipv4')
ownAddresses.addSubnet('169.254.0.0', 16, 'ipv4')
ownAddresses.addAddress('::1', 'ipv6')
ownAddresses.addAddress('::', 'ipv6')
ownAddresses.addSubnet('fe80::', 10, 'ipv6')

export function isOwnAddress(address: string): boolean {
  const plain = address.replace(/^\[|\]$/g, '').replace(/%.*$/, '')
  const mapped = /^::ffff:([\d.]+)$/i.exec(plain)?.[1] ?? plain
  return ownAddresses.check(mapped, isIP(mapped) === 6 ? 'ipv6' : 'ipv4')
}

export interface WebPicture {
  readonly type: string
  /** The file name from the URL. */
  readonly name: string
  /** Throws if the connection breaks or the size exceeds `webPictureBytesMax`. */
  readonly bytes: AsyncIterable<Uint8Array>
}

/** `isRefused` returns true for IP addresses that must not be contacted. */
export async function webPicture(
  address: string,
  isRefused: (address: string) => boolean = isOwnAddress,
): Promise<Outcome<WebPicture, Refused>> {
  let url = parsed(address)
  for (let left = redirectsMax; ; left--) {
    if (url === null || !/^https?:$/.test(url.protocol) || url.username !== '') {
      return refused('Its address is not one of the web.')
    }
    const { host } = url
    const answer = await ask(url, isRefused).catch((error: Error) => error)
    if (answer instanceof Error) return refused(`${host} cannot be reached: ${answer.message}.`)
    const { statusCode = 0, headers } = answer
    if (statusCode === 200) return judged(url, answer)
    answer.destroy()
    const isMoved = statusCode >= 300 && statusCode < 400 && headers.location !== undefined
    if (!isMoved || left === 0) return refused(`${host} answers ${statusCode}.`)
    url = parsed(headers.location ?? '', url.href)
  }
}

function parsed(address: string, base?: string): URL | null {
  return URL.canParse(address, base) ? new URL(address, base) : null
}

async function ask(url: URL, isRefused: (address: string) => boolean): Promise<IncomingMessage> {
  const notAsked = (): Error => new Error('it leads to this machine itself')
  const literal = url.hostname.replace(/^\[|\]$/g, '')
  if (isIP(literal) !== 0 && isRefused(literal)) throw notAsked()
  const get = url.protocol === 'https:' ? getSecure : getPlain
  const request = get(url, {
    agent: false,
    headers: { accept: 'image/*', 'user-agent': 'Mozilla/5.0 (compatible; Quire)' },
    lookup: (name, options, done) =>
      lookup(name, { ...options, all: true }, (error, found) => {
        const free = error === null ? found.filter((each) => !isRefused(each.address)) : []
        const [first] = free
        if (first === undefined) return done(error ?? notAsked(), [])
        if (options.all === true) done(null, free)
        else done(null, first.address, first.family)
      }),
  })
  request.setTimeout(silentMsMax, () => request.destroy(new Error('it says nothing')))
  const [answer] = await once(request, 'response')
  return answer
}

/** Detects the type from the first bytes, as for every other file, and accepts only pictures. */
async function judged(url: URL, answer: IncomingMessage): Promise<Outcome<WebPicture, Refused>> {
  const pieces: AsyncIterator<Buffer> = answer[Symbol.asyncIterator]()
  let head = Buffer.alloc(0)
  try {
    while (head.length < kindBytes) {
      const next = await pieces.next()
      if (next.done) break
      head = Buffer.concat([head, next.value])
    }
  } catch {
    return refused('The connection broke.')
  }
  const type = typeOf(head.subarray(0, kindBytes))
  if (shownAs(type) !== 'picture') {
    answer.destroy()
    return refused('What is at this address is no picture.')
  }
  const name = decoded(url.pathname.slice(url.pathname.lastIndexOf('/') + 1)) || url.hostname
  return ok({ type, name, bytes: bounded(head, { [Symbol.asyncIterator]: () => pieces }) })
}

async function* bounded(head: Buffer, rest: AsyncIterable<Buffer>): AsyncGenerator<Uint8Array> {
  let size = head.length
  yield head
  for await (const piece of rest) {
    size += piece.length
    if (size > webPictureBytesMax) throw new Error('it is larger than 100 MiB')
    yield piece
  }
}

function decoded(name: string): string {
  try {
    return decodeURIComponent(name)
  } catch {
    return name
  }
}

function refused(message: string): { readonly ok: false; readonly error: Refused } {
  return fail({ kind: 'not-now', message: `The picture could not be fetched. ${message}` })
}
