import { inlineHeaders, rangeOf } from '../../../src-shared/files/serving.ts'
import type { FileApi, OpenedFile } from '../../features/files/file-api.ts'
import { problemResponse } from '../operations/problem.ts'
import { toBodyStream } from './responses.ts'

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
    return new Response(toBodyStream(bytes), { headers: inlineHeaders(type) })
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
  return new Response(toBodyStream(stream(from, to)), {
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
