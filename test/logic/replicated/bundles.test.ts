/** Format 6: bundles. The fixture has the entries of one, and the snapshot before its last entry. It never changes. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import { encodeBundle } from '../../../src-main/logic/replicated/bundle-codec.ts'
import { decodeEntry, encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import {
  finishReading,
  readRecord,
  snapshotReader,
} from '../../../src-main/logic/replicated/snapshot-codec.ts'
import { freeze, newState, putRenames } from '../../../src-main/logic/replicated/state.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import {
  bodyBytesMax,
  bundleBytesMax,
  bundlePartsMax,
  entryBytesMax,
  tagsMax,
} from '../../../src-shared/notes/replicated/limits.ts'
import { encodeState } from '../../support/encode-state.ts'
import { change, command, create, noteId, one, setting, two, versions } from './commands.ts'

/** A state with the note "hello", which applies entries and reports each command's result. */
function group(state = newState(), index = 0) {
  const feed = (entries: readonly Uint8Array[]) =>
    entries.flatMap((entry) => {
      const applied = applyEntry(state, entry, { index: ++index, term: 1 })
      if (applied.kind === 'part') return []
      if (applied.kind !== 'bundle') return [applied.result?.kind ?? applied.kind]
      return [...applied.steps()].map(({ result }) => result.kind)
    })
  if (index === 0) feed(encodeCommand(create()).value)
  return { state, feed, note: () => state.notes.get(noteId), index: () => index }
}

const slip = versions('x', 'hello', 'hello again')
const entriesOf = (commands) => encodeBundle(commands, one).entries

test('[A9] nothing of a bundle shows before its last entry, and then every version has an index of its own', () => {
  const { feed, note } = group()
  const before = note()
  const entries = entriesOf(slip)
  expect(feed(entries.slice(0, -1))).toEqual([])
  expect(note()).toBe(before)
  expect(feed(entries.slice(-1))).toEqual(['applied', 'applied', 'applied'])
  expect(note()).toMatchObject({ body: 'hello again', rev: 4, index: 4 })
  expect(note().recent.map(({ index }) => index)).toEqual([2, 3, 4])
})

test('[A9] a bundle leaves the note that its commands would leave one by one', async () => {
  const lines = fc.array(fc.constantFrom('milk\n', 'é😀\n', '"x"', ''), { maxLength: 4 })
  await fc.assert(
    fc.property(fc.array(lines, { minLength: 1, maxLength: 12 }), (drawn) => {
      const commands = versions(...drawn.map((each) => each.join('')))
      const bundled = group()
      const single = group()
      bundled.feed(entriesOf(commands))
      single.feed(commands.flatMap((each) => encodeCommand(each).value))
      expect(bundled.note()).toEqual(single.note())
    }),
  )
})

test('a bundle that comes twice is applied once', () => {
  const { feed, note } = group()
  feed(entriesOf(slip))
  const before = note()
  expect(feed(entriesOf(slip))).toEqual(['duplicate'])
  expect(note()).toBe(before)
})

test('nothing is applied behind a seq that another command has taken', () => {
  const { feed, note } = group()
  feed(encodeCommand(change({ changes: diff('hello', 'y') })).value)
  expect(feed(entriesOf(slip))).toEqual(['duplicate'])
  expect(note().body).toBe('y')
})

test('a bundle for an earlier revision changes nothing', () => {
  const { feed, note } = group()
  feed(encodeCommand(change({ client: two, seq: 1 })).value)
  expect(feed(entriesOf(slip))).toEqual(['stale'])
  expect(note().body).toBe('hello world')
})

test('a bundle with a lost part is torn, and the rest completes it', () => {
  const { feed, note } = group()
  const [first, second, third] = entriesOf(slip)
  expect(feed([first, third])).toEqual(['torn'])
  expect(note().rev).toBe(1)
  expect(feed([second, third])).toHaveLength(3)
  expect(note().body).toBe('hello again')
})

test.each([
  [0, ['applied', 'applied', 'applied', 'applied']],
  [1, ['applied', 'torn']],
  [2, ['applied', 'torn']],
])('with another device’s field after %i of its parts, the results are %j', (count, results) => {
  const { feed } = group()
  const pin = encodeCommand(setting('pinned', true, { client: two, seq: 1 })).value
  expect(feed(entriesOf(slip).toSpliced(count, 0, ...pin))).toEqual(results)
})

test('a rejected command ends the bundle, and the one before it gets the last entry’s index', () => {
  const { feed, note, index } = group()
  const add = Array.from({ length: tagsMax + 1 }, (_, at) => `tag${at}`)
  const commands = [slip[0], command('note.tags', { seq: 3, add, remove: [] }), slip[1]]
  expect(feed(entriesOf(commands))).toEqual(['applied', 'invalid'])
  expect(note()).toMatchObject({ rev: 2, index: index() })
})

