/** Codecs for the messages that the app only sends or stores inside others, so that tests can check each alone. */

import type {
  ConfChangeSingle,
  ConfState,
  Entry,
  Snapshot,
} from '../../src-main/consensus/raft/entry.ts'
import {
  readConfChangeSingle,
  singleSize,
  writeSingle,
} from '../../src-main/consensus/raft/wire/conf-change.ts'
import {
  confStateSize,
  readConfState,
  writeConfState,
} from '../../src-main/consensus/raft/wire/conf-state.ts'
import { readEntry } from '../../src-main/consensus/raft/wire/entry.ts'
import type { WireError } from '../../src-main/consensus/raft/wire/errors.ts'
import { decode } from '../../src-main/consensus/raft/wire/reader.ts'
import {
  readSnapshot,
  snapshotSize,
  writeSnapshot,
} from '../../src-main/consensus/raft/wire/snapshot.ts'
import { Writer } from '../../src-main/consensus/raft/wire/writer.ts'
import type { Outcome } from '../../src-shared/basics/outcome.ts'

export function encodeConfChangeSingle(change: ConfChangeSingle): Uint8Array {
  const writer = new Writer(singleSize(change))
  writeSingle(writer, change)
  return writer.finish()
}

export function decodeConfChangeSingle(bytes: Uint8Array): Outcome<ConfChangeSingle, WireError> {
  return decode(bytes, readConfChangeSingle)
}

export function encodeConfState(state: ConfState): Uint8Array {
  const writer = new Writer(confStateSize(state))
  writeConfState(writer, state)
  return writer.finish()
}

export function decodeConfState(bytes: Uint8Array): Outcome<ConfState, WireError> {
  return decode(bytes, readConfState)
}

export function encodeSnapshot(snapshot: Snapshot): Uint8Array {
  const writer = new Writer(snapshotSize(snapshot))
  writeSnapshot(writer, snapshot)
  return writer.finish()
}

export function decodeSnapshot(bytes: Uint8Array): Outcome<Snapshot, WireError> {
  return decode(bytes, readSnapshot)
}

export function decodeEntry(bytes: Uint8Array): Outcome<Entry, WireError> {
  return decode(bytes, readEntry)
}
