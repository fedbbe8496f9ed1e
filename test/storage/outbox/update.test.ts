import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { PendingNote } from '../../../src-main/logic/edits/pending.ts'
import {
  applyUpdates,
  emptyPending,
  type OutboxChange,
  updateFrom,
} from '../../../src-main/storage/outbox/update.ts'
import { decodeUpdates, toStoredUpdate } from '../../../src-main/storage/outbox/update-codec.ts'
import { writeJson } from '../../../src-shared/basics/json.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { type Changes, replacing } from '../../../src-shared/notes/replicated/splice.ts'
import { cases } from '../../support/volume.ts'
import { created, noteId, pendingNote, typed } from './examples.ts'

const id = noteId(1)
const long = 'All work and no play.\n'.repeat(300)

/** Texts that are often nearly the same, and halves of pairs. */
const text = fc
  .tuple(
    fc.nat(long.length),
    fc.string({ unit: fc.constantFrom('a', '"', '\\', '\ud83d', '日'), maxLength: 8 }),
  )
  .map(([at, inserted]) => long.slice(0, at) + inserted + long.slice(at))

const commands: readonly NoteCommand[] = [
  ...[1, 2, 3, 4].map((seq) => typed(id, seq, seq, [seq, [2, 'line', '']])),
  created(id, long),
]

/** Any list, one in which a command stands twice among them: what is put is what comes back, wise or not. */
const pendings = fc.array(
  fc.record({
    noteId: fc.constant(id),
    base: fc.nat(3),
    baseText: fc.oneof(text, fc.constant(long)),
    commands: fc.array(fc.constantFrom(...commands), { maxLength: 6 }),
    sentCount: fc.nat(2),
  }),
  { minLength: 1, maxLength: 8 },
)

function stored(
  before: PendingNote,
  after: PendingNote,
  changes?: readonly Changes[],
): OutboxChange {
  const update = {
    ...updateFrom(before, after, changes),
    after: 0,
    committed: { index: 0, term: 0 },
  }
  return decodeUpdates(writeJson([toStoredUpdate(update)]))[0]
}

test('any sequence of puts is reproduced by reading the updates back', async () => {
  await fc.assert(
    fc.property(pendings, (states) => {
      let before = emptyPending(id)
      let read = emptyPending(id)
      for (const pending of states) {
        read = applyUpdates(read, [stored(before, pending)])
        expect(read).toEqual(pending)
        before = pending
      }
    }),
    cases(300),
  )
})

test('unchanged fields are not rewritten, and of a text only the committed change is written', () => {
  const [first, second, third] = commands as [NoteCommand, NoteCommand, NoteCommand]
  const before = pendingNote(id, { baseText: long, commands: [first, second] })
  const after = { ...before, baseText: `!${long}?`, commands: [second, third], sentCount: 1 }
  expect(stored(before, after)).toMatchObject({ retained: [1, 1], commands: [third] })
  expect(stored(before, after).text).toEqual([0, long.length, `!${long}?`])
  const one = { ...before, baseText: `${long.slice(0, 999)}!${long.slice(999)}` }
  expect(stored(before, one).text).toEqual([999, 0, '!'])
  const changes = [replacing(long.length, 999, 999, '!')]
  const update = stored(before, one, changes)
  expect(update).toMatchObject({ text: [0, 0, ''], changes, retained: [0, 2], commands: [] })
  expect(applyUpdates(before, [update])).toEqual(one)
  const other = { ...one, baseText: one.baseText.slice(1_000) }
  expect(applyUpdates(before, [update, stored(one, other)])).toEqual(other)
})
