/** Validates and parses the fields of snapshot records. Each reader returns null for malformed input. */
import { isDeviceId, isNoteId } from '../../../src-shared/basics/ids.ts'
import { isCount, isFields, isWallTime } from '../../../src-shared/basics/json.ts'
import type { MemberEntry } from '../../../src-shared/members/member.ts'
import { readFieldMap } from '../../../src-shared/notes/replicated/field-map.ts'
import { bundlePartsMax, entryBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import type {
  AppliedChange,
  ConflictRecord,
  HistoryStart,
  LastSeq,
  Note,
  Purged,
  Series,
} from '../../../src-shared/notes/replicated/note.ts'
import { isDigestHex } from '../../../src-shared/notes/replicated/sha256.ts'
import { parseChanges } from '../../../src-shared/notes/replicated/splice.ts'
import { originFrom } from './command-tuple.ts'
import { areAddresses, isDeviceName, isFormat, isMaxVoters, isPin } from './members/context.ts'

type Fields = Readonly<Record<string, unknown>>

export function readNote(fields: Fields, body: string): Note | null {
  const { id, rev, index, title, tags, trashed, createdAt, updatedAt, chain } = fields
  if (!isId(id, isNoteId) || !isCount(rev) || !isCount(index)) return null
  if (title !== null && typeof title !== 'string') return null
  if (!Array.isArray(tags) || !tags.every((tag) => typeof tag === 'string')) return null
  if (typeof trashed !== 'boolean') return null
  if (!isWallTime(createdAt) || !isWallTime(updatedAt) || typeof chain !== 'string') return null
  const origin = originFrom(fields.origin)
  const seqs = readSeqs(fields.seqs)
  const recent = readRecent(fields.recent, rev)
  const conflicts = listOf(fields.receipts, readConflictRecord)
  if (conflicts === null) return null
  const noteFields = readFieldMap(fields.fields)
  const historyStart = fields.kept === undefined ? undefined : readHistoryStart(fields.kept, rev)
  if (historyStart === null || noteFields === null) return null
  if (origin === undefined || seqs === null || recent === null || !body.isWellFormed()) return null
  return {
    id,
    rev,
    index,
    title,
    body,
    tags,
    fields: noteFields,
    trashed,
    createdAt,
    updatedAt,
    origin,
    seqs,
    recent,
    conflicts,
    chain,
    ...(historyStart === undefined ? {} : { historyStart }),
  }
}

function readHistoryStart(value: unknown, newest: number): HistoryStart | null {
  if (!isFields(value)) return null
  const { rev, text } = value
  if (!isCount(rev) || rev < 2 || rev > newest) return null
  return typeof text === 'string' && isDigestHex(text) ? { rev, text } : null
}

function readSeqs(value: unknown): Note['seqs'] | null {
  if (!isFields(value)) return null
  const seqs: Record<string, LastSeq> = {}
  for (const [client, last] of Object.entries(value)) {
    if (!isDeviceId(client) || !isFields(last)) return null
    const { seq, at, rev, index } = last
    if (!isCount(seq) || !isCount(rev) || !isCount(index) || !isWallTime(at)) return null
    seqs[client] = { seq, at, rev, index }
  }
  return seqs
}

/** The ring [A4]: without a gap, ending at the note's rev. */
function readRecent(value: unknown, rev: number): readonly AppliedChange[] | null {
  if (!Array.isArray(value)) return null
  const recent = value.map(readChange)
  const isRing = recent.every((change, at) => change?.rev === rev - recent.length + 1 + at)
  return isRing ? (recent as AppliedChange[]) : null
}

function readConflictRecord(value: unknown): ConflictRecord | null {
  if (!isFields(value)) return null
  const { kind, rev, index, client, at, base, over, lost } = value
  if (!isCount(rev) || !isCount(index) || !isId(client, isDeviceId) || !isWallTime(at)) return null
  const made = { rev, index, client, at }
  if (kind === 'title') return typeof lost === 'string' ? { kind, ...made, lost } : null
  const changes = value.changes === null ? null : parseChanges(value.changes)
  if (kind !== 'text' || !isCount(base) || (value.changes !== null && changes === null)) return null
  const [first, last, ...rest] = Array.isArray(over) ? (over as readonly unknown[]) : []
  if (!isCount(first) || !isCount(last) || rest.length > 0) return null
  return { kind, ...made, base, changes, over: [first, last] }
}

function readChange(value: unknown): AppliedChange | null {
  if (!isFields(value)) return null
  const { rev, index, term, client, seq, at, removed } = value
  const changes = parseChanges(value.changes)
  if (!isCount(rev) || !isCount(index) || !isCount(term) || !isCount(seq)) return null
  if (!isId(client, isDeviceId) || !isWallTime(at)) return null
  if (changes === null || typeof removed !== 'string') return null
  return { rev, index, term, client, seq, at, changes, removed }
}

export function readPurged(value: unknown): Purged | null {
  if (!Array.isArray(value) || (value.length !== 4 && value.length !== 6)) return null
  const [id, index, client, seq, lasts, rescued] = value as readonly unknown[]
  if (!isId(id, isNoteId) || !isId(client, isDeviceId)) return null
  if (!isCount(index) || !isCount(seq)) return null
  if (value.length === 4) return { id, index, client, seq }
  const entries = listOf(lasts, lastSeqEntry)
  const seqs = entries && readSeqs(Object.fromEntries(entries))
  if (seqs === null) return null
  if (rescued === null) return { id, index, client, seq, seqs }
  return typeof rescued === 'string' ? { id, index, client, seq, seqs, rescued } : null
}

function lastSeqEntry(value: unknown): readonly [string, Fields] | null {
  if (!Array.isArray(value) || value.length !== 5) return null
  const [client, seq, at, rev, index] = value as readonly unknown[]
  return typeof client === 'string' ? [client, { seq, at, rev, index }] : null
}

export function readMember(value: unknown): MemberEntry | null {
  if (!isFields(value)) return null
  const { id, name, addresses, pin, addedAt, changedAt, removedAt, removedBy } = value
  if (!isId(id, isDeviceId) || !isDeviceName(name) || !areAddresses(addresses)) return null
  if (pin !== null && !isPin(pin)) return null
  if (!isCount(addedAt) || !isCount(changedAt)) return null
  if (removedAt !== null && !isCount(removedAt)) return null
  if (removedBy !== null && !isId(removedBy, isDeviceId)) return null
  const member = { id, name, addresses, pin, addedAt, changedAt, removedAt, removedBy }
  const { reads, wish } = value
  if (reads !== undefined && !isFormat(reads)) return null
  const known = reads === undefined ? member : { ...member, reads }
  if (wish === undefined) return known
  if (!isFields(wish) || !isMaxVoters(wish.most) || !isCount(wish.index)) return null
  return { ...known, voterLimit: { maxVoters: wish.most, index: wish.index } }
}

export function readSeries(fields: Fields, raw: Uint8Array): Series | null {
  const { client, noteId, seq, series, of, lengths } = fields
  if (!isId(client, isDeviceId) || !isId(noteId, isNoteId) || !isCount(seq)) return null
  if (typeof series !== 'string' || !isCount(of) || of > bundlePartsMax) return null
  if (!Array.isArray(lengths) || lengths.length >= of) return null
  const parts: Uint8Array[] = []
  let at = 0
  for (const length of lengths as readonly unknown[]) {
    if (!isCount(length) || length === 0 || length > entryBytesMax) return null
    parts.push(raw.slice(at, at + length))
    at += length
  }
  return at === raw.length ? { client, noteId, seq, series, of, parts } : null
}

function isId(value: unknown, isOne: (text: string) => boolean): value is string {
  return typeof value === 'string' && isOne(value)
}

export function listOf<T>(value: unknown, read: (item: unknown) => T | null): readonly T[] | null {
  if (!Array.isArray(value)) return null
  const list = value.map(read)
  return list.every((item) => item !== null) ? list : null
}
