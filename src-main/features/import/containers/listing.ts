import { type Text, TextError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { Reason } from '../../../core/note-files/reading/report-lines.ts'
import type { InputEntry } from '../importer.ts'
import { type ByteRange, chunksOf } from './scratch.ts'

/** A file or folder as its container lists it. The path is not checked yet; that of a folder ends in `/`. */
export interface ListedEntry extends InputEntry {
  /** Why it cannot be read. */
  readonly error?: Reason | undefined
}

export const notAFile: Reason = message('import.not-a-file', 'It is a link or a special file.')

/** Nothing is imported. */
export class ImportRejectedError extends TextError {
  override readonly name = 'ImportRejectedError'
  readonly kind: 'too-large' | 'to-confirm' | 'malformed'

  constructor(kind: ImportRejectedError['kind'], text: Text) {
    super(text)
    this.kind = kind
  }
}

/** A file whose bytes are stored as they are. */
export function storedEntry(path: string, range: ByteRange, modifiedAt?: string): InputEntry {
  const bytes = () => range.read(0, range.size)
  return { path, size: range.size, modifiedAt, bytes, stream: () => chunksOf(range) }
}

export type ContainerKind = 'zip' | 'gzip' | 'tar'

/** Needs the first 512 bytes. */
export function containerKind(head: Uint8Array): ContainerKind | null {
  const text = Buffer.from(head.subarray(0, 512)).toString('latin1')
  if (text.startsWith('PK\x03\x04') || text.startsWith('PK\x05\x06')) return 'zip'
  if (text.startsWith('\x1f\x8b\x08')) return 'gzip'
  return text.startsWith('ustar', 257) && text.includes('\0') ? 'tar' : null
}
