/** Format 5: canvases and bases are notes. The fixture is its entry and the snapshot after it. It never changes. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { creationOf } from '../../../src-main/core/attachments/data-notes/file-identity.ts'
import { applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import {
  dataNotesEntry,
  decodeEntry,
  encodeCommand,
} from '../../../src-main/logic/replicated/command-codec.ts'
import {
  finishReading,
  readRecord,
  snapshotReader,
} from '../../../src-main/logic/replicated/snapshot-codec.ts'
import { freeze, newState } from '../../../src-main/logic/replicated/state.ts'
import { encodeState } from '../../support/encode-state.ts'

test('the stored entry and snapshot are what this app writes, and give the same state', () => {
  const state = newState()
  const note = creationOf('base', { source: 'Vault', path: 'Lists/Books.base' }, 'views: []\n')
  const header = { noteId: '1'.repeat(32), client: '7', seq: 1, at: '2026-01-01T00:00:00.000Z' }
  const [create] = encodeCommand({ kind: 'note.create', ...header, ...note }).value
  for (const [at, entry] of [dataNotesEntry(), create, dataNotesEntry()].entries())
    applyEntry(state, entry, { index: at + 1, term: 1 })
  const written = [
    dataNotesEntry(),
    ...Array.from(encodeState(freeze(state)), ({ bytes }) => bytes),
  ].map((bytes) => Buffer.from(bytes).toString('base64'))
  const stored = readFileSync(join(import.meta.dirname, 'format-5.base64'), 'utf8')
    .trim()
    .split(/\s+/)
  expect(written).toEqual(stored)
  const reading = snapshotReader()
  for (const record of stored.slice(1)) readRecord(reading, Buffer.from(record, 'base64'))
  const read = finishReading(reading).value
  expect([read.format, read.notes, read.digest]).toEqual([5, state.notes, state.digest])
})

test('an entry of format 5 with any other content is malformed', () => {
  expect(decodeEntry(Uint8Array.of(5, 0)).error.kind).toBe('malformed')
})
