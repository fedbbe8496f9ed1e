import { expect, test } from 'vitest'
import { sideOf } from '../../../src-main/core/notes/diverged/note-side.ts'
import {
  judgeCommitted,
  judgeUnsent,
} from '../../../src-main/features/pairing/bringing/deletions.ts'
import { templateMark } from '../../../src-main/logic/edits/template-creation.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { at, change, create, Log, noteId, one, two } from '../../logic/replicated/commands.ts'

const later = '2026-11-21T10:00:00.000Z'
const latest = '2026-11-22T10:00:00.000Z'
const three = '3'

/** Our commands follow the split. The group has deleted a note that this device created under its former id. */
function verdictOn(
  commands: NoteCommand[],
  lastAt = at,
  { isRelated = true, parentIndex = 0 } = {},
) {
  const log = new Log()
  for (const command of commands) log.apply(command)
  const steps = commands.map((command, before) => {
    return { kind: 'step', index: before + 1, term: 1, command, removed: '' }
  })
  const shown = { createdAt: lastAt }
  const ours = { members: log.state.members, committed: sideOf(log.note, steps), shown }
  const split = { isRelated, index: 0, indexMax: 0, isKnown: true, mayBeCopy: false }
  const seqs = { [two]: { seq: 1, at: lastAt, rev: 1, index: 1 } }
  const tombstone = { id: noteId, index: 2, client: two, seq: 2, seqs }
  return judgeCommitted({ ours, theirs: { tombstone }, split, parentIndex })
}

test('[E25] a creation that was sent again under a new id is in doubt, because it may have other words by then', () => {
  expect(verdictOn([create({ client: one })])).toBe('in-doubt')
  expect(verdictOn([create({ client: one })], at, { isRelated: false })).toBe('in-doubt')
})

test('[E25] a creation that the tombstone names, or that was committed before a first join, is not', () => {
  expect(verdictOn([create({ client: two })])).toBe('unchanged')
  const neverRecovered = { isRelated: false, parentIndex: Number.POSITIVE_INFINITY }
  expect(verdictOn([create({ client: one })], at, neverRecovered)).toBe('unchanged')
})

test('[E25] another creation, or an edit after the same one, brings a deleted note back', () => {
  expect(verdictOn([create({ at: later })])).toBe('edited')
  expect(verdictOn([create(), change({ at: later })])).toBe('edited')
})

test('[E25] edits that were sent again under a new id do not, unless ours go further or are another device’s', () => {
  const edits = [create(), change({ at: later })]
  expect(verdictOn(edits, later)).toBe('unchanged')
  const next = { seq: 3, base: 2 }
  expect(verdictOn([...edits, change({ ...next, at: latest })], later)).toBe('edited')
  expect(verdictOn([...edits, change({ ...next, at: later })], later)).toBe('edited')
  const foreign = change({ client: three, seq: 1, base: 2, at: latest })
  expect(verdictOn([...edits, foreign], latest)).toBe('edited')
})

/** A backup of device one, which knows device two, has these commands unsent. `last`: each id's last seq and time before the deletion. */
function verdictOnUnsent(commands: NoteCommand[], last: Record<string, readonly [number, string]>) {
  const members = new Map([one, two].map((id) => [id, {}]))
  const ours = { selfId: one, members, pending: { commands } }
  const seqs = Object.fromEntries(
    Object.entries(last).map(([client, [seq, at]]) => [client, { seq, at, rev: 1, index: 1 }]),
  )
  const tombstone = { id: noteId, index: 2, client: two, seq: 2, seqs }
  return judgeUnsent({ ours, theirs: { tombstone }, split: { isRelated: true } })
}

const edit = change({ seq: 2, at: later })
const template = create({ body: '# Monday', fields: templateMark('# Monday') })

test.each([
  ['an edit that a later id has sent', 'unchanged', [edit], { [three]: [1, later] }],
  ['a creation and its edit, sent so', 'unchanged', [create(), edit], { [three]: [3, later] }],
  ['a creation that a later id has sent', 'in-doubt', [create()], { [three]: [1, at] }],
  ['a creation whose later id has gone on', 'in-doubt', [create()], { [three]: [2, latest] }],
  ['an edit whose own id has gone on', 'in-doubt', [edit], { [one]: [3, latest] }],
  ['an edit whose seq was used again', 'in-doubt', [edit], { [one]: [2, latest] }],
  ['half of a long edit', 'in-doubt', [edit, { ...edit, seq: 3 }], { [three]: [1, later] }],
  ['an edit after the creation that was sent', 'edited', [create(), edit], { [three]: [1, at] }],
  ['an edit after all that its own id has sent', 'edited', [edit], { [one]: [3, at] }],
  ['an edit at the same time as a known device’s', 'edited', [edit], { [two]: [1, later] }],
  ['an edit before that of a new device', 'edited', [edit], { [three]: [1, latest] }],
  [
    'words in a day’s note that a new device made too',
    'edited',
    [template, edit],
    { [three]: [2, latest] },
  ],
] as const)('[E25] unsent in a backup, %s counts as %s', (_what, verdict, commands, last) => {
  expect(verdictOnUnsent([...commands], last)).toBe(verdict)
})
