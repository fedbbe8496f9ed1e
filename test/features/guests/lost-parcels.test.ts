import { expect, test, vi } from 'vitest'
import { type NoteSide, sideOf } from '../../../src-main/core/notes/diverged/note-side.ts'
import { LostLog } from '../../../src-main/features/guests/fork/lost-log.ts'
import { lostParcels } from '../../../src-main/features/guests/fork/lost-parcels.ts'
import { openDocument } from '../../../src-main/logic/edits/opening.ts'
import { receive } from '../../../src-main/logic/edits/parcels/carrying.ts'
import { replayParcels } from '../../../src-main/logic/edits/parcels/replay.ts'
import { encodeBundle } from '../../../src-main/logic/replicated/bundle-codec.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import {
  change,
  command,
  create,
  noteId,
  one,
  setting,
  two,
  versions,
} from '../../logic/replicated/commands.ts'
import { Entries } from '../../logic/replicated/entries.ts'

const plan = '# Trip\n\nWe meet at the harbor.\n\n- socks\n'
const atBeach = plan.replace('harbor', 'beach')
const timeOf = (minute: number) => new Date(minute * 60_000).toISOString()

function sideAfter(client: string, minute: number, text: string) {
  const log = new Entries()
  const edit = change({ client, seq: 1, at: timeOf(minute), changes: diff(plan, text) })
  const commands = [create({ client: '1003', body: plan, at: timeOf(0) }), edit]
  log.apply(commands.flatMap((each) => encodeCommand(each).value))
  return sideOf(log.state.notes.get(noteId), log.frames)
}

test.each([1, 2, 3, 1_024])(
  '[D13] a lost slip is merged together with the parcel that takes it back, whose clock is %i',
  (clock) => {
    const mine = sideAfter(one, 1, 'x')
    const theirs = sideAfter(two, 2, atBeach)
    const takenBack = change({ at: timeOf(3), base: 2, changes: diff('x', plan) })
    const opened = openDocument({ noteId, client: one, note: mine.note, pending: null, version: 0 })
    const document = receive(opened, { start: 'x', parcels: [{ command: takenBack, clock }] })
    const sides = {
      mine,
      theirs,
      purged: null,
      shared: 1,
      isSameGroup: true,
      isBrought: () => false,
    }
    const { list } = lostParcels(document, sides, () => document.text)
    expect(list.parcels).toHaveLength(2)
    expect(replayParcels(theirs.note, list)).toMatchObject({ text: atBeach, conflicts: [] })
  },
)

test.each([
  ['has its history, and has edited it since', true],
  ['lacks its history', false],
])(
  '[V21] a bundle comes back whole to a host that kept only its first entries of a note, and %s',
  (_, hasHistory) => {
    const tagging = command('note.tags', { seq: 2, add: ['trip'], remove: [] })
    const edits = versions('hello you', 'hello you two').map((each, at) => {
      return { ...each, seq: each.seq + 1, at: timeOf(at) }
    })
    const { entries } = encodeBundle([tagging, ...edits], one)
    const guest = new Entries()
    const host = new Entries()
    guest.apply([...encodeCommand(create()).value, ...entries])
    host.apply([...encodeCommand(create()).value, ...entries.slice(0, -1)])
    const shared = host.index
    if (hasHistory) host.apply(encodeCommand(change({ client: two, seq: 1, at: timeOf(9) })).value)
    const mine = sideOf(guest.state.notes.get(noteId), guest.frames)
    const theirs = sideOf(host.state.notes.get(noteId), hasHistory ? host.frames : [])
    const document = openDocument({
      noteId,
      client: one,
      note: mine.note,
      pending: null,
      version: 0,
    })
    const sides = { mine, theirs, purged: null, shared, isSameGroup: true, isBrought: () => false }
    const { list } = lostParcels(document, sides, () => document.text)
    expect([list.start, ...list.parcels.map((each) => each.command.kind)]).toEqual([
      'hello',
      'note.change',
      'note.change',
      'note.tags',
    ])
  },
)

