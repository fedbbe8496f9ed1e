import { mediaKindOf, unknownType } from '../../../src-shared/files/media.ts'
import type { FileApi, OpenedFile } from '../../features/files/file-api.ts'
import { problemResponse } from '../operations/problem.ts'
import { streamed } from './responses.ts'

/** The last path segment for a web picture, whose URL is in the query. */
const webName = 'web'

/** Serves a file to a Quire page. The URL ends with the content's hash, or with `web?address=URL`. */
export async function serveInlineFile(
  files: FileApi,
  { url, headers }: Request,
): Promise<Response> {
  const { pathname, searchParams } = new URL(url)
  const name = pathname.slice(pathname.lastIndexOf('/') + 1)
  if (name === webName) {
    const address = searchParams.get('address') ?? ''
    if (!files.requested.has(address))
      return problemResponse('no-such-file', 'no window has requested this image')
    const picture = await files.fromWeb(address)
    if (!picture.ok) return problemResponse(picture.error.kind, picture.error.message)
    const { type, bytes } = picture.value
    return new Response(streamed(bytes), { headers: inlineHeaders(type) })
  }
  const opened = await files.content(name)
  if (opened === null) return problemResponse('no-such-file', 'the file is not on this device yet')
  return fileResponse(opened, headers, 'inline')
}

/**
 * Serves a file or one range of it (RFC 9110 §14). The headers keep a browser from running the file as a page. `inline` is for
 * media embedded in a Quire page.
 */
export function fileResponse(
  { info, stream }: OpenedFile,
  requestHeaders: Headers,
  use: 'download' | 'inline',
): Response {
  const { size, type, hash } = info
  const tag = `"${hash}"`
  const headers: Record<string, string> = {
    etag: tag,
    'accept-ranges': 'bytes',
    ...(use === 'download' ? downloadHeaders(type) : inlineHeaders(type)),
  }
  const known = (requestHeaders.get('if-none-match') ?? '').split(',').map((each) => each.trim())
  if (known.includes(tag) || known.includes('*'))
    return new Response(null, { status: 304, headers })
  const ifRange = requestHeaders.get('if-range')
  const isWhole = ifRange !== null && ifRange !== tag
  const range = isWhole ? null : rangeOf(requestHeaders.get('range') ?? '', size)
  if (range === 'none') {
    return new Response(null, {
      status: 416,
      headers: { ...headers, 'content-range': `bytes */${size}` },
    })
  }
  const [from, to] = range ?? [0, size]
  if (range !== null) headers['content-range'] = `bytes ${from}-${to - 1}/${size}`
  return new Response(streamed(stream(from, to)), {
    status: range === null ? 200 : 206,
    headers: { ...headers, 'content-length': String(to - from) },
  })
}

function downloadHeaders(type: string): Record<string, string> {
  return {
    'cache-control': 'private, no-cache',
    'content-type': type,
    'content-disposition': 'attachment',
    'content-security-policy': "sandbox; default-src 'none'",
    'x-content-type-options': 'nosniff',
    'cross-origin-resource-policy': 'same-origin',
  }
}

/** Lets an SVG render its embedded content, but not fetch anything or run scripts. */
function inlineHeaders(type: string): Record<string, string> {
  // Browsers do not display a PDF under the `sandbox` directive; their PDF viewer has its own sandbox.
  const isPdf = type === 'application/pdf'
  // The player that a browser shows in a tab of its own requests the file again, and needs its origin for that.
  const isPlayed = mediaKindOf(type) === 'sound' || mediaKindOf(type) === 'film'
  const sandbox = isPlayed ? "sandbox allow-same-origin; media-src 'self'; " : 'sandbox; '
  return {
    // Nothing of a note stays in the browser's cache.
    'cache-control': 'no-store',
    'content-type': mediaKindOf(type) === null && !isPdf ? unknownType : type,
    'content-security-policy': `${isPdf ? '' : sandbox}default-src 'none'; img-src data:; font-src data:; style-src 'unsafe-inline'`,
    'x-content-type-options': 'nosniff',
  }
}

/** Returns [from, to); null for an absent or invalid header (send the whole file); 'none' if the range is unsatisfiable. */
function rangeOf(header: string, size: number): readonly [number, number] | 'none' | null {
  const [, first = '', last = ''] = /^bytes=(\d{0,15})-(\d{0,15})$/.exec(header.trim()) ?? []
  if (first === '' && last === '') return null
  if (first === '')
    return last === '0' || size === 0 ? 'none' : [Math.max(0, size - Number(last)), size]
  const from = Number(first)
  const to = last === '' ? size : Math.min(size, Number(last) + 1)
  if (last !== '' && Number(last) < from) return null
  return from < size ? [from, to] : 'none'
}
