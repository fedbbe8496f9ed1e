/**
 * The applied state as frames. A note that the newest snapshot holds is a row without its text. A newer note, and all that is not
 * a note, is a record as in a snapshot. Later frames override earlier ones.
 */
import { readJson } from '../../../src-shared/base/json.ts'
import { type Offload, offloadFor } from '../../../src-shared/base/offload.ts'
import { asEvicted, asLoaded, isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import { touchedAt } from '../../../src-shared/notes/replicated/purging.ts'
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
} from '../../../src-shared/notes/replicated/snapshot-codec.ts'
import type { FrozenNotesState } from '../../../src-shared/notes/replicated/state.ts'
import type { SnapshotMetadata } from '../../consensus/raft/entry.ts'
import {
  decodeSnapshotMetadata,
  encodeSnapshotMetadata,
} from '../../consensus/raft/wire/snapshot.ts'
import { type AppliedState, appliedState } from './applied-state.ts'
import { type Frame, frameKinds } from './state-frames.ts'
import { noteOfRow, type Row, rowOf } from './state-rows.ts'

/** How far a stored state reaches, and up to which log index its notes are without their texts. */
export interface Reach {
  readonly index: number
  readonly snapshotIndex: number
}

export interface Change {
  readonly state: FrozenNotesState
  readonly position: SnapshotMetadata
  readonly snapshotIndex: number
  /** What the file holds already; null: nothing. */
  readonly since: Reach | null
}

const rowsPerFrame = 256

/** Yields null after each note that ends no frame, so that the caller can pause. The last frame is the commit. */
export function* framesOf(
  { state, position, snapshotIndex, since }: Change,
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
  const body = Buffer.concat([Buffer.alloc(8), encodeSnapshotMetadata(position)])
  body.writeDoubleLE(snapshotIndex)
  yield { kind: frameKinds.commit, body }
}

function rowsFrame(rows: readonly Row[]): Frame {
  return { kind: frameKinds.rows, body: Buffer.from(JSON.stringify(rows)) }
}

function recordFrame({ key, bytes }: KeyedRecord): Frame {
  return { kind: frameKinds.record, body: Buffer.concat([Buffer.from(`${key}\n`), bytes]) }
}

/** `frames` end with a commit. Null: they are not a whole state. */
export function stateIn(
  frames: readonly Frame[],
): { readonly state: AppliedState; readonly snapshotIndex: number } | null {
  const commit = frames.at(-1)?.body
  const position = commit && decodeSnapshotMetadata(commit.subarray(8))
  if (commit === undefined || !position?.ok) return null
  const reading = snapshotReader(true)
  const { notes } = reading.state
  let [commits, rows] = [0, 0]
  // Newest first, so that an overridden text is not decoded.
  for (const { kind, body } of frames.toReversed()) {
    if (kind === frameKinds.commit) commits++
    if (kind === frameKinds.rows) {
      const count = notes.size
      for (const row of readJson(body) as Row[]) {
        if (!notes.has(row[0])) notes.set(row[0], noteOfRow(row))
      }
      rows += notes.size - count
    }
    if (kind !== frameKinds.record) continue
    const end = body.indexOf('\n')
    const key = body.toString('utf8', 0, end)
    // Each write has all series that are left.
    const isOverridden = key.startsWith('series/') ? commits > 1 : reading.seen.has(key)
    if (isOverridden || (key.startsWith(notePrefix) && notes.has(key.slice(notePrefix.length)))) {
      continue
    }
    const bytes = new Uint8Array(body.buffer, body.byteOffset + end + 1, body.length - end - 1)
    if (!readRecord(reading, bytes).ok) return null
  }
  const finished = finishReading(reading, rows)
  if (!finished.ok) return null
  const state = appliedState(finished.value, position.value)
  return { state, snapshotIndex: commit.readDoubleLE() }
}

const notePrefix = noteKey('')