/** The guest has a whole bundle that ends with a command that changes nothing. The host had all but its last entry. */
function withUnfinishedBundle() {
  const pinnings = [2, 3].map((seq) => setting('pinned', true, { seq }))
  const guest = new Entries()
  guest.apply(encodeBundle([create(), ...pinnings], one).entries)
  return { guest, shared: guest.index - 1 }
}

function parcelsForOtherGroup(guest: Entries, theirs: NoteSide | null, shared: number) {
  const mine = sideOf(guest.state.notes.get(noteId), guest.frames)
  const document = openDocument({ noteId, client: one, note: mine.note, pending: null, version: 0 })
  const sides = { mine, theirs, purged: null, shared, isSameGroup: false, isBrought: () => false }
  return lostParcels(document, sides).list
}

test('[V21] a note that the host’s new group lacks comes back if its bundle was unfinished, and else stays deleted', () => {
  const { guest, shared } = withUnfinishedBundle()
  expect(replayParcels(null, parcelsForOtherGroup(guest, null, shared)).text).toBe('hello')
  expect(parcelsForOtherGroup(guest, null, guest.index).parcels).toEqual([])
})

test('[V21] a guest asks its host’s new group about a note whose bundle was unfinished', async () => {
  const { guest, shared } = withUnfinishedBundle()
  const note = vi.fn(async () => undefined)
  const lostLog = new LostLog(
    { identity: { clusterId: 'old' }, machine: guest, documents: { withPending: () => [] } },
    { identity: { clusterId: 'new' }, machine: new Entries(), texts: { note } },
  )
  await lostLog.fetchHistories(guest.index)
  expect(note).not.toHaveBeenCalled()
  await lostLog.fetchHistories(shared)
  expect(note).toHaveBeenCalledWith(noteId)
})

test('[V21] a lost edit is merged without a conflict into a text that the host has brought without its versions', () => {
  const guest = new Entries()
  const edits = versions('hello you', 'hello you two').map((each, at) => ({
    ...each,
    at: timeOf(at),
  }))
  guest.apply([create(), ...edits].flatMap((each) => encodeCommand(each).value))
  const host = new Entries()
  host.apply(
    encodeCommand(create({ client: two, body: 'Monday\n\nhello you', at: timeOf(9) })).value,
  )
  const theirs = sideOf(host.state.notes.get(noteId), host.frames)
  expect(
    replayParcels(theirs.note, parcelsForOtherGroup(guest, theirs, guest.index - 1)),
  ).toMatchObject({ text: 'Monday\n\nhello you two', conflicts: [] })
})

test.each([
  ['committed', 'another note of its id', false],
  ['pending', 'another note of its id', false],
  ['committed', 'that note', true],
  ['pending', 'that note', true],
])('[V21] a %s trashing meets %s on the host, and is repeated: %s', (state, _, isSame) => {
  const creation = create({ at: timeOf(1) })
  const trashing = command('note.trash', { seq: 2 })
  const sideWith = (...commands: (typeof trashing | typeof creation)[]) => {
    const log = new Entries()
    log.apply(commands.flatMap((each) => encodeCommand(each).value))
    return sideOf(log.state.notes.get(noteId), log.frames)
  }
  const mine = state === 'pending' ? sideWith(creation) : sideWith(creation, trashing)
  const theirs = sideWith(
    isSame ? creation : create({ client: two, body: 'Monday', at: timeOf(2) }),
  )
  const opened = openDocument({ noteId, client: one, note: mine.note, pending: null, version: 0 })
  const parcels = [{ command: trashing, clock: 1 }]
  const document = state === 'pending' ? receive(opened, { start: 'hello', parcels }) : opened
  const shared = isSame ? 1 : 0
  const sides = { mine, theirs, purged: null, shared, isSameGroup: true, isBrought: () => false }
  const { list } = lostParcels(document, sides)
  expect(list.parcels.some((each) => each.command.kind === 'note.trash')).toBe(isSame)
  expect(replayParcels(theirs.note, list).text).toContain('hello')
})
