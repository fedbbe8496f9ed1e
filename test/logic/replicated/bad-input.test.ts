/** Invalid input that no correct device sends. Every member rejects it alike, however it reached its state. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type Applied, applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { digestHex } from '../../../src-main/logic/replicated/digest.ts'
import {
  finishReading,
  readRecord,
  snapshotReader,
} from '../../../src-main/logic/replicated/snapshot-codec.ts'
import { freeze, type NotesState, newState } from '../../../src-main/logic/replicated/state.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import {
  sectionsMax,
  tagsMax,
  titleLengthMax,
} from '../../../src-shared/notes/replicated/limits.ts'
import { deepDigest } from '../../support/deep-digest.ts'
import { encodeState } from '../../support/encode-state.ts'
import { cases } from '../../support/volume.ts'
import { at, change, create, noteId, one, two } from './commands.ts'

const body = 'one 👍 two\r\nthree\u0000'

/** One device that was there from the first entry on, and one that got a snapshot. */
function devices(): readonly [NotesState, NotesState] {
  const witness = newState()
  const made = encodeCommand(create({ body }))
  if (!made.ok) throw new Error('it fits')
  applyEntry(witness, made.value[0], { index: 1, term: 1 })
  const reading = snapshotReader()
  for (const { bytes } of encodeState(freeze(witness))) readRecord(reading, bytes)
  const late = finishReading(reading)
  if (!late.ok) throw new Error('the snapshot is whole')
  return [witness, late.value]
}

function tuple(...fields: readonly unknown[]): Uint8Array {
  const json = toUtf8(JSON.stringify(fields))
  const entry = new Uint8Array(1 + json.length)
  entry[0] = 1
  entry.set(json, 1)
  return entry
}

const changing = (changes: unknown, base: unknown = 1, seq: unknown = 2) =>
  tuple('change', noteId, one, seq, at, base, changes)

/** What came of it, without what says on which device. */
function outcome(applied: Applied): unknown {
  return applied.kind === 'note' ? [applied.kind, applied.result] : applied
}

function sameOnAll(entry: Uint8Array): unknown {
  const [witness, late] = devices()
  const position = { index: 2, term: 1 }
  const results = [witness, late].map((state) => outcome(applyEntry(state, entry, position)))
  expect(results[1]).toEqual(results[0])
  expect(digestHex(late.digest)).toBe(digestHex(witness.digest))
  expect(deepDigest(freeze(late))).toBe(deepDigest(freeze(witness)))
  return results[0]
}

const text = body.length

test.each([
  ['too short for the text', [text - 1, [0, 'x']]],
  ['past the end', [text + 1, [0, 'x']]],
  ['a deletion past the end', [[text + 1]]],
  ['the largest numbers', [Number.MAX_SAFE_INTEGER, [1], Number.MAX_SAFE_INTEGER]],
  ['into a surrogate pair', [5, [0, 'x'], text - 5]],
  ['half of a surrogate pair deleted', [4, [1], text - 5]],
])(
  'a change that does not fit (%s) is rejected on every member and has no effect',
  (_, changes) => {
    expect(sameOnAll(changing(changes))).toMatchObject(['note', { kind: 'invalid' }])
  },
)

test.each([
  ['a fraction', [1.5, [0, 'x']]],
  ['a negative length', [-1, [0, 'x']]],
  ['a string as length', ['4', [0, 'x']]],
  ['a length that is not a number', [Number.NaN]],
  ['half of a surrogate pair inserted', [text, [0, '\ud83d']]],
  ['a line feed within a line', [text, [0, 'a\nb']]],
  ['sections in sections', [[0, ['x']]]],
  ['an object', { 0: 4, length: 1 }],
  ['nothing', null],
  ['too many sections', Array.from({ length: sectionsMax + 1 }, () => [0, 'x'])],
])('an invalid change set (%s) is skipped by every member', (_, changes) => {
  expect(sameOnAll(changing(changes))).toMatchObject({ kind: 'malformed' })
})

test.each([
  ['a future base revision', changing([text, [0, 'x']], 2 ** 40), 'stale'],
  ['a future seq', changing([text, [0, 'x']], 1, 2 ** 40), 'gap'],
  ['a used seq', changing([text, [0, 'x']], 1, 1), 'duplicate'],
  ['an unknown note', tuple('trash', 'f'.repeat(32), two, 1, at), 'no-note'],
  ['a second creation', tuple('create', noteId, two, 1, at, null, '', [], {}, null), 'invalid'],
  [
    'too long a title',
    tuple('title', noteId, one, 2, at, 'x'.repeat(titleLengthMax + 1), null),
    'invalid',
  ],
  ['a title with a line break', tuple('title', noteId, one, 2, at, 'a\u2028b', null), 'invalid'],
  [
    'too many tags',
    tuple(
      'tags',
      noteId,
      one,
      2,
      at,
      Array.from({ length: tagsMax + 1 }, (_, n) => `t${n}`),
      [],
    ),
    'invalid',
  ],
])('%s has the same result on every member, and changes nothing', (_, entry, kind) => {
  expect(sameOnAll(entry)).toMatchObject(['note', { kind }])
})

test('any time is accepted, even one in the far future', () => {
  const entry = tuple('change', noteId, one, 2, '9999-12-31T23:59:59.999Z', 1, [text, [0, '!']])
  expect(sameOnAll(entry)).toMatchObject(['note', { kind: 'applied', rev: 2 }])
})

test('commands with arbitrary field values get the same result on all devices and crash none', async () => {
  const sound = JSON.parse(
    JSON.stringify([
      'change',
      noteId,
      one,
      2,
      at,
      1,
      change({ changes: [text, [0, 'x']] }).changes,
    ]),
  ) as unknown[]
  const odd = fc.oneof(
    fc.jsonValue({ maxDepth: 3 }),
    fc.constantFrom(null, -1, 1.5, 2 ** 53, '', '\u0000', '\ud800', [], {}, [[]], '__proto__'),
  )
  await fc.assert(
    fc.property(fc.nat(sound.length - 1), odd, fc.boolean(), (position, value, isCut) => {
      const fields = isCut ? sound.slice(0, position) : sound.with(position, value)
      sameOnAll(tuple(...fields))
    }),
    cases(500),
  )
})
