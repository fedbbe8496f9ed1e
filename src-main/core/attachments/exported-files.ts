import type { FileRecord } from '../../../src-shared/files/file.ts'

/** Pictures and attachments, as an export needs them. */
export interface ExportedFiles {
  readonly records: Iterable<FileRecord>
  /** Whether the bytes are on this device and match their hash. A file that the device skips is fetched first. */
  isHere(file: FileRecord): Promise<boolean>
  stream(file: FileRecord): AsyncIterable<Uint8Array>
}
