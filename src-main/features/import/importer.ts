import { causeOf, TextError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { ImportedNote } from '../../core/note-files/reading/imported-note.ts'
import {
  type ImportWarning,
  type Reason,
  type RejectedFile,
  rejectedFile,
} from '../../core/note-files/reading/report-lines.ts'
import { DiskFailed } from '../../storage/disk/disk.ts'
import type { Scratch } from './containers/scratch.ts'
import type { SourceDecoder } from './text/source-decoder.ts'

/** A file of an export: a member of an archive, a file of a folder, or the upload itself. */
export interface InputEntry {
  /** Relative, with `/`. */
  readonly path: string
  /** Unpacked, in bytes. */
  readonly size: number
  /** ISO 8601 UTC. */
  readonly modifiedAt?: string | undefined
  /** The CRC-32 that a zip declares. */
  readonly checksum?: number
  /** Both reject with `Unreadable` if the file is damaged. A stream may do so at its very end. */
  bytes(): Promise<Uint8Array>
  stream(): AsyncIterable<Uint8Array>
}

/** One export, or what other importers have left of it. */
export interface ImportInput {
  readonly entries: readonly InputEntry[]
  /** With those that other importers have taken. */
  readonly all: readonly InputEntry[]
  /** The upload is one file, whose name says nothing about its format. */
  readonly isSingleFile: boolean
  /** It has the settings folder of Obsidian. */
  readonly isVault: boolean
  readonly decoder: SourceDecoder
  readonly scratch: Scratch
}

export interface InputFile {
  /** Relative, with `/`, as in the folder or zip it came from. */
  readonly path: string
  readonly bytes: Uint8Array
  /** Modification time, ISO 8601 UTC; absent if unknown. */
  readonly modifiedAt?: string | undefined
  /** Gives the bytes again, so that they need not be kept. */
  readonly reread?: () => Promise<Uint8Array>
}

export interface InputAttachment extends Pick<InputFile, 'path' | 'modifiedAt'> {
  readonly bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>
}

export type ImportItem = Traced & Item

/** The files that an item is made from or reports on. A file that no item names gets a line in the report. */
interface Traced {
  readonly from?: readonly InputEntry[]
}

/** Files of the export's format that hold nothing of their own: settings, indexes, second copies of notes. */
export type KnownParts = Traced & { readonly kind: 'part' }

export function knownParts(from: readonly InputEntry[]): KnownParts {
  return { kind: 'part', from }
}

export function attachmentFrom(entry: InputEntry, path = entry.path): ImportItem {
  const file = { path, bytes: entry.stream(), modifiedAt: entry.modifiedAt }
  return { kind: 'attachment', file, from: [entry] }
}

/** The line for a file of the export that is not imported. */
export function rejectedEntry(entry: InputEntry, reason: Reason, path = entry.path): ImportItem {
  return { ...rejectedFile(path, reason), from: [entry] }
}

type Item =
  /** Markdown that is taken byte for byte, or the manifest of a Quire export. */
  | { readonly kind: 'file'; readonly file: InputFile }
  | { readonly kind: 'note'; readonly note: ImportedNote; readonly source?: string }
  /** Read or skip its bytes before requesting the next item. */
  | { readonly kind: 'attachment'; readonly file: InputAttachment; readonly source?: string }
  | RejectedFile
  | ImportWarning

export interface Importer {
  /** The name in the API. */
  readonly format: string
  /** The name for users. */
  readonly label: string
  /** Its notes have keys. All its exports then share one source, named by the label, whatever their files are called. */
  readonly hasKeys: boolean
  /** The entries that belong to an export in this format, told by their content. */
  detect(input: ImportInput): Promise<readonly InputEntry[]>
  /** `input` holds only the detected entries. */
  read(input: ImportInput): AsyncIterable<ImportItem | KnownParts>
}

/** A file cannot be read. The message is a sentence for the report. */
export class Unreadable extends TextError {
  override readonly name = 'Unreadable'
}

/** Rethrows an error of unpacking as `Unreadable`, unless it is the disk's. */
export function asDamage(cause: unknown): never {
  if (cause instanceof DiskFailed || !(cause instanceof Error)) throw cause
  throw new Unreadable(
    message('import.damaged', 'It is damaged: {cause}.', { cause: causeOf(cause) }),
  )
}
