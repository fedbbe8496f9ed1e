/**
 * The applied state as frames. A note that the newest snapshot holds is a row without its text. A newer note, and all that is not
 * a note, is a record as in a snapshot. Later frames override earlier ones.
 */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { asEvicted, asLoaded, isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import type { FieldMap } from '../../../src-shared/notes/replicated/field-map.ts'
import type { SnapshotMetadata } from '../../consensus/raft/entry.ts'
import {
  decodeSnapshotMetadata,
  encodeSnapshotMetadata,
} from '../../consensus/raft/wire/snapshot.ts'
import { touchedAt } from '../../logic/replicated/purging.ts'
import {
  encodeFiles,
  encodeHead,
  encodeNote,
  encodeSeries,
  finishReading,
  type KeyedRecord,
  noteKey,
  readRecord,
  snapshotReader,
} from '../../logic/replicated/snapshot-codec.ts'
import type { FrozenNotesState } from '../../logic/replicated/state.ts'
import { type Offload, offloadFor } from '../../logic/scheduling/offload.ts'
import { type AppliedState, appliedState } from './applied-state.ts'
import { type Frame, frameKinds } from './state-frames.ts'
import { noteOfRow, type Row, rowOf } from './state-rows.ts'

/** The last log index of a stored state, and the index up to which its notes are stored without their texts. */
export interface Reach {
  readonly index: number
  readonly snapshotIndex: number
}

export interface Change {
  readonly state: FrozenNotesState
  readonly position: SnapshotMetadata
  readonly seriesSeen: readonly DeviceId[]
  readonly snapshotIndex: number
  /** What the file holds already; null: nothing. */
  readonly since: Reach | null
}

const rowsPerFrame = 256

/** Yields null after each note that ends no frame, so that the caller can pause. The last frame is the commit. */
export function* framesOf(
  { state, position, seriesSeen, snapshotIndex, since }: Change,
  offload: Offload,
): Generator<Frame | Promise<Frame> | null> {
  let rows: Row[] = []
  for (const note of state.notes) {
    const at = touchedAt(note)
    const isInSnapshot = at <= snapshotIndex
    if (since !== null && at <= (isInSnapshot ? since.snapshotIndex : since.index)) continue
    if (!isInSnapshot) {
      yield offloadFor(offload, note.body.length).run(encodeNote, asLoaded(note)).then(recordFrame)
      continue
    }
    rows.push(rowOf(isLoaded(note) ? asEvicted(note) : note))
    yield rows.length < rowsPerFrame ? null : rowsFrame(rows)
    if (rows.length === rowsPerFrame) rows = []
  }
  if (rows.length > 0) yield rowsFrame(rows)
  for (const record of encodeHead(state)) {
    // After a purge the file is written anew.
    if (since === null || record.key !== 'purged') yield recordFrame(record)
  }
  for (const series of state.series) yield recordFrame(encodeSeries(series))
  for (const record of encodeFiles(state.files, since?.index)) yield recordFrame(record)
  const line = JSON.stringify({ snapshotIndex, seriesSeen })
  yield { kind: frameKinds.commit, body: joinLine(line, encodeSnapshotMetadata(position)) }
}

function rowsFrame(rows: readonly Row[]): Frame {
  return { kind: frameKinds.rows, body: Buffer.from(JSON.stringify(rows)) }
}

function recordFrame({ key, bytes }: KeyedRecord): Frame {
  return { kind: frameKinds.record, body: joinLine(key, bytes) }
}

function joinLine(line: string, rest: Uint8Array): Buffer {
  return Buffer.concat([Buffer.from(`${line}\n`), rest])
}

function splitLine(body: Buffer): readonly [string, Buffer] {
  const end = body.indexOf('\n')
  return [body.toString('utf8', 0, end), body.subarray(end + 1)]
}

/** Builds the state from the frames after the header, as of the last commit among them. */
export class StateReader {
  readonly #reading = snapshotReader(true)
  /** Decoded at the end, because many are overridden. */
  readonly #records = new Map<string, Buffer>()
  readonly #fields = new Map<string, FieldMap>()
  /** The frames since the last commit. Those of the first write do not wait: without it there is no state at all. */
  #uncommitted: Frame[] = []
  #commit: Buffer | null = null

  add({ kind, body }: Frame): void {
    if (kind === frameKinds.commit) {
      // Each write has all series that are left.
      for (const key of this.#commit === null ? [] : this.#records.keys()) {
        if (key.startsWith('series/')) this.#records.delete(key)
      }
      for (const frame of this.#uncommitted.splice(0)) this.#take(frame)
      this.#commit = Buffer.from(body)
    } else if (this.#commit !== null) this.#uncommitted.push({ kind, body: Buffer.from(body) })
    else this.#take({ kind, body: kind === frameKinds.rows ? body : Buffer.from(body) })
  }

  /** Null: the frames are not a whole state. */
  finish(): { readonly state: AppliedState; readonly snapshotIndex: number } | null {
    if (this.#commit === null) return null
    const [line, metadata] = splitLine(this.#commit)
    const reading = this.#reading
    const position = decodeSnapshotMetadata(metadata)
    if (!position.ok) return null
    const rows = reading.state.notes.size
    for (const { buffer, byteOffset, length } of this.#records.values()) {
      if (!readRecord(reading, new Uint8Array(buffer, byteOffset, length)).ok) return null
    }
    const finished = finishReading(reading, rows)
    if (!finished.ok) return null
    const { snapshotIndex, seriesSeen } = JSON.parse(line) as Change
    return { state: appliedState(finished.value, position.value, seriesSeen), snapshotIndex }
  }

  #take({ kind, body }: Frame): void {
    const { notes } = this.#reading.state
    if (kind === frameKinds.rows) {
      for (const row of JSON.parse(body.toString()) as Row[]) {
        notes.set(row[0], noteOfRow(row, this.#fields))
        if (this.#commit !== null) this.#records.delete(noteKey(row[0]))
      }
      return
    }
    const [key, record] = splitLine(body)
    if (key.startsWith(notePrefix)) notes.delete(key.slice(notePrefix.length))
    this.#records.set(key, record)
  }
}

const notePrefix = noteKey('')
