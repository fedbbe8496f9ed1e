/** Fetches pictures that a note links to by URL. A request tells the server that the note is being read, so the user must opt in. */

import type { IncomingMessage } from 'node:http'
import { type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import { percentDecodedOrNull } from '../../../../src-shared/basics/utf8.ts'
import { kindBytes, mediaKindOf, typeOf } from '../../../../src-shared/files/media.ts'
import { sentences } from '../../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import { type ApiError, failWith, type Result } from '../../../core/requests/errors.ts'
import { interrupted, requestFromWeb, type WebOptions } from './web-request.ts'

const webPictureBytesMax = 100 * 1024 * 1024

export interface WebImage {
  readonly type: string
  /** The file name from the URL. */
  readonly name: string
  /** Throws if the connection breaks, the time is up or the size exceeds `webPictureBytesMax`. */
  readonly bytes: AsyncIterable<Uint8Array>
}

export async function webPicture(
  address: string,
  options: Partial<WebOptions> = {},
): Result<WebImage> {
  const found = await requestFromWeb(address, 'image/*', options)
  return found.ok ? imageIn(found.value.url, found.value.response) : fetchFailure(found.error)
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
    return fetchFailure(interrupted)
  }
  const type = typeOf(head.subarray(0, kindBytes))
  if (mediaKindOf(type) !== 'picture') {
    response.destroy()
    return fetchFailure(message('web-image.not-image', 'This link isn’t an image.'))
  }
  const written = fileNameOf(url.pathname)
  const name = (percentDecodedOrNull(written) ?? written) || url.hostname
  const bytes = limitSize(head, { [Symbol.asyncIterator]: () => chunks }, response)
  return ok({ type, name, bytes })
}

async function* limitSize(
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
