import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import type { Disk } from '../disk/disk.ts'
import { type JournalError, journalError } from './errors.ts'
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
import { isCutShort, isTorn } from './torn.ts'
import { bufferOf } from './u64.ts'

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

/**
 * Reads and verifies the whole log. Unreadable bytes are tolerated only at the end of the last segment, only if they look like
 * a torn write, and only if neither the mark nor a later record shows that they were durable. `durable` is the mark's sequence
 * number.
 */
export async function readLog(
  disk: Disk,
  files: readonly SegmentFile[],
  durable: number,
): Promise<Outcome<JournalRead, JournalError>> {
  const { log, problem } = await readToProblem(disk, files, durable)
  if (log !== null) return ok(log)
  return fail(problem ?? journalError('damaged', { file: 'wal' }, 'The log has no file.'))
}

/** For salvage: replays the log up to the first error, ignoring the mark. Null if nothing is readable. */
export async function readableLog(
  disk: Disk,
  files: readonly SegmentFile[],
): Promise<Replay | null> {
  return (await readToProblem(disk, files, 0)).replay
}

interface Reading {
  readonly replay: Replay | null
  readonly problem: JournalError | null
  /** Null: there is a problem, or no file. */
  readonly log: JournalRead | null
}

async function readToProblem(
  disk: Disk,
  files: readonly SegmentFile[],
  durable: number,
): Promise<Reading> {
  let before: { header: SegmentHeader; cursor: Cursor } | null = null
  let replay: Replay | null = null
  let reading = readAhead(disk, files[0])
  for (const [n, file] of files.entries()) {
    const bytes = bufferOf(await reading)
    reading = readAhead(disk, files[n + 1]) // while this one is being checked
    const header = checkHeader(file, bytes, before)
    if (!header.ok) return { replay, problem: header.error, log: null }
    replay ??= beginReplay(header.value.firstIndex)
    const isLast = file === files.at(-1)
    const { link } = header.value
    const at = segmentHeaderBytes
    const cursor = { file, bytes, isLast, at, markedEnd: at, link, isSealed: false }
    const problem = readSegment(cursor, replay, durable)
    if (problem !== null) return { replay, problem, log: null }
    before = { header: header.value, cursor }
  }
  if (before === null || replay === null) return { replay, problem: null, log: null }
  const { at: end, markedEnd, link, isSealed, file: last } = before.cursor
  const log = { journal: before.header.journal, replay, last, end, markedEnd, link, isSealed }
  return { replay, problem: null, log }
}

/** A read error surfaces only when the file is awaited, so never if an earlier file is refused. */
function readAhead(disk: Disk, file: SegmentFile | undefined): Promise<Uint8Array> {
  if (file === undefined) return Promise.resolve(new Uint8Array(0))
  const reading = disk.read(file.name, 0, file.size)
  reading.catch(() => undefined)
  return reading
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
  if (!read.ok)
    return fail(journalError('damaged', location, 'Its header does not match its checksum.'))
  const header = read.value
  if (header.number !== file.number || header.firstIndex !== file.firstIndex) {
    return fail(journalError('damaged', location, 'Its name and its header do not agree.'))
  }
  if (before === null) return read
  const { cursor } = before
  const isNext =
    header.number === before.header.number + 1 &&
    header.journal.equals(before.header.journal) &&
    header.link.sequence === cursor.link.sequence &&
    header.link.checksum === cursor.link.checksum
  if (isNext) return read
  return fail(journalError('damaged', location, `It does not continue ${cursor.file.name}.`))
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
      return damaged(cursor, replay, 'a record of the wrong type')
    }
    const wrong = replayRecord(replay, head, payload)
    if (wrong !== null) return damaged(cursor, replay, wrong)
    const end = head.start + head.length
    cursor.isSealed = head.type === recordTypes.sealed
    cursor.link = { sequence: head.sequence + 1, checksum: bytes.readUInt32LE(end) }
    cursor.at = end + recordTrailerBytes
    if (head.sequence <= durable) cursor.markedEnd = cursor.at
    if (cursor.isSealed && cursor.at < bytes.length) {
      return damaged(cursor, replay, 'bytes behind the seal')
    }
  }
  if (cursor.at === segmentHeaderBytes) return damaged(cursor, replay, 'an end without a record')
  if (cursor.isLast || cursor.isSealed) return null
  return damaged(cursor, replay, `an end without a seal (a later segment than ${file.name} exists)`)
}

function isInSequence({ link }: Cursor, head: RecordHead): boolean {
  return head.sequence === link.sequence && head.previous === link.checksum
}

function describeRecord(cursor: Cursor, head: RecordHead | null): string {
  if (head === null) return 'a record whose header does not match its checksum'
  if (!isInSequence(cursor, head)) return 'a record that does not follow the one before it'
  return 'a record whose payload does not match its checksum'
}

/** Classifies an unreadable record at the cursor: null for a torn write, else the refusal. */
function judgeTail(
  cursor: Cursor,
  replay: Replay,
  { head, isFirst, durable }: { head: RecordHead | null; isFirst: boolean; durable: number },
): JournalError | null {
  const { bytes, at, link } = cursor
  const description = describeRecord(cursor, head)
  if (!cursor.isLast) return damaged(cursor, replay, description)
  const inSequence = head !== null && isInSequence(cursor, head) ? head : null
  if (durable >= link.sequence) {
    const isCut = isCutShort(bytes, at, inSequence)
    return isCut
      ? cutOff(cursor, replay)
      : damaged(cursor, replay, `${description}, ${knownToMark}`)
  }
  if (isFirst) return damaged(cursor, replay, description) // a segment appears with it, or not at all
  const witness = findWitness(bytes, at + 1, link.sequence)
  if (witness !== null) {
    return damaged(
      cursor,
      replay,
      `${description}, though the record at ${witness} knows it was durable`,
    )
  }
  if (isTorn(bytes, at, inSequence)) return null
  return damaged(
    cursor,
    replay,
    `${description}, though no piece of it is missing: it has changed since`,
  )
}

const knownToMark = 'though wal/mark knows it was durable'

function cutOff(cursor: Cursor, replay: Replay): JournalError {
  const last = lastIndexOf(replay)
  const location = { file: cursor.file.name, offset: cursor.at, entryIndex: last + 1 }
  return journalError(
    'behind-its-mark',
    location,
    `The file ends within the record after entry ${last}, ${knownToMark}.`,
  )
}

/** Finds the offset of a later intact record whose `durable` field covers `sequence`. */
function findWitness(bytes: Buffer, from: number, sequence: number): number | null {
  const last = bytes.length - recordHeaderBytes - recordTrailerBytes
  for (let at = from; at <= last; at++) {
    // The type's three zeros rule out nearly every place before a checksum is computed.
    const type = bytes[at + 4] ?? 0
    if (type === 0 || type > recordTypes.sealed || bytes[at + 5] !== 0) continue
    const head = readHead(bytes, at)
    if (head === null || head.sequence <= sequence || head.durable < sequence) continue
    if (readPayload(bytes, head) !== null) return at
  }
  return null
}

function damaged(cursor: Cursor, replay: Replay, description: string): JournalError {
  const entryIndex = lastIndexOf(replay) + 1
  const location = { file: cursor.file.name, offset: cursor.at, entryIndex }
  return journalError('damaged', location, `There is ${description}.`)
}
