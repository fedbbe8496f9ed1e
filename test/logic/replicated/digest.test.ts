/** The digest that devices compare: every difference between states must change it. */
import { expect, test } from 'vitest'
import {
  noteFingerprint,
  purgedFingerprint,
  seriesFingerprint,
} from '../../../src-main/logic/replicated/digest.ts'
import { encodeNote } from '../../../src-main/logic/replicated/snapshot-codec.ts'
import type { Note, Purged, Series } from '../../../src-shared/notes/replicated/note.ts'
import { at, change, create, Log, noteId, one, originAt, two } from './commands.ts'

/** How many fingerprints there are of the record and of it with each of the changes. */
function kinds<T>(fingerprint: (record: T) => string, record: T, changes: Partial<T>[]): number {
  const all = [record, ...changes.map((each) => ({ ...record, ...each }))]
  return new Set(all.map((each) => Buffer.from(fingerprint(each)).toString())).size
}

test('the fingerprint of a note changes with each of its fields', () => {
  const log = new Log()
  log.apply(create())
  log.apply(change())
  const { note } = log
  const last = note.seqs[one]
  if (last === undefined) throw new Error('it is counted')
  const later = '2027-01-01T00:00:00.000Z'
  const changes: Partial<Note>[] = [
    { rev: 9 },
    { index: 9 },
    { title: 'T' },
    { tags: ['x'] },
    { fields: { pinned: true } },
    { fields: { icon: 'x' } },
    { fields: { icon: 'y' } },
    { fields: { icon: 'y', pinned: true } },
    { fields: { pinned: 'yes' } },
    { trashed: true },
    { createdAt: later },
    { updatedAt: later },
    { origin: originAt('a.md') },
    { body: 'another length' },
    { recent: [] },
    { chain: 'f'.repeat(64) },
    { fields: { notebook: 'N' } },
    { historyStart: { rev: 2, text: 'f'.repeat(64) } },
    ...[{ seq: 9 }, { at: later }, { rev: 9 }, { index: 9 }].map((each) => {
      return { seqs: { [one]: { ...last, ...each } } }
    }),
    { seqs: { [two]: last } },
  ]
  expect(kinds(noteFingerprint, note, changes)).toBe(1 + changes.length)
})

test('the order in which devices wrote is in neither the digest nor the record', () => {
  const log = new Log()
  log.apply(create())
  const last = log.note.seqs[one]
  if (last === undefined) throw new Error('it is counted')
  const a = '9007199254740990'
  const b = '9007199254740991' // too large for JavaScript to sort them itself
  const first = { ...log.note, seqs: { [a]: last, [b]: last } }
  const second = { ...log.note, seqs: { [b]: last, [a]: last } }
  expect(noteFingerprint(first)).toEqual(noteFingerprint(second))
  expect(encodeNote(first)).toEqual(encodeNote(second))
})

test('the fingerprints of a purge and of a partly received command change with their fields', () => {
  const purged: Purged = { id: noteId, index: 1, client: one, seq: 2 }
  const others: Partial<Purged>[] = [{ index: 9 }, { client: two }, { seq: 9 }]
  expect(kinds(purgedFingerprint, purged, others)).toBe(1 + others.length)
  const part = new Uint8Array(1)
  const series: Series = { client: one, noteId, seq: 1, series: at, of: 3, parts: [part] }
  const parts: Partial<Series>[] = [{ seq: 9 }, { series: 'x' }, { of: 9 }, { parts: [part, part] }]
  expect(kinds(seriesFingerprint, series, parts)).toBe(1 + parts.length)
})
