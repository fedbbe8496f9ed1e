import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Disk } from '../disk/disk.ts'
import { failDamaged, type JournalError, journalError } from '../framing/errors.ts'
import { tornSectorBytes } from '../framing/limits.ts'
import { bufferOf } from '../framing/u64.ts'
import {
  type RecordHead,
  type RecordLink,
  readHead,
  readPayload,
  recordHeaderBytes,
  recordTrailerBytes,
  recordTypes,
} from './record.ts'
import { beginReplay, lastIndexOf, type Replay, replayRecord } from './replay.ts'
import { readSegmentHeader, type SegmentHeader, segmentHeaderBytes } from './segment.ts'

export interface SegmentFile {
  /** With its directory. */
  readonly name: string
  readonly number: number
  readonly firstIndex: number
  readonly size: number
}

export interface JournalRead {
  readonly journal: Buffer
  readonly replay: Replay
  /** The last segment, how far it is whole, and where the next record belongs. */
  readonly last: SegmentFile
  readonly end: number
  /** Up to this offset in the last segment the mark says that the records are durable. */
  readonly markedEnd: number
  readonly link: RecordLink
  readonly isSealed: boolean
}

interface Cursor {
  readonly file: SegmentFile
  readonly bytes: Buffer
  readonly isLast: boolean
  at: number
  markedEnd: number
  link: RecordLink
  isSealed: boolean
}

interface Reading {
  /** The records before the first error, for salvage. Null if nothing is readable. */
  readonly replay: Replay | null
  readonly log: Outcome<JournalRead, JournalError>
}

/**
 * Reads and verifies the whole log. Unreadable bytes are tolerated only at the end of the last segment, only if they look like
 * a torn write, and only if neither the mark nor a later record shows that they were durable. `durable` is the mark's sequence
 * number. For `coveredUpTo`, see `Replay`.
 */
export async function readLog(
  disk: Disk,
  files: readonly SegmentFile[],
  durable: number,
  coveredUpTo = 0,
): Promise<Reading> {
  let before: { header: SegmentHeader; cursor: Cursor } | null = null
  let replay: Replay | null = null
  // One buffer for all segments: after an import, the log is as large as all notes.
  const buffer = new Uint8Array(files.reduce((most, { size }) => Math.max(most, size), 0))
  for (const file of files) {
    const bytes = bufferOf(await disk.read(file.name, 0, file.size, buffer))
    const header = checkHeader(file, bytes, before)
    if (!header.ok) return { replay, log: header }
    replay ??= beginReplay(header.value.firstIndex, coveredUpTo)
    const isLast = file === files.at(-1)
    const { link } = header.value
    const at = segmentHeaderBytes
    const cursor = { file, bytes, isLast, at, markedEnd: at, link, isSealed: false }
    const problem = readSegment(cursor, replay, durable)
    if (problem !== null) return { replay, log: fail(problem) }
    before = { header: header.value, cursor }
  }
  if (before === null || replay === null) {
    return { replay, log: failDamaged({ file: 'wal' }, 'The log has no file.') }
  }
  const { at: end, markedEnd, link, isSealed, file: last } = before.cursor
  const log = { journal: before.header.journal, replay, last, end, markedEnd, link, isSealed }
  return { replay, log: ok(log) }
}

function checkHeader(
  file: SegmentFile,
  bytes: Buffer,
  before: { header: SegmentHeader; cursor: Cursor } | null,
): Outcome<SegmentHeader, JournalError> {
  const read = readSegmentHeader(bytes)
  const location = { file: file.name, offset: 0, entryIndex: file.firstIndex }
  if (!read.ok && read.error.kind === 'newer-format') {
    const message = `It has format ${read.error.version}, which this version does not know.`
    return fail(journalError('newer-format', location, message))
  }
  if (!read.ok) return failDamaged(location, 'Its header does not match its checksum.')
  const header = read.value
  if (header.number !== file.number || header.firstIndex !== file.firstIndex) {
    return failDamaged(location, 'Its name and its header do not agree.')
  }
  if (before === null) return read
  const { cursor } = before
  const isNext =
    header.number === before.header.number + 1 &&
    header.journal.equals(before.header.journal) &&
    header.link.sequence === cursor.link.sequence &&
    header.link.checksum === cursor.link.checksum
  if (isNext) return read
  return failDamaged(location, `It does not continue ${cursor.file.name}.`)
}

