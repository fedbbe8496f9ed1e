/** Recovers the pending commands from an outbox log at startup, and tells a write that a crash has torn from real damage. */
import { crc32 } from 'node:zlib'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import type { Disk } from '../disk/disk.ts'
import {
  decodeFrameHeader,
  decodeHeader,
  type FrameHeader,
  formatVersion,
  frameHeaderBytes,
  headerBytes,
  type LogState,
} from './frame.ts'
import {
  applyUpdates,
  type CommitPosition,
  emptyPending,
  hasContent,
  type OutboxChange,
} from './update.ts'
import { decodeUpdates } from './update-codec.ts'

export interface LogFile {
  readonly name: string
  readonly size: number
  readonly generation: number
}

export interface OutboxRead {
  readonly pending: readonly PendingNote[]
  /** The raft log is known to be committed up to this entry. */
  readonly committed: CommitPosition
  readonly state: LogState
  /** Offset of the first unreadable byte; the file's size if it is intact. */
  readonly offset: number
  /** The bytes of the last frame that was accepted, the only one whose fsync can have failed. */
  readonly lastFrame: readonly [from: number, to: number]
  /** Notes with a delta that could not be applied, because its base update is lost. */
  readonly behind: readonly NoteId[]
  /** Notes of which the file holds anything, pending or not. */
  readonly logged: readonly NoteId[]
  /** The state of the previous file, from this file's header. */
  readonly before: LogState
}

/** The version of a log that this program cannot read. */
export interface NewerLog {
  readonly version: number
}

/**
 * Reads a whole log. Each write is one frame and starts after the previous one is durable, so a crash can tear only the last
 * frame. Unreadable bytes at the end count as torn; they could also be corruption, so the file is kept. A readable frame after
 * unreadable bytes proves damage. All readable frames are still used.
 */
export async function readLog(disk: Disk, file: LogFile): Promise<OutboxRead | NewerLog> {
  const bytes = new ReadBuffer(disk, file)
  const header = decodeHeader(await bytes.at(0, headerBytes))
  if (header !== null && header.version > formatVersion) return { version: header.version }
  const isWhole = header !== null && header.generation === file.generation
  const replay: OutboxReplay = {
    notes: new Map(),
    committed: emptyLog.committed,
    behind: new Set(),
  }
  let isDamaged = !isWhole
  let firstBadByte = isWhole ? null : 0
  let sequence = 0
  const logged = new Set<NoteId>()
  let lastFrame = emptyLog.lastFrame
  for await (const { at, frame } of framesIn(disk, file, bytes)) {
    if (frame?.sequence !== sequence + 1) firstBadByte ??= at
    if (frame === null) continue
    if (firstBadByte !== null) isDamaged = true
    if (frame.sequence <= sequence) continue // a repeated frame has nothing new
    sequence = frame.sequence
    const updates = decodeUpdates(frame.payload)
    for (const update of updates) collectUpdate(replay, update, sequence)
    for (const { noteId } of updates.filter(hasContent)) logged.add(noteId)
    replay.committed = updates.at(-1)?.committed ?? replay.committed
    lastFrame = [at, at + frameHeaderBytes + frame.length]
  }
  return {
    pending: pendingIn(replay),
    committed: replay.committed,
    state: isDamaged ? 'damaged' : firstBadByte === null ? 'sound' : 'torn',
    offset: firstBadByte ?? file.size,
    lastFrame,
    behind: [...replay.behind].sort(),
    logged: [...logged],
    before: isWhole ? header.before : 'damaged',
  }
}

/** What a directory without a log holds. */
export const emptyLog: OutboxRead = {
  pending: [],
  committed: { index: 0, term: 0 },
  state: 'sound',
  offset: 0,
  lastFrame: [0, 0],
  behind: [],
  logged: [],
  before: 'sound',
}

interface OutboxReplay {
  readonly notes: Map<NoteId, History>
  committed: CommitPosition
  readonly behind: Set<NoteId>
}

/** A note's updates since its last full write. Applied at the end, and only if it is pending: a text may have megabytes. */
interface History {
  readonly updates: OutboxChange[]
  /** Sequence number of the frame with the last update. */
  readonly sequence: number
}

