/**
 * Encodes and decodes snapshots. A record is a version byte, a kind byte, the header length (4 bytes, big-endian), the header as
 * JSON, then raw bytes: a note's text in UTF-8, or a series' parts. The first record, the head, holds the record counts and the
 * digest, so that loss or corruption is detected.
 *
 * [S1] Each record has a stable key, so that an incremental snapshot needs only changed records and deleted keys.
 * [S2] Decoding gives the same records and the same digest.
 */
import { concatBytes } from '../../../src-shared/basics/bytes.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isCount, isFields, readJson, writeJson } from '../../../src-shared/basics/json.ts'
import { fail, failMalformed, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { fromUtf8, toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { type FileRecord, fileKey } from '../../../src-shared/files/file.ts'
import { type MemberEntry, serializeMember } from '../../../src-shared/members/member.ts'
import type { Note, Series } from '../../../src-shared/notes/replicated/note.ts'
import { renameFromTuple, renameToTuple } from '../../../src-shared/notes/replicated/renaming.ts'
import { isDigestHex } from '../../../src-shared/notes/replicated/sha256.ts'
import { originToTuple } from './command-tuple.ts'
import { digestFromHex, digestHex } from './digest.ts'
import { recordFrom, recordToTuple, trustedRecordFrom } from './files/codec.ts'
import { sortedMembers } from './members/table.ts'
import { purgedToTuple } from './purging.ts'
import { listOf, readMember, readNote, readPurged, readSeries } from './record-fields.ts'
import {
  type Format,
  type FrozenNotesState,
  type NotesState,
  newState,
  putFile,
  putMembers,
  putNote,
  putPurged,
  putRenames,
  putSeries,
  switchToFormat,
} from './state.ts'

/**
 * The newest version that this app reads. The head has the group's format as its version, and from 2 on holds the renames. From
 * format 4 on the record of the purged notes has version 4, and may hold their seqs. Other records have version 1.
 */
export const snapshotVersion = 6

export interface KeyedRecord {
  /** "head", "members", "purged", "note/ID", "series/CLIENT" or "files/NUMBER". */
  readonly key: string
  readonly bytes: Uint8Array
}

export type SnapshotError =
  | { readonly kind: 'malformed'; readonly reason: string }
  /** Written by an app that is newer than this one. */
  | { readonly kind: 'newer'; readonly version: number }

const kinds = ['head', 'members', 'purged', 'note', 'series', 'files'] as const
type RecordKind = (typeof kinds)[number]

/** The three small records: head, members and purged. */
export function* encodeHead({
  notes,
  purged,
  series,
  members,
  files,
  format,
  renames,
  digest,
}: FrozenNotesState): Generator<KeyedRecord> {
  const counts = { notes: notes.length, purged: purged.length, series: series.length }
  const fileBuckets = new Set(files.map(bucketOf)).size
  const added = format === 1 ? {} : { renames: renames.map(renameToTuple) }
  const head = encodeRecord('head', 'head', {
    ...counts,
    files: fileBuckets,
    digest: digestHex(digest),
    ...added,
  })
  head.bytes[0] = format
  yield head
  yield encodeRecord('members', 'members', {
    members: sortedMembers(members).map(withFixedKeyOrder).map(serializeMember),
  })
  const sorted = [...purged].sort((a, b) => (a.id < b.id ? -1 : 1))
  const tombstones = encodeRecord('purged', 'purged', { purged: sorted.map(purgedToTuple) })
  if (format >= 4) tombstones.bytes[0] = 4
  yield tombstones
}

/** Fixes the order of the optional keys, so that equal tables give equal bytes. */
function withFixedKeyOrder({ reads, voterLimit, ...metadata }: MemberEntry): MemberEntry {
  return {
    ...metadata,
    ...(reads === undefined ? {} : { reads }),
    ...(voterLimit === undefined ? {} : { voterLimit }),
  }
}

export function encodeSeries({ parts, ...header }: Series): KeyedRecord {
  const lengths = parts.map((part) => part.length)
  return encodeRecord(
    'series',
    `series/${header.client}`,
    { ...header, lengths },
    concatBytes(parts),
  )
}

/** Files are grouped into this many records (hash buckets), so that startup reads ten thousand in a few milliseconds. */
const buckets = 256

/** A file's bucket depends only on its name, so it never changes. */
function bucketOf(file: FileRecord): number {
  let bucket = 0
  for (const letter of fileKey(file)) bucket = (bucket * 31 + letter.charCodeAt(0)) % buckets
  return bucket
}

/** Yields only the buckets in which a file changed after log index `since`. */
export function* encodeFiles(files: readonly FileRecord[], since = 0): Generator<KeyedRecord> {
  const groups = new Map<number, FileRecord[]>()
  const changed = new Set<number>()
  for (const file of files) {
    const bucket = bucketOf(file)
    const group = groups.get(bucket)
    if (group === undefined) groups.set(bucket, [file])
    else group.push(file)
    if (file.changedAt > since) changed.add(bucket)
  }
  for (const bucket of changed) {
    const group = groups.get(bucket) ?? []
    // Sorted, so that every device writes the same bytes.
    const sorted = group.map((file) => ({ key: fileKey(file), file }))
    sorted.sort((a, b) => (a.key < b.key ? -1 : 1))
    const header = { files: sorted.map(({ file }) => recordToTuple(file)) }
    yield encodeRecord('files', `files/${bucket}`, header)
  }
}

export function noteKey(id: NoteId): string {
  return `note/${id}`
}

/** The key order is fixed, so that equal notes give equal bytes. */
export function encodeNote(note: Note): KeyedRecord {
  const { id, rev, index, title, tags, fields, trashed, createdAt, updatedAt } = note
  const origin = note.origin === null ? null : originToTuple(note.origin)
  const metadata = { id, rev, index, title, tags, fields, trashed, createdAt, updatedAt, origin }
  const clients = Object.entries(note.seqs).sort(([a], [b]) => Number(a) - Number(b))
  const seqs = Object.fromEntries(clients)
  // `receipts` and `kept` are the stored names of `conflicts` and `historyStart`.
  const { recent, conflicts: receipts, historyStart: kept } = note
  const history = { seqs, recent, receipts, ...(kept && { kept }), chain: note.chain }
  return encodeRecord('note', noteKey(id), { ...metadata, ...history }, toUtf8(note.body))
}

/**
 * Starts reading a snapshot. `finishReading` succeeds only if all records arrived and the digest matches.
 * With `isLocal` the stored digest is trusted, because hashing ten thousand notes slows startup and the bytes had checksums. The
 * caller then verifies it later with `recount`.
 */
export function snapshotReader(isLocal = false): SnapshotReading {
  return { state: newState(), isLocal, head: null, seen: new Set() }
}

export interface SnapshotReading {
  readonly isLocal: boolean
  readonly state: NotesState
  head: Head | null
  readonly seen: Set<string>
}

interface Head {
  readonly records: number
  readonly digest: string
}

export function readRecord(
  reading: SnapshotReading,
  bytes: Uint8Array,
): Outcome<null, SnapshotError> {
  const version = bytes[0] ?? 0
  if (version === 0 || bytes.length < 6) return failMalformed('no record')
  if (version > snapshotVersion) return fail({ kind: 'newer', version })
  const { header, raw } = partsOf(bytes)
  const kind = kinds[(bytes[1] as number) - 1]
  if (!isFields(header) || kind === undefined) return failMalformed('no header')
  if (kind === 'head' && version >= 2) {
    const renames = listOf(header.renames, renameFromTuple)
    if (renames === null) return failMalformed('invalid renames')
    switchToFormat(reading.state, version as Format)
    putRenames(reading.state, renames)
  }
  const key = addRecord(reading, kind, header, raw)
  if (key === null || reading.seen.has(key))
    return failMalformed(`invalid or duplicate record of kind ${kind}`)
  reading.seen.add(key)
  return ok(null)
}

/** `otherNotes`: how many notes the caller has put into the state itself. */
export function finishReading(
  reading: SnapshotReading,
  otherNotes = 0,
): Outcome<NotesState, SnapshotError> {
  const { state, head, seen } = reading
  if (head === null || !seen.has('members') || !seen.has('purged')) return failMalformed('no head')
  if (seen.size + otherNotes !== head.records) return failMalformed('a record is missing')
  if (reading.isLocal) state.digest.set(digestFromHex(head.digest))
  else if (digestHex(state.digest) !== head.digest) return failMalformed('the digest differs')
  return ok(state)
}

/** The note of a note record; null if it is malformed. */
export function noteIn(record: Uint8Array): Note | null {
  const { header, raw } = partsOf(record)
  return isFields(header) ? noteOf(header, raw) : null
}

/** `header` is undefined if it is cut off or is not JSON. */
function partsOf(record: Uint8Array): { readonly header: unknown; readonly raw: Uint8Array } {
  const end = 6 + new DataView(record.buffer, record.byteOffset).getUint32(2)
  const header = end > record.length ? undefined : readJson(record.subarray(6, end))
  return { header, raw: record.subarray(end) }
}

function noteOf(header: Fields, raw: Uint8Array): Note | null {
  const body = fromUtf8(raw)
  return body === null ? null : readNote(header, body)
}

type Fields = Readonly<Record<string, unknown>>

/** Adds the record to the state. Returns its key, or null if it is malformed. */
function addRecord(
  reading: SnapshotReading,
  kind: RecordKind,
  header: Fields,
  raw: Uint8Array,
): string | null {
  const { state } = reading
  switch (kind) {
    case 'head': {
      const { notes, purged, series, digest, files } = header
      if (!isCount(notes) || !isCount(purged) || !isCount(series) || !isCount(files)) return null
      if (typeof digest !== 'string' || !isDigestHex(digest)) return null
      reading.head = { records: 3 + notes + series + files, digest }
      return 'head'
    }
    case 'members': {
      const members = listOf(header.members, readMember)
      if (members === null) return null
      putMembers(state, new Map(members.map((member) => [member.id, member])))
      return 'members'
    }
    case 'purged': {
      const purged = listOf(header.purged, readPurged)
      for (const one of purged ?? []) putPurged(state, one)
      return purged === null ? null : 'purged'
    }
    case 'note': {
      const note = noteOf(header, raw)
      if (note === null) return null
      if (reading.isLocal) state.notes.set(note.id, note)
      else putNote(state, note)
      return noteKey(note.id)
    }
    case 'series': {
      const series = readSeries(header, raw)
      if (series === null) return null
      putSeries(state, series.client, series)
      return `series/${series.client}`
    }
    case 'files': {
      const files = listOf(header.files, reading.isLocal ? trustedRecordFrom : recordFrom)
      const [first] = files ?? []
      if (files === null || first === undefined) return null
      for (const file of files) {
        if (reading.isLocal) state.files.set(fileKey(file), file)
        else putFile(state, file)
      }
      return `files/${bucketOf(first)}`
    }
  }
}

function encodeRecord(
  kind: RecordKind,
  key: string,
  header: object,
  raw?: Uint8Array,
): KeyedRecord {
  const json = writeJson(header)
  const bytes = new Uint8Array(6 + json.length + (raw?.length ?? 0))
  bytes[0] = 1
  bytes[1] = kinds.indexOf(kind) + 1
  new DataView(bytes.buffer).setUint32(2, json.length)
  bytes.set(json, 6)
  if (raw !== undefined) bytes.set(raw, 6 + json.length)
  return { key, bytes }
}
