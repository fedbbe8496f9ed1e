import { randomBytes } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { extname, join, normalize, sep } from 'node:path'
import { percentDecodedOrNull } from '../../../src-shared/basics/utf8.ts'
import { problemResponse } from '../operations/problem.ts'

/** Replaced in the page by the nonce of the content security policy. */
const noncePlaceholder = '__CSP_NONCE__'

const htmlType = 'text/html; charset=utf-8'
const types: Readonly<Record<string, string>> = {
  '.html': htmlType,
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.woff2': 'font/woff2',
  '.json': 'application/json',
  '.webmanifest': 'application/manifest+json',
  '.bcmap': 'application/octet-stream',
  '.pfb': 'application/octet-stream',
}

export const sameOrigin = {
  'cross-origin-resource-policy': 'same-origin',
  'x-content-type-options': 'nosniff',
}
const pageHeaders = { ...sameOrigin, 'cache-control': 'no-store', 'referrer-policy': 'no-referrer' }
const assetHeaders = { ...sameOrigin, 'cache-control': 'public, max-age=31536000, immutable' }

interface Page {
  readonly body: string
  readonly headers: Readonly<Record<string, string>>
}

/**
 * The window's page, with a fresh nonce. Its policy allows no foreign resources, and nothing inline except the editor's style
 * sheet, which carries the nonce. `connect` is the source list for API calls; `files` is that for the media of notes.
 */
export function pageOf(
  html: string,
  connect: string,
  files: string,
  more: readonly string[] = [],
): Page {
  const nonce = randomBytes(16).toString('base64')
  const policy = [
    "default-src 'none'",
    "script-src 'self'",
    `style-src 'self' 'nonce-${nonce}'`,
    `img-src 'self' data: ${files}`,
    `media-src ${files}`,
    "font-src 'self' data:",
    `connect-src ${connect}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    ...more,
  ].join('; ')
  return {
    body: html.replaceAll(noncePlaceholder, nonce),
    headers: { 'content-type': htmlType, 'content-security-policy': policy },
  }
}

/** Undefined: the window has no such files. */
export function assetType(name: string): string | undefined {
  return types[extname(name)]
}

/**
 * A worker does not inherit the page's policy. The one that parses PDFs gets its own, which lets it load only the window's files:
 * character maps, fonts and a decoder.
 */
export function workerHeaders(name: string): Record<string, string> {
  return name.toLowerCase().endsWith('pdf-worker.js')
    ? { 'content-security-policy': "default-src 'none'; script-src 'self'; connect-src 'self'" }
    : {}
}

/** Serves a file of the built window. */
export async function serveAsset(root: string, path: string): Promise<Response> {
  const name = path === '/' ? 'index.html' : percentDecodedOrNull(path)
  const file = name === null || name.includes('\0') ? null : normalize(join(root, name))
  if (file === null || !file.startsWith(root + sep)) return notFound()
  const type = assetType(file)
  const isPage = extname(file) === '.html'
  const bytes = type === undefined ? null : await readOnce(file, !isPage)
  if (type === undefined || bytes === null) return notFound()
  if (isPage) {
    const { body, headers } = pageOf(bytes.toString('utf8'), "'self'", "'self'")
    return new Response(body, { headers: { ...headers, ...pageHeaders } })
  }
  return new Response(bytes, {
    headers: { 'content-type': type, ...assetHeaders, ...workerHeaders(file) },
  })
}

function notFound(): Response {
  return problemResponse('no-such-call', 'there is nothing at this address')
}

/** Assets by name in lower case, because some file systems take any case. */
const assets = new Map<string, ReturnType<typeof readOrNull>>()

/**
 * All responses share one copy: no token is needed to ask for a file many times and never read it. An asset's name holds its hash,
 * so its copy is kept; the page changes with a build.
 */
export async function readOnce(file: string, isCached: boolean): ReturnType<typeof readOrNull> {
  const key = isCached ? file.toLowerCase() : file
  const reading = assets.get(key) ?? readOrNull(file)
  assets.set(key, reading)
  if ((await reading.catch(() => null)) === null || !isCached) assets.delete(key)
  return reading
}

async function readOrNull(file: string): Promise<Buffer<ArrayBuffer> | null> {
  try {
    return await readFile(file)
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code ?? ''
    if (['ENOENT', 'EISDIR', 'ENOTDIR', 'ENAMETOOLONG'].includes(code)) return null
    throw error
  }
}
