/** Format 4: a tombstone keeps its note's seqs. The fixture is an entry and the snapshot after it. It never changes. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import {
  decodeEntry,
  encodeCommand,
  inFormat2,
  inFormat4,
} from '../../../src-main/logic/replicated/command-codec.ts'
import { digestHex } from '../../../src-main/logic/replicated/digest.ts'
import { readPurged } from '../../../src-main/logic/replicated/record-fields.ts'
import {
  finishReading,
  readRecord,
  snapshotReader,
} from '../../../src-main/logic/replicated/snapshot-codec.ts'
import { exchangeNote, freeze, newState } from '../../../src-main/logic/replicated/state.ts'
import { asEvicted } from '../../../src-shared/notes/evicted-text.ts'
import { encodeState } from '../../support/encode-state.ts'

const noteId = '1'.repeat(32)
const at = '2026-01-01T00:00:00.000Z'
const author = '9007199254740001'
const purger = '8007199254740002'
const entryOf = (command) => encodeCommand({ noteId, at, ...command }).value[0]
const trash = entryOf({ kind: 'note.trash', client: purger, seq: 1 })
const purge = entryOf({ kind: 'note.purge', client: purger, seq: 2 })
const third = { index: 3, term: 1 }
const tombstone = { id: noteId, index: 3, client: purger, seq: 2 }
const seqs = {
  [author]: { seq: 1, at, rev: 1, index: 1 },
  [purger]: { seq: 1, at, rev: 1, index: 2 },
}

function withTrashedNote() {
  const state = newState()
  const note = { title: null, body: 'Secret', tags: [], fields: { rescued: 'marks' }, origin: null }
  const create = entryOf({ kind: 'note.create', client: author, seq: 1, ...note })
  applyEntry(state, create, { index: 1, term: 1 })
  applyEntry(state, trash, { index: 2, term: 1 })
  return state
}

const base64 = (bytes: Uint8Array) => Buffer.from(bytes).toString('base64')

test('the stored entry and snapshot are what this app writes, and give the same state', () => {
  const state = withTrashedNote()
  const entry = inFormat4(purge, 2)
  applyEntry(state, entry, third)
  expect(state.format).toBe(4)
  expect(state.purged.get(noteId)).toEqual({ ...tombstone, seqs, rescued: 'marks' })
  const records = Array.from(encodeState(freeze(state)), ({ bytes }) => base64(bytes))
  const stored = readFileSync(join(import.meta.dirname, 'format-4.base64'), 'utf8')
    .trim()
    .split(/\s+/)
  expect([base64(entry), ...records]).toEqual(stored)
  const reading = snapshotReader()
  for (const record of stored.slice(1)) readRecord(reading, Buffer.from(record, 'base64'))
  const read = finishReading(reading).value
  expect([read.format, read.purged, read.digest]).toEqual([4, state.purged, state.digest])
})

test('a purge of an older format leaves the tombstone and the digest of 0.4.0', () => {
  const digests = [purge, inFormat2(purge, 2)].map((entry) => {
    const state = withTrashedNote()
    applyEntry(state, entry, third)
    expect(state.purged.get(noteId)).toEqual(tombstone)
    return digestHex(state.digest)
  })
  expect(digests).toEqual([
    '3ba63edfd6ed755ba3fd46364cae42cdaa95aa52cd3d7ee7fbaadeba52f06438',
    'b1a0005a689141f2d000ec41a4431284e806c3bf609c76bfb0e56ded2e391f1b',
  ])
})

test('a purge of format 4 applies only if the note is unchanged since its author saw it [A7]', () => {
  const state = withTrashedNote()
  expect(applyEntry(state, inFormat4(purge, 0), third).result.kind).toBe('invalid')
  expect(state.notes.has(noteId)).toBe(true)
})

test('a purge changes nothing while the text is evicted [W1]', () => {
  const state = withTrashedNote()
  exchangeNote(state, asEvicted(state.notes.get(noteId)))
  expect([applyEntry(state, inFormat4(purge, 2), third).kind, state.format]).toEqual(['evicted', 1])
})

test('any other command in format 4 is malformed, and so is a tombstone with invalid seqs', () => {
  expect(decodeEntry(inFormat4(trash, 2)).error.kind).toBe('malformed')
  const invalid = [
    [null, null],
    [[[author, 1]], null],
    [[[author, 1, 'noon', 1, 1]], null],
    [[], 7],
    [[]],
  ]
  for (const rest of invalid) expect(readPurged([noteId, 3, purger, 2, ...rest])).toBe(null)
})
