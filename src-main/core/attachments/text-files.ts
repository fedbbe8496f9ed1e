/** Small attachments that the window edits as text, such as bases. */
import { fail, ok } from '../../../src-shared/base/outcome.ts'
import { fromUtf8, toUtf8 } from '../../../src-shared/base/utf8.ts'
import { addressOf } from '../../../src-shared/files/file.ts'
import { isBase, isPdf } from '../../../src-shared/files/media.ts'
import type { FileText } from '../../../src-shared/ipc/files.ts'
import { baseLengthMax } from '../../../src-shared/ipc/views.ts'
import type { LocalMember } from '../cluster/local-member.ts'
import type { Result } from '../requests/errors.ts'
import type { Attachments } from './attachments.ts'
import { noSuchFile } from './errors.ts'

interface Parts {
  readonly attachments: Attachments
  readonly self: Pick<LocalMember, 'writeBlocker'>
}

export interface NewText {
  readonly path: string
  readonly text: string
  /** The content that the writer started from. Any other that the file has by then is kept beside it. */
  readonly baseHash: string
}

/** The most bytes that a UTF-16 unit takes in UTF-8. */
const unitBytesMax = 3

/** The paths of the files that open in a tab and are not deleted: bases and PDFs. */
export function listOpenable({ attachments }: Parts): readonly string[] {
  return [...attachments.records()]
    .filter(({ state }) => state === 'active')
    .filter((record) => isPdf(record) || isBase(record))
    .map(addressOf)
}

export async function readText({ attachments }: Parts, path: string): Promise<FileText> {
  const record = attachments.at(path)
  if (record === null) return { kind: 'missing' }
  const { hash, size, state } = record
  if (state === 'trashed') return { kind: 'trashed' }
  if (size > baseLengthMax * unitBytesMax) return { kind: 'too-large' }
  const bytes = await attachments.read(hash, 0, size)
  if (bytes === null) return { kind: 'not-here' }
  const text = fromUtf8(bytes)
  if (text === null) return { kind: 'not-text' }
  return text.length > baseLengthMax ? { kind: 'too-large' } : { kind: 'text', hash, text }
}

/** Resolves when the text is durable on this device. `isConflict`: the file had changed since `baseHash`. */
export async function replaceText(
  { attachments, self }: Parts,
  { path, text, baseHash }: NewText,
): Result<{ readonly hash: string; readonly isConflict: boolean }> {
  const error = self.writeBlocker()
  if (error !== null) return fail(error)
  const before = attachments.at(path)
  if (before === null) return fail(noSuchFile)
  const replaced = await attachments.replace(path, [toUtf8(text)], { baseHash })
  if (!replaced.ok) return replaced
  const { hash } = replaced.value
  return ok({ hash, isConflict: before.hash !== baseHash && before.hash !== hash })
}