function readSegment(cursor: Cursor, replay: Replay, durable: number): JournalError | null {
  const { bytes, file } = cursor
  for (let isFirst = true; cursor.at < bytes.length; isFirst = false) {
    const head = readHead(bytes, cursor.at)
    const payload = head !== null && isInSequence(cursor, head) ? readPayload(bytes, head) : null
    if (head === null || payload === null) {
      return judgeTail(cursor, replay, { head, isFirst, durable })
    }
    if (isFirst !== (head.type === recordTypes.state)) {
      return damageAt(cursor, replay, 'a record of the wrong type')
    }
    const wrong = replayRecord(replay, head, payload)
    if (wrong !== null) return damageAt(cursor, replay, wrong)
    const end = head.start + head.length
    cursor.isSealed = head.type === recordTypes.sealed
    cursor.link = { sequence: head.sequence + 1, checksum: bytes.readUInt32LE(end) }
    cursor.at = end + recordTrailerBytes
    if (head.sequence <= durable) cursor.markedEnd = cursor.at
    if (cursor.isSealed && cursor.at < bytes.length) {
      return damageAt(cursor, replay, 'bytes after the seal')
    }
  }
  if (cursor.at === segmentHeaderBytes) return damageAt(cursor, replay, 'an end without a record')
  if (cursor.isLast || cursor.isSealed) return null
  return damageAt(
    cursor,
    replay,
    `an end without a seal (a later segment than ${file.name} exists)`,
  )
}

function isInSequence({ link }: Cursor, head: RecordHead): boolean {
  return head.sequence === link.sequence && head.previous === link.checksum
}

function describeRecord(cursor: Cursor, head: RecordHead | null): string {
  if (head === null) return 'a record whose header does not match its checksum'
  if (!isInSequence(cursor, head)) return 'a record that does not follow the one before it'
  return 'a record whose payload does not match its checksum'
}

/** Classifies an unreadable record at the cursor: null for a torn write, else the error. */
function judgeTail(
  cursor: Cursor,
  replay: Replay,
  { head, isFirst, durable }: { head: RecordHead | null; isFirst: boolean; durable: number },
): JournalError | null {
  const { bytes, at, link } = cursor
  const description = describeRecord(cursor, head)
  if (!cursor.isLast) return damageAt(cursor, replay, description)
  const inSequence = head !== null && isInSequence(cursor, head) ? head : null
  if (durable >= link.sequence) {
    if (isCutShort(bytes, at, inSequence)) return cutOff(cursor, replay)
    return damageAt(cursor, replay, `${description}, ${knownToMark}`)
  }
  if (isFirst) return damageAt(cursor, replay, description) // a segment appears with it, or not at all
  const witness = findWitness(bytes, at + 1, link.sequence)
  if (witness !== null) {
    const proof = `though the record at ${witness} shows that it was synced`
    return damageAt(cursor, replay, `${description}, ${proof}`)
  }
  if (isTorn(bytes, at, inSequence)) return null
  const proof = 'though no piece of it is missing: it has changed since'
  return damageAt(cursor, replay, `${description}, ${proof}`)
}

const knownToMark = 'though wal/mark shows that it was synced'

function cutOff(cursor: Cursor, replay: Replay): JournalError {
  const last = lastIndexOf(replay)
  const location = { file: cursor.file.name, offset: cursor.at, entryIndex: last + 1 }
  const message = `The file ends within the record after entry ${last}, ${knownToMark}.`
  return journalError('behind-its-mark', location, message)
}

/** Finds the offset of a later intact record whose `durable` field covers `sequence`. */
function findWitness(bytes: Buffer, from: number, sequence: number): number | null {
  const last = bytes.length - recordHeaderBytes - recordTrailerBytes
  for (let at = from; at <= last; at++) {
    // The type's three zeros rule out nearly every offset before a checksum is computed.
    const type = bytes[at + 4] ?? 0
    if (type === 0 || type > recordTypes.sealed || bytes[at + 5] !== 0) continue
    const head = readHead(bytes, at)
    if (head === null || head.sequence <= sequence || head.durable < sequence) continue
    if (readPayload(bytes, head) !== null) return at
  }
  return null
}

function damageAt(cursor: Cursor, replay: Replay, description: string): JournalError {
  const entryIndex = lastIndexOf(replay) + 1
  const location = { file: cursor.file.name, offset: cursor.at, entryIndex }
  return journalError('damaged', location, `There is ${description}.`)
}

/**
 * Whether the unreadable record at `at` may be a torn write: the file ends too early, or a lost sector reads as zeros. A lost
 * sector cannot hold old data, because the log is append-only and failed writes are truncated durably. If no sector is missing,
 * the record was written completely and corrupted later. (Compare etcd's `isTornEntry`.)
 *
 * `head` is the record's header, if that is intact and in sequence.
 */
function isTorn(bytes: Buffer, at: number, head: RecordHead | null): boolean {
  return isCutShort(bytes, at, head) || lacksSector(bytes, at, endOf(at, head))
}

/** The file ends before the record does. */
function isCutShort(bytes: Buffer, at: number, head: RecordHead | null): boolean {
  return endOf(at, head) > bytes.length
}

/** The end of the record, or of its header if the length is unknown. */
function endOf(at: number, head: RecordHead | null): number {
  return head === null ? at + recordHeaderBytes : head.start + head.length + recordTrailerBytes
}

/** Whether a sector that overlaps [at, end) is all zeros. Sectors are written atomically, so each is checked to its own end. */
function lacksSector(bytes: Buffer, at: number, end: number): boolean {
  for (let from = at; from < end;) {
    const to = (Math.floor(from / tornSectorBytes) + 1) * tornSectorBytes
    if (bytes.subarray(from, to).every((byte) => byte === 0)) return true
    from = to
  }
  return false
}
