import {
  decodeConfChange,
  decodeConfChangeV2,
  encodeConfChange,
  encodeConfChangeV2,
} from '../../src-main/consensus/raft/wire/conf-change.ts'
import { encodeEntry } from '../../src-main/consensus/raft/wire/entry.ts'
import { describeWireError, type WireError } from '../../src-main/consensus/raft/wire/errors.ts'
import { decodeHardState, encodeHardState } from '../../src-main/consensus/raft/wire/hard-state.ts'
import { decodeMessage, encodeMessage } from '../../src-main/consensus/raft/wire/message.ts'
import {
  decodeSnapshotMetadata,
  encodeSnapshotMetadata,
} from '../../src-main/consensus/raft/wire/snapshot.ts'
import { fail, type Outcome, ok } from '../../src-shared/basics/outcome.ts'
import * as json from './wire-json.ts'
import {
  decodeConfChangeSingle,
  decodeConfState,
  decodeEntry,
  decodeSnapshot,
  encodeConfChangeSingle,
  encodeConfState,
  encodeSnapshot,
} from './wire-parts.ts'

/** One wire type, selected by name. It decodes bytes, and returns their value and our encoding of it. */
interface Codec {
  readonly run: (bytes: Uint8Array) => Outcome<Reading, WireError>
}

interface Reading {
  readonly shown: json.VectorJson
  readonly encoded: string
  /** The same without the empty snapshot that old members put into every message. */
  readonly withoutEmptySnapshot: string
}

type Verdict =
  { readonly error: string } | { readonly decoded: json.VectorJson; readonly reencoded: string }

interface EncodeRow {
  readonly name: string
  readonly type: string
  readonly hex: string
  readonly hexPresence: string
  readonly hexV35?: string | null
  readonly decoded: json.VectorJson
}

interface DecodeRow {
  readonly name: string
  readonly type: string
  readonly hex: string
  readonly gogo: Verdict
  readonly google: Verdict
}

export type VectorRow = EncodeRow | DecodeRow

/** Null when the row passes, else what differs. */
export function judge(row: VectorRow): string | null {
  const codec = codecs.get(row.type)
  if (codec === undefined) return `there is no type ${row.type}`
  return 'gogo' in row ? judgeDecoding(row, codec) : judgeEncoding(row, codec)
}

/**
 * Every style must mean the same and be written in ours; too large a number must be refused,
 * whatever the style.
 */
function judgeEncoding(row: EncodeRow, codec: Codec): string | null {
  for (const style of ['hex', 'hexPresence', 'hexV35'] as const) {
    const hex = row[style]
    if (hex === null || hex === undefined) continue
    const problem = judgeStyle(row, codec, style, hex)
    if (problem !== null) return `${style} ${hex}\n${problem}`
  }
  return null
}

function judgeStyle(row: EncodeRow, codec: Codec, style: string, hex: string): string | null {
  const reading = codec.run(fromHex(hex))
  if (json.hasTooLarge(row.decoded)) return judgeWireError(reading)
  if (!reading.ok) return differs(row.hex, describeWireError(reading.error))
  const { encoded, withoutEmptySnapshot } = reading.value
  // The 3.5 style writes an empty snapshot into every message, so there it may mean none.
  const isOurs = encoded === row.hex || (style === 'hexV35' && withoutEmptySnapshot === row.hex)
  if (!isOurs) return differs(row.hex, encoded)
  if (style === 'hexV35') return null
  return judgeMeaning(row.decoded, reading.value.shown)
}

/** The two reference decoders differ in a few rows; ours may side with either. */
function judgeDecoding(row: DecodeRow, codec: Codec): string | null {
  const reading = codec.run(fromHex(row.hex))
  const verdicts = [row.gogo, row.google]
  if (!verdicts.some((verdict) => isVerdict(row.type, verdict, reading))) {
    const actual = reading.ok ? JSON.stringify(reading.value.shown) : JSON.stringify(reading.error)
    return differs(JSON.stringify(verdicts), actual)
  }
  if (!reading.ok || 'error' in row.gogo) return null
  const { encoded } = reading.value
  return encoded === row.gogo.reencoded ? null : differs(row.gogo.reencoded, encoded)
}

