import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { applyNote } from '../../../src-main/logic/replicated/apply.ts'
import { applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { digestHex } from '../../../src-main/logic/replicated/digest.ts'
import {
  encodeFiles,
  encodeHead,
  encodeNote,
  finishReading,
  noteIn,
  readRecord,
  snapshotReader,
  snapshotVersion,
} from '../../../src-main/logic/replicated/snapshot-codec.ts'
import {
  freeze,
  loadedNote,
  type NotesState,
  putFile,
  putMembers,
  recount,
} from '../../../src-main/logic/replicated/state.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { entryBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { deepDigest } from '../../support/deep-digest.ts'
import { encodeState } from '../../support/encode-state.ts'
import { cases } from '../../support/volume.ts'
import { text } from './arbitraries.ts'
import { change, command, create, Log, noteId, one, originAt, setting, two } from './commands.ts'

/** A state with something of everything. */
function fullState(body = 'hello'): NotesState {
  const log = new Log()
  log.apply(create({ body, origin: originAt('a/b.md', true), tags: ['x'] }))
  log.apply(change({ changes: [...(body === '' ? [] : [body.length]), [0, '\r', '😀']] }))
  log.apply({ ...command('note.title', { seq: 1, title: 'T', before: null }), client: two })
  log.apply(create({ noteId: 'b'.repeat(32) }))
  log.apply({ ...command('note.purge', { seq: 2 }), noteId: 'b'.repeat(32) })
  const long = encodeCommand(
    create({ noteId: 'c'.repeat(32), body: 'x'.repeat(3 * entryBytesMax) }),
  )
  if (!long.ok) throw new Error('too long')
  for (const entry of long.value.slice(0, 2)) {
    applyEntry(log.state, entry, { index: ++log.index, term: 1 })
  }
  const member = { id: one, name: 'Desk', addresses: ['h:1'], pin: 'f'.repeat(64), addedAt: 1 }
  const removed = { id: two, name: 'Old', addresses: [], pin: null, addedAt: 1, changedAt: 4 }
  const members = [
    { ...member, changedAt: 1, removedAt: null, removedBy: null },
    { ...removed, removedAt: 4, removedBy: one },
  ]
  putMembers(log.state, new Map(members.map((each) => [each.id, each])))
  return log.state
}

function read(records: Iterable<Uint8Array>) {
  const reading = snapshotReader()
  for (const bytes of records) {
    const outcome = readRecord(reading, bytes)
    if (!outcome.ok) return outcome
  }
  return finishReading(reading)
}

/** What has come of the long command that `fullState` leaves half sent. */
const partsOf = (state: NotesState) => Buffer.concat(state.series.get(one)?.parts ?? [])
const bytesOf = (state: NotesState) => [...encodeState(freeze(state))].map((record) => record.bytes)

test('[S2] a state round-trips with its digest, and encodes to the same bytes again', async () => {
  await fc.assert(
    fc.property(text(), (body) => {
      const state = fullState(body)
      const back = read(bytesOf(state))
      if (!back.ok) throw new Error(JSON.stringify(back.error))
      expect(back.value.notes).toEqual(state.notes)
      expect(back.value.purged).toEqual(state.purged)
      expect([...back.value.series.keys()]).toEqual([one])
      expect(partsOf(back.value).equals(partsOf(state))).toBe(true)
      expect(back.value.members).toEqual(state.members)
      expect(digestHex(back.value.digest)).toBe(digestHex(state.digest))
      const [again, before] = [bytesOf(back.value), bytesOf(state)].map((all) => Buffer.concat(all))
      expect(again?.equals(before as Buffer)).toBe(true)
      expect(deepDigest(freeze(back.value))).toBe(deepDigest(freeze(state)))
    }),
    cases(50),
  )
})

test('a member table with a voter limit round-trips', () => {
  const state = fullState()
  const desk = state.members.get(one)
  if (desk === undefined) throw new Error('it is there')
  const before = digestHex(state.digest)
  putMembers(
    state,
    new Map(state.members).set(one, { ...desk, voterLimit: { maxVoters: 5, index: 7 } }),
  )
  expect(digestHex(state.digest)).not.toBe(before)
  const back = read(bytesOf(state))
  expect(back).toMatchObject({ ok: true, value: { members: state.members } })
  putMembers(state, new Map(state.members).set(one, desk))
  expect(digestHex(state.digest)).toBe(before)
  const voterLimit = { maxVoters: 5, index: 7 } as const
  const tables = [
    { ...desk, voterLimit, reads: 8 },
    { ...desk, reads: 8, voterLimit },
  ].map((value) => {
    putMembers(state, new Map(state.members).set(one, value))
    return Buffer.from(bytesOf(state)[1] ?? []).toString()
  })
  expect(tables[0]).toBe(tables[1])
  expect(tables[0]).toContain('"reads":8,"wish":{"most":5,"index":7}}')
})

test('a snapshot excludes entries applied while it is being read', () => {
  const log = new Log()
  log.apply(create())
  const frozen = freeze(log.state)
  log.apply(change())
  const records = encodeState(frozen)
  const head = records.next().value
  log.apply(create({ noteId: 'd'.repeat(32) }))
  const back = read([head?.bytes as Uint8Array, ...[...records].map((record) => record.bytes)])
  if (!back.ok) throw new Error(JSON.stringify(back.error))
  expect([...back.value.notes.values()].map((note) => note.body)).toEqual(['hello'])
})

test('[S1] every record has its own key, and a note on its own makes the same record', () => {
  const state = fullState()
  const records = [...encodeState(freeze(state))]
  expect(records.map((record) => record.key)).toEqual([
    'head',
    'members',
    'purged',
    `note/${noteId}`,
    `series/${one}`,
  ])
  const note = loadedNote(state, noteId)
  if (note === undefined) throw new Error('no note')
  expect(encodeNote(note)).toEqual(records[3])
})

test('a missing, duplicated or substituted record is detected', () => {
  const whole = bytesOf(fullState())
  for (let at = 0; at < whole.length; at++) {
    expect(read(whole.toSpliced(at, 1)).ok, `without ${at}`).toBe(false)
    expect(read([...whole, whole[at] as Uint8Array]).ok, `${at} twice`).toBe(false)
  }
  const other = new Log()
  other.apply(create({ body: 'HELLO' }))
  const strange = encodeNote(other.note).bytes
  expect(read(whole.with(3, strange)).ok).toBe(false)
})

test('a note whose ring of changes has a gap or ends at another revision is rejected', () => {
  const note = loadedNote(fullState(), noteId)
  if (note === undefined) throw new Error('no note')
  const reads = (recent: typeof note.recent) =>
    readRecord(snapshotReader(), encodeNote({ ...note, rev: 4, recent }).bytes).ok
  const ring = [2, 3, 4].flatMap((rev) => note.recent.map((each) => ({ ...each, rev })))
  expect([reads(ring), reads(ring.slice(1)), reads([])]).toEqual([true, true, true])
  expect([reads(ring.slice(0, 2)), reads(ring.toSpliced(1, 1))]).toEqual([false, false])
})

test('any wrong byte in a header is detected or harmless, and never throws', async () => {
  const whole = bytesOf(fullState())
  await fc.assert(
    fc.property(fc.nat(whole.length - 1), fc.nat(), fc.nat(255), (at, position, byte) => {
      const record = (whole[at] as Uint8Array).slice()
      record[position % record.length] = byte
      expect(() => read(whole.with(at, record))).not.toThrow()
    }),
    cases(500),
  )
})

test('a snapshot of a newer version says so', () => {
  const [head = new Uint8Array()] = bytesOf(fullState())
  const newer = head.slice()
  newer[0] = snapshotVersion + 1
  expect(readRecord(snapshotReader(), newer)).toEqual({
    ok: false,
    error: { kind: 'newer', version: snapshotVersion + 1 },
  })
})

test('only the deep digest compares texts, and the running one relies on the chain', () => {
  const state = fullState()
  const note = loadedNote(state, noteId)
  if (note === undefined) throw new Error('no note')
  const before = [digestHex(state.digest), deepDigest(freeze(state))]
  state.notes.set(noteId, { ...note, body: note.body.replace('h', 'H') })
  expect(digestHex(state.digest)).toBe(before[0])
  expect(deepDigest(freeze(state))).not.toBe(before[1])
})

function isRight(state: NotesState): boolean {
  const count = recount(freeze(state))
  for (let step = count.next(); ; step = count.next()) if (step.done === true) return step.value
}

test('a local snapshot is trusted on load, and a recount detects changes', () => {
  const readLocal = (records: readonly Uint8Array[]) => {
    const reading = snapshotReader(true)
    for (const bytes of records)
      expect(readRecord(reading, bytes)).toEqual({ ok: true, value: null })
    return finishReading(reading)
  }
  const state = fullState()
  const desk = state.members.get(one)
  if (desk === undefined) throw new Error('no member')
  putMembers(state, new Map(state.members).set(one, { ...desk, name: 'Renamed' }))
  const back = readLocal(bytesOf(state))
  if (!back.ok) throw new Error('not read')
  expect(digestHex(back.value.digest)).toBe(digestHex(state.digest))
  expect(isRight(state)).toBe(true)
  expect(isRight(back.value)).toBe(true)
  applyNote(back.value, setting('pinned', true, { seq: 3 }), { index: 100, term: 1 })
  expect(back.value.notes.get(noteId)?.fields).toEqual({ pinned: true })
  expect(isRight(back.value)).toBe(true)
  const note = [...state.notes.values()][0]
  if (note === undefined) throw new Error('no note')
  state.notes.set(note.id, { ...note, title: 'rot' })
  expect(isRight(state)).toBe(false)
  const lacking = bytesOf(fullState()).slice(0, -1)
  expect(readLocal(lacking)).toMatchObject({ ok: false })
  expect(read(bytesOf(state))).toMatchObject({ ok: false, error: { reason: 'the digest differs' } })
})

test('a single record gives its note back, and a cut one gives none', () => {
  const log = new Log()
  log.apply(create({ body: 'hello' }))
  log.apply(change({ changes: [5, [0, '!']] }))
  const { bytes } = encodeNote(log.note)
  expect(noteIn(bytes)).toEqual(log.note)
  expect(noteIn(bytes.subarray(0, 40))).toBeNull()
})

test('ten thousand files take few records, and a later snapshot has only the changed ones', () => {
  const state = fullState()
  const file = (n: number, changedAt: number): FileRecord => ({
    source: '',
    path: `Größe ${n}.png`,
    hash: 'a'.repeat(64),
    size: n,
    type: 'image/png',
    state: 'active',
    client: one,
    at: '2026-01-01T00:00:00.000Z',
    changedAt,
  })
  for (let n = 0; n < 10_000; n++) putFile(state, file(n, 5))
  const before = freeze(state)
  expect([...encodeFiles(before.files)].length).toBeLessThanOrEqual(256)
  putFile(state, { ...file(77, 9), state: 'trashed' })
  const records = new Map([...encodeState(before)].map(({ key, bytes }) => [key, bytes]))
  const later = [...encodeFiles(freeze(state).files, 5)]
  expect(later).toHaveLength(1)
  for (const { key, bytes } of [...encodeHead(freeze(state)), ...later]) records.set(key, bytes)
  const again = read(records.values())
  expect(again.ok && digestHex(again.value.digest)).toBe(digestHex(state.digest))
  expect(again.ok && [...again.value.files.values()].find(({ size }) => size === 77)).toEqual({
    ...file(77, 9),
    state: 'trashed',
  })
})
