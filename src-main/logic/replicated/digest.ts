/**
 * An incremental hash of the state: the sum, in 32-bit words, of one SHA-256 per record. Addition is commutative, so an apply
 * subtracts the old record's hash and adds the new one. Devices at the same index can compare digests. A note's chain hash is
 * used in place of its text, which may have megabytes.
 */

import type { FileRecord } from '../../../src-shared/files/file.ts'
import type { MemberEntry } from '../../../src-shared/members/member.ts'
import type { HeldNote } from '../../../src-shared/notes/evicted-text.ts'
import type { Purged, Series } from '../../../src-shared/notes/replicated/note.ts'
import { type Rename, renameToTuple } from '../../../src-shared/notes/replicated/renaming.ts'
import { type Hashed, sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'
import { originToTuple } from './command-tuple.ts'
import { recordToTuple } from './files/codec.ts'
import { purgedToTuple } from './purging.ts'

/** Eight 32-bit words, mutated in place with the state. */
export type Digest = Uint32Array

export function newDigest(): Digest {
  return new Uint32Array(8)
}

export function digestHex(digest: Digest): string {
  const bytes = new Uint8Array(32)
  const view = new DataView(bytes.buffer)
  digest.forEach((word, at) => {
    view.setUint32(at * 4, word)
  })
  return bytes.toHex()
}

export function digestFromHex(hex: string): Digest {
  const digest = newDigest()
  for (let at = 0; at < digest.length; at++) {
    digest[at] = Number.parseInt(hex.slice(at * 8, at * 8 + 8), 16)
  }
  return digest
}

export function addToDigest(digest: Digest, record: Hashed): void {
  addHash(digest, hashOf(record))
}

export function subtractFromDigest(digest: Digest, record: Hashed): void {
  subtractHash(digest, hashOf(record))
}

/** The SHA-256 of a record, as the digest sums it. */
export function hashOf(record: Hashed): Digest {
  return digestFromHex(sha256Hex(record))
}

/** Addition and subtraction are modulo 2^32. */
export function addHash(digest: Digest, hash: Digest): void {
  for (let at = 0; at < digest.length; at++) {
    digest[at] = (digest[at] as number) + (hash[at] as number)
  }
}

export function subtractHash(digest: Digest, hash: Digest): void {
  for (let at = 0; at < digest.length; at++) {
    digest[at] = (digest[at] as number) - (hash[at] as number)
  }
}

export function noteFingerprint(note: HeldNote): string {
  const { id, rev, index, title, tags, fields, trashed, createdAt, updatedAt, chain } = note
  const origin = note.origin === null ? null : originToTuple(note.origin)
  const seqs = Object.entries(note.seqs)
    .sort(([a], [b]) => Number(a) - Number(b))
    .map(([client, last]) => [client, last.seq, last.at, last.rev, last.index])
  const metadata = [title, tags, fields, trashed, createdAt, updatedAt, origin, note.body.length]
  const reviews = note.conflicts.map((conflict) => [conflict.kind, conflict.index])
  const start = note.historyStart ? [note.historyStart.rev, note.historyStart.text] : null
  const history = [note.recent.length, chain, seqs, reviews, start]
  return JSON.stringify(['note', id, rev, index, ...metadata, ...history])
}

export function purgedFingerprint(purged: Purged): string {
  return JSON.stringify(['purged', ...purgedToTuple(purged)])
}

export function seriesFingerprint(series: Series): string {
  const { client, noteId, seq, of, parts } = series
  return JSON.stringify(['series', client, noteId, seq, series.series, of, parts.length])
}

export function memberFingerprint(member: MemberEntry): string {
  const { id, name, addresses, pin, addedAt, changedAt, removedAt, removedBy, reads, voterLimit } =
    member
  const metadata = [id, name, addresses, pin, addedAt, changedAt, removedAt, removedBy]
  if (voterLimit !== undefined) {
    return JSON.stringify([
      'member',
      ...metadata,
      reads ?? null,
      voterLimit.maxVoters,
      voterLimit.index,
    ])
  }
  return JSON.stringify(['member', ...metadata, ...(reads === undefined ? [] : [reads])])
}

/** In the digest only once the group has switched, so that format 1 keeps its hashes. */
export function formatFingerprint(format: number): string {
  return JSON.stringify(['format', format])
}

export function renameFingerprint(rename: Rename): string {
  return JSON.stringify(['rename', ...renameToTuple(rename)])
}

export function fileFingerprint(file: FileRecord): string {
  return JSON.stringify(['file', ...recordToTuple(file)])
}
