/** The plan for one note, from its facts. Device one has joined under the id `self`, and device two is a member of the group. */
import { expect, test } from 'vitest'
import { tagKey } from '../../../src-main/core/notes/diverged/details.ts'
import { sideOf } from '../../../src-main/core/notes/diverged/note-side.ts'
import {
  planJoined,
  planPurge,
  planRecovered,
} from '../../../src-main/features/pairing/bringing/plan.ts'
import { textOf } from '../../../src-main/logic/edits/queue.ts'
import { withPendingCommands } from '../../../src-main/logic/edits/shown-note.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import {
  at,
  change,
  command,
  create,
  Log,
  noteId,
  one,
  setting,
  two,
} from '../../logic/replicated/commands.ts'

const self = '1003'
const newId = 'b'.repeat(32)
const later = '2026-11-21T10:00:00.000Z'
const latest = '2026-11-22T10:00:00.000Z'

const known = { isRelated: true, index: 1, indexMax: 1, isKnown: true, mayBeCopy: false }
const guessed = { ...known, isKnown: false, mayBeCopy: true }
const unrelated = { isRelated: false, index: 0, indexMax: 0, isKnown: false, mayBeCopy: false }

const list = 'bread\n\nmilk\n'
const withJam = 'bread\njam\n\nmilk\n'
const withTea = 'bread\n\nmilk\ntea\n'
const withBoth = 'bread\njam\n\nmilk\ntea\n'
const created = create({ body: list })
const jam = change({ at: later, changes: diff(list, withJam) })
const tea = change({ client: two, seq: 1, at: latest, changes: diff(list, withTea) })
const tagged = command('note.tags', { client: two, seq: 1, add: ['shop'], remove: [] })
const purge = command('note.purge', { seq: 2 })
/** Another device's note under the same id. */
const namesake = (body: string) => create({ client: two, at: latest, body })

function sideAfter(commands) {
  if (commands.length === 0) return null
  const log = new Log()
  const frames = commands.map((command) => {
    log.apply(command)
    const removed = command.kind === 'note.change' ? log.note.recent.at(-1).removed : ''
    return { kind: 'step', index: log.index, term: 1, command, removed }
  })
  return sideOf(log.note, frames)
}

/** Of a note whose last command from device one was this one. */
function tombstoneAfter({ seq, at }) {
  return {
    id: noteId,
    index: 9,
    client: two,
    seq: 9,
    seqs: { [one]: { seq, at, rev: 1, index: 1 } },
  }
}

function factsOf({
  ours = [],
  unsent = [],
  theirs = [],
  deletedAfter,
  wasBrought = false,
  isNewIdTaken = false,
  ...rest
}) {
  const committed = sideAfter(ours)
  const note = committed?.note ?? null
  const queue = {
    noteId,
    base: note?.rev ?? 0,
    baseText: note?.body ?? '',
    commands: unsent,
    sentCount: 0,
  }
  const pending = unsent.length === 0 ? null : queue
  const shown = { id: noteId, ...withPendingCommands(note, pending) }
  const theirSide = sideAfter(theirs)
  const tombstone = deletedAfter ? tombstoneAfter(deletedAfter) : null
  const freeId = theirSide || isNewIdTaken ? null : tombstone ? newId : noteId
  const { split = known } = rest
  return {
    ours: {
      selfId: one,
      members: new Map([one, two].map((id) => [id, {}])),
      shown,
      committed,
      pending,
    },
    theirs: {
      selfId: self,
      id: noteId,
      note: theirSide?.note ?? null,
      tombstone,
      freeId,
      wasBrought,
    },
    theirSide,
    split,
    isContained: note !== null && note.index <= split.index,
    isSameGroup: false,
    parentIndex: Number.POSITIVE_INFINITY,
    wasRevived: false,
    renames: [],
    ...rest,
  }
}

/** Each step's kind, with the text that it leaves and what else is special. */
function summaryOf(plan) {
  return plan.map(({ kind, pending, note }) => {
    if (pending === undefined) return kind === 'add-text' ? [kind, note.text] : kind
    const moves = pending.commands
      .map(({ kind }) => kind)
      .filter((kind) => /trash|restore/.test(kind))
    return [kind, textOf(pending), ...(pending.noteId === newId ? ['new id'] : []), ...moves]
  })
}

const edited = [created, jam]
const trashed = command('note.trash', { client: two, seq: 1 })