function collectUpdate(
  { notes, behind }: OutboxReplay,
  update: OutboxChange,
  sequence: number,
): void {
  const { noteId, after } = update
  const before = notes.get(noteId)
  if (after !== 0 && after !== before?.sequence) {
    if (hasCommands(update)) return void behind.add(noteId)
    // The base is not needed to see that nothing is pending. The older commands would otherwise be sent a second time.
    notes.delete(noteId)
    behind.delete(noteId)
    return
  }
  const updates = after === 0 || before === undefined ? [] : before.updates
  // A note that becomes pending again moves to the end; a note that stays pending keeps its position.
  if (before !== undefined && !isPending(before)) notes.delete(noteId)
  updates.push(update)
  notes.set(noteId, { updates, sequence })
  behind.delete(noteId)
}

function isPending({ updates }: History): boolean {
  return hasCommands(updates.at(-1) as OutboxChange)
}

function hasCommands({ retained, commands }: OutboxChange): boolean {
  return retained[1] + commands.length > 0
}

function pendingIn({ notes }: OutboxReplay): readonly PendingNote[] {
  return [...notes].flatMap(([noteId, history]) =>
    isPending(history) ? [applyUpdates(emptyPending(noteId), history.updates)] : [],
  )
}

interface Frame extends FrameHeader {
  readonly payload: Uint8Array
}

/** The frames of a log with their offsets. A null frame stands for unreadable bytes, which are skipped. */
export async function* framesIn(
  disk: Disk,
  file: LogFile,
  bytes = new ReadBuffer(disk, file),
): AsyncIterable<{ readonly at: number; readonly frame: Frame | null }> {
  for (let at = headerBytes; at < file.size;) {
    const frame = await readFrame(bytes, file.generation, at)
    yield { at, frame }
    if (frame === null) at = await nextFrameHeader(bytes, file.generation, at + 1)
    else at += frameHeaderBytes + frame.length
  }
}

/** Null: no whole frame begins at this byte. */
async function readFrame(bytes: ReadBuffer, generation: number, at: number): Promise<Frame | null> {
  const header = decodeFrameHeader(generation, await bytes.at(at, frameHeaderBytes))
  if (header === null || at + frameHeaderBytes + header.length > bytes.size) return null
  const payload = await bytes.at(at + frameHeaderBytes, header.length)
  if (payload.length < header.length || crc32(payload) !== header.payloadCrc) return null
  return { ...header, payload }
}

/** Where the next header with a sound checksum is; the end of the file when there is none. */
async function nextFrameHeader(
  bytes: ReadBuffer,
  generation: number,
  from: number,
): Promise<number> {
  for (let at = from; at < bytes.size; at += readAheadBytes) {
    const chunk = await bytes.at(at, readAheadBytes + frameHeaderBytes - 1)
    const view = new DataView(chunk.buffer, chunk.byteOffset, chunk.byteLength)
    for (let offset = 0; offset + frameHeaderBytes <= chunk.length; offset++) {
      // An impossible length rules out most offsets more cheaply than a checksum.
      if (view.getUint32(offset, true) > bytes.size) continue
      const found = decodeFrameHeader(generation, chunk.subarray(offset, offset + frameHeaderBytes))
      if (found !== null) return at + offset
    }
  }
  return bytes.size
}

const readAheadBytes = 1024 * 1024

/** Reads ahead, so that many small frames are one call of the disk. */
class ReadBuffer {
  readonly size: number
  readonly #disk: Disk
  readonly #name: string
  #start = 0
  #held: Uint8Array = new Uint8Array(0)

  constructor(disk: Disk, file: LogFile) {
    this.#disk = disk
    this.#name = file.name
    this.size = file.size
  }

  /** The bytes at an offset, fewer at the end of the file. */
  async at(offset: number, length: number): Promise<Uint8Array> {
    const end = Math.min(offset + length, this.size)
    if (offset < this.#start || end > this.#start + this.#held.length) {
      const to = Math.min(Math.max(end, offset + readAheadBytes), this.size)
      this.#held = await this.#disk.read(this.#name, offset, to)
      this.#start = offset
    }
    return this.#held.subarray(offset - this.#start, end - this.#start)
  }
}
