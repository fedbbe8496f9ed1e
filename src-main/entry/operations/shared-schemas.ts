/** The parts of requests and public responses that several tables use. */
import { z } from 'zod'
import { fileBytesMax } from '../../../src-shared/files/file.ts'
import type { MessageParams } from '../../../src-shared/i18n/message.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import { authorLengthMax, noteIdSchema } from '../../../src-shared/ipc/schemas.ts'
import { object, type Public } from './operation.ts'

export const oneNote = z.strictObject({ id: noteIdSchema })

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

export const string = z.string()
export const stringOrNull = string.nullable()
export const strings = z.array(string)
export const int = z.int()
export const boolean = z.boolean()
/** The `state` of a change that is saved only on this device so far. */
export const saved = z.literal('saved').optional()

/** The field `xI18n` beside an English text `x`. */
export const translation = object(
  () => ({
    code: string,
    params: z.custom<MessageParams>().meta({ type: 'object' }),
    text: string,
  }),
  'Translation',
).optional()

export const reportLines = z.array(
  object(() => ({ path: string, reason: string, reasonI18n: translation }), 'ReportLine'),
)

export const isPending = (value: object): boolean => 'state' in value && value.state === 'saved'

/** The response to a write of a note. */
export const written = {
  output: z.union([
    object(() => ({ id: string, rev: int, state: saved.unwrap() }), 'SavedWrite'),
    object(() => ({ id: string, rev: int, index: int }), 'CommittedWrite'),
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
  trashed: boolean,
}
export const file = object(() => fileFields, 'File')

export function publicFile(info: FileInfo): Public<typeof file> {
  return { ...info, here: info.isHere, trashed: info.isTrashed }
}