test.each([
  ['is unchanged', { ours: [created], theirs: [created, tea] }, []],
  [
    'has an unsent edit',
    { ours: [created], unsent: [jam], theirs: [created, tea] },
    [['resend', withBoth]],
  ],
  ['has an unsent edit that has arrived', { ours: [created], unsent: [jam], theirs: edited }, []],
  [
    'has an unsent edit, and is in their Trash',
    { ours: [created], unsent: [jam], theirs: [created, trashed] },
    [['resend', withJam, 'note.restore']],
  ],
  [
    'has an unsent edit, and is in the Trash of its own group',
    { ours: [created], unsent: [jam], theirs: [created, trashed], isSameGroup: true },
    [['resend', withJam]],
  ],
  [
    'was resent before a crash',
    { ours: [created], unsent: [jam], theirs: [created], wasBrought: true },
    [],
  ],
  ['both have edited', { ours: edited, theirs: [created, tea] }, [['merge', withBoth]]],
  ['both have edited alike', { ours: edited, theirs: edited }, []],
  ['was merged before a crash', { ours: edited, theirs: [created, tea], wasBrought: true }, []],
])('after a common past, a note that %s', (_what, story, plan) => {
  expect(summaryOf(planJoined(factsOf(story)))).toEqual(plan)
})

test.each([
  ['only we have', { ours: edited }, [['create', withJam], 'add-metadata']],
  ['we have never sent', { unsent: edited }, [['create', withJam], 'add-metadata']],
  ['was created before a crash', { ours: edited, wasBrought: true }, ['add-metadata']],
  ['is blank', { ours: [create({ body: '' })] }, []],
  [
    'was emptied',
    { ours: [created, change({ changes: diff(list, '') })] },
    [['create', ''], 'add-metadata'],
  ],
  ['waits for its purge', { ours: [created], unsent: [purge] }, []],
  [
    'another joiner has brought',
    { ours: edited, theirs: [created, tea] },
    [['merge', withBoth], 'add-metadata'],
  ],
  [
    'they have with another text',
    { ours: edited, theirs: [namesake('soap')] },
    [['add-text', withJam], 'add-metadata'],
  ],
  ['they have with the same text', { ours: edited, theirs: [namesake(withJam)] }, ['add-metadata']],
  [
    'they had with our text',
    { ours: [created], theirs: [namesake(list), { ...tea, seq: 2 }] },
    ['add-metadata'],
  ],
  [
    'has the id of another, deleted one',
    { ours: [created], deletedAfter: created },
    [['create', list, 'new id'], 'add-metadata'],
  ],
])('in an unrelated group, a note that %s', (_what, story, plan) => {
  expect(summaryOf(planJoined(factsOf({ ...story, split: unrelated })))).toEqual(plan)
})

const withoutJam = change({ seq: 3, base: 2, at: latest, changes: diff(withJam, list) })
const hasConflict = (facts) =>
  planJoined(facts).some(({ pending }) => pending?.commands.some(({ receipt }) => receipt))

test.each([
  ['is from a backup, and the group has edited the note later', latest, tea, true],
  ['is from a backup, and later than the group’s edit', latest, { ...tea, at }, false],
  ['was made after the restore', at, tea, false],
  ['is from a recovery', undefined, tea, false],
])('[E52] whether an edit that %s lists a conflict', (_what, restoredAt, theirs, isListed) => {
  const facts = factsOf({ ours: edited, theirs: [created, theirs], restoredAt })
  expect(summaryOf(planJoined(facts))).toEqual([['merge', withBoth]])
  expect(hasConflict(facts)).toBe(isListed)
})

test.each([
  ['a restored backup', { restoredAt: latest }],
  ['a folder that was put back', { split: guessed }],
])('[E52] %s brings back no undone edit silently, with or without their history', (_what, rest) => {
  const facts = factsOf({ ours: edited, theirs: [created, jam, withoutJam], ...rest })
  expect(planJoined(facts)).toEqual([])
  const note = { ...facts.theirs.note, recent: [] }
  const unknown = { ...facts, theirs: { ...facts.theirs, note }, theirSide: sideOf(note, []) }
  expect(summaryOf(planJoined(unknown))).toEqual([['merge', withJam]])
  expect(hasConflict(unknown)).toBe(true)
})

test.each([
  ['a half-typed line that was finished and deleted', 'bread\nja\n\nmilk\n', true],
  ['the other words of a copy', 'bread\nhoney\n\nmilk\n', false],
])('[E52] whether %s, unsent in a folder, lists a conflict', (_what, text, isListed) => {
  const unsent = [change({ at: '2026-11-21T09:59:58.000Z', changes: diff(list, text) })]
  const facts = factsOf({ ours: [created], unsent, theirs: [created, jam, withoutJam] })
  expect(summaryOf(planJoined(facts))).toEqual([['resend', text]])
  expect(hasConflict(facts)).toBe(isListed)
})

const revived = [['create', withJam, 'new id'], 'add-metadata']
const inTrash = [['create', withJam, 'new id', 'note.trash'], 'add-metadata']

