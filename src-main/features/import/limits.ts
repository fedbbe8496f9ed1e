import { fileBytesMax } from '../../../src-shared/files/file.ts'
import { message } from '../../../src-shared/i18n/message.ts'

/** Limit for one uploaded export. */
export const uploadBytesMax = fileBytesMax
export const uploadTooLarge = message(
  'import.upload-too-large',
  'The file is larger than {max} GiB.',
  { max: uploadBytesMax / 2 ** 30 },
)
/** Files and folders of every kind, in an archive and the archives inside it. */
export const archiveEntriesMax = 100_000
/** Limit for all Markdown files of an archive together, unpacked. For a single file see `mergedBodyBytesMax`. */
export const archiveTextBytesMax = 1024 * 1024 * 1024
/** Limit for all its other files together, and also for all archives inside it. */
export const archiveFilesBytesMax = 2 * fileBytesMax
/** Archives inside each other, the outermost included. */
export const nestingMax = 4
/**
 * An archive that exceeds both this unpacked size and this compression ratio needs the user's confirmation. Ordinary text
 * compresses to about a quarter, rarely to a tenth.
 */
export const unconfirmedBytesMax = 64 * 1024 * 1024
export const unconfirmedGrowthMax = 20
/** Limit for a file that has to be parsed in one piece: JSON, HTML, CSV, a manifest, the text of one Evernote note. */
export const documentBytesMax = 128 * 1024 * 1024
/** Of a Word document, table cells included: about 2,000 pages. More would mostly exceed `readerLimits`, but only after a long wait. */
export const wordParagraphsMax = 50_000

/** What reading an export may cost. The reader is ended beyond it, and the file that it was at is refused. */
export interface ReaderLimits {
  /** For one step, such as parsing a file or converting a note. */
  readonly stepMsMax: number
  /** All that the reader's process takes after its start: heap and buffers. */
  readonly memoryBytesMax: number
  /** Files of one export that may be refused so. Each costs a new start, so the next one ends the reading. */
  readonly refusalsMax: number
}

export const readerLimits: ReaderLimits = {
  stepMsMax: 60_000,
  memoryBytesMax: 1024 * 1024 * 1024,
  refusalsMax: 10,
}

/** A larger file of a vault's settings is not read. */
export const settingsBytesMax = 256 * 1024
