import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { NotesByIndex } from '../../../../src-main/core/cluster/replication/notes-by-index.ts'
import { applyEntry } from '../../../../src-main/logic/replicated/apply-entry.ts'
import { encodeBundle } from '../../../../src-main/logic/replicated/bundle-codec.ts'
import { encodeCommand } from '../../../../src-main/logic/replicated/command-codec.ts'
import { touchedAt } from '../../../../src-main/logic/replicated/purging.ts'
import { newState } from '../../../../src-main/logic/replicated/state.ts'
import { change, create, noteId, one, setting } from '../../../logic/replicated/commands.ts'
import { cases } from '../../../support/volume.ts'

test('lists the notes beyond an index and counts those at or below it', () => {
  const notes = new NotesByIndex()
  notes.touch('a', 1)
  notes.touch('b', 2)
  notes.touch('a', 3)
  expect(notes.between(1, 3)).toEqual(['a', 'b'])
  expect(notes.between(2, 3)).toEqual(['a'])
  expect(notes.countHeldAt(2)).toBe(1)
  expect(notes.countHeldAt(3)).toBe(2)
  expect(notes.newest()).toBe(3)
  notes.remove('a')
  expect(notes.newest()).toBe(2)
  expect(notes.total).toBe(1)
})

test('lists a note at the end of its bundle, although its last change has an earlier index', () => {
  const state = newState()
  const notes = new NotesByIndex()
  const otherId = 'b'.repeat(32)
  // The second and third change nothing, and the last is stale.
  const pins = [2, 3, 4].map((seq) => setting('pinned', true, { seq }))
  const bundle = encodeBundle([...pins, change({ seq: 5, base: 7 })], one).entries
  const [first, other] = [create(), create({ noteId: otherId })].map((each) => encodeCommand(each))
  const entries = [...first.value, ...bundle.slice(0, -1), ...other.value, bundle.at(-1)]
  for (const [before, entry] of entries.entries()) {
    applyEntry(state, entry, { index: before + 1, term: 1 })
    for (const note of state.notes.values())
      if (touchedAt(note) > notes.indexOf(note.id)) notes.touch(note.id, touchedAt(note))
  }
  const restarted = new NotesByIndex()
  restarted.reset(state.notes.values())
  expect(state.notes.get(noteId).index).toBe(4)
  for (const each of [notes, restarted]) {
    expect([each.indexOf(noteId), each.indexOf(otherId)]).toEqual([6, 5])
    expect(each.between(3, 6)).toEqual([noteId, otherId])
    expect(each.between(5, 6)).toEqual([noteId])
    expect(each.newest()).toBe(6)
  }
})

test('matches a plain table under any sequence of changes', async () => {
  const step = fc.record({
    id: fc.integer({ min: 0, max: 20 }),
    gone: fc.integer({ max: 9, min: 0 }),
  })
  await fc.assert(
    fc.property(
      fc.array(step, { maxLength: 6_000, minLength: 3_000 }),
      fc.nat(6_000),
      (steps, at) => {
        const notes = new NotesByIndex()
        const plain = new Map<string, number>()
        steps.forEach(({ id, gone }, n) => {
          if (gone === 0) {
            notes.remove(String(id))
            plain.delete(String(id))
          } else {
            notes.touch(String(id), n + 1)
            plain.set(String(id), n + 1)
          }
        })
        const beyond = [...plain].filter(([, index]) => index > at).sort((a, b) => b[1] - a[1])
        expect(notes.between(at, steps.length)).toEqual(beyond.map(([id]) => id))
        expect(notes.countHeldAt(at)).toBe(plain.size - beyond.length)
        expect(notes.newest()).toBe(Math.max(0, ...plain.values()))
      },
    ),
    cases(20),
  )
})

test('loads all notes at once in any order', () => {
  const notes = new NotesByIndex()
  notes.reset([
    { id: 'b', index: 9, seqs: {} },
    { id: 'a', index: 4, seqs: {} },
  ])
  expect(notes.newest()).toBe(9)
  expect(notes.between(4, 9)).toEqual(['b'])
})
