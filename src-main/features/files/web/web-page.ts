/** Fetches the HTML of a page that the user wants to clip. */
import type { IncomingMessage } from 'node:http'
import { pipeline, type Readable, type Transform } from 'node:stream'
import { createBrotliDecompress, createUnzip } from 'node:zlib'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { sentences } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { pageBytesMax } from '../../../../src-shared/ipc/clips.ts'
import { failWith, type Result } from '../../../core/requests/errors.ts'
import { pageTooLarge } from '../../../core/requests/page-too-large.ts'
import { interrupted, requestFromWeb, type WebOptions } from './web-request.ts'

export interface WebPage {
  /** After all redirects. */
  readonly url: string
  readonly html: Uint8Array
  /** As the server names it, or "". */
  readonly encoding: string
  readonly isPublic: boolean
}

const failed = message('web-page.failed', 'Couldn’t download the page.')

export async function webPage(address: string, options: Partial<WebOptions>): Result<WebPage> {
  const found = await requestFromWeb(address, 'text/html,application/xhtml+xml,*/*;q=0.1', options)
  if (!found.ok) return failWith('not-now', sentences(failed, found.error))
  const { url, response, isPublic } = found.value
  const type = response.headers['content-type'] || 'text/html'
  try {
    if (!/^\s*(text\/html|application\/xhtml\+xml)/i.test(type))
      return failWith(
        'no-article',
        message('web-page.not-html', 'This address leads to a file ({type}), not to a web page.', {
          type: type.replace(/;.*/, ''),
        }),
      )
    const chunks: Buffer[] = []
    let size = 0
    for await (const chunk of decompress(response)) {
      size += chunk.length
      if (size > pageBytesMax) return failWith('too-large', pageTooLarge)
      chunks.push(chunk)
    }
    const encoding = /charset\s*=\s*["']?([\w-]+)/i.exec(type)?.[1] ?? ''
    return ok({ url: url.href, html: Buffer.concat(chunks), encoding, isPublic })
  } catch {
    return failWith('not-now', sentences(failed, interrupted))
  } finally {
    response.destroy()
  }
}

const unpackers = new Map<string, () => Transform>([
  ['gzip', createUnzip],
  ['deflate', createUnzip],
  ['br', createBrotliDecompress],
])

/** Some servers compress a page although the request does not ask for it. */
function decompress(response: IncomingMessage): Readable {
  const unpacker = unpackers.get(response.headers['content-encoding']?.toLowerCase() ?? '')
  // An error also reaches whoever reads the result.
  return unpacker === undefined ? response : pipeline(response, unpacker(), () => undefined)
}
