import { tornSectorBytes } from '../framing/limits.ts'
import { type RecordHead, recordHeaderBytes, recordTrailerBytes } from './record.ts'

/**
 * Whether the unreadable record at `at` may be a torn write: the file ends too early, or a lost sector reads as zeros. A lost
 * sector cannot hold old data, because the log is append-only and failed writes are truncated durably. If no sector is missing,
 * the record was written completely and corrupted later. (Compare etcd's `isTornEntry`.)
 *
 * `head` is the record's header, if that is intact and in sequence.
 */
export function isTorn(bytes: Buffer, at: number, head: RecordHead | null): boolean {
  return isCutShort(bytes, at, head) || lacksSector(bytes, at, endOf(at, head))
}

/** The file ends before the record does. */
export function isCutShort(bytes: Buffer, at: number, head: RecordHead | null): boolean {
  return endOf(at, head) > bytes.length
}

/** The end of the record, or of its header if the length is unknown. */
function endOf(at: number, head: RecordHead | null): number {
  return head === null ? at + recordHeaderBytes : head.start + head.length + recordTrailerBytes
}

/** Whether a sector that overlaps [at, end) is all zeros. Sectors are written atomically, so each is checked to its own end. */
function lacksSector(bytes: Buffer, at: number, end: number): boolean {
  for (let from = at; from < end; ) {
    const to = (Math.floor(from / tornSectorBytes) + 1) * tornSectorBytes
    if (bytes.subarray(from, to).every((byte) => byte === 0)) return true
    from = to
  }
  return false
}
