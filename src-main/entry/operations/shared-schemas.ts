/** The parts of requests and public responses that several tables use. */

import { z } from 'zod'
import { fileBytesMax, filePathLengthMax } from '../../../src-shared/files/file.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import {
  boolean,
  int,
  namedObject,
  type Public,
  string,
} from '../../../src-shared/ipc/public-schema.ts'
import { authorLengthMax, noteIdSchema } from '../../../src-shared/ipc/schemas.ts'

export const oneNote = z.strictObject({ id: noteIdSchema })

/** A `DataNotesOption`. A route takes it as a `flag`. */
export const dataNotesField = { dataNotes: boolean.nullish() }

/** The input of a call that takes nothing else. */
export const dataNotesOption = z.strictObject({ dataNotes: boolean.nullable() }).nullable()

/** A `LinkOrigin`. */
export const originSchema = noteIdSchema.or(
  string.startsWith('file:').max(2 * filePathLengthMax + 6),
)

/** Names an upload or an import that spans several calls. */
export const runSchema = z.string().min(1).max(authorLengthMax)

/** One chunk of an upload that is too large for one call. Chunks are sent in order. */
export const chunk = {
  /** Byte offset of the chunk. */
  from: z.int().min(0).max(fileBytesMax),
  bytes: z.base64(),
  isLast: z.boolean(),
}

/** Bytes travel as base64. */
export function withBytes<T extends { readonly bytes: string }>({
  bytes,
  ...rest
}: T): Omit<T, 'bytes'> & { bytes: Buffer } {
  return { ...rest, bytes: Buffer.from(bytes, 'base64') }
}

/**
 * The chunks of a request's body, each valid until the next is asked for. Then its memory is freed, because V8 would otherwise scan
 * the whole heap for every 30 MB of them.
 */
export async function* bodyChunks(request: {
  iterator(options: { destroyOnReturn: boolean }): AsyncIterable<Uint8Array<ArrayBuffer>>
}): AsyncGenerator<Uint8Array> {
  for await (const chunk of request.iterator({ destroyOnReturn: false })) {
    yield chunk
    if (chunk.length === chunk.buffer.byteLength) chunk.buffer.transfer(0)
  }
}

/** The `state` of a change that is saved only on this device so far. */
export const saved = z.literal('saved').optional()

/** Absent: a rename has left no query to check. */
export const unchangedQueries = z
  .array(z.object({ noteId: string, noteTitle: string, source: string }))
  .readonly()
  .optional()

export const isPending = (value: object): boolean => 'state' in value && value.state === 'saved'

/** The response to a write of a note. */
export const written = {
  output: z.union([
    namedObject('SavedWrite', () => ({ id: string, rev: int, state: saved.unwrap() })),
    namedObject('CommittedWrite', () => ({ id: string, rev: int, index: int })),
  ]),
  isPending,
}

export const fileFields = {
  path: string,
  size: int,
  type: string,
  hash: string,
  holders: int,
  members: int,
  here: boolean,
  /** Present if this device fetches the bytes only on request. */
  skipped: z.literal(true).optional(),
  trashed: boolean,
}
export const file = namedObject('File', () => ({ ...fileFields, state: saved }))

export function publicFile(info: FileInfo): Public<typeof file> {
  const { isHere, isTrashed, isSkipped } = info
  return { ...info, here: isHere, trashed: isTrashed, ...(isSkipped && { skipped: true }) }
}

/** True: the edits that no majority has yet count as versions too. */
export const pendingField = { pending: boolean.nullish() }
