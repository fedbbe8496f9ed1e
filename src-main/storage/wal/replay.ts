import { type Entry, type HardState, nobody } from '../../consensus/raft/entry.ts'
import { readEntry } from '../../consensus/raft/wire/entry.ts'
import { decodeHardState, encodeHardState } from '../../consensus/raft/wire/hard-state.ts'
import { Reader } from '../../consensus/raft/wire/reader.ts'
import { bufferOf, getU64, putU64 } from '../framing/u64.ts'
import {
  decodeSnapshotSet,
  encodeSnapshotSet,
  type SnapshotPointers,
} from '../snapshot/snapshot-set.ts'
import { type RecordHead, recordTypes } from './record.ts'

/**
 * The state that results from replaying the log's records. Entries and hard states use raft's wire format; the other payloads
 * are defined here.
 */
export interface Replay {
  /** The index before the first of `entries`. */
  base: number
  /** The term at `base`, if a snapshot has it; else 0. */
  baseTerm: number
  /** Entries up to this index are kept without their data, because a snapshot has their effect. */
  readonly coveredUpTo: number
  entries: Entry[]
  hardState: HardState
  snapshotSet: SnapshotPointers
}

export const emptyHardState: HardState = { term: 0, vote: nobody, commit: 0 }

export function beginReplay(firstIndex: number, coveredUpTo: number): Replay {
  return {
    base: firstIndex - 1,
    baseTerm: 0,
    coveredUpTo,
    entries: [],
    hardState: emptyHardState,
    snapshotSet: [],
  }
}

export function lastIndexOf(replay: Replay): number {
  return replay.base + replay.entries.length
}

export function lastTermOf(replay: Replay): number {
  return replay.entries.at(-1)?.term ?? replay.baseTerm
}

/** Applies one verified record, and keeps no view of `payload`. Returns an error description, or null. */
export function replayRecord(replay: Replay, head: RecordHead, payload: Uint8Array): string | null {
  switch (head.type) {
    case recordTypes.entry:
      return replayEntry(replay, payload)
    case recordTypes.hardState: {
      const decoded = decodeHardState(payload)
      if (!decoded.ok) return 'a hard state that cannot be read'
      replay.hardState = decoded.value
      return null
    }
    case recordTypes.state:
      return replayState(replay, bufferOf(payload))
    case recordTypes.snapshot:
      return replaySnapshot(replay, bufferOf(payload))
    case recordTypes.sealed:
      return replaySeal(replay, bufferOf(payload))
  }
}

function replayEntry(replay: Replay, payload: Uint8Array): string | null {
  const reader = new Reader(payload)
  const entry = readEntry(reader)
  if (reader.error !== null) return 'an entry that cannot be read'
  const last = lastIndexOf(replay)
  if (entry.index > last + 1) return `entry ${entry.index} follows entry ${last}`
  // The new leader's entries replace an uncommitted suffix (paper §5.3).
  if (entry.index <= last) {
    replay.entries.length = Math.max(0, entry.index - 1 - replay.base)
    replay.base = Math.min(replay.base, entry.index - 1)
  }
  const { type, term, index } = entry
  // Not `slice`, which on a Buffer is a view.
  const data = index > replay.coveredUpTo && entry.data !== null ? new Uint8Array(entry.data) : null
  replay.entries.push({ type, term, index, data })
  return null
}

/**
 * The first record of every segment repeats the current state, so that older segments can be deleted: u32 length of the hard
 * state, the hard state, the snapshot set.
 */
export function encodeState(hardState: HardState, snapshotSet: SnapshotPointers): Buffer {
  const state = encodeHardState(hardState)
  const length = Buffer.alloc(4)
  length.writeUInt32LE(state.length)
  return Buffer.concat([length, state, encodeSnapshotSet(snapshotSet)])
}

function replayState(replay: Replay, payload: Buffer): string | null {
  const length = payload.length < 4 ? payload.length : payload.readUInt32LE(0)
  const decoded = decodeHardState(payload.subarray(4, 4 + length))
  const snapshotSet = decodeSnapshotSet(payload.subarray(4 + length))
  if (!decoded.ok || snapshotSet === null) return 'a state that cannot be read'
  replay.hardState = decoded.value
  replay.snapshotSet = snapshotSet
  return null
}

/** u8 installed, then the snapshot set. Installed: another member's snapshot took the place of the log. */
export function encodeSnapshotRecord(snapshotSet: SnapshotPointers, isInstalled: boolean): Buffer {
  return Buffer.concat([Buffer.from([isInstalled ? 1 : 0]), encodeSnapshotSet(snapshotSet)])
}

function replaySnapshot(replay: Replay, payload: Buffer): string | null {
  const snapshotSet = decodeSnapshotSet(payload.subarray(1))
  const newest = snapshotSet?.[0]
  if (snapshotSet === null || newest === undefined) return 'a snapshot record that cannot be read'
  replay.snapshotSet = snapshotSet
  // A snapshot that came from elsewhere, or that reaches beyond the log, replaces the log.
  if (payload[0] !== 1 && newest.index <= lastIndexOf(replay)) return null
  replay.entries = []
  replay.base = newest.index
  replay.baseTerm = newest.term
  return null
}

/** The last record of a full segment: u64 last index. */
export function encodeSeal(lastIndex: number): Buffer {
  const payload = Buffer.alloc(8)
  putU64(payload, 0, lastIndex)
  return payload
}

function replaySeal(replay: Replay, payload: Buffer): string | null {
  const isRight = payload.length === 8 && getU64(payload, 0) === lastIndexOf(replay)
  return isRight ? null : 'a seal that does not agree with its segment'
}