const purge = command('note.purge', { client: two, seq: 1 })
const forget = command('note.forget', { client: two, seq: 1, before: 1, text: textHash('hello') })

test.each([
  ['a permanent deletion', encodeCommand(purge).value],
  ['a deletion of older versions', encodeCommand(forget).value],
  ['such a deletion in a bundle', encodeBundle([forget], two).entries],
])('%s erases the parts of an unfinished bundle of that note only', (_, entries) => {
  const { feed, state } = group()
  const ofAnotherNote = slip.map((each) => ({ ...each, noteId: 'b'.repeat(32) }))
  feed(encodeBundle(ofAnotherNote, '1003').entries.slice(0, -1))
  feed(entriesOf(slip).slice(0, -1))
  expect(feed(entries)).toEqual(['applied'])
  expect([...state.series.keys()]).toEqual(['1003'])
  expect(feed(entriesOf(slip).slice(-1))).toEqual(['torn'])
})

test('before format 6, a permanent deletion leaves the parts of a long command', () => {
  const { feed, state } = group()
  const long = change({ changes: [5, [0, 'x'.repeat(entryBytesMax)]] })
  feed(encodeCommand(long).value.slice(0, -1))
  expect(feed(encodeCommand(purge).value)).toEqual(['applied'])
  expect([...state.series.keys()]).toEqual([one])
})

test('[A8] each command follows the renames that its author had not seen', () => {
  const { feed, note, state } = group()
  putRenames(state, [{ id: 'a', client: two, index: 1, what: 'tag', from: 'home', to: 'house' }])
  const tag = (seq: number, seen: number) =>
    command('note.tags', { seq, seen, add: ['home'], remove: [] })
  feed(entriesOf([tag(2, 0), tag(3, 1)]))
  expect(note().tags).toEqual(['home', 'house'])
})

test('a bundle may create its note, and be proposed by a device that did not write it', () => {
  const state = newState()
  const { feed, note } = group(state, 7)
  feed(encodeBundle([create(), ...slip], two).entries)
  expect(note()).toMatchObject({ body: 'hello again', rev: 4, seqs: { [one]: { seq: 4 } } })
  expect(state.series.size).toBe(0)
})

test('a bundle holds `bundlePartsMax` commands, and leaves the next one out', () => {
  const pin = setting('pinned', true, { seq: 2 })
  const entries = entriesOf(Array.from({ length: bundlePartsMax + 1 }, () => pin))
  expect(entries).toHaveLength(bundlePartsMax)
  expect(decodeEntry(entries.at(-1)).value.part.of).toBe(bundlePartsMax)
})

test('a bundle holds `bundleBytesMax`, far more than one command', () => {
  const long = (length: number, at: number) =>
    change({
      seq: at + 2,
      base: at + 1,
      changes: [[at === 0 ? 5 : length, `${at}`.repeat(length)]],
    })
  const count = bundleBytesMax / bodyBytesMax
  const revAfter = (length: number) => {
    const { feed, note } = group()
    feed(entriesOf(Array.from({ length: count }, (_, at) => long(length, at))))
    return note().rev
  }
  expect([revAfter(bodyBytesMax - 200), revAfter(bodyBytesMax)]).toEqual([count + 1, count])
}, 120_000)

test('damaged bundles are malformed, and change nothing', () => {
  expect(decodeEntry(Uint8Array.of(6, 0)).error.kind).toBe('malformed')
  const { feed, note } = group()
  const damaged = entriesOf(slip).map((entry, at) => (at === 1 ? entry.with(-1, 0) : entry))
  expect(feed(damaged)).toEqual(['malformed'])
  expect(feed(entriesOf([slip[0], { ...slip[1], noteId: 'b'.repeat(32) }]))).toEqual(['malformed'])
  expect(note().rev).toBe(1)
})

test('the stored entries and snapshot are what this app writes, and the last entry completes that state', () => {
  const { state, feed } = group()
  const entries = entriesOf(slip)
  feed(entries.slice(0, -1))
  const written = [...entries, ...Array.from(encodeState(freeze(state)), ({ bytes }) => bytes)].map(
    (bytes) => Buffer.from(bytes).toString('base64'),
  )
  const path = join(import.meta.dirname, 'format-6.base64')
  const stored = readFileSync(path, 'utf8').trim().split(/\s+/)
  expect(written).toEqual(stored)
  const records = stored.map((record) => Uint8Array.from(Buffer.from(record, 'base64')))
  const reading = snapshotReader()
  for (const record of records.slice(entries.length)) readRecord(reading, record)
  const restored = group(finishReading(reading).value, entries.length)
  restored.feed([records[entries.length - 1]])
  expect([restored.state.format, restored.note().body]).toEqual([6, 'hello again'])
})