function isVerdict(type: string, verdict: Verdict, reading: Outcome<Reading, WireError>): boolean {
  if ('error' in verdict) return !reading.ok
  if (json.hasTooLarge(verdict.decoded)) return judgeWireError(reading) === null
  // Both reference decoders keep a type that has no name. Ours refuses it.
  const { Type: number } = verdict.decoded
  if (typeof number === 'number')
    return !reading.ok && reading.error.kind === 'unknown-type' && reading.error.number === number
  return reading.ok && json.isSame(json.complete(type, verdict.decoded), reading.value.shown)
}

function judgeWireError(reading: Outcome<Reading, WireError>): string | null {
  if (!reading.ok && reading.error.kind === 'out-of-range') return null
  return differs('refused as out of range', JSON.stringify(reading))
}

function judgeMeaning(expected: json.VectorJson, actual: json.VectorJson): string | null {
  if (json.isSame(expected, actual)) return null
  return differs(JSON.stringify(expected), JSON.stringify(actual))
}

function differs(expected: string, actual: string): string {
  return `expected ${expected}\nactual   ${actual}`
}

/** A file's rows; anything that is not a list of such rows is refused with the reason. */
export function parseVectors(text: string): Outcome<readonly VectorRow[], string> {
  let rows: unknown
  try {
    rows = JSON.parse(text)
  } catch (thrown) {
    return fail(`not JSON: ${String(thrown)}`)
  }
  if (!Array.isArray(rows)) return fail('not a list of vectors')
  const broken = rows.findIndex((row) => !isRow(row))
  return broken === -1 ? ok(rows as VectorRow[]) : fail(`row ${broken} is not a vector`)
}

function isRow(row: unknown): boolean {
  if (typeof row !== 'object' || row === null) return false
  const { name, type, hex, hexPresence, decoded, gogo, google } = row as Record<string, unknown>
  if (typeof name !== 'string' || typeof type !== 'string' || !isHex(hex)) return false
  return (isHex(hexPresence) && isObject(decoded)) || (isObject(gogo) && isObject(google))
}

function isObject(value: unknown): boolean {
  return typeof value === 'object' && value !== null
}

function isHex(value: unknown): boolean {
  return typeof value === 'string' && /^([0-9a-f]{2})*$/.test(value)
}

function fromHex(hex: string): Uint8Array {
  return new Uint8Array(Buffer.from(hex, 'hex'))
}

function codecOf<T>(
  decodeBytes: (bytes: Uint8Array) => Outcome<T, WireError>,
  encode: (value: T) => Uint8Array,
  show: (value: T) => json.VectorJson,
  leaveOut: (value: T) => T = (value) => value,
): Codec {
  return {
    run: (bytes) => {
      const decoded = decodeBytes(bytes)
      if (!decoded.ok) return decoded
      return ok({
        shown: show(decoded.value),
        encoded: encode(decoded.value).toHex(),
        withoutEmptySnapshot: encode(leaveOut(decoded.value)).toHex(),
      })
    },
  }
}

const codecs: ReadonlyMap<string, Codec> = new Map([
  ['Entry', codecOf(decodeEntry, encodeEntry, json.entry)],
  ['HardState', codecOf(decodeHardState, encodeHardState, json.hardState)],
  ['ConfState', codecOf(decodeConfState, encodeConfState, json.confState)],
  ['SnapshotMetadata', codecOf(decodeSnapshotMetadata, encodeSnapshotMetadata, json.metadata)],
  ['Snapshot', codecOf(decodeSnapshot, encodeSnapshot, json.snapshot)],
  ['ConfChange', codecOf(decodeConfChange, encodeConfChange, json.confChange)],
  [
    'ConfChangeSingle',
    codecOf(decodeConfChangeSingle, encodeConfChangeSingle, json.confChangeSingle),
  ],
  ['ConfChangeV2', codecOf(decodeConfChangeV2, encodeConfChangeV2, json.confChangeV2)],
  ['Message', codecOf(decodeMessage, encodeMessage, json.message, json.withoutEmptySnapshot)],
])
