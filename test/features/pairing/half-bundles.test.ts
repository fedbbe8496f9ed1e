/**
 * Two logs part in the middle of a bundle. In the log that completes it, its first commands get indices before the split.
 * The other log has never had its words, so a join brings them, also after a permanent deletion there.
 */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { sideOf } from '../../../src-main/core/notes/diverged/note-side.ts'
import { lostParcels } from '../../../src-main/features/guests/fork/lost-parcels.ts'
import { judgeCommitted } from '../../../src-main/features/pairing/bringing/deletions.ts'
import { groupContains } from '../../../src-main/features/pairing/bringing/gather.ts'
import { planJoined, planPurge } from '../../../src-main/features/pairing/bringing/plan.ts'
import { openDocument } from '../../../src-main/logic/edits/opening.ts'
import { replayParcels } from '../../../src-main/logic/edits/parcels/replay.ts'
import { withPendingCommands } from '../../../src-main/logic/edits/shown-note.ts'
import { encodeBundle } from '../../../src-main/logic/replicated/bundle-codec.ts'
import {
  encodeCommand,
  encodeRename,
  inFormat4,
} from '../../../src-main/logic/replicated/command-codec.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import {
  at,
  change,
  command,
  create,
  noteId,
  one,
  setting,
  two,
} from '../../logic/replicated/commands.ts'
import { Entries } from '../../logic/replicated/entries.ts'
import { cases } from '../../support/volume.ts'

/** Pinning a second time changes nothing. */
type Act = 'write' | 'pin'

function commandsOf(acts: readonly Act[]) {
  let text = 'hello'
  let base = 1
  return acts.map((act, before) => {
    const header = { seq: before + 2, at: new Date(before * 60_000).toISOString() }
    if (act === 'pin') return setting('pinned', true, header)
    const changes = diff(text, `${text} again`)
    text += ' again'
    return change({ ...header, base: base++, changes })
  })
}

const inNotebook = encodeCommand(create({ fields: { notebook: 'Home' } })).value
/** Its step in the note's history has a seq that no device has used. */
const renaming = encodeRename(
  {
    kind: 'names.rename',
    id: 'c'.repeat(16),
    client: two,
    at,
    what: 'notebook',
    from: 'Home',
    to: 'Flat',
  },
  1,
)

/** One log has the whole bundle. The other has only `sharedCount` of its entries, and may then delete the note. */
function parted(acts: readonly Act[], sharedCount: number, isRenamed: boolean) {
  const start = [...inNotebook, ...(isRenamed ? [renaming] : [])]
  const { entries } = encodeBundle(commandsOf(acts), one)
  const whole = new Entries()
  const half = new Entries()
  const deleting = new Entries()
  whole.apply([...start, ...entries])
  expect(whole.frames).toHaveLength(start.length + acts.length)
  for (const log of [half, deleting]) log.apply([...start, ...entries.slice(0, sharedCount)])
  const { index } = half
  const [purge] = encodeCommand(command('note.purge', { client: two, seq: 1 })).value
  deleting.apply([inFormat4(purge, index)])
  const isWhole = sharedCount === entries.length
  return {
    whole,
    half,
    side: sideIn(whole),
    tombstone: deleting.state.purged.get(noteId),
    split: { isRelated: true, index, indexMax: index, isKnown: true, mayBeCopy: false },
    isWhole,
    hasUnseenWords: acts.includes('write') && !isWhole,
  }
}

const sideIn = ({ state, frames }: Entries) => sideOf(state.notes.get(noteId), frames)
const members = new Map([one, two].map((id) => [id, {}]))

const stories = fc
  .array(fc.constantFrom<Act>('write', 'pin'), { minLength: 2, maxLength: 5 })
  .chain((acts) => fc.tuple(fc.constant(acts), fc.nat(acts.length), fc.boolean()))

async function forAllStories(check: (story: ReturnType<typeof parted>) => void): Promise<void> {
  const examples = [[[['write', 'pin'], 1, false]], [[['write', 'pin', 'pin'], 2, false]]]
  const property = fc.property(stories, (story) => check(parted(...story)))
  await fc.assert(property, { ...cases(200), examples })
}

test('[E10] a joiner brings all of a bundle that the group has only begun', async () => {
  await forAllStories(({ whole, half, side, split }) => {
    const relation = { split, isSameGroup: false, parentIndex: 0 }
    const theirSide = sideIn(half)
    const shown = { id: noteId, ...withPendingCommands(side.note, null) }
    const plan = planJoined({
      ...relation,
      ours: { selfId: one, members, shown, committed: side, pending: null },
      theirs: { selfId: '1003', id: noteId, note: theirSide.note, tombstone: null, freeId: null },
      theirSide,
      renames: [],
      isContained: groupContains({ ...relation, from: whole, to: { machine: half } }, noteId),
    })
    const result = withPendingCommands(theirSide.note, plan[0]?.pending ?? null)
    expect([result.text, result.fields]).toEqual([side.note.body, side.note.fields])
  })
})

test('[E25] a joiner brings back a deleted note only if the group has not had the words of its bundle', async () => {
  await forAllStories(({ side, tombstone, split, hasUnseenWords }) => {
    const ours = { members, committed: side }
    const verdict = judgeCommitted({ ours, theirs: { tombstone }, split, parentIndex: 0 })
    expect(verdict).toBe(hasUnseenWords ? 'edited' : 'unchanged')
  })
})

test('[E25] a joiner repeats its deletion if it has had the group’s bundle, and never if it lacks its words', async () => {
  await forAllStories(({ side, tombstone, split, isWhole, hasUnseenWords }) => {
    const plan = planPurge(tombstone, { id: noteId, note: side.note }, side, split)
    if (hasUnseenWords) expect(plan).toEqual([])
    if (isWhole) expect(plan).toMatchObject([{ kind: 'purge' }])
  })
})

test('[V21] a phone brings back a deleted note only if its host has not had the words of its bundle', async () => {
  await forAllStories(({ side, tombstone, split, hasUnseenWords }) => {
    const { note } = side
    const document = openDocument({ noteId, client: one, note, pending: null, version: 0 })
    const host = { theirs: null, purged: tombstone, shared: split.index, isSameGroup: true }
    const { list } = lostParcels(document, { ...host, mine: side, isBrought: () => false })
    const brought = list.parcels.length === 0 ? null : replayParcels(null, list).text
    expect(brought).toBe(hasUnseenWords ? note.body : null)
  })
})

test('[V21] a phone brings back the words of a bundle that its host had only begun when it changed its group', async () => {
  await forAllStories(({ half, side, split }) => {
    const { note } = side
    const theirs = sideIn(half)
    const document = openDocument({ noteId, client: one, note, pending: null, version: 0 })
    const host = { theirs, purged: null, shared: split.index, isSameGroup: false }
    const { list } = lostParcels(document, { ...host, mine: side, isBrought: () => false })
    expect(replayParcels(theirs.note, list).text).toBe(note.body)
  })
})
