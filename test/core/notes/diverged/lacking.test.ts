import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { lacking } from '../../../../src-main/core/notes/diverged/lacking.ts'
import { sideOf } from '../../../../src-main/core/notes/diverged/note-side.ts'
import { encodeCommand } from '../../../../src-main/logic/replicated/command-codec.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import {
  change,
  command,
  create,
  noteId,
  one,
  setting,
  two,
} from '../../../logic/replicated/commands.ts'
import { Entries } from '../../../logic/replicated/entries.ts'
import { timeOf } from '../../../logic/replicated/stories.ts'
import { cases } from '../../../support/volume.ts'

interface Edit {
  readonly kind: 'line' | 'tag' | 'notebook'
  readonly word: string
  readonly at: string
}

/** Words come again, and one write may give its time to several edits. No minute is in both lists. */
function editsIn(parity: 0 | 1): fc.Arbitrary<Edit[]> {
  const edit = fc.record({
    kind: fc.constantFrom('line', 'tag', 'notebook'),
    word: fc.constantFrom('milk', 'tea'),
    at: fc.integer({ min: 1, max: 4 }).map((minute) => timeOf(2 * minute + parity)),
  })
  return fc.array(edit, { maxLength: 8 })
}

/** Commits the edits in order, each under the next seq of `client`. */
function commit(log: Entries, client: string, edits: readonly Edit[]): NoteCommand[] {
  return edits.map(({ kind, word, at }) => {
    const { seqs, body, rev } = log.state.notes.get(noteId)
    const header = { client, seq: (seqs[client]?.seq ?? 0) + 1, at }
    const made = {
      line: change({ ...header, base: rev, changes: diff(body, `${body}- ${word}\n`) }),
      tag: command('note.tags', { ...header, add: [word], remove: [] }),
      notebook: setting('notebook', word, header),
    }[kind]
    log.apply(encodeCommand(made).value)
    return made
  })
}

function newLog(): Entries {
  const log = new Entries()
  log.apply(encodeCommand(create({ body: '', at: timeOf(0) })).value)
  return log
}

const sideIn = ({ state, frames }: Entries) => sideOf(state.notes.get(noteId), [...frames])

test('[E51] they lack exactly the edits that they never got, under whichever id and seq they got the others', async () => {
  const property = fc.property(
    editsIn(0),
    editsIn(1),
    fc.nat(8),
    fc.nat(8),
    (edits, own, committedCount, gotCount) => {
      const ours = newLog()
      const committed = commit(ours, one, edits.slice(0, committedCount))
      const side = sideIn(ours)
      const pending = commit(ours, one, edits.slice(committedCount))
      const theirs = newLog()
      // Their own edits use our seqs again, as after a backup was put back.
      commit(theirs, one, own)
      commit(theirs, two, edits.slice(0, gotCount))
      const lackingNow = () => {
        const found = lacking({ side, pending }, { side: sideIn(theirs) })
        return [...found.committed, ...found.pending]
      }
      expect(lackingNow()).toEqual([...committed, ...pending].slice(gotCount))
      commit(theirs, '1003', edits.slice(gotCount))
      expect(lackingNow()).toEqual([])
    },
  )
  await fc.assert(property, cases(300))
})

const line: Edit = { kind: 'line', word: 'milk', at: timeOf(1) }
const tag: Edit = { kind: 'tag', word: 'milk', at: timeOf(2) }

test('[E51] what both logs are known to have, or they vouch for, is not lacking', () => {
  const ours = newLog()
  const [, tagging] = commit(ours, one, [line, tag])
  const side = sideIn(ours)
  const pending = commit(ours, one, [line, tag])
  const hasTaken = (each: NoteCommand) => each === pending[0]
  const found = lacking({ side, since: 2, pending }, { side: null, hasTaken })
  expect([found.committed, [...found.pending]]).toEqual([[tagging], [pending[1]]])
})

test('[E51] an edit of the shared past does not stand for a later one with its time', () => {
  const log = newLog()
  commit(log, one, [line])
  const side = sideIn(log)
  const pending = commit(log, one, [line])
  expect([...lacking({ side: null, pending }, { side, since: 2 }).pending]).toEqual(pending)
})

test('[E51] a note without its history shows its creation and its recent versions', () => {
  const log = newLog()
  const [, tagging] = commit(log, one, [line, tag])
  const side = sideIn(log)
  const found = lacking({ side }, { side: sideOf(side.note, []) })
  expect([found.committed, [...found.hadRevs]]).toEqual([[tagging], [1, 2]])
})
