import { expect, test } from 'vitest'
import { applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import {
  decodeEntry,
  encodeCommand,
  encodeRename,
  inFormat2,
} from '../../../src-main/logic/replicated/command-codec.ts'
import {
  finishReading,
  readRecord,
  snapshotReader,
} from '../../../src-main/logic/replicated/snapshot-codec.ts'
import {
  exchangeNote,
  freeze,
  newState,
  recount,
} from '../../../src-main/logic/replicated/state.ts'
import { asEvicted } from '../../../src-shared/notes/evicted-text.ts'
import { renamesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { nameAfterRename } from '../../../src-shared/notes/replicated/renaming.ts'
import { encodeState } from '../../support/encode-state.ts'

const at = '2026-01-01T00:00:00.000Z'
const idOf = (number) => number.toString(16).padStart(32, '0')

function newLog() {
  const state = newState()
  let index = 0
  const apply = (entry) => applyEntry(state, entry, { index: ++index, term: 1 })
  const note = (number) => state.notes.get(idOf(number))
  const send = (client, number, command, seen?) => {
    const seq = (note(number)?.seqs[client]?.seq ?? 0) + 1
    const entries = encodeCommand({ noteId: idOf(number), client, seq, at, ...command }).value
    return entries.map((entry) => apply(seen === undefined ? entry : inFormat2(entry, seen))).at(-1)
  }
  const create = (client, number, notebook, { seen = undefined, tags = [], body = '' } = {}) =>
    send(
      client,
      number,
      { kind: 'note.create', title: null, body, tags, fields: { notebook }, origin: null },
      seen,
    )
  const rename = (client, from, to, { what = 'notebook', seen = 0 } = {}) => {
    const id = idOf(index).slice(16)
    const entry = encodeRename(
      { kind: 'names.rename', id, client, at: '2026-02-02T00:00:00.000Z', what, from, to },
      seen,
    )
    return { entry, applied: apply(entry), index }
  }
  return {
    state,
    apply,
    note,
    send,
    create,
    rename,
    notebook: (number) => note(number).fields.notebook,
  }
}

test.each([
  ['a restore', { kind: 'note.restore' }],
  ['an edit in the trash', { kind: 'note.change', base: 1, changes: [[0, 'new']] }],
  ['a title', { kind: 'note.title', title: 'New', before: null }],
  ['a tag', { kind: 'note.tags', add: ['new'], remove: [] }],
  ['a pin', { kind: 'note.set', field: 'pinned', merge: 'last', value: true }],
])('[A7] the log rejects a purge whose author has not seen %s', (_what, change) => {
  const log = newLog()
  log.create('1', 1, 'Work')
  log.send('1', 1, { kind: 'note.trash' })
  log.send('2', 1, change)
  expect(log.send('1', 1, { kind: 'note.purge' }, 2).result.kind).toBe('invalid')
  expect(log.note(1)).toBeDefined()
  expect(log.send('1', 1, { kind: 'note.purge' }, 3).result.kind).toBe('applied')
})

test('[A7] the author’s own changes do not stop a purge', () => {
  const log = newLog()
  log.create('2', 1, 'Work')
  log.send('1', 1, { kind: 'note.trash' })
  expect(log.send('1', 1, { kind: 'note.purge' }, 1).result.kind).toBe('applied')
})

test.each([
  ['Work', 'Job'],
  ['WORK/Roof', 'Job/Roof'],
  ['Workshop', 'Workshop'],
  ['Home/Work', 'Home/Work'],
])('renaming Work to Job turns %s into %s', (name, after) => {
  expect(nameAfterRename(name, { from: 'Work', to: 'Job' })).toBe(after)
})

test('a rename tells the dotless ı from i', () => {
  expect(nameAfterRename('kır', { from: 'kir', to: 'x' })).toBe('kır')
})

test('[A8] late commands follow every rename that their author missed, also in parts', () => {
  const log = newLog()
  const first = log.rename('1', 'Work', 'Job')
  const second = log.rename('1', 'Job', 'Office')
  log.create('2', 1, 'Work/Roof', { body: 'x'.repeat(200_000) })
  log.create('2', 2, 'Work', { seen: first.index, body: 'x'.repeat(200_000) })
  log.create('2', 3, 'Job', { seen: first.index })
  log.create('2', 4, 'Job', { seen: second.index })
  log.create('1', 5, 'Work')
  expect([1, 2, 3, 4, 5].map(log.notebook)).toEqual([
    'Office/Roof',
    'Work',
    'Office',
    'Job',
    'Work',
  ])
  log.apply(first.entry)
  expect(log.notebook(5), 'after a duplicate').toBe('Work')
})

test('of two renames of one name the first wins, and a nested rename follows its parent', () => {
  const log = newLog()
  log.create('1', 1, 'Work')
  log.create('1', 2, 'Work/Roof')
  log.rename('1', 'Work', 'Job')
  log.rename('2', 'Work', 'Office')
  log.rename('3', 'Work/Roof', 'Work/Attic')
  expect([1, 2].map(log.notebook)).toEqual(['Job', 'Job/Attic'])
})

test('a tag rename merges tags, keeps the edit time, and waits for evicted texts', () => {
  const log = newLog()
  log.create('1', 1, 'Work', { tags: ['job', 'proj', 'proj/roof'] })
  const loaded = log.note(1)
  exchangeNote(log.state, asEvicted(loaded))
  const { entry, applied } = log.rename('1', 'proj', 'job', { what: 'tag' })
  expect([applied.kind, log.state.format]).toEqual(['evicted', 1])
  exchangeNote(log.state, loaded)
  log.apply(entry)
  expect(log.note(1)).toMatchObject({ tags: ['job', 'job/roof'], updatedAt: at })
})

test('snapshots are version 1 until the first entry of format 2, and then keep the newest renames', () => {
  const log = newLog()
  const records = () => [...encodeState(freeze(log.state))].map(({ bytes }) => bytes)
  log.create('1', 1, 'Work')
  expect(new Set(records().map(([version]) => version))).toEqual(new Set([1]))
  for (let n = 0; n <= renamesMax; n++) log.rename('1', `n${n}`, 'x')
  expect([log.state.renames.length, log.state.renames[0].from]).toEqual([renamesMax, 'n1'])
  const reading = snapshotReader()
  for (const record of records()) expect(readRecord(reading, record).ok).toBe(true)
  expect(finishReading(reading).value).toMatchObject({ format: 2, renames: log.state.renames })
  const counting = recount(freeze(log.state))
  let step = counting.next()
  while (!step.done) step = counting.next()
  expect(step.value).toBe(true)
})

test('an entry of format 2 carries large indices; a cut one, or a rename in format 1, is malformed', () => {
  const { entry } = newLog().rename('1', 'a', 'b', { seen: 2 ** 40 + 5 })
  expect(decodeEntry(entry).value.seen).toBe(2 ** 40 + 5)
  for (let length = 1; length < entry.length; length++) {
    expect(decodeEntry(entry.slice(0, length)).error.kind).toBe('malformed')
  }
  expect(decodeEntry(Uint8Array.of(1, ...entry.subarray(7))).error.kind).toBe('malformed')
})