test.each([
  ['we have not edited', { ours: [created], deletedAfter: created }, []],
  ['had our edit', { ours: edited, deletedAfter: jam }, []],
  ['lacked our edit', { ours: edited, deletedAfter: created }, revived],
  ['may have had our edit', { ours: edited, deletedAfter: jam, split: guessed }, inTrash],
  ['had our unsent edit', { ours: [created], unsent: [jam], deletedAfter: jam }, []],
  ['lacked our unsent edit', { ours: [created], unsent: [jam], deletedAfter: created }, revived],
  [
    'may have had our unsent edit',
    { ours: [created], unsent: [jam], deletedAfter: { seq: 3, at: latest } },
    inTrash,
  ],
  [
    'we have purged too',
    { ours: [created], unsent: [jam, { ...purge, seq: 3 }], deletedAfter: created },
    [],
  ],
  [
    'another joiner has brought back',
    { ours: edited, deletedAfter: created, wasRevived: true },
    [],
  ],
  [
    'we brought back before a crash',
    { ours: edited, deletedAfter: created, isNewIdTaken: true },
    [],
  ],
])('[E25] a note that the group has deleted permanently, and that %s', (_what, story, plan) => {
  expect(summaryOf(planJoined(factsOf(story)))).toEqual(plan)
})

test('what the group has changed is not added again', () => {
  const theirs = [
    namesake(list),
    { ...tagged, seq: 2 },
    command('note.tags', { client: two, seq: 3, add: [], remove: ['shop'] }),
  ]
  const [step] = planJoined(factsOf({ ours: [created], theirs, split: unrelated }))
  expect(step.changed).toContain(tagKey('shop'))
})

test.each([
  ['an edit', { ours: [created], unsent: [jam], theirs: [created] }, [['resend', withJam]]],
  ['a creation', { unsent: edited }, [['create', withJam], 'add-metadata']],
  ['a creation and its purge', { unsent: [created, purge] }, []],
  ['nothing', { ours: [created], theirs: [created] }, []],
])('[E10] after a recovery with %s unsent', (_what, story, plan) => {
  expect(summaryOf(planRecovered(factsOf(story)))).toEqual(plan)
})

test.each([
  ['lacks the note', {}, []],
  ['has not touched it', { theirs: [created] }, ['purge']],
  ['has not touched it, as far as we can tell', { theirs: [created], split: guessed }, ['trash']],
  ['has tagged it', { theirs: [created, tagged] }, ['trash']],
  ['has edited it after the split', { theirs: [created, tea] }, []],
  [
    'has tagged it, perhaps before the split',
    { theirs: [created, tagged], split: guessed },
    ['trash'],
  ],
  ['has edited it', { theirs: [created, tea], split: guessed }, []],
  ['got the deletion before a crash', { theirs: [created], wasBrought: true }, []],
])('[E25] our permanent deletion, if the group %s', (_what, story, plan) => {
  const { theirs, theirSide, split } = factsOf(story)
  expect(summaryOf(planPurge(tombstoneAfter({ seq: 1, at }), theirs, theirSide, split))).toEqual(
    plan,
  )
})

test('[E25] our unsent permanent deletion leaves a note that the same group has edited since', () => {
  const split = { ...known, indexMax: Number.POSITIVE_INFINITY }
  const { theirs, theirSide } = factsOf({ theirs: [created, tea] })
  const unsent = { id: noteId, index: Number.POSITIVE_INFINITY, client: '', seq: 0 }
  expect(planPurge(unsent, theirs, theirSide, split)).toEqual([])
})

const filed = (notebook: string, ...tags: string[]) => create({ fields: { notebook }, tags })
const renaming = (what: string, from: string, to: string) => ({ what, from, to })
const tripsToTravel = renaming('notebook', 'Trips', 'Travel')
const movedToWork = { ...setting('notebook', 'Work', { client: two, seq: 1 }), at: later }

test.each([
  ['we have renamed its notebook', filed('Travel'), [tripsToTravel], [filed('Trips')], ['Travel']],
  [
    'we have renamed a parent twice',
    filed('Away/Rome'),
    [tripsToTravel, renaming('notebook', 'Travel', 'Away')],
    [filed('Trips/Rome')],
    ['Away/Rome'],
  ],
  [
    'we have renamed a tag',
    filed('Trips', 'soon', 'shop'),
    [renaming('tag', 'todo', 'soon')],
    [filed('Trips', 'todo', 'shop')],
    ['Trips', 'shop', 'soon'],
  ],
  ['the group has renamed its notebook', filed('Trips'), [], [filed('Travel')], ['Travel']],
  ['it was made after our rename', filed('Trips'), [tripsToTravel], [filed('Trips')], ['Trips']],
  [
    'the group has moved it since',
    filed('Travel'),
    [tripsToTravel],
    [filed('Trips'), movedToWork],
    ['Work'],
  ],
])(
  '[E10] both groups have committed a carried creation, and %s',
  (_, ours, renames, theirs, filing) => {
    const facts = factsOf({ ours: [ours], theirs, renames, split: { ...known, index: 0 } })
    const [step] = planJoined(facts)
    const { fields, tags } = withPendingCommands(facts.theirs.note, step?.pending ?? null)
    expect([fields.notebook, ...tags.toSorted()]).toEqual(filing)
  },
)
