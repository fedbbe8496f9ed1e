import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import type { Snapshot, SnapshotMetadata } from '../entry.ts'
import {
  type ConfStateParts,
  confStateSize,
  noConfState,
  readConfState,
  writeConfState,
} from './conf-state.ts'
import type { WireError } from './errors.ts'
import { decode, type Reader } from './reader.ts'
import { lengthDelimitedSize, numberSize, Writer } from './writer.ts'

const lastSnapshotField = 2
const lastMetadataField = 3

/** A snapshot being decoded. Protobuf merges repeated occurrences of a nested message; the last value of a field wins. */
export interface SnapshotParts {
  data: Uint8Array | null
  readonly metadata: MetadataParts
}

interface MetadataParts {
  readonly confState: ConfStateParts
  index: number
  term: number
}

export function encodeSnapshotMetadata(metadata: SnapshotMetadata): Uint8Array {
  const writer = new Writer(metadataSize(metadata))
  writeMetadata(writer, metadata)
  return writer.finish()
}

export function decodeSnapshotMetadata(bytes: Uint8Array): Outcome<SnapshotMetadata, WireError> {
  return decode(bytes, readMetadata)
}

export function snapshotSize({ data, metadata }: Snapshot): number {
  const size = lengthDelimitedSize(metadataSize(metadata))
  return data === null ? size : size + lengthDelimitedSize(data.length)
}

export function writeSnapshot(writer: Writer, { data, metadata }: Snapshot): void {
  writer.nested(0x12, metadata, writeMetadata)
  writer.bytes(0x0a, data)
}

function noSnapshot(): SnapshotParts {
  return { data: null, metadata: noMetadata() }
}

export function readSnapshot(reader: Reader, into: SnapshotParts = noSnapshot()): SnapshotParts {
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    switch (tag) {
      case 0x0a:
        into.data = reader.bytes()
        break
      case 0x12:
        reader.nested(() => readMetadata(reader, into.metadata))
        break
      default:
        reader.skip(tag, lastSnapshotField)
    }
  }
  return into
}

function metadataSize({ confState, index, term }: SnapshotMetadata): number {
  return lengthDelimitedSize(confStateSize(confState)) + 2 + numberSize(index) + numberSize(term)
}

function writeMetadata(writer: Writer, { confState, index, term }: SnapshotMetadata): void {
  writer.number(0x18, term)
  writer.number(0x10, index)
  writer.nested(0x0a, confState, writeConfState)
}

function noMetadata(): MetadataParts {
  return { confState: noConfState(), index: 0, term: 0 }
}

function readMetadata(reader: Reader, into: MetadataParts = noMetadata()): MetadataParts {
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    switch (tag) {
      case 0x0a:
        reader.nested(() => readConfState(reader, into.confState))
        break
      case 0x10:
        into.index = reader.number('index')
        break
      case 0x18:
        into.term = reader.number('term')
        break
      default:
        reader.skip(tag, lastMetadataField)
    }
  }
  return into
}
